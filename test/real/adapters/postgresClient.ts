// Stores and searches the catalogue's embeddings with pgvector. The pg client knows only one server, so after an error
// this asks all servers at once which is the primary. libpq asks them in turn, which takes longer if one is silent.

import { randomBytes } from "node:crypto";
import pg from "pg";
import { assertDefined } from "../../../src/base/assert.ts";
import { toMillis } from "../../../src/base/units.ts";
import { datasetForWorkload } from "../../../src/data/datasets/dataset.ts";
import { INITIAL_VERSION } from "../../../src/model/protocol/search/searchRecords.ts";
import type { Host, Layout } from "../rig/layout.ts";
import { type Client, cachePerHost, findHomeHost, type Items, WRITTEN_VERSION } from "./adapter.ts";

export const POSTGRES_PORT = 5432;
/** A superuser would also take the connections that PostgreSQL reserves, which Patroni needs. */
export const CLIENT_ROLE = "shop";
const MAX_CONNECTIONS = 32;
/** The simulation turns Patroni's lag limit into writes of 1,536 dimensions, so each row is padded to that size. */
const ROW_BYTES = 4 * 1_536;

const UPSERT = `insert into items (key, version, embedding, padding) values ($1, $2, $3, $4)
  on conflict (key) do update set version = $2, embedding = $3, padding = $4`;
/** One statement, so that the role belongs to the answer. Without a vector index, every search is exact. */
const SEARCH_ALL = `select pg_is_in_recovery() as "isStandby", coalesce(json_object_agg(key, version), '{}') as items
  from (select key, version from items order by embedding <=> (select embedding from items limit 1)) as hits`;
const SEARCH = "select key, pg_is_in_recovery() as standby from items order by embedding <=> $1 limit $2";

/** The pool drops an idle connection that breaks, and reports that here. No request is affected. */
function leaveToPool(): void {}

export function createPools(user: string, timeoutMs: number): (host: Host) => pg.Pool {
  const limits = { max: MAX_CONNECTIONS, connectionTimeoutMillis: timeoutMs, query_timeout: timeoutMs };
  return cachePerHost(({ ip }) =>
    new pg.Pool({ host: ip, port: POSTGRES_PORT, database: "postgres", user, ...limits }).on("error", leaveToPool),
  );
}

function listEmbeddings({ workload }: Layout): readonly (readonly number[])[] {
  return datasetForWorkload(workload).items.flatMap(({ drafts }) =>
    drafts.slice(0, 1).map(({ embedding }) => [...embedding]),
  );
}

export async function createCatalogue(pool: pg.Pool, layout: Layout): Promise<void> {
  const dimension = assertDefined(listEmbeddings(layout)[0], "an embedding").length;
  await pool.query("create extension vector");
  await pool.query(
    `create table items (key text primary key, version text, embedding vector(${dimension}), padding bytea)`,
  );
  await pool.query(`create role ${CLIENT_ROLE} login`);
  await pool.query(`grant select, insert, update, delete on items to ${CLIENT_ROLE}`);
}

export async function loadCatalogue(pool: pg.Pool, layout: Layout, keys: readonly string[]): Promise<void> {
  const embeddings = listEmbeddings(layout);
  for (const [at, key] of keys.entries())
    await pool.query(UPSERT, [key, INITIAL_VERSION, JSON.stringify(embeddings[at % embeddings.length]), null]);
}

export async function searchCatalogue(pool: pg.Pool): Promise<{ readonly isStandby: boolean; readonly items: Items }> {
  return (await pool.query(SEARCH_ALL)).rows[0];
}

export function connectToPostgres(layout: Layout, slot: number): Client {
  const { replicas, workload } = layout;
  const poolOf = createPools(CLIENT_ROLE, toMillis(workload.clientTimeout));
  const embeddings = listEmbeddings(layout);
  const pickEmbedding = (at: number): readonly number[] =>
    assertDefined(embeddings[at % embeddings.length], "an embedding");
  let primary: Host | undefined;
  let writes = 0;
  const searchesPrimary = layout.readPolicy === "leader";
  let searched: Host | undefined;
  let failovers = 0;

  const confirmPrimary = async (host: Host): Promise<Host> => {
    const { rows } = await poolOf(host).query("select pg_is_in_recovery() as standby");
    if (rows[0].standby) throw new Error(`${host.name} is a standby`);
    return host;
  };

  const change = async (statement: string, values: unknown[]): Promise<void> => {
    const host = primary ?? (await Promise.any(replicas.map(confirmPrimary)));
    primary = host;
    try {
      await poolOf(host).query(statement, values);
    } catch (error) {
      if (primary === host) primary = undefined;
      throw error;
    }
  };

  return {
    write(key) {
      writes += 1;
      const embedding = pickEmbedding(writes);
      const padding = randomBytes(ROW_BYTES - 4 * embedding.length);
      return change(UPSERT, [key, WRITTEN_VERSION, JSON.stringify(embedding), padding]);
    },
    remove: (key) => change("delete from items where key = $1", [key]),
    // Like the preset's clients, it asks one server, and looks for another only after an error.
    async search(query) {
      const nearest = assertDefined(
        replicas[(replicas.indexOf(findHomeHost(layout, slot)) + failovers) % replicas.length],
        "a server",
      );
      const host = searched ?? (searchesPrimary ? await Promise.any(replicas.map(confirmPrimary)) : nearest);
      searched = host;
      try {
        const { rows } = await poolOf(host).query(SEARCH, [JSON.stringify(pickEmbedding(query)), workload.k]);
        // The pool reconnects to a demoted primary without asking, whereas libpq would refuse it.
        if (searchesPrimary && rows[0]?.standby) throw new Error(`${host.name} is a standby`);
      } catch (error) {
        if (searched === host) {
          searched = undefined;
          failovers += 1;
        }
        throw error;
      }
    },
  };
}
