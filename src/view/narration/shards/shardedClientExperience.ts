/** Applies `failingClientStories.ts` to a sharded cluster. */

import { maxTime, ZERO } from "../../../base/units.ts";
import type { RunConfig } from "../../../model/protocol/config/config.ts";
import { machineName } from "../../../model/protocol/shards/shards.ts";
import type { ClientExperience } from "../requests/failingClientStories.ts";
import { putFailingClientsFirst } from "../requests/failingClientStories.ts";
import type { Story } from "../storyTypes.ts";
import { assessShardHealth, type ShardedStoryContext } from "./shardAvailability.ts";
import { pickBestRecoveryButton } from "./shardedStoryButtons.ts";

/** A machine that is busy for this share of the time has no capacity left to shorten its queue. */
const SATURATED_BUSY_FRACTION = 0.9;

/** Considers `onlyShard`, or else the whole cluster. */
export function assessShardedExperience(
  context: ShardedStoryContext,
  run: RunConfig,
  onlyShard?: number,
): ClientExperience {
  const { sharded, cluster, state } = context;
  const shards = onlyShard === undefined ? sharded.shards.map((_, shard) => shard) : [onlyShard];
  const shardReplicas = shards.flatMap((shard) => sharded.shards[shard]?.replicas ?? []);
  return {
    run,
    requests: ((onlyShard === undefined ? undefined : sharded.shards[onlyShard]) ?? sharded).requests,
    now: state.virtualNow,
    changedAt: maxTime(sharded.commands.at(-1)?.at ?? ZERO, sharded.lastRestart?.to ?? ZERO),
    reactedAt: shards.map((shard) => sharded.shards[shard]?.reassignedAt ?? ZERO).reduce(maxTime, ZERO),
    groups: shards.map((shard) => assessShardHealth(sharded, shard, cluster, state.clients)),
    hosts: sharded.machines.flatMap(({ id, isUp, isPaused, utilization }) => {
      const conditions = shardReplicas.find(({ machine }) => machine === id)?.status.conditions;
      if (conditions === undefined || !isUp || isPaused) return [];
      return { id, name: machineName(id), conditions, isOverloaded: utilization >= SATURATED_BUSY_FRACTION };
    }),
    recovery: pickBestRecoveryButton(context),
    showQueuesButton: undefined,
  };
}

/** A search that some shard fails to answer still succeeds, so the cluster's own count does not reveal it. */
export function putShardedClientsFirst(story: Story, context: ShardedStoryContext, run: RunConfig): Story {
  const experience = assessShardedExperience(context, run);
  const clientsFirstStory = putFailingClientsFirst(story, experience);
  const [searches] = context.sharded.shards
    .map(({ requests }) => requests.searches)
    .sort((a, b) => (b.lastFailedAt ?? 0) - (a.lastFailedAt ?? 0));
  if (clientsFirstStory !== story || story.explainedFailures === "writeOutage" || searches === undefined)
    return clientsFirstStory;
  const partial = putFailingClientsFirst(story, { ...experience, requests: { ...experience.requests, searches } });
  return partial === story ? story : { ...partial, headline: "Some searches are failing in at least one shard." };
}
