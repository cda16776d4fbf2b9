import { type Database, NO_DOCUMENTED_EQUIVALENT, toSourceList } from "./databaseEntry.ts";

export const MILVUS: Database = {
  name: "Milvus",
  version: "3.0",
  writeTopology: "log",
  settings: { groups: [], notSimulated: {} },
  write: { other: { none: "Writes go to a shared log. Replicas hold the data in memory for searching." } },
  read: {
    any: 'consistency_level="Eventually"',
    session: 'consistency_level="Session"',
    monotonic: {
      set: 'consistency_level="Strong"',
      note: "This is stronger than monotonic reads. Session covers only the client’s own writes.",
    },
    bounded: 'consistency_level="Bounded"',
    leader: NO_DOCUMENTED_EQUIVALENT,
    linearizable: 'consistency_level="Strong"',
    quorum: { other: { none: "A consistency level is a point in time, not a number of replicas." } },
  },
  traps: ["The default is Bounded: a search may miss the latest writes, including your own."],
  presets: {
    none: "Milvus has no preset, because its replicas read a shared log instead of copying writes from each other. That log is not simulated.",
  },
  sources: toSourceList({
    "Consistency level": "https://milvus.io/docs/tune_consistency.md",
    "In-memory replica": "https://milvus.io/docs/replica.md",
  }),
};
