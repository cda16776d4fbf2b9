/**
 * The input to every story: the cluster's status, its history and its lost writes. Also builds the prompts that ask the
 * user to wait.
 */
import type { ClusterConfig, RunConfig } from "../../model/protocol/config/config.ts";
import { countLostWrites, type LossCounts } from "../store/writes/lostWrites.ts";
import { assessClusterHealth, type ClusterHealth } from "./clusterHealth.ts";
import { PLAY_BUTTON } from "./storyButtons.ts";
import { type StoryHistory, selectStoryHistory } from "./storyHistory.ts";
import type { StoryButton, StoryState, StorySuggestion } from "./storyTypes.ts";

export interface StoryContext {
  readonly state: StoryState;
  readonly run: RunConfig;
  readonly config: ClusterConfig;
  readonly health: ClusterHealth;
  readonly history: StoryHistory;
  readonly losses: LossCounts;
}

export function createStoryContext(state: StoryState, run: RunConfig): StoryContext {
  const config = run.cluster;
  return {
    state,
    run,
    config,
    health: assessClusterHealth(state, config),
    history: selectStoryHistory(state),
    losses: countLostWrites(state),
  };
}

/** Poses a question that the run will answer by itself. A paused run gets a play button instead of `note`. */
export function suggestWaiting({ state }: StoryContext, question: string, note: string): StorySuggestion {
  return state.isPlaying ? { question, note } : { question, button: PLAY_BUTTON };
}

/** If the user would wait longer than this in wall-clock time, the story offers faster playback. */
const MAX_WAIT_SECONDS = 10;

/** The virtual time that a client needs to time out on one replica and complete a write on another. */
const CLIENT_FAILOVER_SECONDS = 2.5;

/** Offers faster playback if `waitSeconds` virtual seconds would take longer than {@link MAX_WAIT_SECONDS}. */
export function offerSpeedUp(
  { state: { playbackRate } }: StoryContext,
  waitSeconds = CLIENT_FAILOVER_SECONDS,
): StoryButton | undefined {
  if (waitSeconds / playbackRate <= MAX_WAIT_SECONDS) return undefined;
  return playbackRate < 1
    ? { label: "Continue at real speed", action: { kind: "play", rate: 1 } }
    : { label: "Continue ten times faster", action: { kind: "play", rate: 10 * playbackRate } };
}

/**
 * Poses a question that the next acknowledged write will answer. A client may first have to time out on an unreachable
 * replica, which takes most of a minute in slow motion. In that case this offers faster playback, with a question to
 * match.
 */
export function suggestWaitingForWrite(context: StoryContext, question: string, note: string): StorySuggestion {
  const button = offerSpeedUp(context, CLIENT_FAILOVER_SECONDS + 1 / context.run.workload.writesPerSecond);
  return button === undefined
    ? suggestWaiting(context, question, note)
    : { question: "What happens to the next write?", button, note: "At this speed that may take a while." };
}

/**
 * Refers to the next product because writes from before the partition may already have completed, and a delete leaves
 * nothing to search for.
 */
export const WAIT_FOR_WRITE_NOTE = "Wait until the other side adds or updates an item.";
