/** The metadata of a leaderless cluster, such as its schema. The machines elect its leader, and writes need that leader. */
import type { ReplicaId } from "../../../base/ids.ts";
import { type Micros, millis } from "../../../base/units.ts";
import type { ControllerGroupView } from "../controller/controller.ts";

export interface MetadataConfig {
  /** The time until the other machines notice that the leader is gone, whether it has crashed or is silent. */
  readonly leaderTimeout: Micros;
  /** The time from then until another machine leads. */
  readonly electionTime: Micros;
  /** Undefined: the first machine leads at first. */
  readonly firstMember?: ReplicaId | undefined;
  /** A machine that has been unreachable for this long gets no writes, and W and R shrink to match. Undefined: never. */
  readonly excludeAfter?: Micros | undefined;
  /** Only this many machines vote and can lead, counted from `firstMember`. Undefined: all of them. */
  readonly voters?: number | undefined;
  /** A machine that starts while it cannot reach the leader fails reads and searches until it can. */
  readonly neededToStart?: boolean | undefined;
}

export const DEFAULT_METADATA: MetadataConfig = { leaderTimeout: millis(500), electionTime: millis(100) };

/** What the quorum rules need to know about the metadata. With shards, the ids name one shard's replicas. */
export interface MetadataFacts {
  /** The replicas, running or not, whose links to and from the leader work. Empty while there is no leader. */
  readonly connected: readonly ReplicaId[];
  /** The replicas that the connected ones leave out of their quorums. */
  readonly excluded: readonly ReplicaId[];
  /** During an election: the replicas that will reach the successor. */
  readonly connectedAfterElection?: readonly ReplicaId[] | undefined;
  /** There can be a leader only while `needed` of the replicas `electorate` run and are connected. */
  readonly majority: { readonly electorate: readonly ReplicaId[]; readonly needed: number };
}

export interface MetadataFrame extends MetadataFacts {
  /** With `excludeAfter`: the replicas that are excluded, or will be unless they return. */
  readonly unreachable: readonly ReplicaId[];
  /** Names machines, and is the same in all shards. */
  readonly group: ControllerGroupView;
}

/** `member` is a machine, which is a replica if there are no shards. Every shard reports the same events. */
export type MetadataEvent =
  /** `member` leads no longer. `canElect` is false if no machine reaches a majority. */
  | { readonly kind: "metadataStopped"; readonly member: ReplicaId; readonly canElect: boolean }
  /** `isElected` is false if `member` returned before the others had noticed its absence. */
  | { readonly kind: "metadataResumed"; readonly member: ReplicaId; readonly isElected: boolean }
  | { readonly kind: "memberExcluded"; readonly member: ReplicaId }
  | { readonly kind: "memberReadmitted"; readonly member: ReplicaId };
