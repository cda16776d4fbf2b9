import { PRESETS } from "../../../../../src/data/databases/presets.ts";
import type { ClusterSetup } from "../../../../../src/drill/drillTypes.ts";
import type { Purpose } from "../../../../../src/view/ui/shared/clusterForm/changeSize.ts";
import {
  type ClusterDraft,
  draftOfSetup,
  type FieldTexts,
} from "../../../../../src/view/ui/shared/clusterForm/clusterDraft.ts";
import { type ResolvedDraft, resolveDraft } from "../../../../../src/view/ui/shared/clusterForm/resolveDraft.ts";

export const REGIONS: ClusterSetup = {
  cluster: {
    replicas: 3,
    controller: { region: "east", minInSync: 2 },
    regions: [
      { name: "east", replicas: ["r1", "r2"] },
      { name: "west", replicas: ["r3"] },
    ],
  },
  network: { regions: [{ between: ["east", "west"], roundTrip: "70ms" }] },
};

export const TUNED: ClusterSetup = {
  cluster: {
    replicas: 5,
    leader: "r5",
    readPolicy: "quorum",
    readQuorum: 4,
    queueOrder: "readsLast",
    searchIndex: { replicas: ["r4"] },
  },
  network: { latency: { exponential: { mean: "5ms" } }, links: [{ from: "r1", to: "r5", loss: 0.1 }] },
  workload: { dataset: "colours", writesPerSecond: 7, retries: 2 },
};

export const SHARDED: ClusterSetup = {
  cluster: { preset: "opensearch", controller: { region: "east" } },
  shards: {
    count: 4,
    machines: 3,
    by: "nearness",
    nprobe: 3,
    maxReplicasPerMachine: 3,
    zones: { east: ["m1", "m3"], west: ["m2"] },
  },
  network: { regions: [{ between: ["east", "west"], roundTrip: "4ms" }] },
};

export const INITIALS: readonly ClusterSetup[] = [
  {},
  REGIONS,
  TUNED,
  SHARDED,
  { cluster: { preset: "patroni", replicas: 4, controller: { members: ["r4", "r1", "separate"], firstMember: "r4" } } },
  {
    cluster: { controller: { members: ["m6", "a", "c"], firstMember: "m6" } },
    shards: { count: 2, machines: 6, zones: 3 },
  },
  { shards: { count: 1, machines: 4 } },
  { cluster: { preset: "patroni", mode: "leaderless" } },
  { cluster: { preset: "etcd", rules: { preVote: false } } },
  {
    cluster: {
      mode: "leaderless",
      replicas: 4,
      writeQuorum: 2,
      readQuorum: 2,
      leaderless: { quorumOf: "region" },
      regions: [
        { name: "São Paulo (1)", replicas: ["r1", "r2"] },
        { name: "b", replicas: ["r3", "r4"] },
      ],
    },
  },
  { cluster: { preset: "pgvector", settings: { ttl: 20, synchronous_mode: "on", synchronous_mode_strict: true } } },
  { cluster: { preset: "patroni", controller: { lease: "0s" } } },
  { cluster: { preset: "patroni", controller: { failoverAfter: "5s", pingInterval: "1s", lease: "3.5s" } } },
  { cluster: { preset: "mongodb", settings: { w: 3, serverSelectionTimeoutMS: 30_000 } } },
  { cluster: { preset: "cassandra", settings: { replication: { a: 3, b: 3 }, consistency: "LOCAL_QUORUM" } } },
  ...PRESETS.map(({ name }) => ({ cluster: { preset: name } })),
];

export function edit(
  initial: ClusterSetup,
  editedTexts: FieldTexts,
  choice: Partial<ClusterDraft> = {},
  purpose: Purpose = "stage",
): ResolvedDraft {
  return resolveDraft({ initial, purpose }, { ...draftOfSetup(initial), ...choice, editedTexts });
}
