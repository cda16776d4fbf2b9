/** Records during a run the circumstances of each acknowledgement and each new leader, so that lost writes get a cause. */
import { groupBy } from "../../base/groupBy.ts";
import type { ReplicaId, Term } from "../../base/ids.ts";
import { earlier, later, type Micros } from "../../base/units.ts";
import { memberOf } from "../cluster/applyEffects.ts";
import { filterReachable, listRunningReplicas } from "../cluster/quorumHealth.ts";
import type { ClusterState } from "../cluster/state.ts";
import type { LossGroup, LossKind } from "../protocol/causes.ts";
import { hasLeader } from "../protocol/clusterTraits.ts";
import { forcesHandover } from "../protocol/effectiveConfig.ts";
import type { ClusterEvent } from "../protocol/events.ts";
import type { Version } from "../protocol/item.ts";
import type { RequestId } from "../protocol/log.ts";
import type { Observer } from "./combineObservers.ts";
import { createSurvivalTest, hasEntry } from "./logSurvival.ts";
import { computeLosses } from "./lostWrites.ts";
import { monitorOf } from "./monitor.ts";

/** The loss of a later write has an unknown cause. */
const MAX_RECORDED_WRITES = 200_000;

interface RecordedWrite {
  readonly requestId: RequestId;
  readonly version: Version;
  readonly at: Micros;
  /** When the client got the acknowledgement: the replicas that ran, and which of them the write's leader reached. */
  readonly running: readonly ReplicaId[];
  readonly reached: readonly ReplicaId[];
  /** Why the write is lost if it is: the first reason that the run has shown. */
  risk: LossKind | undefined;
  /** True once the write's term has begun again on an empty disk, so that another write can have the same version. */
  isGone: boolean;
}

/** A replica has lost all its data. */
interface Erasure {
  readonly at: Micros;
  readonly replica: ReplicaId;
  readonly kind: "diskLost" | "emptyRestart";
}

