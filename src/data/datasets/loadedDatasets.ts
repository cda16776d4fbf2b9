/** A per-thread registry of vectors that the user imported. A run refers to them only by digest. */
import type { HashText } from "../../base/hash.ts";
import type { DatasetContent, DatasetItem, DatasetName, ImportedDataset } from "../../model/protocol/dataset.ts";
import { findTextEmbedder, isImportedDataset } from "../../model/protocol/dataset.ts";
import type { ItemPayload } from "../../model/protocol/item.ts";
import { formatFileSize } from "../formats/fileSize.ts";

/** Loaded vectors as they are sent to other threads, with all numbers in one block that needs no copying. */
export interface LoadedTable {
  readonly data: ImportedDataset;
  readonly ids: readonly string[];
  /** Text of each row; empty for a row without one. */
  readonly texts: readonly string[];
  /** All vectors, row after row, each of unit length. */
  readonly vectors: Float32Array<ArrayBuffer>;
}

/** Thrown when this thread lacks a run's imported vectors. The user must open the file. */
export class MissingDataError extends Error {
  override readonly name = "MissingDataError";
}

/** The request to open a missing file: "This run uses vectors.npy (1.2 MB). Open the file to go on." */
export function describeMissingData({ file, bytes }: Pick<ImportedDataset, "file" | "bytes">): string {
  return `This run uses ${file} (${formatFileSize(bytes)}). Open the file to continue.`;
}

const MAX_NAME_LENGTH = 80;

/**
 * Returns the first line of the text, or else the id. Truncates by code point, so every engine gives the same result.
 */
function nameOf(id: string, text: string): string {
  const line =
    text
      .slice(0, MAX_NAME_LENGTH * 4)
      .trim()
      .split(/[\r\n]/, 1)[0] ?? "";
  if (line === "") return id;
  const characters = [...line];
  return characters.length <= MAX_NAME_LENGTH ? line : `${characters.slice(0, MAX_NAME_LENGTH - 1).join("")}…`;
}

export function rowPayload(id: string, text: string): Extract<ItemPayload, { kind: "row" }> {
  return { kind: "row", name: nameOf(id, text), text };
}

/** Number of rows that every replica has at the start: nine of ten. The workload inserts the rest later. */
export function initialRowCount(rows: number): number {
  return Math.max(1, Math.floor((rows * 9) / 10));
}

/** The dataset for a loaded table. Each vector gets its own array: messages would otherwise copy the whole block. */
function toDataset({ data, ids, texts, vectors }: LoadedTable): DatasetContent {
  const { dimension } = data;
  const items = ids.map((id, row): DatasetItem => {
    const text = texts[row] ?? "";
    const payload = rowPayload(id, text);
    const embedding = vectors.slice(row * dimension, (row + 1) * dimension);
    return { id, drafts: [{ text, payload, embedding }] };
  });
  return {
    name: data,
    label: data.file,
    similarity: "cosine similarity of the imported vectors",
    dimension,
    initialCount: initialRowCount(ids.length),
    items,
  };
}

const datasetsByDigest = new Map<HashText, { readonly partial: DatasetContent; readonly complete: DatasetContent }>();

/** Makes loaded vectors available in this thread. If they are already here, the existing dataset stays. */
export function registerLoadedTable(table: LoadedTable): void {
  if (datasetsByDigest.has(table.data.digest)) return;
  const partial = toDataset(table);
  datasetsByDigest.set(table.data.digest, { partial, complete: { ...partial, initialCount: table.ids.length } });
}

/** True when this thread has the dataset. Built-in datasets are always there. */
export function isDatasetInMemory(name: DatasetName): boolean {
  return !isImportedDataset(name) || datasetsByDigest.has(name.digest);
}

/**
 * The dataset of loaded vectors; throws {@link MissingDataError} when this thread does not have it. If it can be searched
 * by text, it starts with all its rows, because users search for texts that they know to be in their file.
 */
export function getLoadedDataset(data: ImportedDataset): DatasetContent {
  const content = datasetsByDigest.get(data.digest);
  if (content === undefined) throw new MissingDataError(describeMissingData(data));
  return findTextEmbedder(data) === undefined ? content.partial : content.complete;
}

/** The loaded vectors as a new table that can be sent to another thread. */
export function copyOfTable(data: ImportedDataset): LoadedTable {
  const { items, dimension } = getLoadedDataset(data);
  const vectors = new Float32Array(items.length * dimension);
  for (const [row, { drafts }] of items.entries()) vectors.set(drafts[0]?.embedding ?? [], row * dimension);
  return { data, ids: items.map(({ id }) => id), texts: items.map(({ drafts }) => drafts[0]?.text ?? ""), vectors };
}

/** Frees the memory of all loaded vectors in this thread, except for the datasets in `names`. */
export function unloadAllBut(names: Iterable<DatasetName>): void {
  const neededDigests = new Set<HashText>();
  for (const name of names) if (isImportedDataset(name)) neededDigests.add(name.digest);
  for (const digest of [...datasetsByDigest.keys()]) if (!neededDigests.has(digest)) datasetsByDigest.delete(digest);
}
