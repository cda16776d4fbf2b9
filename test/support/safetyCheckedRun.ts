/** Wraps an `InlineRun` so that the Raft safety checkers run after every event. */
import { assertDefined } from "../../src/base/assert.ts";
import { slotOf } from "../../src/base/ids.ts";
import type { ReplicaChange } from "../../src/model/checkers/changeTracker.ts";
import type { Checker, Violation } from "../../src/model/checkers/checker.ts";
import type { Observation } from "../../src/model/checkers/observation.ts";
import { createRaftCheckers, SafetyChecks } from "../../src/model/checkers/raftSafety.ts";
import { InlineRun } from "../../src/model/cluster/inlineRun.ts";
import { hasLog } from "../../src/model/cluster/replicaRuntime.ts";
import { monitorOf } from "../../src/model/observers/monitor.ts";
import type { TimedCommand } from "../../src/model/protocol/commands.ts";
import type { RunConfig } from "../../src/model/protocol/config/config.ts";
import type { DatasetContent } from "../../src/model/protocol/dataset.ts";
import type { ClientEvent, ClusterEvent } from "../../src/model/protocol/events/events.ts";
import type { RequestId } from "../../src/model/protocol/replication/log.ts";
import { createItemStore } from "../../src/model/replica/itemStore.ts";
import type { ReplicaState } from "../../src/model/replica/state.ts";
import { QuorumReads } from "./quorumReads.ts";
import { replicasWithLog } from "./raftReplicas.ts";
import { StoreEqualsLog } from "./storeEqualsLog.ts";
import { tinyDataset } from "./tinyDataset.ts";
import { withMonitor } from "./withMonitor.ts";

/** A replica's current state, in the form that the checkers take. */
export function observeTestReplica(run: InlineRun, replica: ReplicaState): Observation {
  const { id, role, currentTerm, commitIndex, lastApplied, log, store } = replica;
  return {
    at: run.state.now,
    replicaId: id,
    incarnation: assertDefined(run.state.replicas[slotOf(id)], "a member").incarnation,
    role,
    currentTerm,
    commitIndex,
    lastApplied,
    log,
    items: store.items,
  };
}

/** Runs the slow comparison of store and log only after a rollback, when they are most likely to differ. */
class StoreAfterRollback implements Checker {
  readonly name = "StoreEqualsLog";
  readonly description = "After every undo the store is what the log says.";
  readonly #inner = new StoreEqualsLog();
  undone = 0;

  observe(shown: Observation, change: ReplicaChange): Violation | undefined {
    const fell = change.previous !== undefined && shown.lastApplied < change.previous.lastApplied;
    if (!change.removed && !fell) return undefined;
    this.undone += 1;
    return this.#inner.observe(shown);
  }
}

export class SafetyCheckedRun {
  readonly run: InlineRun;
  readonly safety: SafetyChecks;
  readonly quorumReads = new QuorumReads();
  /** Every event so far, oldest first. */
  readonly events: ClusterEvent[] = [];
  missedRead: Violation | undefined;
  /** Called after each event, once the checkers have seen it. */
  onEvent: (() => void) | undefined;
  readonly #store = new StoreAfterRollback();
  readonly #asked = new Set<RequestId>();

  constructor(config: RunConfig, dataset: DatasetContent = tinyDataset) {
    this.safety = new SafetyChecks([...createRaftCheckers(), this.#store]);
    this.run = withMonitor(new InlineRun(config, dataset, "event", (run) => this.#observe(run)));
  }

  /** How many times a log was truncated or replaced. */
  get undone(): number {
    return this.#store.undone;
  }

  command(command: TimedCommand["command"]): void {
    this.run.command(command);
  }

  /** Describes each replica whose items or digest disagree with its log. */
  wrongStores(): readonly string[] {
    const slow = new StoreEqualsLog();
    return replicasWithLog(this.run).flatMap((replica) => {
      const wrong = slow.observe(observeTestReplica(this.run, replica))?.description;
      const { digest } = createItemStore({ ...replica.log.snapshot, items: [...replica.store.items.values()] });
      const drifted = digest.low !== replica.store.digest.low || digest.high !== replica.store.digest.high;
      return [...(wrong === undefined ? [] : [wrong]), ...(drifted ? [`r${replica.id}: its digest has drifted`] : [])];
    });
  }

  #observe(run: InlineRun): void {
    for (const replica of run.replicas.values()) {
      if (!hasLog(replica)) continue;
      const { incarnation } = assertDefined(run.state.replicas[slotOf(replica.id)], "a member");
      if (this.safety.isUnchanged(replica.id, incarnation, replica, replica.log)) continue;
      this.safety.observe(observeTestReplica(run, replica));
    }
    this.#noteReads(run);
    const { outbox } = monitorOf(run.state);
    for (const event of outbox.events) {
      this.events.push(event);
      if (event.source === "client") this.#noteClient(event.at, event.fact);
    }
    outbox.events = [];
    outbox.lanes = [];
    outbox.writes = [];
    this.onEvent?.();
  }

  #noteReads(run: InlineRun): void {
    if (run.state.config.cluster.readPolicy !== "quorum") return;
    for (const { openOperations } of run.state.clients) {
      const newest = openOperations[openOperations.length - 1];
      if (newest === undefined || newest.request.kind !== "read" || this.#asked.has(newest.requestId)) continue;
      this.#asked.add(newest.requestId);
      this.quorumReads.asked(newest.requestId);
    }
  }

  #noteClient(at: ClusterEvent["at"], fact: ClientEvent): void {
    if (fact.kind === "writeAcknowledged") this.quorumReads.acknowledged(fact.version);
    if (fact.kind === "unanswered") this.quorumReads.ended(fact.requestId);
    if (fact.kind !== "answered") return;
    this.missedRead ??= this.quorumReads.answered(at, fact.requestId, fact.by, fact.appliedTo);
  }
}
