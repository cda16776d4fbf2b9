/** Says whether followers have caught up with the leader. The usual lag of a write in flight does not count. */

import { type Micros, seconds, timeBetween } from "../../../base/units.ts";
import { displayName } from "../../names/shownNames.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import type { StoryContext } from "../storyContext.ts";
import { formatReplicaNames, isOrAre } from "../storyPhrases.ts";

export const NOTICEABLE_LAG = seconds(1);
/** A replica that needs longer than this may be making no progress. */
export const MAX_CATCH_UP_TIME = seconds(10);

export function isLagging({ config }: StoryContext, leader: ReplicaSummary, follower: ReplicaSummary): boolean {
  // Lag is 0 if the leader has compacted every missing entry.
  if (follower.lag === 0) return follower.lagEntries > leader.lagEntries;
  // A follower may hear of a commit only with the next heartbeat.
  return follower.lag - leader.lag >= NOTICEABLE_LAG + config.heartbeatInterval;
}

/** Returns undefined if every follower keeps up. */
export function describeLaggingFollowers(context: StoryContext, leader: ReplicaSummary): string | undefined {
  const laggingReplicas = context.health.liveReplicas.filter((replica) => isLagging(context, leader, replica));
  return laggingReplicas.length === 0
    ? undefined
    : `${formatReplicaNames(laggingReplicas)} ${isOrAre(laggingReplicas)} behind the leader.`;
}

/** A restarted follower has caught up once it has every entry from before `restartedAt`. */
export function describeRestartedFollower(
  context: StoryContext,
  leader: ReplicaSummary,
  follower: ReplicaSummary,
  restartedAt: Micros,
): string {
  const replicaName = displayName(follower.replicaId);
  const uptime = timeBetween(restartedAt, context.state.virtualNow);
  const isBehind = (follower.lagEntries > 0 && follower.lag >= uptime) || isLagging(context, leader, follower);
  if (!isBehind) return `${replicaName} is back and has caught up.`;
  return uptime < MAX_CATCH_UP_TIME
    ? `${replicaName} is back and catching up.`
    : `${replicaName} is back but behind the leader.`;
}
