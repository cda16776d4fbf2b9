/** With `dropFollowerAfter`, a leader stops waiting for silent followers that the controller may still appoint. */
import type { ReplicaId } from "../../base/ids.ts";
import { maxTime, NEVER, ZERO } from "../../base/units.ts";
import { minimumInSync } from "../protocol/config/effectiveConfig.ts";
import { mayDropFollowers } from "../protocol/replication/quorumRules.ts";
import type { ControllerSession } from "./controllerSession.ts";
import type { ReplicaState } from "./state.ts";
import type { StepContext } from "./stepContext.ts";

/** The writes that have found a follower silent wait until the controller removes it, or until it answers again. */
function updateWithheldWrites({ writers }: ReplicaState, session: ControllerSession, isDropping: boolean): void {
  if (isDropping === session.dropped.length > 0) return;
  const waitingWriters = [...session.withheld, ...writers].sort(([a], [b]) => a - b);
  writers.clear();
  session.withheld = new Map(isDropping ? waitingWriters : []);
  if (!isDropping) for (const [index, writer] of waitingWriters) writers.set(index, writer);
}

/**
 * Drops all silent followers among `listedIds`, or none if too few replicas would remain. An answer brings one back.
 * Returns true if withheld writes may now be acknowledged.
 */
export function dropSilentFollowers(
  context: StepContext,
  session: ControllerSession,
  listedIds: readonly ReplicaId[],
): boolean {
  const { dropFollowerAfter = NEVER } = session.config;
  if (dropFollowerAfter === NEVER && session.dropped.length === 0) return false;
  const { state, at } = context;
  const voters = session.assignment?.members.voters.length;
  // A leader that was frozen has sent nothing, so its followers' silence counts from when it woke.
  const activeSince = maxTime(session.leaderSince, state.resumedAt ?? ZERO);
  const silentFollowers = state.peers.filter(
    ({ id, lastHeardAt }) => listedIds.includes(id) && at - maxTime(lastHeardAt, activeSince) > dropFollowerAfter,
  );
  const isAllowed =
    mayDropFollowers(state.config, voters) &&
    listedIds.length - silentFollowers.length >= minimumInSync(state.config, voters);
  const dropped = isAllowed ? silentFollowers.map(({ id }) => id) : [];
  const releasesWrites = dropped.length === 0 && session.withheld.size > 0;
  updateWithheldWrites(state, session, dropped.length > 0);
  session.dropped = dropped;
  return releasesWrites;
}
