/** The story of an opened shard. It gives the same causes as the overview, as far as they concern that shard. */

import { plural } from "../../../base/formatText.ts";
import { hasLeader } from "../../../model/protocol/config/clusterTraits.ts";
import type { RunConfig } from "../../../model/protocol/config/config.ts";
import type { ShardFrame } from "../../../model/protocol/frame.ts";
import { machineName, shardName } from "../../../model/protocol/shards/shards.ts";
import { shownName } from "../../names/shownNames.ts";
import { explainLostMajority, labelMember } from "../../store/controller/controllerStatusText.ts";
import { formatList } from "../../store/format.ts";
import { summarizeController } from "../../store/shards/shardedController.ts";
import { classifyLosses } from "../../store/writes/lostWrites.ts";
import type { ClusterHealth } from "../clusterHealth.ts";
import { explainSlowCatchUp } from "../leaderless/leaderlessSettingsText.ts";
import { describeExclusion, explainAwaitedExclusion } from "../leaderless/metadataStories.ts";
import { putFailingClientsFirst } from "../requests/failingClientStories.ts";
import type { Story } from "../storyTypes.ts";
import { attributeLosses } from "../writes/modeResultText.ts";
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

type Account = Pick<Story, "sentence" | "reason" | "explains" | "warnsOfLoss">;

/** A longer list of machines does not fit the story. */
const MAX_LISTED_MACHINES = 6;

function explainOutage(shard: number, health: ClusterHealth, { strength }: ShardFrame): string {
  if (health.facts.controller !== undefined) return explainStoppedShard(shard, health);
  const { metadata } = health.facts;
  if (metadata !== undefined) {
    const { leader, election } = metadata.group;
    if (leader === undefined) return `The metadata has no ${election ? "leader until an election ends" : "majority"}.`;
    if (acceptsClientWrites(health, "next")) return explainAwaitedExclusion(health, true);
    if (health.alive.length > 0 && health.alive.every(({ conditions }) => conditions.lacksMetadata))
      return "Its replicas cannot reach the metadata's leader.";
  }
  const obstacle = explainLeaderObstacle(shard, health);
  if (obstacle !== undefined) return obstacle;
  if (isUnreachableByClients(health)) return "No client can reach a replica that accepts writes.";
  if (acceptsClientWrites(health, "next")) return "The shard has yet to elect a leader.";
  return strength.together < strength.needed
    ? `The shard needs ${strength.needed} of its ${plural(strength.voters, "replica")} to work together.`
    : "Too few of the shard’s replicas accept writes.";
}

function describeReplicas({ copies }: ShardFrame): string {
  const hosts = copies
    .flatMap(({ machine, membership }) => (machine && membership !== "removed" ? machine : []))
    .sort((a, b) => a - b);
  if (hosts.length > MAX_LISTED_MACHINES) return `The shard has ${hosts.length} replicas.`;
  return `The shard’s ${hosts.length === 1 ? "replica is" : "replicas are"} on ${formatList(hosts.map(machineName))}.`;
}

function accountFor(context: ShardedStoryContext, own: ShardFrame): Account {
  const { sharded, cluster, stuck } = context;
  const name = `Shard ${shardName(sharded.shown)}`;
  const away = describeUnavailableMachines(context);
  const faults = away === "" ? "" : `${away}. `;
  const { health } = stuck.find(({ shard }) => shard === sharded.shown) ?? {};
  if (health !== undefined) {
    const reason = faults + explainOutage(sharded.shown, health, own);
    return { explains: "writeOutage", sentence: `${name} cannot accept writes.`, reason };
  }
  const risk = narrateIsolatedLeaders(context, sharded.shown);
  if (risk !== undefined)
    return { explains: "someFailures", warnsOfLoss: true, sentence: risk.sentence, reason: risk.reason };
  const delay = away === "" && own.unrepaired?.length ? explainSlowCatchUp(cluster) : undefined;
  const leadership = !hasLeader(cluster)
    ? own.metadata?.group.leader
      ? `${name} has no leader. ${labelMember(own.metadata.group.leader, true)} leads the metadata.`
      : `${name} needs no leader.`
    : own.leader === undefined
      ? `${name} has no leader.`
      : `${name}: ${shownName(own.leader)} is the leader.`;
  const { lost, pending } = classifyLosses(own);
  const [verb, total] = pending > 0 ? ["will lose", pending] : ["lost", lost];
  return total > 0
    ? {
        sentence: `${name} ${verb} ${plural(total, "acknowledged write")}.`,
        reason: faults + (attributeLosses(context.facts, verb === "lost" ? "lost" : "atRisk") ?? describeReplicas(own)),
      }
    : {
        sentence: delay === undefined ? leadership : `${name}: a replica is missing some writes.`,
        reason:
          describeExclusion([assessShardHealth(sharded, sharded.shown, cluster, context.facts.clients)], true) ??
          delay ??
          faults + describeReplicas(own),
      };
}

/** Undefined if the frame has no such shard. */
export function narrateOpenShard(context: ShardedStoryContext, config: RunConfig): Story | undefined {
  const { sharded } = context;
  const own = sharded.shards[sharded.shown];
  if (own === undefined) return undefined;
  const { fault, group } = summarizeController(sharded) ?? {};
  const account = accountFor(context, own);
  const story: Story = {
    ...account,
    ...(group && fault === "noMajority" && account.explains !== "writeOutage" && { note: explainLostMajority(group) }),
    question: "What are the other shards doing?",
    step: { label: "Back to all shards", key: "Escape", action: { kind: "showShard", shard: undefined } },
  };
  const told = putFailingClientsFirst(story, assessShardedExperience(context, config, sharded.shown));
  const failing = told.sentence !== story.sentence && {
    ...(told.explains && { explains: told.explains }),
    sentence: `Shard ${shardName(sharded.shown)}: ${told.sentence.toLowerCase()}`,
    reason: told.reason,
  };
  return withNextTimeout(withRestartProgress({ ...story, ...failing }, sharded.restarts), context, sharded.shown);
}
