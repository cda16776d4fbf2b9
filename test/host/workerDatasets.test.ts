// Checks that the simulation worker keeps imported vectors only while an open or opening run needs them.
import { afterEach, describe, expect, it } from "vitest";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import {
  getLoadedDataset,
  isDatasetInMemory,
  type LoadedTable,
  unloadAllBut,
} from "../../src/data/datasets/loadedDatasets.ts";
import { loadDatasetCode, WorkerDatasets } from "../../src/host/workerDatasets.ts";
import { readVectorTable, sampleJsonLines, sampleNumpyFile } from "../support/sampleVectorFiles.ts";

afterEach(() => {
  unloadAllBut([]);
});

/** Creates a `WorkerDatasets` and records the vectors that its host adopts. */
function aThread() {
  const kept: { vectors: readonly Float32Array[] } = { vectors: [] };
  const thread = new WorkerDatasets({ adopt: (vectors) => (kept.vectors = [...vectors]) });
  const open = (table: LoadedTable, isOpen = true) =>
    thread.retainDuring({ dataset: table.data }, table, async () => {
      thread.content(table.data);
      return isOpen;
    });
  const openProducts = (isOpen = true) =>
    thread.retainDuring({ dataset: "products" }, undefined, async () => {
      thread.content("products");
      return isOpen;
    });
  return { thread, kept, open, openProducts };
}

describe("built-in datasets in the simulation worker", () => {
  it.each(["products", "colours"] as const)("share %s with the rest of the thread", async (name) => {
    await loadDatasetCode(name);
    expect(aThread().thread.content(name)).toBe(datasetByName(name));
  });
});

describe("imported vectors in the simulation worker", () => {
  it("are adopted while their run is open and unloaded afterwards", async () => {
    const { kept, open, openProducts } = aThread();
    const table = await readVectorTable("items.jsonl", sampleJsonLines());
    expect(await open(table)).toBe(true);
    expect(kept.vectors).toHaveLength(100);
    expect(kept.vectors[7]).toBe(getLoadedDataset(table.data).items[7]?.drafts[0]?.embedding);
    expect(await openProducts()).toBe(true);
    expect(isDatasetInMemory(table.data)).toBe(false);
    expect(kept.vectors.every(({ length }) => length === 256)).toBe(true);
  });

  it("revert to the open run's vectors when an open is cancelled", async () => {
    const { kept, open } = aThread();
    const [first, second] = [
      await readVectorTable("a.jsonl", sampleJsonLines()),
      await readVectorTable("b.npy", sampleNumpyFile(40)),
    ];
    await open(first);
    expect(await open(second, false)).toBe(false);
    expect([isDatasetInMemory(first.data), isDatasetInMemory(second.data)]).toEqual([true, false]);
    expect(kept.vectors).toHaveLength(100);
  });

  it("are restored when opening a built-in dataset is cancelled", async () => {
    const { kept, open, openProducts } = aThread();
    const table = await readVectorTable("items.jsonl", sampleJsonLines());
    await open(table);
    expect(await openProducts(false)).toBe(false);
    expect(kept.vectors).toHaveLength(100);
    expect(kept.vectors[7]).toBe(getLoadedDataset(table.data).items[7]?.drafts[0]?.embedding);
  });

  it("are unloaded when opening throws", async () => {
    const { thread } = aThread();
    const table = await readVectorTable("items.jsonl", sampleJsonLines());
    const broken = thread.retainDuring({ dataset: table.data }, table, () => Promise.reject(new Error("no run")));
    await expect(broken).rejects.toThrow("no run");
    expect(isDatasetInMemory(table.data)).toBe(false);
  });

  it("stay loaded while their run is still opening", async () => {
    const { thread, openProducts } = aThread();
    const table = await readVectorTable("items.jsonl", sampleJsonLines());
    let arrive: (isOpen: boolean) => void = () => undefined;
    const opening = thread.retainDuring(
      { dataset: table.data },
      table,
      () => new Promise<boolean>((resolve) => (arrive = resolve)),
    );
    await openProducts();
    expect(isDatasetInMemory(table.data)).toBe(true);
    arrive(false);
    await opening;
    expect(isDatasetInMemory(table.data)).toBe(false);
  });
});
