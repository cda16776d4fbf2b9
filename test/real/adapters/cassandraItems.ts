// Creates, loads and reads Cassandra's table, over connections that each use one node as their coordinator.
import { Client, errors, policies, type QueryOptions, types } from "cassandra-driver";
import { z } from "zod";
import { INITIAL_VERSION } from "../../../src/model/protocol/search/searchRecords.ts";
import type { Host } from "../rig/layout.ts";
import { ADMIN_TIMEOUT_MS, type Items } from "./adapter.ts";
import { CQL_PORT, DATA_CENTRE, MAX_HITS } from "./cassandraServer.ts";
import { buildVector, DIMENSIONS, PROBE_QUERY } from "./itemVectors.ts";

export const KEYSPACE = "drill";
export const TABLE = `${KEYSPACE}.items`;
export const INSERT = `INSERT INTO ${TABLE} (id, version, embedding) VALUES (?, ?, ?)`;
const SETUP_TIMEOUT_MS = 30_000;
/** The driver's own backoff would outlast a node's absence, and the probes would miss its first answers. */
const RECONNECT_INTERVAL_MS = 200;

const { all, quorum, one } = types.consistencies;
const rowsSchema = z.array(z.object({ id: z.string(), version: z.string() }));

/** The part of the driver that a read needs. */
interface Reader {
  execute(query: string, values: never[], options: QueryOptions): Promise<{ readonly rows: unknown }>;
}

/** The driver connects on first use, and tries again on the next use if that fails. */
export function connectTo({ ip }: Host): Client {
  const { AllowListPolicy, RoundRobinPolicy } = policies.loadBalancing;
  return new Client({
    contactPoints: [ip],
    localDataCenter: DATA_CENTRE,
    socketOptions: { readTimeout: SETUP_TIMEOUT_MS },
    policies: {
      loadBalancing: new AllowListPolicy(new RoundRobinPolicy(), [`${ip}:${CQL_PORT}`]),
      reconnection: new policies.reconnection.ConstantReconnectionPolicy(RECONNECT_INTERVAL_MS),
      retry: new policies.retry.FallthroughRetryPolicy(),
    },
  });
}

export function bindItem(key: string, version: string): unknown[] {
  return [key, version, new Float32Array(buildVector(key, version))];
}

/** Resolves to the number of other nodes that this node knows. It needs no other node. */
export async function countPeers(node: Client): Promise<number> {
  return (await node.execute("SELECT peer FROM system.peers", [], { readTimeout: ADMIN_TIMEOUT_MS })).rowLength;
}

/** The driver waits after each statement until all nodes have the new schema. */
export async function createTable(node: Client, copies: number): Promise<void> {
  for (const statement of [
    `CREATE KEYSPACE ${KEYSPACE} WITH replication = {'class': 'NetworkTopologyStrategy', '${DATA_CENTRE}': ${copies}}`,
    `CREATE TABLE ${TABLE} (id text PRIMARY KEY, version text, embedding vector<float, ${DIMENSIONS}>)`,
    `CREATE INDEX ON ${TABLE} (embedding) USING 'sai'`,
  ])
    await node.execute(statement);
}

export async function loadItem(node: Client, key: string): Promise<void> {
  await node.execute(INSERT, bindItem(key, INITIAL_VERSION), { prepare: true, consistency: all });
}

export function readRows(rows: unknown): Items {
  const items = rowsSchema.parse(rows);
  if (items.length >= MAX_HITS) throw new Error(`The answer fills its limit of ${MAX_HITS} items. Write fewer items.`);
  return Object.fromEntries(items.map(({ id, version }) => [id, version]));
}

async function select(node: Reader, order: string, consistency: number, readTimeout: number): Promise<Items> {
  const query = `SELECT id, version FROM ${TABLE} ${order} LIMIT ${MAX_HITS}`;
  return readRows((await node.execute(query, [], { consistency, readTimeout, fetchSize: MAX_HITS })).rows);
}

/** The level ONE repairs nothing. The coordinator chooses the replica, which need not be its own. */
export function searchItems(node: Reader, timeoutMs: number): Promise<Items> {
  return select(node, `ORDER BY embedding ANN OF [${PROBE_QUERY}]`, one, timeoutMs);
}

/** Merges as many replicas as are up, because no query can choose one. That repairs them, so call this last. */
export async function listItems(node: Reader): Promise<Items> {
  for (const level of [all, quorum]) {
    try {
      return await select(node, "", level, SETUP_TIMEOUT_MS);
    } catch (error) {
      const lacksReplicas =
        error instanceof errors.ResponseError && error.code === types.responseErrorCodes.unavailableException;
      if (!lacksReplicas) throw error;
    }
  }
  return select(node, "", one, SETUP_TIMEOUT_MS);
}
