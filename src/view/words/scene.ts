/** The facts from which all stories are made: the state of the cluster, its past, and the losses. */
import type { ClusterConfig, RunConfig } from "../../model/protocol/config.ts";
import { type LossCounts, lossCounts } from "../store/losses.ts";
import { pastOf, type StoryPast } from "./past.ts";
import type { Next, Step, StoryFacts } from "./shape.ts";
import { type Situation, situationOf } from "./situation.ts";
import { GOING_ON } from "./steps.ts";

export interface StoryScene {
  readonly facts: StoryFacts;
  readonly run: RunConfig;
  readonly config: ClusterConfig;
  readonly situation: Situation;
  readonly past: StoryPast;
  readonly losses: LossCounts;
}

/** Derives the facts that all stories use from the state of the page. */
export function storyScene(facts: StoryFacts, run: RunConfig): StoryScene {
  const config = run.cluster;
  return { facts, run, config, situation: situationOf(facts, config), past: pastOf(facts), losses: lossCounts(facts) };
}

/** A question that the run answers by itself, with `note` below it. A paused run gets a button to go on instead. */
export function awaited({ facts }: StoryScene, question: string, note: string): Next {
  return facts.playing ? { question, note } : { question, step: GOING_ON };
}

/** Real seconds for which people wait for a change. If it takes longer, a button makes the run faster. */
const PATIENCE = 10;

/** Virtual seconds until a shop has given up a server that does not answer, and has saved something at another one. */
const OTHER_SERVER = 2.5;

/** A button for a faster speed; undefined if `wait` virtual seconds take less than {@link PATIENCE} now. */
export function hurryingOver({ facts: { playbackRate } }: StoryScene, wait = OTHER_SERVER): Step | undefined {
  if (wait / playbackRate <= PATIENCE) return undefined;
  return playbackRate < 1
    ? { label: "Go on at real speed", action: { kind: "play", rate: 1 } }
    : { label: "Go on ten times as fast", action: { kind: "play", rate: 10 * playbackRate } };
}

/**
 * A question about a server that is cut off, which is answered once another change is saved, as `note` says. The shop
 * that is next may still wait for an answer from a server that it cannot reach. At a low speed that takes most of a
 * minute, so a button makes the run faster. The question is then the one that this button answers.
 */
export function awaitedChange(scene: StoryScene, question: string, note: string): Next {
  const step = hurryingOver(scene, OTHER_SERVER + 1 / scene.run.workload.writesPerSecond);
  return step === undefined
    ? awaited(scene, question, note)
    : { question: "What happens with the next change?", step, note: "At this speed that may take a while." };
}

/**
 * The note below a question that is answered once the other servers have saved a change. It speaks of the next
 * product: they may have saved some that were on their way before the cut, and a removal is nothing to search for.
 */
export const OTHERS_SAVE = "Wait until the others have saved the next product.";
