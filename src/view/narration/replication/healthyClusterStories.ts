/** Stories for a cluster in which every replica is up and connected. Each suggests an experiment to try next. */

import { capitalize } from "../../../base/formatText.ts";
import { nameOf } from "../../../base/ids.ts";
import { replicasToAcknowledge } from "../../../model/protocol/config/effectiveConfig.ts";
import { roundTrip, votersByDistance } from "../../../model/protocol/network/roundTrips.ts";
import { formatLatency } from "../../store/format.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import { narrateLastFault } from "../faults/lastFaultStory.ts";
import { OPENING_STORY } from "../openingStory.ts";
import {
  createCommandButton,
  createIsolateButton,
  createIsolateRegionButton,
  createKillButton,
  createLeaderlessButton,
  createMajorityQuorumButton,
  createRealTimeButton,
} from "../storyButtons.ts";
import type { StoryContext } from "../storyContext.ts";
import { hasExecuted, isPartitionCommand } from "../storyHistory.ts";
import {
  acknowledgesAtOnce,
  formatClientsByReplica,
  formatReplicaCount,
  getClientsToIsolate,
  pickFittingHeadline,
  spellQuantity,
} from "../storyPhrases.ts";
import type { Story, StorySuggestion } from "../storyTypes.ts";
import { attributeLosses, compareModes, compareModesAfterRepair } from "../writes/modeResultText.ts";
import { describeEarlierLosses } from "../writes/writeOutcomeText.ts";
import { describeLaggingFollowers, describeRestartedFollower } from "./catchUpText.ts";
import { narrateChosenLeader } from "./manualElectionStories.ts";
import { explainTermJump } from "./termJumpStory.ts";

/** Offers to isolate the leader, and notes which clients would be isolated with it. */
export function suggestIsolatingLeader(
  { state }: StoryContext,
  { replicaId }: ReplicaSummary,
  question: string,
): StorySuggestion {
  const clientsToIsolate = getClientsToIsolate(replicaId, state.clients);
  return {
    subjectId: replicaId,
    question,
    button: createIsolateButton(replicaId, state.clients),
    ...(clientsToIsolate.length === 0
      ? {}
      : { note: `${formatClientsByReplica(clientsToIsolate, state.clients)} will be isolated with it.` }),
  };
}

/** The story while random faults or a script are driving the run. Undefined if neither is. */
export function narrateAutomaticFaults({ state }: StoryContext, headline: string): Story | undefined {
  if (state.randomFaults !== undefined) {
    return {
      headline: "Random faults are being injected.",
      reason: "Each fault is repaired after a while.",
      question: "Does the cluster recover when they stop?",
      button: createCommandButton("Stop random faults", { kind: "setGameDay", plan: undefined }),
    };
  }
  if (state.extent.scriptEnd === undefined) return undefined;
  return {
    headline,
    reason: "A script is running, with more events to come.",
    question: "What if the script stopped?",
    button: { label: "Stop scripted events", action: { kind: "endScript" } },
  };
}

/** The story while clients use two incompatible embedding models. */
export function narrateMixedEmbeddings({ state }: StoryContext): Story | undefined {
  const { embedding, clients } = state;
  if (embedding === undefined) return undefined;
  if (embedding.remainingItems > 0) {
    return {
      headline: "The items are being re-embedded one by one.",
      reason: "Old and new embeddings cannot be compared, so a search may miss items.",
      note: "Wait for re-embedding to finish.",
    };
  }
  const first = clients.map(({ clientId }) => clientId).filter((id) => !embedding.secondModelClients.includes(id));
  if (first.length === 0) return undefined;
  return {
    headline: "The clients use two different embedding models.",
    reason: "Their embeddings cannot be compared, so a search may miss items.",
    question: "What if they all used the new model?",
    button: createRealTimeButton("Upgrade all clients", { kind: "reembed", clients: first, perSecond: 20 }),
  };
}

/** A name such as "a" would read as an article. */
function nameRegion(name: string): string {
  return name.length === 1 ? `region ${name}` : name;
}

