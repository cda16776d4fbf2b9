/** With `dropFollowerAfter`, a leader stops waiting for silent followers that the controller may still appoint. */
import type { ReplicaId } from "../../base/ids.ts";
import { later, ZERO } from "../../base/units.ts";
import { minimumInSync } from "../protocol/config/effectiveConfig.ts";
import { mayDropFollowers } from "../protocol/replication/quorumRules.ts";
import type { ControllerSession } from "./controllerSession.ts";
import type { ReplicaState } from "./state.ts";
import type { StepContext } from "./stepContext.ts";

/** The writes that have found a follower silent wait until the controller removes it, or until it answers again. */
function updateWithheldWrites({ writers }: ReplicaState, session: ControllerSession, isDropping: boolean): void {
  if (isDropping === session.dropped.length > 0) return;
  const all = [...session.withheld, ...writers].sort(([one], [other]) => one - other);
  writers.clear();
  session.withheld = new Map(isDropping ? all : []);
  if (!isDropping) for (const [index, writer] of all) writers.set(index, writer);
}

/**
 * Drops all silent followers among `listed`, or none if too few replicas would remain. An answer brings one back.
 * Returns true if withheld writes may now be acknowledged.
 */
export function dropSilentFollowers(
  context: StepContext,
  session: ControllerSession,
  listed: readonly ReplicaId[],
): boolean {
  const { dropFollowerAfter } = session.config;
  if (dropFollowerAfter === undefined) return false;
  const { state, at } = context;
  const voters = session.assignment?.members.voters.length;
  // A leader that was frozen has sent nothing, so its followers' silence counts from when it woke.
  const activeSince = later(session.leadsSince, state.resumedAt ?? ZERO);
  const silent = state.peers.filter(
    ({ id, lastHeardAt }) => listed.includes(id) && at - later(lastHeardAt, activeSince) > dropFollowerAfter,
  );
  const isAllowed =
    mayDropFollowers(state.config, voters) && listed.length - silent.length >= minimumInSync(state.config, voters);
  const dropped = isAllowed ? silent.map(({ id }) => id) : [];
  const releasesWrites = dropped.length === 0 && session.withheld.size > 0;
  updateWithheldWrites(state, session, dropped.length > 0);
  session.dropped = dropped;
  return releasesWrites;
}
