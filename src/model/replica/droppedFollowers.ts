/** With `dropFollowerAfter`, a leader stops waiting for silent followers that the controller may still appoint. */
import type { ReplicaId } from "../../base/ids.ts";
import { later } from "../../base/units.ts";
import { minimumInSync } from "../protocol/effectiveConfig.ts";
import { mayDropFollowers } from "../protocol/quorumRules.ts";
import type { ControllerSession } from "./controllerSession.ts";
import { ownDuration } from "./state.ts";
import type { StepContext } from "./stepContext.ts";

/** A leader that was frozen has sent nothing, so its followers' silence in that time does not count against them. */
function noteActivity({ state, at }: StepContext, session: ControllerSession): void {
  if (at - session.activeAt > 2 * ownDuration(state, state.config.heartbeatInterval)) session.activeSince = at;
  session.activeAt = at;
}

/** Drops all silent followers among `listed`, or none if too few replicas would remain. An answer brings one back. */
export function dropSilentFollowers(
  context: StepContext,
  session: ControllerSession,
  listed: readonly ReplicaId[],
): void {
  const { dropFollowerAfter } = session.config;
  if (dropFollowerAfter === undefined) return;
  noteActivity(context, session);
  const { state, at } = context;
  const voters = session.assignment?.members.voters.length;
  const silent = state.peers.filter(
    ({ id, lastHeardAt }) => listed.includes(id) && at - later(lastHeardAt, session.activeSince) > dropFollowerAfter,
  );
  const isAllowed =
    mayDropFollowers(state.config, voters) && listed.length - silent.length >= minimumInSync(state.config, voters);
  session.dropped = isAllowed ? silent.map(({ id }) => id) : [];
}
