/** Types for concurrent versions of an item, and their outcome under each conflict rule. */
import type { ClientId, ReplicaId } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import type { Item, ItemPayload, Version } from "../item.ts";
import type { ConflictRule, StoredVersion } from "./leaderless.ts";

/** One of the conflicting texts of an item, with the replica that took it and the client that wrote it. */
export interface ConflictText {
  readonly payload: ItemPayload;
  readonly writer: ReplicaId;
  readonly client: ClientId;
  /** The embedding model that made the text's vector. */
  readonly model: 1 | 2;
}

/** An item that was written differently on the two sides of a partition, reported when the partition heals. */
export interface PartitionConflict {
  /** When the partition ended and began. `since` is undefined if links were disconnected one by one. */
  readonly at: Micros;
  readonly since: Micros | undefined;
  readonly id: string;
  /** Number of different texts or prices that the item got. */
  readonly count: number;
  /** The two texts that differ most, the text with the earlier stamp first. */
  readonly texts: readonly [ConflictText, ConflictText];
}

export interface ConflictQuestion {
  /** The time that the question is about, after the commands at that instant; undefined: the current time. */
  readonly at?: Micros | undefined;
  /** Id of the item whose outcomes are wanted; without a conflict of that item, the model chooses one. */
  readonly id?: string | undefined;
  /** Id of the item that is preferred if the rules differ equally for several items. */
  readonly preferredId?: string | undefined;
  /** The user's last search query, so that its result under each rule can be shown too. */
  readonly query?: Float32Array | undefined;
}

export interface Conflicts {
  /** All items with conflicting versions; the user's come first, then those whose texts differ most. */
  readonly items: readonly { readonly id: string; readonly title: string }[];
  /** The item to show in detail, with its outcome under each rule; undefined if there is no conflict. */
  readonly selected: ItemConflict | undefined;
}

export interface FoundItem {
  readonly id: string;
  readonly payload: ItemPayload;
  readonly version: Version;
  /** True if the query and the item use different embedding models, so that the match is accidental. */
  readonly isCrossModelMatch: boolean;
}

export interface ItemConflict {
  readonly id: string;
  /** The conflicting versions, the latest stamp first, each with the replicas that have it. */
  readonly versions: readonly { readonly stored: StoredVersion; readonly heldBy: readonly ReplicaId[] }[];
  /** The two texts that differ most, the earlier stamp first; only one text if the other version is a delete. */
  readonly texts: readonly (ConflictText & Pick<StoredVersion, "version">)[];
  readonly outcomes: readonly RuleOutcome[];
}

/** The outcome of a conflict under one conflict rule, once all replicas have received all versions. */
export interface RuleOutcome {
  readonly rule: ConflictRule;
  /** The versions of the item that replicas show; empty if a delete wins. */
  readonly visibleItems: readonly Item[];
  /** True if the resulting vector is a mean of the conflicting vectors. */
  readonly isMixed: boolean;
  /** For each of the conflicting texts, the answer to a search for that text; the nearest item first. */
  readonly answers: readonly (readonly FoundItem[])[];
  /** The result of the user's last search, if there was one. */
  readonly userResult: readonly FoundItem[] | undefined;
}

/** Counts the versions that differ in their vector or their price. Deletes do not count. */
export function countDistinctVersions(versions: readonly { readonly stored: StoredVersion }[]): number {
  const keys = versions
    .flatMap(({ stored }) => stored.item ?? [])
    .map(({ embedding, payload }) =>
      [embedding.digestLow, embedding.digestHigh, payload.kind === "product" && payload.priceCents].join(),
    );
  return new Set(keys).size;
}
