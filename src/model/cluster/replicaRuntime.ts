/** The functions that run a replica. They are the same in every thread, so the history is the same too. */

import type { ReplicaId } from "../../base/ids.ts";
import { interleave, type Machine } from "../../base/interleave.ts";
import { type RngState, rngStream, StreamKind } from "../../base/rng.ts";
import type { Micros } from "../../base/units.ts";
import type { LeaderlessState } from "../leaderless/state.ts";
import {
  leaderlessProgram,
  leaderlessStatus,
  leaderlessTimer,
  nextLeaderlessTimerAt,
  startLeaderlessReplica,
} from "../leaderless/step.ts";
import { type ClusterConfig, type ClusterKind, kindOfCluster } from "../protocol/config/config.ts";
import type { Disk } from "../protocol/replication/log.ts";
import type { ObservedState, ReplicaWork, StepRecord, WorkOutcome } from "../protocol/replication/replicaWork.ts";
import type { Effect, FaultConditions, ReplicaInput, ReplicaStatus } from "../protocol/replication/step.ts";
import { startIndexRebuild } from "../replica/indexRebuild.ts";
import { processInput } from "../replica/simulatedMachine.ts";
import { createReplica, type ReplicaState } from "../replica/state.ts";
import { observeState, statusOf } from "../replica/status.ts";
import { raft } from "../replica/step.ts";
import { dueTimer, nextTimerAt } from "../replica/timerScheduling.ts";

export type AnyReplica = ReplicaState | LeaderlessState;

/** True for a replica of a leader-based cluster. It has a log and terms. */
export function hasLog(replica: AnyReplica): replica is ReplicaState {
  return replica.role !== "peer";
}

/** The functions that run replicas of one cluster type. They take only replicas that `create` has made. */
interface ReplicaRuntime {
  /** Makes a replica that starts at time `at` and knows only what is on its disk. */
  create(
    id: ReplicaId,
    config: ClusterConfig,
    disk: Disk,
    rng: RngState,
    at: Micros,
    conditions: FaultConditions,
  ): AnyReplica;
  /** Processes one input at time `at`, or makes it wait. Changes `state` in place and returns the effects. */
  accept(state: AnyReplica, input: ReplicaInput, at: Micros): readonly Effect[];
  nextTimerAt(state: AnyReplica): Micros;
  dueTimer(state: AnyReplica): ReplicaInput;
  /** The state that the checkers inspect after a step. */
  observe(state: AnyReplica): ObservedState;
  /** The public state of the replica, as a copy that later steps do not change. */
  status(state: AnyReplica): ReplicaStatus;
}

const RUNTIMES: Readonly<Record<ClusterKind, ReplicaRuntime>> = {
  led: {
    create: createReplica,
    accept: (state: ReplicaState, input, at) => processInput(raft, state, input, at),
    nextTimerAt,
    dueTimer,
    observe: observeState,
    status: statusOf,
  },
  leaderless: {
    create: startLeaderlessReplica,
    accept: (state: LeaderlessState, input, at) => processInput(leaderlessProgram, state, input, at),
    nextTimerAt: nextLeaderlessTimerAt,
    dueTimer: leaderlessTimer,
    observe: observeState,
    status: leaderlessStatus,
  },
};

/** Everything that the worker of a new replica needs to start it, apart from its disk and its configuration. */
export interface ReplicaStartParams {
  readonly id: ReplicaId;
  readonly seed: number;
  readonly incarnation: number;
  readonly at: Micros;
  readonly conditions: FaultConditions;
}

/** Makes the state of a replica that starts from its disk. Every start has its own stream of random numbers. */
export function startReplica(params: ReplicaStartParams, config: ClusterConfig, disk: Disk): AnyReplica {
  const { id, seed, incarnation, at, conditions } = params;
  const rng = rngStream(seed, StreamKind.replica, id, incarnation);
  const replica = RUNTIMES[kindOfCluster(config)].create(id, config, disk, rng, at, conditions);
  // The run begins with finished indexes.
  if (incarnation > 1 || at > 0) startIndexRebuild(replica, replica.store.items.size, at);
  return replica;
}

/** The functions that run this replica: those for leader-based clusters, or those for clusters without. */
export function runtimeFor(replica: AnyReplica): ReplicaRuntime {
  return hasLog(replica) ? RUNTIMES.led : RUNTIMES.leaderless;
}

function toStateMachine(state: AnyReplica): Machine<ReplicaInput, StepRecord> {
  const machine = runtimeFor(state);
  return {
    address: state.id,
    nextTimerAt: () => machine.nextTimerAt(state),
    dueTimer: () => machine.dueTimer(state),
    process: (input, at, source) => {
      const effects = machine.accept(state, input, at);
      return {
        at,
        source,
        timer: input.kind === "timer" ? input.timer : undefined,
        effects,
        observed: machine.observe(state),
      };
    },
  };
}

/** Makes a replica process the events of `work`, a window of virtual time. Changes `state` in place. */
export function runReplica(state: AnyReplica, work: ReplicaWork): WorkOutcome {
  const { processed, inputCount } = interleave(toStateMachine(state), work.inputs, work.until, work.limit);
  return { records: processed, inputCount, status: runtimeFor(state).status(state) };
}
