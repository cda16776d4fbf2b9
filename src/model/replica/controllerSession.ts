/** What a replica knows of its controller. A crash loses all of it. */
import type { LogIndex, ReplicaId } from "../../base/ids.ts";
import { type Micros, NEVER } from "../../base/units.ts";
import type { AssignmentRequest, ControllerConfig, RoleAssignment } from "../protocol/controller/controller.ts";
import type { Disk, WaitingWriter } from "../protocol/replication/log.ts";

export interface ControllerSession {
  config: ControllerConfig;
  readonly startedAt: Micros;
  readonly restoredAt: Disk["restoredAt"];
  assignment: RoleAssignment | undefined;
  /** When this replica learned of `assignment`. */
  assignedAt: Micros;
  down: readonly ReplicaId[];
  nextPingAt: Micros;
  /** When the last answered ping was sent. */
  answeredPingAt: Micros;
  /** When the last ping that reported an empty disk was sent. */
  emptyPingAt: Micros | undefined;
  /** Repeated with every ping until the assignment changes. */
  request: AssignmentRequest | undefined;
  /** Followers outside the in-sync set that the leader already waits for. */
  joining: readonly ReplicaId[];
  /** The in-sync set and `joining`, without `dropped`. */
  awaited: readonly ReplicaId[];
  /** Silent followers that the leader no longer waits for, although the controller may hold them to be in sync. */
  dropped: readonly ReplicaId[];
  /** The writes that were waiting when the first of them was dropped. */
  withheld: ReadonlyMap<LogIndex, WaitingWriter>;
  leaderSince: Micros;
  /** When this leader first heard of a later term; `NEVER` until then. */
  deposedAt: Micros;
  /** When this replica last heard a failsafe round of its leader. */
  vouchedAt: Micros | undefined;
  /** With `inSyncChanges`: a time at which this leader's loop runs, from which the later loops follow. */
  inSyncLoopAt: Micros;
  /** The loop at which the leader will ask for a change that it has found necessary; `NEVER` if there is none. */
  changeAt: Micros;
}

/** True if a leader's heartbeats of this round stand in for its lease, whose renewal is well overdue. */
export function isFailsafeRound({ config, answeredPingAt }: ControllerSession, round: Micros): boolean {
  const { failsafe, lease, pingInterval } = config;
  return failsafe === true && lease !== undefined && round > answeredPingAt + (pingInterval + lease) / 2;
}

/** With `rejoinTime`, a leader exchanges nothing with a follower that was declared down and removed from the in-sync set. */
export function isAwaitingRejoin(session: ControllerSession | undefined, id: ReplicaId): boolean {
  if (session?.config.rejoinTime === undefined) return false;
  return session.down.includes(id) && session.assignment?.inSync.includes(id) === false;
}

export function createControllerSession(config: ControllerConfig, { restoredAt }: Disk, at: Micros): ControllerSession {
  return {
    config,
    startedAt: at,
    restoredAt,
    assignment: undefined,
    assignedAt: at,
    down: [],
    nextPingAt: at,
    answeredPingAt: at,
    emptyPingAt: undefined,
    request: undefined,
    joining: [],
    awaited: [],
    dropped: [],
    withheld: new Map(),
    leaderSince: at,
    deposedAt: NEVER,
    vouchedAt: undefined,
    inSyncLoopAt: at,
    changeAt: NEVER,
  };
}
