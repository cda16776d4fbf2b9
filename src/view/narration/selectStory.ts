/**
 * Selects the story: the text beside the stage that says what happened and offers something to try next. It is
 * derived again from each state, and holds only as long as its condition does.
 */

import { plural } from "../../base/formatText.ts";
import { nameOf } from "../../base/ids.ts";
import { type ClusterKind, kindOfCluster } from "../../model/protocol/config/config.ts";
import type { ShardedClusterFrame } from "../../model/protocol/frame.ts";
import type { ViewState } from "../store/viewStore.ts";
import { describeNprobe } from "./events/commandText.ts";
import { narratePowerOutage } from "./faults/allDownStory.ts";
import { withEmptiedReplica } from "./faults/emptiedReplicaStory.ts";
import { controllerStories, regionStories } from "./lazyStories.ts";
import { narrateLeaderlessCluster } from "./leaderless/leaderless.ts";
import { narrateMembershipChange } from "./membership/membershipChangeStories.ts";
import { narrateMembershipOutcome } from "./membership/membershipOutcomeStories.ts";
import { withOutcome } from "./outcomeText.ts";
import { narratePendingCommand } from "./pendingCommandStory.ts";
import { narrateLeaderBasedCluster } from "./replication/leaderBased.ts";
import { narrateTakeover } from "./replication/takeoverStory.ts";
import { withTermJump } from "./replication/termJumpStory.ts";
import { assessClientExperience } from "./requests/clientExperience.ts";
import { putFailingClientsFirst } from "./requests/failingClientStories.ts";
import { createStoryContext, type StoryContext } from "./storyContext.ts";
import type { Story, StoryState } from "./storyTypes.ts";

export type { Story, StoryAction, StoryButton, StoryState } from "./storyTypes.ts";

const STARTING_STORY: Story = {
  headline: "The replicas are starting.",
  reason: "They load the same data.",
  note: "In a moment you can break them.",
};

export const COMPUTING_STORY: Story = {
  headline: "This run is being computed.",
  reason: "A long run takes a while.",
  note: "It will open automatically.",
};

/** True while a newly opened run is being computed and there is nothing else to show. */
export function isComputingRun({ loadProgress, extent }: Pick<ViewState, "loadProgress" | "extent">): boolean {
  return loadProgress !== undefined && extent.end === 0;
}

function narrateFailure({ runError }: StoryState): Story | undefined {
  if (runError === undefined) return undefined;
  const failureSuffix = runError.replicaId === undefined ? "" : `: ${nameOf(runError.replicaId)} failed`;
  return {
    headline: `The run has stopped${failureSuffix}.`,
    reason: "This is an internal error, not something you did. The run is frozen where it stopped.",
    question: "Does it happen again?",
    button: { label: "Restart run", action: { kind: "restart" } },
  };
}

function summarizeShardedCluster({ shards, config }: ShardedClusterFrame): Story {
  return {
    headline: `This cluster has ${plural(shards.length, "shard")}.`,
    reason: `A search queries ${describeNprobe(config.nprobe)}.`,
  };
}

const STORIES: Readonly<Record<ClusterKind, (context: StoryContext) => Story>> = {
  led: narrateLeaderBasedCluster,
  leaderless: narrateLeaderlessCluster,
};

const LOADING_STORY: Story = {
  headline: "A controller appoints this cluster's leader.",
  reason: "The story is loading.",
};

const cache = new WeakMap<StoryState, Story>();

/** Returns the current story, memoized on the identity of `facts`. */
export function selectStory(facts: StoryState): Story {
  const story = cache.get(facts) ?? nameLostRegions(buildStory(facts), facts);
  if (story !== LOADING_STORY) cache.set(facts, story);
  return story;
}

function nameLostRegions(story: Story, facts: StoryState): Story {
  if (story === LOADING_STORY || story === COMPUTING_STORY) return story;
  return regionStories.loaded?.withRegionLoss(story, facts) ?? story;
}

function buildStory(facts: StoryState): Story {
  const { config, replicas } = facts;
  if (config === undefined || replicas.length === 0) return STARTING_STORY;
  const failureStory = narrateFailure(facts);
  if (failureStory !== undefined) return failureStory;
  if (isComputingRun(facts)) return COMPUTING_STORY;
  if (facts.sharded !== undefined) return summarizeShardedCluster(facts.sharded);
  const outage = narratePowerOutage(facts);
  if (outage !== undefined) return outage;
  const context = createStoryContext(facts, config);
  const story = narratePendingCommand(context) ?? narrateCluster(context);
  return story === LOADING_STORY ? story : withOutcome(withEmptiedReplica(story, context), context);
}

function narrateCluster(context: StoryContext): Story {
  const { state: facts, run: config } = context;
  const takeover = narrateTakeover(context);
  if (takeover !== undefined) return takeover;
  const [controller, options] = [facts.controller, config.cluster.controller];
  if (controller !== undefined && options !== undefined)
    return controllerStories.loaded?.narrateControllerCluster({ ...context, controller, options }) ?? LOADING_STORY;
  const story =
    narrateMembershipChange(context) ??
    narrateMembershipOutcome(context) ??
    withTermJump(STORIES[kindOfCluster(config.cluster)](context), context);
  return facts.requests === undefined
    ? story
    : putFailingClientsFirst(story, assessClientExperience(context, facts.requests));
}
