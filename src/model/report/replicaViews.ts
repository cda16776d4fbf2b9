/**
 * Tracks each replica's role, commit index and configurations. `Member.status` is refreshed at times that depend on how
 * the run is driven, so a figure that must be exact cannot read it.
 */
import { type ReplicaId, slotOf } from "../../base/ids.ts";
import type { ClusterView } from "../cluster/observer.ts";
import type { ReplicaRecord } from "../cluster/world.ts";
import type { Configuration } from "../protocol/membership/membership.ts";
import type { Disk, DiskChange } from "../protocol/replication/log.ts";
import type { StepRecord } from "../protocol/replication/replicaWork.ts";
import { configurationsOf, type MembershipKnowledge } from "../replica/configurations.ts";
import { lastLogIndex } from "../replica/log.ts";

interface ReplicaView {
  readonly incarnation: number;
  isLeader: boolean;
  commitIndex: number;
  /** A cache of the configurations in the log; undefined when the log has to be scanned again. */
  configurations: readonly Configuration[] | undefined;
}

/** What a step changed: whether the replica leads, only its disk or commit index, or none of these. */
type StepChange = "leadership" | "data" | "nothing";

function readLastTerm({ entries, snapshot }: Disk): number {
  return entries[entries.length - 1]?.term ?? snapshot.lastIncludedTerm;
}

/** Positive if the log of `a` is more up to date than the log of `b` (Raft section 5.4.1), and 0 if they end alike. */
export function compareLogEnds(a: Disk, b: Disk): number {
  return readLastTerm(a) - readLastTerm(b) || lastLogIndex(a) - lastLogIndex(b);
}

function mayChangeConfigurations(change: DiskChange): boolean {
  if (change.kind === "append") return change.entries.some(({ operation }) => operation.kind === "members");
  return change.kind === "truncate" || change.kind === "snapshot";
}

export class ReplicaViews {
  readonly #state: ClusterView;
  readonly #views: ReplicaView[];
  /** The highest commit index that any replica has reached. */
  highestCommitIndex = 0;

  constructor(state: ClusterView) {
    this.#state = state;
    this.#views = state.replicas.map(({ incarnation, status: { role, commitIndex } }) => {
      return { incarnation, isLeader: role === "leader", commitIndex, configurations: undefined };
    });
  }

  recordStep(id: ReplicaId, { observed, effects }: StepRecord): StepChange {
    const replica = this.#state.replicas[slotOf(id)];
    if (replica === undefined) return "nothing";
    const view = this.#viewOf(replica);
    const wasLeader = view.isLeader;
    let hasNewData = view.commitIndex !== observed.commitIndex;
    view.isLeader = observed.role === "leader";
    view.commitIndex = observed.commitIndex;
    if (observed.commitIndex > this.highestCommitIndex) this.highestCommitIndex = observed.commitIndex;
    for (const effect of effects) {
      if (effect.kind !== "persist") continue;
      hasNewData = true;
      if (view.configurations !== undefined && mayChangeConfigurations(effect.change)) view.configurations = undefined;
    }
    if (view.isLeader !== wasLeader) return "leadership";
    return hasNewData ? "data" : "nothing";
  }

  isLeader(replica: ReplicaRecord): boolean {
    return replica.alive && this.#viewOf(replica).isLeader;
  }

  /**
   * What the live replica with the most up-to-date log knows about the membership. That replica is the leader or, while
   * there is no leader, the strongest candidate.
   */
  findLeadingKnowledge(): MembershipKnowledge {
    const { replicas, config, group } = this.#state;
    let leader: ReplicaRecord | undefined;
    for (const replica of replicas) {
      if (replica.alive && (leader === undefined || this.#isAhead(replica, leader))) leader = replica;
    }
    if (leader === undefined || group === undefined) {
      return { config: config.cluster, configurations: [], commitIndex: 0, committedConfiguration: undefined };
    }
    const view = this.#viewOf(leader);
    view.configurations ??= configurationsOf(leader.disk);
    const { configurations, commitIndex } = view;
    return {
      config: config.cluster,
      configurations,
      commitIndex,
      committedConfiguration: leader.disk.committedConfiguration,
    };
  }

  #isAhead(a: ReplicaRecord, b: ReplicaRecord): boolean {
    return (compareLogEnds(a.disk, b.disk) || this.#viewOf(a).commitIndex - this.#viewOf(b).commitIndex) > 0;
  }

  #viewOf({ id, incarnation }: ReplicaRecord): ReplicaView {
    const cached = this.#views[slotOf(id)];
    if (cached?.incarnation === incarnation) return cached;
    const initialView = { incarnation, isLeader: false, commitIndex: 0, configurations: undefined };
    this.#views[slotOf(id)] = initialView;
    return initialView;
  }
}
