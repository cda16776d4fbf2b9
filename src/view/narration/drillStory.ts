/** The story of an unchanged run from the failover drill: it names the cell's cause, and follows the experiment. */
import { selectDrillResult } from "../store/drillResult.ts";
import type { ViewState } from "../store/viewStore.ts";
import type { Story, StoryButton } from "./storyTypes.ts";

const TABLE_BUTTON: StoryButton = { label: "Return to the table", action: { kind: "showDrill" } };

/** Keeps what the ordinary `story` says about the present, and drops its suggestions, which would change the run. */
export function withDrillResult(story: Story, state: ViewState): Story {
  const result = selectDrillResult(state);
  if (result === undefined || state.failure !== undefined) return story;
  const { moments, outage, headline, cause } = result;
  const { virtualNow: now, lesson } = state;
  const leavesShard = story.step?.action.kind === "showShard" && story.step.action.shard === undefined;
  const link = leavesShard && story.step ? { more: story.step } : {};
  const next = moments.find(({ at }) => at > now);
  if (next === undefined)
    return { sentence: headline, reason: cause ?? lesson?.about ?? "", ...link, step: TABLE_BUTTON };
  // The phases belong to one shard's outage, and an opened shard gives its own reason.
  const phase =
    outage && state.shard === undefined && now >= outage.from ? outage.phases.find(({ to }) => now < to) : undefined;
  return {
    sentence: story.sentence,
    reason: phase?.text ?? story.reason,
    ...(story.warnsOfLoss && { warnsOfLoss: true }),
    ...link,
    step: { label: next.label, action: { kind: "seek", at: next.at } },
  };
}
