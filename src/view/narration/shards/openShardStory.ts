/** The story of an opened shard. It gives the same causes as the overview, as far as they concern that shard. */

import { plural } from "../../../base/formatText.ts";
import { hasLeader } from "../../../model/protocol/config/clusterTraits.ts";
import type { RunConfig } from "../../../model/protocol/config/config.ts";
import type { ShardFrame } from "../../../model/protocol/frame.ts";
import { machineName, shardName } from "../../../model/protocol/shards/shards.ts";
import { displayName } from "../../names/shownNames.ts";
import { explainLostMajority, labelMember } from "../../store/controller/controllerStatusText.ts";
import { formatList } from "../../store/format.ts";
import { summarizeController } from "../../store/shards/shardedController.ts";
import { countLossFigures } from "../../store/writes/lostWrites.ts";
import type { ClusterHealth } from "../clusterHealth.ts";
import { explainSlowCatchUp } from "../leaderless/leaderlessSettingsText.ts";
import { describeExclusion, explainAwaitedExclusion } from "../leaderless/metadataStories.ts";
import { putFailingClientsFirst } from "../requests/failingClientStories.ts";
import type { Story } from "../storyTypes.ts";
import { attributeLosses } from "../writes/modeResultText.ts";
import { describeShardLosses } from "../writes/writeOutcomeText.ts";
import { describeUnavailableMachines } from "./machineStatusText.ts";
import { withRestartProgress } from "./rollingRestartStories.ts";
import {
  acceptsClientWrites,
  assessShardHealth,
  isUnreachableByClients,
  type ShardedStoryContext,
} from "./shardAvailability.ts";
import { assessShardedExperience } from "./shardedClientExperience.ts";
import { explainLeaderObstacle, explainStoppedShard, withNextTimeout } from "./shardedControllerStories.ts";
import { narrateIsolatedLeaders } from "./shardedPartitionStories.ts";

type StorySummary = Pick<Story, "headline" | "reason" | "explainedFailures" | "warnsOfLoss">;

/** A longer list of machines does not fit the story. */
const MAX_LISTED_MACHINES = 6;

function explainOutage(shard: number, health: ClusterHealth, { quorumHealth }: ShardFrame): string {
  if (health.inputs.controller !== undefined) return explainStoppedShard(shard, health);
  const { metadata } = health.inputs;
  if (metadata !== undefined) {
    const { leader, election } = metadata.group;
    if (leader === undefined) return `The metadata has no ${election ? "leader until an election ends" : "majority"}.`;
    if (acceptsClientWrites(health, "next")) return explainAwaitedExclusion(health, true);
    if (health.liveReplicas.length > 0 && health.liveReplicas.every(({ conditions }) => conditions.lacksMetadata))
      return "Its replicas cannot reach the metadata's leader.";
  }
  const obstacle = explainLeaderObstacle(shard, health);
  if (obstacle !== undefined) return obstacle;
  if (isUnreachableByClients(health)) return "No client can reach a replica that accepts writes.";
  if (acceptsClientWrites(health, "next")) return "The shard has yet to elect a leader.";
  return quorumHealth.connectedVoters < quorumHealth.requiredVoters
    ? `The shard needs ${quorumHealth.requiredVoters} of its ${plural(quorumHealth.voterCount, "replica")} to work together.`
    : "Too few of the shard’s replicas accept writes.";
}

function describeReplicas({ replicas }: ShardFrame): string {
  const hosts = replicas
    .flatMap(({ machine, membership }) => (machine && membership !== "removed" ? machine : []))
    .sort((a, b) => a - b);
  if (hosts.length > MAX_LISTED_MACHINES) return `The shard has ${hosts.length} replicas.`;
  return `The shard’s ${hosts.length === 1 ? "replica is" : "replicas are"} on ${formatList(hosts.map(machineName))}.`;
}

function summarizeShard(context: ShardedStoryContext, shardFrame: ShardFrame): StorySummary {
  const { sharded, cluster, unwritableShards } = context;
  const name = `Shard ${shardName(sharded.selectedShard)}`;
  const unavailableText = describeUnavailableMachines(context);
  const faults = unavailableText === "" ? "" : `${unavailableText}. `;
  const { health } = unwritableShards.find(({ shard }) => shard === sharded.selectedShard) ?? {};
  if (health !== undefined) {
    const reason = faults + explainOutage(sharded.selectedShard, health, shardFrame);
    return { explainedFailures: "writeOutage", headline: `${name} cannot accept writes.`, reason };
  }
  const risk = narrateIsolatedLeaders(context, sharded.selectedShard);
  if (risk !== undefined)
    return { explainedFailures: "someFailures", warnsOfLoss: true, headline: risk.headline, reason: risk.reason };
  const delay = unavailableText === "" && shardFrame.unrepaired?.length ? explainSlowCatchUp(cluster) : undefined;
  const leadership = !hasLeader(cluster)
    ? shardFrame.metadata?.group.leader
      ? `${name} has no leader. ${labelMember(shardFrame.metadata.group.leader, true)} leads the metadata.`
      : `${name} needs no leader.`
    : shardFrame.leader === undefined
      ? `${name} has no leader.`
      : `${name}: ${displayName(shardFrame.leader)} is the leader.`;
  const { lost, atRisk } = countLossFigures(shardFrame);
  const isPending = shardFrame.pendingLosses > 0;
  const total = isPending ? atRisk : lost;
  return total > 0
    ? {
        headline: describeShardLosses(name, total, isPending),
        reason:
          faults + (attributeLosses(context.state, isPending ? "atRisk" : "lost") ?? describeReplicas(shardFrame)),
      }
    : {
        headline: delay === undefined ? leadership : `${name}: a replica is missing some writes.`,
        reason:
          describeExclusion(
            [assessShardHealth(sharded, sharded.selectedShard, cluster, context.state.clients)],
            true,
          ) ??
          delay ??
          faults + describeReplicas(shardFrame),
      };
}

/** Undefined if the frame has no such shard. */
export function narrateOpenShard(context: ShardedStoryContext, config: RunConfig): Story | undefined {
  const { sharded } = context;
  const shardFrame = sharded.shards[sharded.selectedShard];
  if (shardFrame === undefined) return undefined;
  const { fault, group } = summarizeController(sharded) ?? {};
  const summary = summarizeShard(context, shardFrame);
  const story: Story = {
    ...summary,
    ...(group &&
      fault === "noMajority" &&
      summary.explainedFailures !== "writeOutage" && { note: explainLostMajority(group) }),
    question: "What are the other shards doing?",
    button: { label: "Back to all shards", key: "Escape", action: { kind: "showShard", shard: undefined } },
  };
  const clientsFirstStory = putFailingClientsFirst(
    story,
    assessShardedExperience(context, config, sharded.selectedShard),
  );
  const failureOverride = clientsFirstStory.headline !== story.headline && {
    ...(clientsFirstStory.explainedFailures && { explainedFailures: clientsFirstStory.explainedFailures }),
    headline: `Shard ${shardName(sharded.selectedShard)}: ${clientsFirstStory.headline.toLowerCase()}`,
    reason: clientsFirstStory.reason,
  };
  return withNextTimeout(
    withRestartProgress({ ...story, ...failureOverride }, sharded.restarts),
    context,
    sharded.selectedShard,
  );
}
