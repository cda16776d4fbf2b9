/** Vectors that a person has loaded from a file. A run only has their digest, by which each thread finds them. */
import { feedInteger, feedText, feedUint32, type HashText, hashText, newHash } from "../base/hash.ts";
import type { DatasetContent, DatasetItem, DatasetName, LoadedData } from "../model/protocol/dataset.ts";
import { isLoaded } from "../model/protocol/dataset.ts";
import type { ItemPayload } from "../model/protocol/item.ts";
import { fileSize } from "./fileSize.ts";

/** Loaded vectors as they are sent to other threads, with all numbers in one block that needs no copying. */
export interface LoadedTable {
  readonly data: LoadedData;
  readonly ids: readonly string[];
  /** Text of each row; empty for a row without one. */
  readonly texts: readonly string[];
  /** All vectors, row after row, each of unit length. */
  readonly vectors: Float32Array<ArrayBuffer>;
}

/** Thrown when this thread lacks the loaded vectors of a run. A person has to open the file. */
export class MissingDataError extends Error {
  override readonly name = "MissingDataError";
}

/** The request to open a missing file: "This run uses vectors.npy (1.2 MB). Open the file to go on." */
export function missingWords({ file, bytes }: Pick<LoadedData, "file" | "bytes">): string {
  return `This run uses ${file} (${fileSize(bytes)}). Open the file to go on.`;
}

const NAME_LENGTH = 80;

/** The name of a row: its text's first line, or else its id. It is cut by code points, alike in every engine. */
function nameOf(id: string, text: string): string {
  const line =
    text
      .slice(0, NAME_LENGTH * 4)
      .trim()
      .split(/[\r\n]/, 1)[0] ?? "";
  if (line === "") return id;
  const letters = [...line];
  return letters.length <= NAME_LENGTH ? line : `${letters.slice(0, NAME_LENGTH - 1).join("")}…`;
}

/** The content of an item that was made from one row of a person's file. */
export function rowPayload(id: string, text: string): Extract<ItemPayload, { kind: "row" }> {
  return { kind: "row", name: nameOf(id, text), text };
}

/** Number of rows that every replica has at the start: nine of ten. The workload inserts the rest later. */
export function initialRows(rows: number): number {
  return Math.max(1, Math.floor((rows * 9) / 10));
}

export function digestOfTable({ ids, texts, vectors }: Omit<LoadedTable, "data">, dimension: number): HashText {
  const hash = newHash();
  feedUint32(hash, ids.length);
  feedUint32(hash, dimension);
  for (const id of ids) feedText(hash, id);
  for (const text of texts) feedText(hash, text);
  const bits = new Int32Array(vectors.buffer, vectors.byteOffset, vectors.length);
  for (let at = 0; at < bits.length; at += 1) feedUint32(hash, bits[at] ?? 0);
  return hashText(hash);
}

export function digestOfBytes(bytes: Uint8Array): HashText {
  const hash = newHash();
  const words = bytes.length >> 2;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  feedInteger(hash, bytes.length);
  for (let word = 0; word < words; word += 1) feedUint32(hash, view.getInt32(word * 4, true));
  for (let at = words * 4; at < bytes.length; at += 1) feedUint32(hash, view.getUint8(at));
  return hashText(hash);
}

/** The data set for a loaded table. Each vector gets its own array: messages would otherwise copy the whole block. */
function contentOf({ data, ids, texts, vectors }: LoadedTable): DatasetContent {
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
    similarity: "cosine of the loaded vectors",
    dimension,
    initialCount: initialRows(ids.length),
    items,
  };
}

const held = new Map<HashText, DatasetContent>();

/** Makes loaded vectors available in this thread. If they are already here, the existing data set stays. */
export function provideData(table: LoadedTable): void {
  if (!held.has(table.data.digest)) held.set(table.data.digest, contentOf(table));
}

/** True when this thread has the data set. Built-in data sets are always there. */
export function isInMemory(name: DatasetName): boolean {
  return !isLoaded(name) || held.has(name.digest);
}

/** The data set of loaded vectors; throws {@link MissingDataError} when this thread does not have it. */
export function loadedContent(data: LoadedData): DatasetContent {
  const content = held.get(data.digest);
  if (content === undefined) throw new MissingDataError(missingWords(data));
  return content;
}

/** The loaded vectors as a new table that can be sent to another thread. */
export function copyOfTable(data: LoadedData): LoadedTable {
  const { items, dimension } = loadedContent(data);
  const vectors = new Float32Array(items.length * dimension);
  for (const [row, { drafts }] of items.entries()) vectors.set(drafts[0]?.embedding ?? [], row * dimension);
  return { data, ids: items.map(({ id }) => id), texts: items.map(({ drafts }) => drafts[0]?.text ?? ""), vectors };
}

/** Frees the memory of all loaded vectors in this thread, except those of the data sets in `names`. */
export function unloadAllBut(names: Iterable<DatasetName>): void {
  const needed = new Set<HashText>();
  for (const name of names) if (isLoaded(name)) needed.add(name.digest);
  for (const digest of [...held.keys()]) if (!needed.has(digest)) held.delete(digest);
}
