/**
 * The story of a run: a text beside the stage on what happened, and a button for what to try next. It changes when
 * something happens, never because time passes, so it has no growing numbers.
 */
import { nameOf } from "../../base/ids.ts";
import { type ClusterKind, kindOfCluster } from "../../model/protocol/config.ts";
import type { StoreFrame } from "../../model/protocol/frame.ts";
import { nprobeWords } from "../store/commandWords.ts";
import { plural } from "../store/format.ts";
import type { ViewState } from "../store/viewStore.ts";
import { changedStory } from "./changed.ts";
import { ledStory } from "./led.ts";
import { changeStory } from "./members.ts";
import { type StoryScene, storyScene } from "./scene.ts";
import type { Story, StoryFacts } from "./shape.ts";
import { unledStory } from "./unled.ts";

export type { Step, Story, StoryAction, StoryFacts, Trace } from "./shape.ts";

const STARTING: Story = {
  sentence: "The servers are starting.",
  reason: "They choose a leader and load the same data.",
  note: "In a moment you can break them.",
};

/** The story while a run that a person opened is still being computed. */
export const COMPUTING: Story = {
  sentence: "This run is being computed.",
  reason: "A long run takes a while.",
  note: "It opens by itself.",
};

/** True while a run that a person opened is being computed, and the page has nothing else to show. */
export function isComputed({ opening, travelled }: Pick<ViewState, "opening" | "travelled">): boolean {
  return opening !== undefined && travelled.end === 0;
}

function broken({ failure }: StoryFacts): Story | undefined {
  if (failure === undefined) return undefined;
  const who = failure.replicaId === undefined ? "" : `: ${nameOf(failure.replicaId)} failed`;
  return {
    sentence: `The run has stopped${who}.`,
    reason: "That is an error of this page, not yours. Everything stands as it was.",
    question: "Does it happen again?",
    step: { label: "Start the same run again", action: { kind: "restart" } },
  };
}

/** The story of a store of shards when there is nothing special to tell. */
function ofStore({ shards, config }: StoreFrame): Story {
  return {
    sentence: `This store has ${plural(shards.length, "shard")}.`,
    reason: `A search asks ${nprobeWords(config.nprobe)}.`,
  };
}

const STORIES: Readonly<Record<ClusterKind, (scene: StoryScene) => Story>> = {
  led: ledStory,
  leaderless: unledStory,
};

const told = new WeakMap<StoryFacts, Story>();

/** The present story of the run. The result is remembered until the facts change. */
export function storyOf(facts: StoryFacts): Story {
  const story = told.get(facts) ?? storyFrom(facts);
  told.set(facts, story);
  return story;
}

function storyFrom(facts: StoryFacts): Story {
  const { config, replicas } = facts;
  if (config === undefined || replicas.length === 0) return STARTING;
  const stopped = broken(facts);
  if (stopped !== undefined) return stopped;
  if (isComputed(facts)) return COMPUTING;
  if (facts.store !== undefined) return ofStore(facts.store);
  const scene = storyScene(facts, config);
  return changeStory(scene) ?? changedStory(scene) ?? STORIES[kindOfCluster(config.cluster)](scene);
}