/** Names the region that writes wait for, and offers to isolate it. */
function narrateRegions(
  { run, config, state, history }: StoryContext,
  { replicaId }: ReplicaSummary,
): Story | undefined {
  const regionOf = (id: number | undefined) =>
    config.regions.find(({ replicas }) => replicas.some((replica) => replica === id));
  const last = votersByDistance(run, replicaId, state.membership?.members.voters)[replicasToAcknowledge(config) - 1];
  const [leaderRegion, awaitedRegion] = [regionOf(replicaId), regionOf(last)];
  if (
    replicasToAcknowledge(config) < 2 ||
    leaderRegion === undefined ||
    awaitedRegion === undefined ||
    last === undefined
  )
    return undefined;
  if (hasExecuted(history, isPartitionCommand)) return undefined;
  const replicaName = nameOf(replicaId);
  const isNear = awaitedRegion === leaderRegion;
  const roundTripText = formatLatency(roundTrip(run.network, replicaId, last));
  return {
    headline: isNear
      ? pickFittingHeadline(
          `${replicaName} is the leader in ${nameRegion(leaderRegion.name)}. Its quorum is nearby.`,
          `${replicaName} is the leader. Its quorum is nearby.`,
        )
      : pickFittingHeadline(
          `Every write waits ${roundTripText} for ${nameRegion(awaitedRegion.name)}.`,
          `Every write waits ${roundTripText} for a distant region.`,
        ),
    reason: isNear
      ? capitalize(`${formatReplicaCount(replicasToAcknowledge(config))} are enough, and they are in one region.`)
      : config.mode === "synchronous"
        ? `Sync waits for every replica, so the farthest one from ${replicaName} sets the pace.`
        : `${replicaName} needs a replica outside its own region to reach a quorum.`,
    question: "What if that region is isolated?",
    button: createIsolateRegionButton(awaitedRegion, state.clients),
  };
}

function narrateSingleReplica({ replicaId }: ReplicaSummary): Story {
  return {
    headline: "One replica holds all the data.",
    reason: "Each write is stored on only one disk.",
    question: "What can clients do if it dies?",
    button: createKillButton(replicaId),
  };
}

/** The story when the leader acknowledges writes alone, which is fast but can lose them. */
function narrateAsynchronous(context: StoryContext, leader: ReplicaSummary): Story {
  const { losses, config } = context;
  const leaderName = nameOf(leader.replicaId);
  const headline = `${leaderName} now acknowledges writes immediately.`;
  if (losses.total > 0) {
    return {
      headline,
      reason: describeEarlierLosses(context.state),
      question: "What if it waited for a majority?",
      button: createMajorityQuorumButton(config),
    };
  }
  return {
    headline,
    reason: "The followers get them later.",
    ...suggestIsolatingLeader(context, leader, "What if the network fails in between?"),
  };
}

function narrateSynchronous({ health, config, history }: StoryContext, leader: ReplicaSummary): Story {
  const follower = health.liveReplicas.find((replica) => replica !== leader);
  const hasKilled = hasExecuted(history, ({ kind }) => kind === "crash");
  return {
    headline: `Every write waits for all ${formatReplicaCount(health.voterCount)}.`,
    reason: "The slowest replica determines how long a client waits.",
    ...(hasKilled || follower === undefined
      ? { question: "What if a majority were enough?", button: createMajorityQuorumButton(config) }
      : { question: "What if one of them dies?", button: createKillButton(follower.replicaId) }),
  };
}

/** Suggests the first experiment of the guided tour that the user has not tried. */
function suggestExperiment(context: StoryContext, leader: ReplicaSummary): StorySuggestion & Pick<Story, "reason"> {
  const { history, config } = context;
  const leaderName = nameOf(leader.replicaId);
  const reason = `${leaderName} waits for ${spellQuantity(replicasToAcknowledge(config) - 1, "follower")} before acknowledging a write.`;
  if (!hasExecuted(history, ({ kind }) => kind === "crash")) {
    return {
      reason: history.executedCommands.length === 0 ? OPENING_STORY.reason : reason,
      question: "What is lost if one dies?",
      button: { ...createKillButton(leader.replicaId, "Kill the leader"), key: "k" },
    };
  }
  if (!hasExecuted(history, (command) => command.kind === "setMode" && command.mode === "asynchronous")) {
    const button = createCommandButton("Switch to asynchronous", { kind: "setMode", mode: "asynchronous" });
    return { subjectId: leader.replicaId, reason, question: "What if writes waited for no follower?", button };
  }
  if (!hasExecuted(history, isPartitionCommand))
    return { reason, ...suggestIsolatingLeader(context, leader, `What if ${leaderName} is isolated?`) };
  return {
    reason: `Only ${leaderName} accepts writes. The followers copy its log.`,
    question: "What if every replica accepted writes?",
    button: createLeaderlessButton(),
  };
}

