// Loads and reads Weaviate's collection over plain HTTP. Reads have the default level, ONE, which repairs nothing.
import { z } from "zod";
import { INITIAL_VERSION } from "../../../src/model/protocol/search/searchRecords.ts";
import type { Host } from "../rig/layout.ts";
import type { Items } from "./adapter.ts";
import { requestJson } from "./http.ts";
import { buildVector, PROBE_QUERY } from "./itemVectors.ts";
import { HTTP_PORT } from "./weaviateServer.ts";

export const COLLECTION = "Item";
export const SETUP_TIMEOUT_MS = 30_000;
/** The server's default for QUERY_MAXIMUM_RESULTS. */
export const MAX_HITS = 10_000;
const NEAR_PROBE = `nearVector:{vector:[${PROBE_QUERY}]}`;

const errorsSchema = z.array(z.object({ message: z.string() }));
const batchSchema = z.array(z.object({ result: z.object({ errors: z.object({ error: errorsSchema }).nullish() }) }));
const failureSchema = z.object({ errors: errorsSchema.nullish() });
const hitSchema = z.object({ version: z.string(), _additional: z.object({ id: z.string() }) });
const answerSchema = z.object({ data: z.object({ Get: z.object({ [COLLECTION]: z.array(hitSchema) }) }) });

export function buildUrl({ ip }: Host, path: string): string {
  return `http://${ip}:${HTTP_PORT}/v1${path}`;
}

/** A batch has status 200 even if its objects have failed. */
export function checkLoaded(body: unknown): void {
  const [error] = batchSchema.parse(body).flatMap(({ result }) => result.errors?.error ?? []);
  if (error !== undefined) throw new Error(`Weaviate refused an initial item: ${error.message}`);
}

/** A query has status 200 even if it has failed. */
export function readHits(body: unknown): Items {
  const [error] = failureSchema.parse(body).errors ?? [];
  if (error !== undefined) throw new Error(error.message);
  const hits = answerSchema.parse(body).data.Get[COLLECTION];
  if (hits.length >= MAX_HITS) throw new Error(`The answer fills its limit of ${MAX_HITS} items. Write fewer items.`);
  return Object.fromEntries(hits.map(({ version, _additional: { id } }) => [id, version]));
}

async function query(host: Host, filter: string, timeoutMs: number): Promise<Items> {
  const body = { query: `{Get{${COLLECTION}(${filter}){version _additional{id}}}}` };
  return readHits(await requestJson(buildUrl(host, "/graphql"), { body, timeoutMs }));
}

export async function loadItems(host: Host, keys: readonly string[]): Promise<void> {
  const properties = { version: INITIAL_VERSION };
  const objects = keys.map((id) => ({ class: COLLECTION, id, properties, vector: buildVector(id, INITIAL_VERSION) }));
  const url = buildUrl(host, "/batch/objects?consistency_level=ALL");
  checkLoaded(await requestJson(url, { body: { objects }, timeoutMs: SETUP_TIMEOUT_MS }));
}

/**
 * The distances cannot reveal the versions: if a hit is replaced or deleted during the search, later hits get their
 * neighbours' distances. The property is enough, because an outdated entry of the index leads to no object.
 */
export function searchItems(host: Host, timeoutMs: number, limit: number = MAX_HITS): Promise<Items> {
  return query(host, `${NEAR_PROBE},limit:${limit}`, timeoutMs);
}

/** Bypasses the vector index. */
export function listItems(host: Host, timeoutMs: number): Promise<Items> {
  return query(host, `limit:${MAX_HITS}`, timeoutMs);
}
