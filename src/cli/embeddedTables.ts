/** The text files that a command has embedded. Its child processes receive them, so that only one loads the model. */
import type { LoadedTable } from "../data/datasets/loadedDatasets.ts";

/** A key identifies the file's bytes, the import options and the embedder. */
export const embeddedTables = new Map<string, LoadedTable>();

export interface TableMessage {
  readonly kind: "table";
  readonly key: string;
  readonly table: Omit<LoadedTable, "vectors">;
  /** In base64, because messages between processes are JSON. */
  readonly vectors: string;
}

export function packEmbeddedTables(): readonly TableMessage[] {
  return Array.from(embeddedTables, ([key, { vectors, ...table }]) => ({
    kind: "table",
    key,
    table,
    vectors: Buffer.from(vectors.buffer, vectors.byteOffset, vectors.byteLength).toString("base64"),
  }));
}

export function receiveEmbeddedTable({ key, table, vectors }: TableMessage): void {
  const { buffer } = new Uint8Array(Buffer.from(vectors, "base64"));
  embeddedTables.set(key, { ...table, vectors: new Float32Array(buffer) });
}
