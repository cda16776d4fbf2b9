// The databases that the rig can run, and what the command must know about them before it starts a run.

import type { FailureId } from "../../../src/data/databases/failures.ts";
import type { PresetName } from "../../../src/data/databases/presets.ts";
import type { RunConfig } from "../../../src/model/protocol/config/config.ts";
import type { DatabaseId, Layout } from "../rig/layout.ts";
import type { Adapter } from "./adapter.ts";
import { readCassandraVersions } from "./cassandraInstallation.ts";
import { explainUnsupportedRing } from "./cassandraRing.ts";
import { readQdrantVersion } from "./qdrantServer.ts";
import { readOpenSearchVersion, readPgvectorVersion, readProgramVersion } from "./serverVersions.ts";
import { readWeaviateVersion } from "./weaviateServer.ts";

export interface RealDatabase {
  readonly id: DatabaseId;
  readonly presets: readonly PresetName[];
  /** The version of each server that a run needs, or undefined if it is not installed. */
  readonly readVersions: () => Readonly<Record<string, string | undefined>>;
  /** Where to get a server that the install script does not provide. */
  readonly releases?: string;
  /** The npm package of the client. */
  readonly client: string;
  /** The number of machines of a separate controller. */
  readonly controllerMachines: number;
  /** True if a machine that has both roles runs them in one process. */
  readonly isControllerBuiltIn?: true;
  readonly canSearch?: true;
  readonly canShard?: true;
  /** Why the rig cannot build this cluster, and what to change. Undefined if it can. */
  readonly explainUnsupported?: (config: RunConfig) => string | undefined;
  /** The settings for which the simulation assumes one value, whereas the real servers keep another as their default. */
  readonly keptDefaults?: Readonly<Record<string, string>>;
  /** The failures that the rig cannot run on this database, each with the reason. */
  readonly impossibleFailures?: Readonly<Partial<Record<FailureId, string>>>;
  /** The most runs at once, if the control run permits. */
  readonly jobs: number;
  /** A cluster's usual time to start. It sets the control run's length and the estimate of the time left. */
  readonly startSeconds: number;
  readonly load: () => Promise<{ createAdapter(layout: Layout): Adapter }>;
}

export const REAL_DATABASES: Readonly<Record<DatabaseId, RealDatabase>> = {
  etcd: {
    id: "etcd",
    presets: ["etcd"],
    readVersions: () => ({ etcd: readProgramVersion("etcd") }),
    client: "etcd3",
    controllerMachines: 0,
    jobs: 4,
    startSeconds: 4,
    load: () => import("./etcd.ts"),
  },
  redis: {
    id: "redis",
    presets: ["redis-sentinel"],
    readVersions: () => ({ Redis: readProgramVersion("redis-server") }),
    client: "ioredis",
    controllerMachines: 3,
    jobs: 6,
    startSeconds: 8,
    load: () => import("./redis.ts"),
  },
  mongodb: {
    id: "mongodb",
    presets: ["mongodb"],
    readVersions: () => ({ MongoDB: readProgramVersion("mongod") }),
    client: "mongodb",
    controllerMachines: 0,
    jobs: 4,
    startSeconds: 18,
    load: () => import("./mongodb.ts"),
  },
  patroni: {
    id: "patroni",
    presets: ["patroni", "patroni-sync"],
    readVersions: () => ({
      Patroni: readProgramVersion("patroni"),
      PostgreSQL: readProgramVersion("postgres"),
      pgvector: readPgvectorVersion(),
      etcd: readProgramVersion("etcd"),
    }),
    client: "pg",
    controllerMachines: 1,
    canSearch: true,
    jobs: 6,
    startSeconds: 12,
    load: () => import("./patroni.ts"),
  },
  opensearch: {
    id: "opensearch",
    presets: ["opensearch"],
    readVersions: () => ({ OpenSearch: readOpenSearchVersion(), Java: readProgramVersion("java") }),
    client: "@opensearch-project/opensearch",
    controllerMachines: 1,
    isControllerBuiltIn: true,
    canSearch: true,
    canShard: true,
    jobs: 1,
    startSeconds: 20,
    load: () => import("./opensearch.ts"),
  },
  qdrant: {
    id: "qdrant",
    presets: ["qdrant"],
    readVersions: () => ({ Qdrant: readQdrantVersion() }),
    releases: "https://github.com/qdrant/qdrant/releases",
    client: "@qdrant/js-client-rest",
    controllerMachines: 0,
    isControllerBuiltIn: true,
    canSearch: true,
    canShard: true,
    jobs: 3,
    startSeconds: 6,
    load: () => import("./qdrant.ts"),
  },
  weaviate: {
    id: "weaviate",
    presets: ["weaviate"],
    readVersions: () => ({ Weaviate: readWeaviateVersion() }),
    releases: "https://github.com/weaviate/weaviate/releases",
    client: "weaviate-client",
    controllerMachines: 0,
    isControllerBuiltIn: true,
    canSearch: true,
    canShard: true,
    jobs: 4,
    startSeconds: 16,
    load: () => import("./weaviate.ts"),
  },
  cassandra: {
    id: "cassandra",
    presets: ["cassandra"],
    readVersions: readCassandraVersions,
    client: "cassandra-driver",
    controllerMachines: 0,
    canSearch: true,
    canShard: true,
    explainUnsupported: explainUnsupportedRing,
    keptDefaults: { commitlog_sync: "periodic" },
    impossibleFailures: { "disk-loss": "an emptied node rejoins only if an operator starts it with replace_address" },
    jobs: 1,
    startSeconds: 30,
    load: () => import("./cassandra.ts"),
  },
};

/** A run loads only its own database's client. */
export async function loadAdapter(layout: Layout): Promise<Adapter> {
  return (await REAL_DATABASES[layout.database].load()).createAdapter(layout);
}

export const REAL_PRESETS: readonly PresetName[] = Object.values(REAL_DATABASES).flatMap(({ presets }) => presets);
