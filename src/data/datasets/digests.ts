/** The digests that identify an imported table and its file. */
import { createHash, feedInteger, feedText, feedUint32, type HashText, hashText } from "../../base/hash.ts";
import type { LoadedTable } from "./loadedDatasets.ts";

export function digestOfTable({ ids, texts, vectors }: Omit<LoadedTable, "data">, dimension: number): HashText {
  const hash = createHash();
  feedUint32(hash, ids.length);
  feedUint32(hash, dimension);
  for (const id of ids) feedText(hash, id);
  for (const text of texts) feedText(hash, text);
  const bits = new Int32Array(vectors.buffer, vectors.byteOffset, vectors.length);
  for (let index = 0; index < bits.length; index += 1) feedUint32(hash, bits[index] ?? 0);
  return hashText(hash);
}

export function digestOfBytes(bytes: Uint8Array): HashText {
  const hash = createHash();
  const wordCount = bytes.length >> 2;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  feedInteger(hash, bytes.length);
  for (let word = 0; word < wordCount; word += 1) feedUint32(hash, view.getInt32(word * 4, true));
  for (let index = wordCount * 4; index < bytes.length; index += 1) feedUint32(hash, view.getUint8(index));
  return hashText(hash);
}
