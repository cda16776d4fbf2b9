/** Keys that `cluster` shares with the actions that change its settings. */
import * as z from "zod/mini";
import { DEFAULT_INDEX, INDEX_LIMITS, type SearchIndexConfig } from "../../model/protocol/config.ts";
import { type ConflictRule, DEFAULT_LEADERLESS, type LeaderlessConfig } from "../../model/protocol/leaderless.ts";
import { flag, oneOf, wholeIn } from "./checks.ts";
import { fields, into, type ModelOf, many, maybe, renamed } from "./forms.ts";
import { replica, timeSpan } from "./values.ts";

/** The keys of an approximate index (HNSW). A missing key has the default that the app offers. */
export const indexShape = {
  /** "none": every search is exact. */
  kind: renamed("index", z.optional(oneOf(["hnsw", "none"]))),
  /** Number of links from each item to others, in each layer of the index. */
  m: z.optional(wholeIn(INDEX_LIMITS.m)),
  /** Number of candidates that are considered when an item is added. More make the index better and slower to build. */
  efConstruction: z.optional(wholeIn(INDEX_LIMITS.efConstruction)),
  /** Number of candidates that a search considers. More make searches more exact and slower. */
  ef: z.optional(wholeIn(INDEX_LIMITS.ef)),
  /** Replicas that search with the index; the others search exactly. Absent: all replicas use it. */
  replicas: maybe(many(replica, 1)),
};

const indexKeys = fields(indexShape);
type IndexKeys = ModelOf<typeof indexKeys>;

/** The configuration of the search index that these keys of a file describe; undefined for "none". */
export function indexWith({ index, ...given }: IndexKeys): SearchIndexConfig | undefined {
  return index === "none" ? undefined : { ...DEFAULT_INDEX, ...given };
}

/** The keys of a file for this search index; without an index, the kind "none". */
export function keysOfIndex(config: SearchIndexConfig | undefined): IndexKeys {
  if (config === undefined) return { index: "none" };
  const { kind: index, replicas, ...numbers } = config;
  return { index, ...numbers, ...(replicas === "all" ? {} : { replicas }) };
}

export const searchIndex = into(indexKeys, indexWith, keysOfIndex);

const CONFLICT_RULES = ["lastWrite", "siblings", "newestModel", "mean"] as const satisfies readonly ConflictRule[];

/** Keys of a cluster without a leader. A missing key has its default at the start, and keeps its value in an action. */
export const leaderlessShape = {
  /** The rule that decides between two writes to one item when neither knew of the other. */
  conflictRule: z.optional(oneOf(CONFLICT_RULES)),
  readRepair: z.optional(oneOf(["off", "background", "blocking"])),
  askBeforeWriting: z.optional(flag),
  hintedHandoff: z.optional(flag),
  antiEntropy: z.optional(flag),
  antiEntropyInterval: maybe(timeSpan),
  confirmNeighbours: z.optional(flag),
  /** Time for which replicas remember that an item was deleted. */
  tombstoneGrace: maybe(timeSpan),
  quorumOf: z.optional(oneOf(["all", "region"])),
};

export const leaderless = into(
  fields(leaderlessShape),
  (given): LeaderlessConfig => ({ ...DEFAULT_LEADERLESS, ...given }),
  (settings) => settings,
);

/** Keys about changes of members. A missing key has its default at the start, and keeps its value in an action. */
export const membershipShape = {
  /** "single", the default: one voter at a time. "joint": by joint consensus. "atOnce": in one entry, which is unsafe. */
  membershipChange: z.optional(oneOf(["single", "joint", "atOnce"])),
  /** A replica goes by a change once it is "written" in its log, the default, or once it is "committed", as in etcd. */
  changeCounts: z.optional(oneOf(["written", "committed"])),
};
