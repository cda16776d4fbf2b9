// Imported vectors are stored exactly, once per thread and by digest, and are freed when unused.
import { afterEach, describe, expect, it } from "vitest";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { digestOfTable } from "../../../src/data/datasets/digests.ts";
import { embedQuery } from "../../../src/data/datasets/embedQuery.ts";
import { findRows } from "../../../src/data/datasets/findRows.ts";
import {
  copyOfTable,
  getLoadedDataset,
  initialRowCount,
  isDatasetInMemory,
  MissingDataError,
  registerLoadedTable,
  rowPayload,
  unloadAllBut,
} from "../../../src/data/datasets/loadedDatasets.ts";
import { formatFileSize } from "../../../src/data/formats/fileSize.ts";
import { readVectorTable, sampleJsonLines, sampleNumpyFile } from "../../support/sampleVectorFiles.ts";

afterEach(() => {
  unloadAllBut([]);
});

describe("loaded vectors", () => {
  it("become a data set with 90% initial rows, one version each and complete texts", async () => {
    const table = await readVectorTable("items.jsonl", sampleJsonLines());
    registerLoadedTable(table);
    const content = datasetByName(table.data);
    expect(content).toMatchObject({ name: table.data, label: "items.jsonl", dimension: 6, initialCount: 90 });
    expect(content.items).toHaveLength(100);
    for (const [row, line] of sampleJsonLines().split("\n").entries()) {
      const { id, text } = JSON.parse(line);
      const item = content.items[row];
      expect(item?.id).toBe(id);
      expect(item?.drafts).toHaveLength(1);
      expect(item?.drafts[0]?.payload).toMatchObject({ kind: "row", text });
    }
  });

  it("throw MissingDataError if they are not registered", async () => {
    const { data } = await readVectorTable("vectors.npy", sampleNumpyFile(2_000, 32));
    expect(isDatasetInMemory(data)).toBe(false);
    expect(() => datasetByName(data)).toThrow(MissingDataError);
    expect(() => datasetByName(data)).toThrow("This run uses vectors.npy (256 kB). Open the file to continue.");
    expect(isDatasetInMemory("products")).toBe(true);
  });

  it("are unloaded only when unused", async () => {
    const [one, other] = [
      await readVectorTable("a.jsonl", sampleJsonLines(50)),
      await readVectorTable("b.npy", sampleNumpyFile()),
    ];
    registerLoadedTable(one);
    registerLoadedTable(other);
    unloadAllBut([one.data, "products", other.data]);
    expect([one, other].map(({ data }) => isDatasetInMemory(data))).toEqual([true, true]);
    unloadAllBut([other.data, "colours"]);
    expect(isDatasetInMemory(one.data)).toBe(false);
    expect(isDatasetInMemory(other.data)).toBe(true);
  });

  it("are deduplicated regardless of the file name", async () => {
    const table = await readVectorTable("items.jsonl", sampleJsonLines());
    registerLoadedTable(table);
    const content = getLoadedDataset(table.data);
    const again = await readVectorTable("folder/renamed.ndjson", `${sampleJsonLines()}\n\n`);
    registerLoadedTable(again);
    expect(again.data.digest).toBe(table.data.digest);
    expect(again.data.file).toBe("renamed.ndjson");
    expect(getLoadedDataset(again.data)).toBe(content);
  });

  it("have another digest when one bit of a vector, one character of an id or a text, or the order differs", async () => {
    const text = sampleJsonLines(20);
    const lines = text.split("\n");
    const others = [
      text.replace('"id":"row-3"', '"id":"row-3 "'),
      text.replace("plain 7", "plain  7"),
      lines.toReversed().join("\n"),
      lines.slice(0, -1).join("\n"),
    ];
    const { data, ...table } = await readVectorTable("items.jsonl", text);
    const digests = new Set([data.digest]);
    for (const other of others) digests.add((await readVectorTable("items.jsonl", other)).data.digest);
    expect(digests.size).toBe(1 + others.length);
    const bits = new Uint8Array(table.vectors.buffer.slice(0));
    bits[41] = (bits[41] ?? 0) ^ 1;
    const changed = { ...table, vectors: new Float32Array(bits.buffer) };
    expect(digests).not.toContain(digestOfTable(changed, data.dimension));
  });

  it("are copied to a separate buffer for another thread", async () => {
    const table = await readVectorTable("items.jsonl", sampleJsonLines());
    registerLoadedTable(table);
    const given = copyOfTable(table.data);
    expect(given.vectors.buffer).not.toBe(table.vectors.buffer);
    expect(given).toEqual(table);
    given.vectors.fill(0);
    expect(copyOfTable(table.data)).toEqual(table);
  });

  it("have a separate buffer per row, so that a message does not copy them all", async () => {
    const table = await readVectorTable("items.jsonl", sampleJsonLines());
    registerLoadedTable(table);
    for (const { drafts } of getLoadedDataset(table.data).items) {
      for (const { embedding } of drafts) expect(embedding.buffer.byteLength).toBe(embedding.byteLength);
    }
  });

  it("reject text queries with an explanation", async () => {
    const { data } = await readVectorTable("items.jsonl", sampleJsonLines());
    expect(embedQuery(data, "snow")).toEqual({
      ok: false,
      message: expect.stringContaining("needs the model that produced these vectors"),
    });
  });
});

describe("a row", () => {
  it("is named by its first line or its id, without splitting a character", () => {
    expect(rowPayload("7", "")).toEqual({ kind: "row", name: "7", text: "" });
    expect(rowPayload("7", "  \n\t")).toEqual({ kind: "row", name: "7", text: "  \n\t" });
    expect(rowPayload("7", "first line\nsecond")).toMatchObject({ name: "first line", text: "first line\nsecond" });
    const long = "👩".repeat(200);
    expect(rowPayload("7", long)).toEqual({ kind: "row", name: `${"👩".repeat(79)}…`, text: long });
    expect(rowPayload("7", "x".repeat(80))).toMatchObject({ name: "x".repeat(80) });
  });

  it("is there from the start unless it is one of the last tenth", () => {
    expect([1, 2, 9, 10, 11, 99, 100, 50_000].map(initialRowCount)).toEqual([1, 1, 8, 9, 9, 89, 90, 45_000]);
  });

  it("is found by a case-insensitive substring of its id or text, best match first", async () => {
    const table = await readVectorTable("items.jsonl", sampleJsonLines());
    registerLoadedTable(table);
    const content = getLoadedDataset(table.data);
    const ids = (typed: string, most = 4) => findRows(content, typed, most).rows.map(({ id }) => id);
    expect(ids("ROW-7")).toEqual(["row-7", "row-70", "row-71", "row-72"]);
    expect(ids("SNOW 21")).toEqual(["row-21"]);
    expect(ids(" plain 4")).toEqual(["row-47"]);
    expect(ids("")).toEqual(["row-0", "row-1", "row-2", "row-3"]);
    expect(findRows(content, "nowhere", 4)).toEqual({ rows: [], hasMore: false });
    expect(findRows(content, "snow", 10).hasMore).toBe(false);
    expect(findRows(content, "snow", 9).hasMore).toBe(true);
  });
});

it("formats file sizes", () => {
  const sizes = [0, 1, 999, 1_000, 1_234_567, 9_960_000, 76_800_128, 999_600_000, 2_000_000_000];
  const words = ["0 bytes", "1 byte", "999 bytes", "1.0 kB", "1.2 MB", "10 MB", "77 MB", "1.0 GB", "2.0 GB"];
  expect(sizes.map(formatFileSize)).toEqual(words);
});
