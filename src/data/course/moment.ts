/** Small pictures for the cards of the chapters: each shows the cluster just before the first question. */
import kept from "./moments.json" with { type: "json" };

export interface MomentReplica {
  /** The role of the replica: "peer" in a cluster without a leader, "down" after a crash. */
  readonly is: string;
  readonly term: number;
  /** The lag of the replica, such as "30 s"; empty when it is down or hardly behind. */
  readonly lag: string;
}

/** A link that is cut, or whose latency differs from most links of the cluster. */
export interface MomentLink {
  readonly from: number;
  readonly to: number;
  /** "cut", or the latency of the link as text. */
  readonly is: string;
}

/** A message with log entries that is on its way. */
interface MomentMessage {
  readonly from: number;
  readonly to: number;
  /** The term of its entries. Without a leader, the number of the replica that took the write. */
  readonly term: number;
  /** Progress of the message on its way, from 0 to 1. */
  readonly way: number;
}

interface MomentCopy {
  readonly machine: number;
  /** The role of the copy; "down" after a crash. */
  readonly is: string;
  readonly term: number;
}

/** The picture of a store of shards: a row for each shard. */
export interface MomentGrid {
  readonly machines: number;
  readonly shards: readonly (readonly MomentCopy[])[];
}

/** The picture of a single cluster. */
export interface LessonMoment {
  /** The replicas in the order of their numbers. */
  readonly replicas: readonly MomentReplica[];
  readonly links: readonly MomentLink[];
  readonly messages: readonly MomentMessage[];
}

/** The pictures by chapter, made ahead by `test/generate/writeMoments.ts`, so that the page need not run them. */
export const moments: Readonly<Record<string, LessonMoment | MomentGrid>> = kept;
