/** The functions that run a replica. They are the same in every thread, so the history is the same too. */
import type { ReplicaId } from "../../base/ids.ts";
import { interleave, type Machine } from "../../base/interleave.ts";
import { type RngState, rngStream, Stream } from "../../base/rng.ts";
import type { Micros } from "../../base/units.ts";
import type { PeerState } from "../leaderless/state.ts";
import { nextPeerTimerAt, peer, peerStatus, peerTimer, startPeer } from "../leaderless/step.ts";
import { type ClusterConfig, type ClusterKind, kindOfCluster } from "../protocol/config.ts";
import type { Disk } from "../protocol/log.ts";
import type { Conditions, Effect, ReplicaInput, ReplicaStatus } from "../protocol/step.ts";
import type { ShownMachine, StepRecord, Work, WorkOutcome } from "../protocol/work.ts";
import { processInput } from "../replica/machine.ts";
import { createReplica, type ReplicaState } from "../replica/state.ts";
import { shownOf, statusOf } from "../replica/status.ts";
import { raft } from "../replica/step.ts";
import { dueTimer, nextTimerAt } from "../replica/timers.ts";

/** The state of a running replica, in a cluster with or without a leader. */
export type AnyReplica = ReplicaState | PeerState;

/** True for a replica of a cluster with a leader. It has a log and terms. */
export function hasLog(replica: AnyReplica): replica is ReplicaState {
  return replica.role !== "peer";
}

/** The functions that run replicas of one kind of cluster. They take only replicas that `create` has made. */
interface ReplicaMachine {
  /** Makes a replica that starts at the instant `at` and knows only what is on its disk. */
  create(
    id: ReplicaId,
    config: ClusterConfig,
    disk: Disk,
    rng: RngState,
    at: Micros,
    conditions: Conditions,
  ): AnyReplica;
  /** Processes one input at the instant `at`, or makes it wait. Changes `state` in place and returns the effects. */
  accept(state: AnyReplica, input: ReplicaInput, at: Micros): readonly Effect[];
  nextTimerAt(state: AnyReplica): Micros;
  /** The input that the replica gets when its next timer fires. */
  dueTimer(state: AnyReplica): ReplicaInput;
  /** The state that the verdicts check after a step. */
  shown(state: AnyReplica): ShownMachine;
  /** The public state of the replica, as a copy that later steps do not change. */
  status(state: AnyReplica): ReplicaStatus;
}

const MACHINES: Readonly<Record<ClusterKind, ReplicaMachine>> = {
  led: {
    create: createReplica,
    accept: (state: ReplicaState, input, at) => processInput(raft, state, input, at),
    nextTimerAt,
    dueTimer,
    shown: shownOf,
    status: statusOf,
  },
  leaderless: {
    create: startPeer,
    accept: (state: PeerState, input, at) => processInput(peer, state, input, at),
    nextTimerAt: nextPeerTimerAt,
    dueTimer: peerTimer,
    shown: shownOf,
    status: peerStatus,
  },
};

/** Everything that the worker of a new replica needs to start it, apart from its disk and its configuration. */
export interface StartOrder {
  readonly id: ReplicaId;
  readonly seed: number;
  readonly incarnation: number;
  readonly at: Micros;
  readonly conditions: Conditions;
}

/** Makes the state of a replica that starts from its disk. Every start has its own stream of random numbers. */
export function startReplica(order: StartOrder, config: ClusterConfig, disk: Disk): AnyReplica {
  const { id, seed, incarnation, at, conditions } = order;
  const rng = rngStream(seed, Stream.replica, id, incarnation);
  return MACHINES[kindOfCluster(config)].create(id, config, disk, rng, at, conditions);
}

/** The functions that run this replica: those for clusters with a leader, or those for clusters without. */
export function machineFor(replica: AnyReplica): ReplicaMachine {
  return hasLog(replica) ? MACHINES.led : MACHINES.leaderless;
}

function machineOf(state: AnyReplica): Machine<ReplicaInput, StepRecord> {
  const machine = machineFor(state);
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
        shown: machine.shown(state),
      };
    },
  };
}

/** Makes a replica process the events of `work`, a window of virtual time. Changes `state` in place. */
export function runReplica(state: AnyReplica, work: Work): WorkOutcome {
  const { processed, taken } = interleave(machineOf(state), work.inputs, work.until, work.limit);
  return { records: processed, taken, status: machineFor(state).status(state) };
}
