// Cassandra's official driver with its default policies, which choose a coordinator for each request.
import { Client as Driver, types } from "cassandra-driver";
import { z } from "zod";
import { toMillis } from "../../../src/base/units.ts";
import type { Layout } from "../rig/layout.ts";
import { type Client, WRITTEN_VERSION } from "./adapter.ts";
import { bindItem, INSERT, TABLE } from "./cassandraItems.ts";
import { DATA_CENTRE } from "./cassandraServer.ts";
import { buildQuery } from "./itemVectors.ts";

const { one, two, three, quorum, all, localOne, localQuorum } = types.consistencies;
const levelSchema = z.enum(["ONE", "TWO", "THREE", "QUORUM", "ALL", "LOCAL_ONE", "LOCAL_QUORUM"]);
const LEVELS: Readonly<Record<z.infer<typeof levelSchema>, types.consistencies>> = {
  ONE: one,
  TWO: two,
  THREE: three,
  QUORUM: quorum,
  ALL: all,
  LOCAL_ONE: localOne,
  LOCAL_QUORUM: localQuorum,
};

export function readWriteLevel({ settings }: Pick<Layout, "settings">): types.consistencies {
  return LEVELS[levelSchema.parse(settings.consistency)];
}

export function createDriver({ replicas, workload }: Layout): Driver {
  return new Driver({
    contactPoints: replicas.map(({ ip }) => ip),
    localDataCenter: DATA_CENTRE,
    socketOptions: { readTimeout: toMillis(workload.clientTimeout) },
    // The driver tries another node after a timeout only if the request is idempotent.
    queryOptions: { prepare: true, isIdempotent: true },
  });
}

export function createClient(layout: Layout): Client {
  const driver = createDriver(layout);
  const options = { consistency: readWriteLevel(layout) };
  const search = `SELECT id FROM ${TABLE} ORDER BY embedding ANN OF ? LIMIT ${layout.workload.k}`;
  return {
    write: (key) => driver.execute(INSERT, bindItem(key, WRITTEN_VERSION), options),
    remove: (key) => driver.execute(`DELETE FROM ${TABLE} WHERE id = ?`, [key], options),
    search: (query) => driver.execute(search, [new Float32Array(buildQuery(query))], { consistency: one }),
  };
}
