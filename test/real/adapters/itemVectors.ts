// Small vectors, so that one computer can search several whole collections every second. An update changes an item's
// vector, and its similarity to the probe's query shows which version the index has.
import { createHash } from "node:crypto";
import { INITIAL_VERSION } from "../../../src/model/protocol/search/searchRecords.ts";
import { WRITTEN_VERSION } from "./adapter.ts";

export const DIMENSIONS = 8;
export const PROBE_QUERY: readonly number[] = Array.from({ length: DIMENSIONS }, (_, at) => Number(at === 0));
/** Small enough that the two versions do not form separate clusters in a graph index. */
const VERSION_OFFSET = 0.05;

export function buildVector(key: string, version: string): number[] {
  const bytes = createHash("sha256").update(key).digest().subarray(1, DIMENSIONS);
  return [version === INITIAL_VERSION ? VERSION_OFFSET : -VERSION_OFFSET, ...[...bytes].map((byte) => byte / 128 - 1)];
}

export function buildQuery(query: number): number[] {
  return buildVector(`query-${query}`, INITIAL_VERSION);
}

/** `similarity` is the cosine between an item and `PROBE_QUERY`, or the first component of its vector. */
export function readVersion(similarity: number): string {
  return similarity > 0 ? INITIAL_VERSION : WRITTEN_VERSION;
}
