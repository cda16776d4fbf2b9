/** Plays a user who causes faults at random, and takes the suggested action whenever the story asks a question. */

import { assertDefined } from "../../src/base/assert.ts";
import { clientIds, type ReplicaId } from "../../src/base/ids.ts";
import { type Micros, micros, millis, seconds, timeBetween, ZERO } from "../../src/base/units.ts";
import type { Command } from "../../src/model/protocol/commands.ts";
import type { ClusterConfig } from "../../src/model/protocol/config/config.ts";
import { DEFAULT_NETWORK } from "../../src/model/protocol/config/defaults.ts";
import type { ShardsConfig } from "../../src/model/protocol/shards/shards.ts";
import type { Story } from "../../src/view/narration/storyTypes.ts";
import { findSkipTarget } from "../../src/view/store/controller/countdowns.ts";
import { buildMenuConfig } from "./menuRun.ts";
import { NarratedRun } from "./narratedRun.ts";
import { createPicker, type Pick } from "./seededPicker.ts";

export interface PlayedCluster {
  readonly cluster: Partial<ClusterConfig>;
  readonly shards?: ShardsConfig;
}

/** A question, and the stories that followed once the user had taken its action or started to wait. */
export interface Exchange {
  readonly asked: Story;
  readonly question: string;
  readonly followers: readonly Story[];
}

/** The pauses between two looks at the story. They add up to about twelve seconds. */
const LOOKS_MS = [30, 70, 150, 250, 500, 500, 500, 1_000, 1_000, 2_000, 3_000, 3_000];

function drawFault(pick: Pick, ids: readonly ReplicaId[], leaderId: ReplicaId | undefined): Command {
  const anyId = () => pick(...ids);
  const replicaId = pick(anyId(), leaderId ?? anyId());
  const side = [...new Set([replicaId, anyId()]), ...clientIds(3).filter(() => pick(true, false, false))];
  const lossyQuality = { ...DEFAULT_NETWORK.quality, loss: 0.3 };
  return pick<Command>(
    { kind: "crash", replicaId },
    { kind: "crash", replicaId },
    { kind: "pause", replicaId },
    { kind: "isolate", replicaId },
    { kind: "partition", groups: [side] },
    { kind: "partition", groups: [side] },
    { kind: "refuseWrites", replicaId },
    pick<Command>(
      { kind: "cut", from: replicaId, to: anyId() },
      { kind: "setLink", from: replicaId, to: anyId(), quality: lossyQuality },
      { kind: "slow", replicaId, factor: 20 },
      { kind: "lag", replicaId, delay: seconds(1) },
      { kind: "distance", replicaId, extra: millis(60) },
    ),
    pick<Command>(
      { kind: "disk", replicaId, syncTime: millis(40), lies: false },
      { kind: "disk", replicaId, syncTime: ZERO, lies: true },
      { kind: "corrupt", replicaId },
      { kind: "clock", replicaId, offset: seconds(1), drift: 0 },
      { kind: "wipe", replicaId },
    ),
    pick<Command>(
      { kind: "transfer", replicaId },
      { kind: "timeOut", replicaId },
      { kind: "removeReplica", replicaId },
      { kind: "replaceReplica", replicaId },
      { kind: "crashController" },
    ),
  );
}

/** False if the story's button opens a view or replaces the run, which needs a page. */
export function canFollow({ button }: Story): boolean {
  return button === undefined || ["sendCommands", "play", "skip"].includes(button.action.kind);
}

/** Takes the story's action, and returns the stories up to the last look. A countdown on the way is skipped. */
export function followSuggestion(page: NarratedRun, asked: Story): readonly Story[] {
  const findSkip = ({ button }: Story): Micros =>
    button?.action.kind === "skip"
      ? timeBetween(
          page.run.at,
          findSkipTarget(assertDefined(page.store.getState().config, "a run"), button.action.countdown),
        )
      : ZERO;
  const action = (asked.button ?? asked.alternativeButton)?.action;
  if (action?.kind === "sendCommands")
    for (const command of action.commands) if (command.kind !== "nextMessage") page.give(command);
  const stories: Story[] = [];
  for (const pause of LOOKS_MS) {
    const previous = stories.at(-1) ?? asked;
    stories.push(page.storyAfter(micros(Math.max(millis(pause), findSkip(previous)))));
  }
  return stories;
}

/** Half of the rounds start with a new fault, so that some questions are asked while other faults last. */
export function playQuestions({ cluster, shards }: PlayedCluster, seed: number, rounds: number): readonly Exchange[] {
  const pick = createPicker(seed);
  const page = new NarratedRun(buildMenuConfig(cluster, { writesPerSecond: 6, searchesPerSecond: 2 }, seed), shards);
  const exchanges: Exchange[] = [];
  let story = page.storyAfter(seconds(1));
  for (let round = 0; round < rounds; round += 1) {
    if (!canFollow(story) || story.question === undefined || pick(true, false)) {
      const { replicas, sharded } = page.store.getState();
      const ids = sharded?.machines.map(({ id }) => id) ?? replicas.map(({ replicaId }) => replicaId);
      page.give(drawFault(pick, ids, replicas.findLast(({ role, alive }) => alive && role === "leader")?.replicaId));
      story = page.storyAfter(millis(pick(20, 2_000, 4_000)));
    }
    if (story.question === undefined || !canFollow(story)) continue;
    const followers = followSuggestion(page, story);
    exchanges.push({ asked: story, question: story.question, followers });
    story = followers.at(-1) ?? story;
  }
  return exchanges;
}
