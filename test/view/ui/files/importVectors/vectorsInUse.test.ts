// Checks that imported vectors stay in memory only while the open run, a branch, undo or redo needs them.
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { seconds } from "../../../../../src/base/units.ts";
import { isDatasetInMemory, type LoadedTable, unloadAllBut } from "../../../../../src/data/datasets/loadedDatasets.ts";
import { defaultRun } from "../../../../../src/model/protocol/config/defaults.ts";
import type { DatasetName } from "../../../../../src/model/protocol/dataset.ts";
import type { RunInputs } from "../../../../../src/model/protocol/session.ts";
import { startRun, undoRun } from "../../../../../src/view/controllers/runLifecycle.ts";
import { UNLOAD_DELAY_MS, withVectors } from "../../../../../src/view/ui/files/importVectors/vectorsInUse.ts";
import { connectRun } from "../../../../support/connectRun.ts";
import { FakeSession } from "../../../../support/fakeSession.ts";
import { inlineServices } from "../../../../support/inlineServices.ts";
import { readVectorTable, sampleJsonLines } from "../../../../support/sampleVectorFiles.ts";

let table: LoadedTable;

beforeEach(async () => {
  table = await readVectorTable("items.jsonl", sampleJsonLines());
  vi.useFakeTimers();
});

afterEach(() => {
  vi.useRealTimers();
  unloadAllBut([]);
});

function inputsOf(dataset: DatasetName, seed = 1): RunInputs {
  const usual = defaultRun(seed);
  return { config: { ...usual, workload: { ...usual.workload, dataset } }, commands: [] };
}

/** App services whose frames the test delivers by hand. */
async function aPage() {
  const services = { ...connectRun(new FakeSession()), ...inlineServices };
  const picture = () => services.feed.refresh();
  const open = (inputs: RunInputs) => startRun(services, inputs, seconds(5), "Another run.");
  await picture();
  return { ...services, services, picture, open };
}

describe("imported vectors", () => {
  it("stay loaded while their run is open, even before its first frame", async () => {
    const { services, open, picture } = await aPage();
    await withVectors(services, table, () => open(inputsOf(table.data)));
    await vi.advanceTimersByTimeAsync(10 * UNLOAD_DELAY_MS);
    expect(isDatasetInMemory(table.data)).toBe(true);
    await picture();
    await vi.advanceTimersByTimeAsync(10 * UNLOAD_DELAY_MS);
    expect(isDatasetInMemory(table.data)).toBe(true);
  });

  it("stay loaded while undo can restore their run, and are freed afterwards", async () => {
    const { services, open, picture, store } = await aPage();
    await withVectors(services, table, () => open(inputsOf(table.data)));
    await picture();
    await open(inputsOf("products", 2));
    await picture();
    await vi.advanceTimersByTimeAsync(10 * UNLOAD_DELAY_MS);
    expect(isDatasetInMemory(table.data)).toBe(true);
    await undoRun(services);
    expect(services.session.opened.at(-1)?.inputs.config.workload.dataset).toEqual(table.data);
    await undoRun(services);
    await picture();
    await vi.advanceTimersByTimeAsync(10 * UNLOAD_DELAY_MS);
    expect(isDatasetInMemory(table.data)).toBe(true);
    // Starting another run clears the redo stack.
    await open(inputsOf("colours", 3));
    await picture();
    store.patchState({ undoRuns: [] });
    await vi.advanceTimersByTimeAsync(2 * UNLOAD_DELAY_MS);
    expect(isDatasetInMemory(table.data)).toBe(false);
  });

  it("are freed if their run never opens", async () => {
    const { services } = await aPage();
    await withVectors(services, table, async () => undefined);
    await vi.advanceTimersByTimeAsync(2 * UNLOAD_DELAY_MS);
    expect(isDatasetInMemory(table.data)).toBe(false);
  });

  it("stay loaded while a branch uses them", async () => {
    const { services, store, open, picture } = await aPage();
    await withVectors(services, table, () => open(inputsOf(table.data)));
    await open(inputsOf("products"));
    store.patchState({
      undoRuns: [],
      branches: [{ id: 7, name: "own", inputs: inputsOf(table.data), at: seconds(6) }],
    });
    await picture();
    await vi.advanceTimersByTimeAsync(2 * UNLOAD_DELAY_MS);
    expect(isDatasetInMemory(table.data)).toBe(true);
    store.getState().dropBranch(7);
    await vi.advanceTimersByTimeAsync(2 * UNLOAD_DELAY_MS);
    expect(isDatasetInMemory(table.data)).toBe(false);
  });
});
