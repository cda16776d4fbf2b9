/** The story of an unchanged run from the failover drill: it names the cell's cause, and follows the experiment. */

import { shardName } from "../../model/protocol/shards/shards.ts";
import { selectDrillResult, selectShownWrongAnswer, type WrongAnswer } from "../store/drillResult.ts";
import { isPreviewShown } from "../store/search/searchPanel.ts";
import type { ViewState } from "../store/viewStore.ts";
import { describeDelayedRepair } from "./leaderless/leaderlessSettingsText.ts";
import type { Story, StoryButton } from "./storyTypes.ts";

const TABLE_BUTTON: StoryButton = { label: "Return to the table", action: { kind: "showDrill" } };

const WAIT_STORY: Story = {
  headline: "Clients no longer write.",
  reason: "The drill waits to see whether the cluster recovers by itself.",
};

const AGREEMENT_STORY: Story = {
  headline: "The replicas agree again.",
  reason: "Only the newest writes can still differ.",
};

/** Undefined once the user searches for something else. */
function narrateWrongAnswer(
  { member, replicaId, itemId, flaw, onlyIsolated, isOmitted, shard }: WrongAnswer,
  { comparison }: ViewState,
): Story | undefined {
  if (isOmitted)
    return {
      headline: `Searches silently leave out shard ${shardName(shard)}.`,
      reason: `${onlyIsolated ? "Isolated clients" : "Clients"} reach none of its replicas, but get no error.`,
    };
  const returnedNeighbours = comparison?.answers.find((answer) => answer.replicaId === replicaId)?.neighbours ?? [];
  const name = [...returnedNeighbours, ...(comparison?.trueNearest ?? [])].find(({ id }) => id === itemId)?.item.payload
    .name;
  if (comparison !== undefined && name === undefined) return undefined;
  const item = name === undefined ? "an item" : `“${name}”`;
  const findingText = {
    missing: `It silently leaves out ${item}`,
    deleted: `It returns ${item} after its deletion`,
    outdated: `It returns an old version of ${item}`,
  }[flaw];
  return {
    headline: `${member} gives a wrong answer.`,
    reason: `${findingText}${onlyIsolated ? " for isolated clients" : ""}.`,
  };
}

/** Keeps what the ordinary `story` says about the present, and drops its suggestions, which would change the run. */
export function withDrillResult(story: Story, state: ViewState): Story {
  const result = selectDrillResult(state);
  if (result === undefined || state.runError !== undefined) return story;
  const { moments, outage, headline, cause, writesEndAt = Infinity, agreesAt = Infinity } = result;
  const { virtualNow: now, scenario } = state;
  const leavesShard = story.button?.action.kind === "showShard" && story.button.action.shard === undefined;
  const link = leavesShard && story.button ? { secondaryButton: story.button } : {};
  const next = moments.find(({ at }) => at > now);
  const button: StoryButton = next ? { label: next.label, action: { kind: "seek", at: next.at } } : TABLE_BUTTON;
  const wrongAnswer = selectShownWrongAnswer(state);
  const wrongAnswerStory = wrongAnswer && narrateWrongAnswer(wrongAnswer, state);
  if (wrongAnswerStory !== undefined) return { ...wrongAnswerStory, ...link, button };
  // Above the search panel, there is room only for a few words, and the run's card has the cause.
  const isAboutSearch = isPreviewShown(state);
  if (next === undefined) {
    const conclusion = story.namesRemedy && result.wrongAnswer === undefined ? story.reason : cause;
    const reason = isAboutSearch ? "The tabs show each replica’s answer now." : (conclusion ?? scenario?.about ?? "");
    return { headline, reason, ...link, button };
  }
  if (now >= agreesAt) return { ...AGREEMENT_STORY, ...link, button };
  if (now > writesEndAt)
    return {
      ...WAIT_STORY,
      reason: (state.config && describeDelayedRepair(state.config.cluster)) ?? WAIT_STORY.reason,
      ...link,
      button,
    };
  // The phases belong to one shard's outage, and an opened shard gives its own reason.
  const phase =
    outage && state.shard === undefined && now >= outage.from ? outage.phases.find(({ to }) => now < to) : undefined;
  return {
    headline: story.headline,
    reason: phase === undefined || isAboutSearch ? story.reason : phase.text,
    ...(story.warnsOfLoss && { warnsOfLoss: true }),
    ...link,
    button,
  };
}
