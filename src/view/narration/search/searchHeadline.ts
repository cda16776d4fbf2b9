/** Decides whether the search panel's preview or the cluster has the more important news. */
import type { ResultStory } from "../../store/search/searchPanelState.ts";
import { selectStory } from "../selectStory.ts";
import type { StoryContext } from "../storyContext.ts";
import { findRecentLoss } from "../storyHistory.ts";
import type { Story } from "../storyTypes.ts";
import { narratePreview, type PreviewContext } from "./previewStories.ts";

/** True during an election, a failover or an outage, and after a loss. */
function isUrgent({ explainedFailures, warnsOfLoss }: Story, { health, losses, history }: StoryContext): boolean {
  const hasLoss = warnsOfLoss === true || losses.doomed > 0 || findRecentLoss(history) !== undefined;
  return explainedFailures !== undefined || health.candidates.length > 0 || hasLoss;
}

/** A wrong vector keeps the headline. There is no next step, because the vectors need the panel's full height. */
export function narrateResult(context: StoryContext, { headline, reason, isWrong }: ResultStory): Story {
  const clusterStory = selectStory(context.state);
  // An isolated follower stays a candidate, which is no news while there is a leader.
  const health = { ...context.health, candidates: context.health.leaders.length > 0 ? [] : context.health.candidates };
  if (isWrong || !isUrgent(clusterStory, { ...context, health })) return { headline, reason };
  return { headline: clusterStory.headline, reason, ...(clusterStory.warnsOfLoss && { warnsOfLoss: true }) };
}

/** Wrong results keep the headline. Correct ones give way to urgent news, and a client's missing answer to an outage. */
export function narrateSearch(context: StoryContext, preview: PreviewContext): Story {
  const searchStory = narratePreview(context, preview);
  const clusterStory = selectStory(context.state);
  const { answer, isReplicaChosen } = preview;
  const yieldsToClusterStory =
    answer === undefined
      ? !isReplicaChosen && clusterStory.explainedFailures === "writeOutage"
      : !answer.isWrong && isUrgent(clusterStory, context);
  if (!yieldsToClusterStory) return searchStory;
  const { headline, warnsOfLoss, button } = clusterStory;
  // During a partition, the search's own suggestion leads to a stale result. A what-if control does not fit below the panel.
  const next =
    context.state.disconnectedLinks.length > 0
      ? searchStory
      : button?.action.kind !== "replayWithQuorum" && button && { button };
  return { ...next, headline, reason: searchStory.headline, ...(warnsOfLoss && { warnsOfLoss }) };
}
