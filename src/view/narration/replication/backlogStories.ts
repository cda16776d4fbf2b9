/** The backlog of a slow replica: what a search there misses, and how the replica catches up at normal speed. */

import { formatDuration } from "../../../base/formatTime.ts";
import { nameOf, slotOf } from "../../../base/ids.ts";
import { micros, seconds } from "../../../base/units.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import { createIsolateButton } from "../storyButtons.ts";
import { type StoryContext, suggestWaiting } from "../storyContext.ts";
import type { Story } from "../storyTypes.ts";
import { isLagging, MAX_CATCH_UP_TIME, NOTICEABLE_LAG } from "./catchUpText.ts";

/** After this time, other stories may take over from the news that a replica has caught up. */
const CAUGHT_UP_STORY_TIME = seconds(30);

export function isSlow({ alive, conditions }: ReplicaSummary): boolean {
  return alive && conditions.slowFactor > 1;
}

export function hasBacklog(context: StoryContext, replica: ReplicaSummary): boolean {
  const [leader] = context.health.leaders;
  return leader === undefined ? replica.lag >= NOTICEABLE_LAG : isLagging(context, leader, replica);
}

/** The event number of the newest acknowledged product in a slow replica's backlog, which stays stale the longest. */
export function findBackloggedWrite(context: StoryContext, replica: ReplicaSummary): number | undefined {
  if (!isSlow(replica) || !hasBacklog(context, replica)) return undefined;
  const appliedUntil = context.state.virtualNow - replica.lag;
  return context.history.events.findLast(
    ({ at, fact }) =>
      fact.kind === "writeAcknowledged" &&
      fact.operation.kind === "put" &&
      fact.version.stamp?.coordinator !== replica.replicaId &&
      (replica.lag === 0 || at - fact.latency > appliedUntil),
  )?.sequence;
}

/** The story after the user has restored the speed of a replica that had fallen behind. */
export function narrateRestoredSpeed(context: StoryContext): Story | undefined {
  const { history, health, state } = context;
  const lastCommand = history.executedCommands.at(-1);
  if (lastCommand?.command.kind !== "slow" || !lastCommand.isByUser) return undefined;
  const { replicaId } = lastCommand.command;
  const replica = health.liveReplicas.find((candidate) => candidate.replicaId === replicaId);
  const elapsed = state.virtualNow - lastCommand.event.at;
  if (replica === undefined || isSlow(replica) || elapsed > CAUGHT_UP_STORY_TIME) return undefined;
  const lag = state.lanes.samples.findLast(({ at }) => at < lastCommand.event.at)?.lag[slotOf(replicaId)] ?? 0;
  if (lag < NOTICEABLE_LAG) return undefined;
  const replicaName = nameOf(replicaId);
  const reason = `${replicaName} was about ${formatDuration(micros(lag))} behind when its speed was restored.`;
  if (hasBacklog(context, replica)) {
    return {
      subjectId: replicaId,
      headline: `${replicaName} is at normal speed ${elapsed < MAX_CATCH_UP_TIME ? "and catching up" : "but still behind"}.`,
      reason,
      ...suggestWaiting(context, "How long does catching up take?", "Watch its queue."),
    };
  }
  const target = (health.leaders[0] ?? replica).replicaId;
  return {
    subjectId: replicaId,
    headline: `${replicaName} is at normal speed and has caught up.`,
    reason,
    question: "What if the network fails instead?",
    button: createIsolateButton(target, state.clients),
  };
}
