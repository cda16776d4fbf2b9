/**
 * Deduplicates the embeddings in a message from another thread, which structured cloning has copied. Each digest is
 * recomputed from the received bits, so corruption in transit changes the run hash. The traversal visits every field,
 * so new message types need no code here.
 */
import type { EmbeddingTable } from "../model/vector/embedding.ts";

/** A freshly cloned object. It is safe to mutate because nothing else references it. */
type Fields = Record<string, unknown>;

function valuesOf(value: object): Float32Array | undefined {
  return "digestLow" in value && "values" in value && value.values instanceof Float32Array ? value.values : undefined;
}

function isOfSecondModel(value: object): boolean {
  return "model" in value && value.model === 2;
}

function internRecursively(table: EmbeddingTable, value: unknown): unknown {
  if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return value;
  if (Array.isArray(value)) {
    for (let index = 0; index < value.length; index += 1) {
      const element: unknown = value[index];
      if (typeof element === "object") value[index] = internRecursively(table, element);
    }
    return value;
  }
  if (value instanceof Map) {
    for (const [key, element] of value)
      if (typeof element === "object") value.set(key, internRecursively(table, element));
    return value;
  }
  const values = valuesOf(value);
  if (values !== undefined) return table.intern(values, isOfSecondModel(value) ? 2 : undefined);
  const fields = value as Fields;
  for (const name in fields) {
    const field = fields[name];
    if (typeof field === "object" && field !== null) fields[name] = internRecursively(table, field);
  }
  return value;
}

/**
 * Replaces every embedding in `received` with this thread's shared instance, in place. The caller must own `received`.
 */
export function internEmbeddings<Value>(table: EmbeddingTable, received: Value): Value {
  internRecursively(table, received);
  return received;
}
