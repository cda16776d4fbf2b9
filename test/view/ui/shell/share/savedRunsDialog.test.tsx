// Tests the runs and imports in Save or open.
import "fake-indexeddb/auto";
import { act, screen, waitFor } from "@testing-library/react";
import { IDBFactory } from "fake-indexeddb";
import { beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { unloadAllBut } from "../../../../../src/data/datasets/loadedDatasets.ts";
import { storeVectors } from "../../../../../src/view/ui/files/importVectors/storedVectors.ts";
import { getWorkStorage } from "../../../../../src/view/ui/shared/browser/pageStorage.ts";
import "../../../../../src/view/ui/shell/share/SavedRunsDialog.tsx";
import { renderDialogs } from "../../../../support/renderDialogs.tsx";
import { readVectorTable, sampleNumpyFile } from "../../../../support/sampleVectorFiles.ts";

beforeEach(() => {
  vi.stubGlobal("indexedDB", new IDBFactory());
  return () => void vi.unstubAllGlobals();
});

async function renderWithImport() {
  const app = await renderDialogs();
  const table = await readVectorTable("vectors.npy", sampleNumpyFile(70));
  await storeVectors(app.services, table);
  act(() => app.services.store.getState().openDialog({ kind: "runs" }));
  expect(await screen.findByText(/^70 rows, 6 dimensions, saved /)).toBeVisible();
  return { ...app, table, storage: await getWorkStorage(app.services.store) };
}

it("lists imports, and deletes them after confirmation", async () => {
  const { user, storage } = await renderWithImport();
  await user.click(screen.getByRole("button", { name: "Delete the vectors from vectors.npy" }));
  expect(await storage.listImports()).toHaveLength(1);
  await user.click(screen.getByRole("button", { name: "Really delete the vectors from vectors.npy" }));
  await waitFor(() => expect(screen.queryByText("vectors.npy")).toBeNull());
  expect(await storage.listImports()).toEqual([]);
});

it("starts one new run with a stored import, and has saved that run when the dialog closes", async () => {
  const { user, storage, session, table } = await renderWithImport();
  // A page unloads unused vectors after a delay, which must not hit the vectors of a later test.
  onTestFinished(() => {
    session.inputs = () => Promise.reject(new Error("The test has ended."));
    unloadAllBut([]);
  });
  await user.dblClick(screen.getByRole("button", { name: "New run with vectors.npy" }));
  await waitFor(() => expect(screen.queryByRole("dialog")).toBeNull());
  expect(await storage.listRuns()).toMatchObject([{ details: { description: "3 replicas, Quorum, vectors.npy." } }]);
  expect(await screen.findByText(/^Started a run with vectors\.npy/)).toBeVisible();
  expect(session.opened).toMatchObject([{ inputs: { config: { workload: { dataset: table.data } } } }]);
});

it("saves once on a double click, and again under another name", async () => {
  const { user, storage } = await renderWithImport();
  const putNamedRun = vi.spyOn(storage, "putNamedRun");
  await user.dblClick(screen.getByRole("button", { name: "Save" }));
  await user.type(screen.getByLabelText("Save the current run as"), " again{Enter}");
  await screen.findByRole("button", { name: /^Open Seed \d+ again$/ });
  expect(putNamedRun).toHaveBeenCalledTimes(2);
});

it("offers a file if a run cannot be saved", async () => {
  const { user, storage } = await renderWithImport();
  vi.spyOn(storage, "putNamedRun").mockRejectedValue(new Error("This browser has no space left."));
  await user.click(screen.getByRole("button", { name: "Save" }));
  expect(await screen.findByText("This browser has no space left.")).toBeVisible();
  expect(screen.getByRole("button", { name: "Download this run…" })).toBeVisible();
});