/** A sentence about the last command, if it repaired or changed something; otherwise undefined. */
export function describeLastChange(context: StoryContext, leader: ReplicaSummary): string | undefined {
  const { history, losses, config, state, health } = context;
  const lastCommand = history.executedCommands.at(-1);
  if (lastCommand === undefined) return undefined;
  const last = lastCommand.command;
  if (last.kind === "setMode" || last.kind === "setQuorum") {
    return `A write now needs ${formatReplicaCount(replicasToAcknowledge(config))}.`;
  }
  if (last.kind === "restart") {
    const restartedReplica = health.liveReplicas.find(({ replicaId }) => replicaId === last.replicaId);
    if (restartedReplica !== leader)
      return restartedReplica && describeRestartedFollower(context, leader, restartedReplica, lastCommand.event.at);
    const hasLed = state.lanes.leaderships.some(
      (leadership) => leadership.replicaId === leader.replicaId && leadership.term < leader.term,
    );
    return `${nameOf(leader.replicaId)} is back and is the leader ${hasLed ? "again" : "now"}.`;
  }
  return last.kind === "heal" && losses.total === 0 ? "The partition has healed. Nothing was lost." : undefined;
}

/** Suggests the mode that the user has yet to try, in words that do not depend on the rest of the story. */
function suggestOtherMode({ config, state }: StoryContext): StorySuggestion {
  if (acknowledgesAtOnce(config))
    return { question: "What if writes waited for a majority?", button: createMajorityQuorumButton(config) };
  if (state.modeResults?.some(({ mode }) => mode === "asynchronous"))
    return { question: "What if every replica accepted writes?", button: createLeaderlessButton() };
  const button = createCommandButton("Switch to asynchronous", { kind: "setMode", mode: "asynchronous" });
  return { question: "What if writes waited for no follower?", button };
}

/** Sums up a fault that has just ended, or says which earlier mode lost the writes that the counters show. */
function narrateOutcome(context: StoryContext, leader: ReplicaSummary, headline: string): Story | undefined {
  const { state, losses, config } = context;
  const modeComparison = compareModesAfterRepair(context);
  if (modeComparison !== undefined) return { ...modeComparison, ...suggestOtherMode(context) };
  const tryIsolating = suggestIsolatingLeader(context, leader, `What if ${nameOf(leader.replicaId)} is isolated?`);
  const earlierComparison = attributeLosses(state, "lost") === undefined ? undefined : compareModes(state);
  if (earlierComparison !== undefined) return { headline, reason: earlierComparison.reason, ...tryIsolating };
  const reason = explainTermJump(context);
  if (reason === undefined) return undefined;
  return {
    headline,
    reason,
    ...(acknowledgesAtOnce(config) && losses.total === 0 ? tryIsolating : suggestOtherMode(context)),
  };
}

/** The story when there is a leader and every replica is participating. */
export function narrateHealthyCluster(context: StoryContext, leader: ReplicaSummary): Story {
  const { health, config, losses } = context;
  const { voterCount } = health;
  if (voterCount === 1) return narrateSingleReplica(leader);
  const headline =
    describeLastChange(context, leader) ??
    describeLaggingFollowers(context, leader) ??
    capitalize(`${formatReplicaCount(voterCount)} hold the same vectors.`);
  const specialStory =
    narrateAutomaticFaults(context, headline) ??
    narrateMixedEmbeddings(context) ??
    narrateChosenLeader(context, leader) ??
    narrateLastFault(context, leader) ??
    narrateOutcome(context, leader, headline) ??
    (losses.total === 0 ? narrateRegions(context, leader) : undefined);
  if (specialStory !== undefined) return specialStory;
  if (acknowledgesAtOnce(config)) return narrateAsynchronous(context, leader);
  if (replicasToAcknowledge(config) === voterCount && voterCount > 2) return narrateSynchronous(context, leader);
  return { headline, ...suggestExperiment(context, leader) };
}
