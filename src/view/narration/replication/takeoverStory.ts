/** The story while a new leader refuses writes, whether it was elected or appointed. */

import { formatDuration } from "../../../base/formatTime.ts";
import { nameOf } from "../../../base/ids.ts";
import { timeBetween } from "../../../base/units.ts";
import { isResponsive } from "../clusterHealth.ts";
import { createSkipButton } from "../controller/controllerButtons.ts";
import type { StoryContext } from "../storyContext.ts";
import type { Story } from "../storyTypes.ts";

export function narrateTakeover({ health, state }: StoryContext): Story | undefined {
  const [leader] = health.leaders;
  if (leader?.takeover === undefined || !isResponsive(leader)) return undefined;
  if (leader.term < (state.controller?.assignment.term ?? 0)) return undefined;
  const { since, until, predecessor } = leader.takeover;
  const leaderName = nameOf(leader.replicaId);
  return {
    subjectId: leader.replicaId,
    explainedFailures: "writeOutage",
    headline: `The new leader ${leaderName} does not accept writes yet.`,
    reason:
      predecessor === undefined
        ? `The controller has appointed ${leaderName}, but its promotion takes ${formatDuration(timeBetween(since, until))}.`
        : `${leaderName} won the election, but first waits for its silent predecessor ${nameOf(predecessor)} to time out.`,
    question: "What happens when the time is up?",
    button: createSkipButton({ endsAt: until }, state.virtualNow),
  };
}
