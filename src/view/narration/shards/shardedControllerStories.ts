/** What the stories of a sharded cluster say about its controller: outages, timeouts and why a shard has stopped. */
import { plural } from "../../../base/formatText.ts";
import { slotOf } from "../../../base/ids.ts";
import { minFollowersOf, minimumInSync } from "../../../model/protocol/config/effectiveConfig.ts";
import { conditionOf } from "../../../model/protocol/controller/controllerMembers.ts";
import { findControllerObstacle } from "../../../model/protocol/shards/healing.ts";
import { machineName, shardName } from "../../../model/protocol/shards/shards.ts";
import { describeControllerFault, explainLostMajority } from "../../store/controller/controllerStatusText.ts";
import { listReplicaIds } from "../../store/membership/membershipView.ts";
import { listShardCountdowns, type ShardCountdown, summarizeController } from "../../store/shards/shardedController.ts";
import { type ClusterHealth, isResponsive } from "../clusterHealth.ts";
import { createSkipButton } from "../controller/controllerButtons.ts";
import { pickFittingHeadline } from "../storyPhrases.ts";
import type { Story, StoryButton } from "../storyTypes.ts";
import { findWritableReplicas } from "../writes/writeAvailability.ts";
import {
  acceptsClientWrites,
  assessShardHealth,
  findLeaderObstacle,
  isUnreachableByClients,
  keepsLeader,
  type ShardedStoryContext,
} from "./shardAvailability.ts";
import { describeLimitedAccess } from "./shardedPartitionStories.ts";
import { createShowShardButton, pickBestRecoveryButton } from "./shardedStoryButtons.ts";

function describeTimeout({ kind, shard, machine }: ShardCountdown): string {
  const [host, name] = [machineName(machine), shardName(shard)];
  switch (kind) {
    case "silence":
      return `The controller waits for a timeout before it declares ${host} down.`;
    case "lag":
      return `The leader of ${name} waits for a timeout before it gives up on ${host}.`;
    case "lease":
      return `${host} cannot renew its lease on ${name}, and may lead only until it ends.`;
    case "demotion":
      return `${host} was replaced as the leader of ${name}, but has yet to step down.`;
  }
}

/** The next timeout in these shards. One fault starts it in several shards, so the button skips to the last of those. */
function offerSkip(
  { sharded, cluster, state }: ShardedStoryContext,
  shards?: readonly number[],
): { readonly note: string; readonly button: StoryButton } | undefined {
  const { election } = summarizeController(sharded)?.group ?? {};
  if (election !== undefined)
    return {
      note: `The controller's members elect one to lead it${cluster.controller?.keepsTimers ? "" : ", which restarts its timeouts"}.`,
      button: createSkipButton(election, state.virtualNow),
    };
  const shardCountdowns = listShardCountdowns(sharded).filter(({ shard }) => shards?.includes(shard) ?? true);
  const [first] = shardCountdowns;
  if (first === undefined || cluster.controller === undefined) return undefined;
  const roundEnd = first.endsAt + cluster.controller.pingInterval;
  const last = shardCountdowns.findLast(({ kind, endsAt }) => kind === first.kind && endsAt <= roundEnd) ?? first;
  return { note: describeTimeout(first), button: createSkipButton(last, state.virtualNow) };
}

/** Why a shard takes no writes although it has its leader; undefined if it has none, or nothing else is in the way. */
export function explainLeaderObstacle(shard: number, health: ClusterHealth): string | undefined {
  const name = shardName(shard);
  switch (findLeaderObstacle(health)) {
    case "takeover":
      return health.inputs.controller
        ? `The new leader of ${name} refuses writes until its promotion is done.`
        : `The new leader of ${name} waits for its silent predecessor to time out.`;
    case "followers":
      return `The leader of ${name} refuses writes, because too few followers answer it.`;
    case "reconnect":
      return `${name} has a leader, but its clients have yet to reconnect.`;
    case "sticky":
      return `${name} has a new leader, but its clients stay with the silent old one.`;
    default:
      return undefined;
  }
}

/** Why a shard does not recover by itself. */
function explainStop(shard: number, health: ClusterHealth): string {
  const name = shardName(shard);
  const { controller } = health.inputs;
  const running = listReplicaIds(health.liveReplicas.filter(isResponsive));
  if (running.length === 0) return `No replica of ${name} is running.`;
  if (isUnreachableByClients(health)) return `The network separates the clients from ${name}.`;
  if (controller?.group !== undefined && conditionOf(controller) === "noMajority" && !findLeaderObstacle(health))
    return `${explainLostMajority(controller.group)} ${name} needs the controller.`;
  if (controller?.eligible.length === 0)
    return `No replica of ${name} is in sync, so you must promote one inside the shard.`;
  switch (controller && findControllerObstacle(controller, running)) {
    case "leader":
      return `No running replica of ${name} is in sync, so the controller appoints none.`;
    case "controller":
      return `Without the controller, ${name} can neither get a leader nor change its in-sync set.`;
    default:
      return minFollowersOf(health.config) >= minimumInSync(health.config, health.voterCount)
        ? `A leader of ${name} needs ${plural(minFollowersOf(health.config), "follower")} to accept writes.`
        : `${name} needs ${minimumInSync(health.config, health.voterCount)} working replicas in its in-sync set.`;
  }
}

function describeRecovery(shard: number, health: ClusterHealth): string {
  return `${shardName(shard)} waits for the controller to ${keepsLeader(health) ? "change its in-sync set" : "appoint a leader"}.`;
}

