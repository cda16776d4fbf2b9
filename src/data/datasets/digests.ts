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
  for (let at = 0; at < bits.length; at += 1) feedUint32(hash, bits[at] ?? 0);
  return hashText(hash);
}

export function digestOfBytes(bytes: Uint8Array): HashText {
  const hash = createHash();
  const words = bytes.length >> 2;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  feedInteger(hash, bytes.length);
  for (let word = 0; word < words; word += 1) feedUint32(hash, view.getInt32(word * 4, true));
  for (let at = words * 4; at < bytes.length; at += 1) feedUint32(hash, view.getUint8(at));
  return hashText(hash);
}
