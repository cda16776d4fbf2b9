/** The time between winning the leadership and accepting writes: a promotion, or the wait for a silent predecessor. */
import type { ReplicaId } from "../../base/ids.ts";
import { nextBetween } from "../../base/rng.ts";
import { addTime, type Micros, maxTime, micros, minTime, ZERO } from "../../base/units.ts";
import { fetchTimeoutOf } from "../protocol/config/effectiveConfig.ts";
import type { ReplicaState } from "./state.ts";
import { report, type StepContext } from "./stepContext.ts";

/** Makes a new leader refuse writes until `until`. `predecessor` is the replica that it waits for, if any. */
export function beginTakeover(context: StepContext, until: Micros, predecessor?: ReplicaId): void {
  if (until <= context.at) return;
  context.state.takeover = { since: context.at, until, predecessor };
  report(context, { kind: "takeoverStarted", until, predecessor });
}

function endTakeover(context: StepContext): void {
  context.state.takeover = undefined;
  report(context, { kind: "takeoverEnded" });
}

/** Called after every step of a leader that is taking over. Its heartbeat timer ends the wait. */
export function continueTakeover(context: StepContext, until: Micros): void {
  const { state, at } = context;
  if (at >= until) endTakeover(context);
  else state.heartbeatAt = minTime(state.heartbeatAt, until);
}

/**
 * As in MongoDB, every replica sends the leader heartbeats of its own, one at a time. A new leader waits for the one that
 * is under way, and sends another if the last has just timed out. So the wait is either short or a whole timeout.
 */
function findHeartbeatTimeout({ config, rng, leaderHeardAt }: ReplicaState, at: Micros): Micros {
  const { predecessorTimeout: timeout = ZERO, heartbeatInterval } = config;
  if (timeout === 0) return at;
  const firstUnanswered = leaderHeardAt + nextBetween(rng, 0, heartbeatInterval);
  const elapsed = Math.max(0, at - firstUnanswered) % (timeout + heartbeatInterval);
  return addTime(at, micros(elapsed < timeout ? timeout - elapsed : timeout));
}

/** Called when an election is won. */
export function awaitPredecessor(context: StepContext): void {
  const { state, at } = context;
  if (state.predecessor === undefined) return;
  const fetchEnd = addTime(state.leaderHeardAt, fetchTimeoutOf(state.config));
  beginTakeover(context, maxTime(findHeartbeatTimeout(state, at), fetchEnd), state.predecessor);
}

/** Any message from the last leader, including the news that its connection has closed, shows that it is not silent. */
export function hearPredecessor(context: StepContext): void {
  context.state.predecessor = undefined;
  if (context.state.takeover !== undefined) endTakeover(context);
}
