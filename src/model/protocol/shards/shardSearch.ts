/** What the page asks for to show a search across shards. It contains vectors, so frames do not carry it. */
import type { ClientId, ReplicaId } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import type { ReadFacts } from "../frame.ts";
import type { Item } from "../item.ts";
import type { JudgedNeighbour, SearchComparison } from "../search/searchComparison.ts";

/** One shard's part in a search that is evaluated without affecting the run. */
export interface ShardComparison {
  readonly shard: number;
  /** Why the client would send nothing to this shard. */
  readonly exclusion: "notAsked" | "omitted" | undefined;
  /** The replicas that the client would try, in order, until one answers or the search times out. */
  readonly targets: readonly ReplicaId[];
  /** The replicas' names, by slot. */
  readonly names: readonly string[];
  readonly facts: ReadFacts;
  readonly comparison: SearchComparison;
}

export interface ShardedComparison {
  readonly at: Micros;
  readonly client: ClientId;
  readonly k: number;
  readonly partialAnswers: boolean;
  readonly shards: readonly ShardComparison[];
}

/** The contents of a merged answer's items. */
export interface MergedItems {
  /** The versions that the replicas returned. */
  readonly returned: readonly Item[];
  /** The true nearest items across all shards when the client asked. */
  readonly trueNearest: readonly JudgedNeighbour[];
}