/** Follows one cluster or shard from its first event on. */
export class LossRecorder {
  readonly observer: Observer = { fact: (event) => this.#note(event) };
  readonly #state: ClusterState;
  readonly #writes: RecordedWrite[] = [];
  readonly #erasures: Erasure[] = [];
  readonly #leaders = new Map<Term, ReplicaId>();
  /** The terms that a forced handover has ended. */
  readonly #handedOver = new Set<number>();
  #newestTerm = 0;
  /** Without a leader, only the monitor can tell which writes are lost. */
  readonly #reported: LossGroup[] = [];

  constructor(state: ClusterState) {
    this.#state = state;
    for (const { id, status } of state.members) if (status.role === "leader") this.#leaders.set(status.currentTerm, id);
  }

  /** The writes that are lost or doomed now, by cause. Their numbers add up to the count in a report. */
  explain(): readonly LossGroup[] {
    const state = this.#state;
    const { count } = computeLosses(state, monitorOf(state));
    if (count === 0) return [];
    const known = hasLeader(state.config.cluster) ? this.#listOverruled() : this.#reported;
    const writes = count - countWrites(known);
    const rest: LossGroup = { kind: "unknown", writes: writes < 0 ? count : writes, from: state.now, to: state.now };
    return mergeLosses(writes < 0 ? [rest] : writes > 0 ? [...known, rest] : known);
  }

  /** Returns a function that tells why a write is lost, if it is. It does not know which writes were overwritten. */
  indexCauses(): (requestId: RequestId) => LossKind {
    const writes = new Map(this.#writes.map((write) => [write.requestId, write]));
    return (requestId) => {
      const write = writes.get(requestId);
      return write === undefined ? "unknown" : this.#findCause(write);
    };
  }

  #findCause({ risk, at }: RecordedWrite): LossKind {
    return risk ?? this.#findErasure(at) ?? "unknown";
  }

  #listOverruled(): readonly LossGroup[] {
    const canSurvive = createSurvivalTest(this.#state, monitorOf(this.#state).truth);
    return this.#writes
      .filter(({ version, isGone }) => isGone || !canSurvive(version))
      .map((write) => ({ kind: this.#findCause(write), writes: 1, from: write.at, to: write.at }));
  }

  #findErasure(since: Micros, replica?: ReplicaId): LossKind | undefined {
    return this.#erasures.findLast((one) => one.at >= since && (replica ?? one.replica) === one.replica)?.kind;
  }

  #note(event: ClusterEvent): void {
    const { at, fact } = event;
    const { cluster } = this.#state.config;
    if (fact.kind === "writeAcknowledged") this.#noteWrite(at, fact);
    else if (fact.kind === "becameLeader" && event.source === "replica") this.#noteLeader(event.replicaId, fact.term);
    else if (fact.kind === "leaderAppointed") {
      this.#newestTerm = fact.term;
      if ((fact.cause === "transfer" || fact.cause === "promote") && forcesHandover(cluster))
        this.#handedOver.add(fact.term - 1);
    } else if (fact.kind === "writeLost" && !hasLeader(cluster)) this.#noteLeaderlessLoss(at, fact);
    else if (fact.kind === "commandDone") {
      const { command } = fact;
      if (command.kind === "wipe") this.#erasures.push({ at, replica: command.replicaId, kind: "diskLost" });
      if (command.kind === "crash" && !cluster.rules.persistLog)
        this.#erasures.push({ at, replica: command.replicaId, kind: "emptyRestart" });
    }
  }

  #noteWrite(at: Micros, { requestId, version }: Pick<RecordedWrite, "requestId" | "version">): void {
    if (this.#writes.length === MAX_RECORDED_WRITES) return;
    const running = listRunningReplicas(this.#state);
    const leader = this.#leaders.get(version.term);
    const reached = leader === undefined ? running : filterReachable(this.#state, leader, running);
    const replaced = this.#handedOver.has(version.term) ? "forcedHandover" : "replacedLeader";
    const risk = version.term < this.#newestTerm ? replaced : undefined;
    this.#writes.push({ requestId, version, at, running, reached, risk, isGone: false });
  }

  /** A write that a new leader lacks will be rolled back, unless that leader fails in turn. */
  #noteLeader(id: ReplicaId, term: Term): void {
    this.#leaders.set(term, id);
    this.#newestTerm = term;
    const [{ truth }, successor] = [monitorOf(this.#state), memberOf(this.#state, id)];
    for (const write of this.#writes) {
      write.isGone ||= write.version.term >= term;
      const isKept = !write.isGone && hasEntry(truth, successor, write.version);
      write.risk = isKept ? undefined : (write.risk ?? this.#explainGap(write, id));
    }
  }

  #explainGap({ at, version, running, reached }: RecordedWrite, successor: ReplicaId): LossKind {
    const erasure = this.#findErasure(at, successor);
    if (erasure !== undefined) return erasure;
    if (!running.includes(successor)) return "successorWasDown";
    if (!reached.includes(successor)) return "isolatedLeader";
    return this.#handedOver.has(version.term) ? "forcedHandover" : "notYetCopied";
  }

  /** The monitor reports the newest lost write of an item, and counts the older writes that are lost with it. */
  #noteLeaderlessLoss(now: Micros, lost: { readonly requestId: RequestId; readonly to?: Version | undefined }): void {
    const at = this.#writes.findLast(({ requestId }) => requestId === lost.requestId)?.at ?? now;
    const kind = lost.to === undefined ? (this.#findErasure(at) ?? "unknown") : "overwritten";
    const writes = monitorOf(this.#state).lostWrites - countWrites(this.#reported);
    this.#reported.push({ kind, writes, from: at, to: at });
  }
}

function countWrites(groups: readonly LossGroup[]): number {
  return groups.reduce((sum, { writes }) => sum + writes, 0);
}

/** One group for each kind, the largest first. */
export function mergeLosses(groups: readonly LossGroup[]): readonly LossGroup[] {
  return groupBy(groups, ({ kind }) => kind)
    .map((same) => ({
      kind: same[0].kind,
      writes: countWrites(same),
      from: same.map(({ from }) => from).reduce(earlier),
      to: same.map(({ to }) => to).reduce(later),
    }))
    .sort((a, b) => b.writes - a.writes);
}
