// Tests restoring a run with imported vectors after a reload, with and without the vectors in browser storage.
import "fake-indexeddb/auto";
import { afterEach, describe, expect, it, vi } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { seconds } from "../../../../../src/base/units.ts";
import {
  isDatasetInMemory,
  registerLoadedTable,
  unloadAllBut,
} from "../../../../../src/data/datasets/loadedDatasets.ts";
import { defaultRun } from "../../../../../src/model/protocol/config/defaults.ts";
import { openSavedRun } from "../../../../../src/view/ui/shell/share/openSavedRun.ts";
import { RunSaver } from "../../../../../src/view/ui/shell/share/runSaver.ts";
import { createHeadlessPage } from "../../../../support/headlessPage.ts";
import { readVectorTable, sampleJsonLines, sampleNumpyFile } from "../../../../support/sampleVectorFiles.ts";

afterEach(() => {
  unloadAllBut([]);
});

/** Autosaves a run that uses `table`, then simulates a reload that clears memory. */
async function reloaded(table: Awaited<ReturnType<typeof readVectorTable>>, tab: string) {
  const stored = new Map<string, string>();
  const storage = {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, value: string) => void stored.set(key, value),
  };
  let made = 0;
  const freshId = () => {
    made += 1;
    return `${tab}-${made}`;
  };
  const platform = { storage, locks: undefined, freshId, requestPersistence: () => Promise.resolve(true) };
  const usual = defaultRun(5);
  const config = { ...usual, workload: { ...usual.workload, dataset: table.data } };
  registerLoadedTable(table);
  const before = await createHeadlessPage();
  await before.session.open({ config, commands: [] }, seconds(3));
  await vi.waitFor(() => expect(before.frames.latest?.config.workload.dataset).toEqual(table.data));
  const former = await RunSaver.open(before, false, platform);
  await former.autosave();
  const { runHash } = await before.session.query("hashNow");
  const after = await createHeadlessPage();
  const keeper = await RunSaver.open(after, true, platform);
  expect(keeper.tab).toBe(former.tab);
  unloadAllBut([]);
  return { after, keeper, former: assertDefined(await keeper.storage.getRun(former.tab), "the autosave"), runHash };
}

describe("a run of loaded vectors after a reload", () => {
  it("is restored from browser storage with the same hash", async () => {
    const table = await readVectorTable("items.jsonl", sampleJsonLines());
    const { after, keeper, former, runHash } = await reloaded(table, "kept");
    await openSavedRun(after, former, false);
    expect(after.store.getState().dialog).toBeUndefined();
    expect(isDatasetInMemory(table.data)).toBe(true);
    expect((await after.session.query("hashNow")).runHash).toBe(runHash);
    expect(keeper.tab).toBe(former.id);
  });

  it("asks for the file if the vectors were deleted", async () => {
    const table = await readVectorTable("vectors.npy", sampleNumpyFile(70));
    const { after, keeper, former, runHash } = await reloaded(table, "asked");
    await keeper.storage.deleteImport(table.data.digest);
    await openSavedRun(after, former, false);
    const { dialog } = after.store.getState();
    expect(dialog).toMatchObject({
      kind: "load",
      request: { required: { sourceName: "The autosave", data: table.data } },
    });
    await keeper.autosave();
    expect((await keeper.listOtherRuns()).map(({ text }) => text)).toContain(former.text);
    registerLoadedTable(table);
    if (dialog?.kind === "load") await dialog.request?.required?.resume(table.data);
    expect((await after.session.query("hashNow")).runHash).toBe(runHash);
  });
});