/** Why a shard with a controller accepts no writes. */
export function explainStoppedShard(shard: number, health: ClusterHealth): string {
  const explain = acceptsClientWrites(health, "next") ? describeRecovery : explainStop;
  return explainLeaderObstacle(shard, health) ?? explain(shard, health);
}

/** Ends the story about shards that accept no writes. Undefined without a controller. */
export function suggestControllerRecovery(
  context: ShardedStoryContext,
): Pick<Story, "question" | "button" | "note" | "secondaryButton"> | undefined {
  const { unwritableShards, state } = context;
  const [first] = unwritableShards;
  if (first?.health.inputs.controller === undefined) return undefined;
  const recoveringShards = unwritableShards.filter(({ health }) => acceptsClientWrites(health, "next"));
  const skip = offerSkip(
    context,
    recoveringShards.map(({ shard }) => shard),
  );
  const stoppedShard = unwritableShards.find((candidate) => !recoveringShards.includes(candidate));
  if (stoppedShard !== undefined) {
    const { shard, health } = stoppedShard;
    const repair = health.inputs.controller?.eligible.length === 0 ? undefined : pickBestRecoveryButton(context);
    return {
      question: "How can writes resume?",
      button: repair ?? createShowShardButton(shard),
      note: explainLeaderObstacle(shard, health) ?? explainStop(shard, health),
      ...(skip && { secondaryButton: skip.button }),
    };
  }
  if (skip !== undefined) return { question: "What happens when the time is up?", ...skip };
  const waitSuggestion = {
    question: "When do writes resume?",
    note: explainLeaderObstacle(first.shard, first.health) ?? describeRecovery(first.shard, first.health),
  };
  return state.isPlaying
    ? waitSuggestion
    : { ...waitSuggestion, button: { label: "Continue", action: { kind: "play" } } };
}

/** Adds the next timeout to a story that is about something else. */
export function withNextTimeout(story: Story, context: ShardedStoryContext, shard?: number): Story {
  const skip = offerSkip(context, shard === undefined ? undefined : [shard]);
  return skip === undefined || story.button?.action.kind === "skip"
    ? story
    : { note: skip.note, secondaryButton: skip.button, ...story };
}

/** The story while a replaced leader still acknowledges writes. */
export function narrateDeposedLeader(context: ShardedStoryContext): Story | undefined {
  const { sharded, cluster, state } = context;
  for (const [shard, { controller, replicas }] of sharded.shards.entries()) {
    if (controller === undefined) return undefined;
    const deposedLeader = findWritableReplicas(assessShardHealth(sharded, shard, cluster, state.clients), "now").find(
      ({ replicaId, handsOverTo }) => replicaId !== controller.assignment.leader && handsOverTo === undefined,
    );
    const [formerLeader, current] = [deposedLeader?.replicaId, controller.assignment.leader].map(
      (id) => id && replicas[slotOf(id)]?.machine,
    );
    // A successor in the old leader's in-sync set fences it as soon as it hears of the appointment.
    if (
      formerLeader === undefined ||
      current === undefined ||
      deposedLeader?.awaited?.includes(controller.assignment.leader)
    )
      continue;
    return {
      explainedFailures: deposedLeader?.dropped ? "someFailures" : "strayRequests",
      ...(deposedLeader?.dropped && { warnsOfLoss: true }),
      headline: `${machineName(formerLeader)} still acts as the leader of shard ${shardName(shard)}.`,
      reason: deposedLeader?.dropped
        ? `${machineName(formerLeader)} has stopped waiting for silent followers. That puts its writes at risk, because ${machineName(current)} now leads.`
        : `The controller has appointed ${machineName(current)}. Any writes that ${machineName(formerLeader)} still acknowledges are at risk.`,
      question: "What happens to the old leader?",
      button: pickBestRecoveryButton(context) ?? createShowShardButton(shard),
    };
  }
  return undefined;
}

/** The story while every shard accepts writes, although some or all machines cannot reach the controller. */
export function narrateControllerOutage(context: ShardedStoryContext): Story | undefined {
  const { sharded, isolatedMachines, deadMachines } = context;
  const { fault, group, disconnected = [] } = summarizeController(sharded) ?? {};
  const silentMachine = disconnected.find(
    (id) => !isolatedMachines.includes(id) && !deadMachines.some((machine) => machine.id === id),
  );
  const limitedAccessText = describeLimitedAccess(context);
  const effect = limitedAccessText ?? "All shards are available.";
  const baseStory =
    fault !== undefined
      ? {
          headline: pickFittingHeadline(
            `The controller ${describeControllerFault(fault)}. ${effect}`,
            `The controller ${describeControllerFault(fault)}.`,
          ),
          reason:
            group && fault === "noMajority"
              ? `${explainLostMajority(group)} ${limitedAccessText ? "No shard" : "All shards are available, but none"} can fail over.`
              : "Writes do not pass through it, but no shard can get a new leader or change its in-sync set.",
        }
      : silentMachine && {
          headline: `${machineName(silentMachine)} is disconnected from the controller.`,
          reason: `${effect} The controller cannot tell a broken link from a failed machine.`,
        };
  return (
    baseStory && {
      explainedFailures: "strayRequests",
      ...baseStory,
      question: "What happens after recovery?",
      button: pickBestRecoveryButton(context) ?? createShowShardButton(0),
    }
  );
}
