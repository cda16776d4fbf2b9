/** Factories for the buttons that stories share. A button is plain data: a label and an action. */

import type { Address, ReplicaId } from "../../base/ids.ts";
import { createKillCommand, type UserCommand } from "../../model/protocol/commands.ts";
import type { ClusterConfig, Region } from "../../model/protocol/config/config.ts";
import type { ClusterEvent } from "../../model/protocol/events/events.ts";
import { toWhyQuestion } from "../../model/protocol/events/outcomeCauses.ts";
import { defaultQuorumSize } from "../../model/protocol/replication/quorumSizes.ts";
import { displayName } from "../names/shownNames.ts";
import { isClientInRegion } from "../store/clusterSelectors.ts";
import { formatNames } from "../store/format.ts";
import type { ClientSummary, ReplicaSummary } from "../store/runState.ts";
import { getClientsToIsolate } from "./storyPhrases.ts";
import type { StoryButton, StorySuggestion } from "./storyTypes.ts";

type Commands = readonly [UserCommand, ...UserCommand[]];

export function createCommandButton(label: string, ...commands: Commands): StoryButton {
  return { label, action: { kind: "sendCommands", commands } };
}

/** A button for commands whose effect takes seconds of virtual time. The run then plays at real speed. */
export function createRealTimeButton(label: string, ...commands: Commands): StoryButton {
  return { label, action: { kind: "sendCommands", commands, playsRealTime: true } };
}

/** Switches to slow motion, because a new replica catches up in about a tenth of a second. */
export function createMembershipButton(label: string, ...commands: Commands): StoryButton {
  return { label, action: { kind: "sendCommands", commands, playsSlowly: true } };
}

/** Replaces a replica with a new one. A leader transfers leadership first. */
export function createReplaceButton(replicaId: ReplicaId): StoryButton {
  return createMembershipButton(`Replace ${displayName(replicaId)}`, {
    kind: "replaceReplica",
    replicaId,
    handOver: true,
  });
}

export function createRemoveButton(replicaId: ReplicaId): StoryButton {
  return createMembershipButton(`Remove ${displayName(replicaId)}`, { kind: "removeReplica", replicaId });
}

export function createCancelButton(requestId: number, label = "Cancel change"): StoryButton {
  return createCommandButton(label, { kind: "cancelOrder", order: requestId });
}

/** Forces one replica to form a cluster on its own, as a last resort. */
export function createForceClusterButton(replicaId: ReplicaId): StoryButton {
  return createCommandButton(`Force ${displayName(replicaId)} to run alone`, { kind: "forceNewCluster", replicaId });
}

export function createKillButton(replicaId: ReplicaId, label = `Kill ${displayName(replicaId)}`): StoryButton {
  return createCommandButton(label, createKillCommand(replicaId));
}

export function createRestartButton(replicaId: ReplicaId): StoryButton {
  return createCommandButton(`Restart ${displayName(replicaId)}`, { kind: "restart", replicaId });
}

export function createResumeButton(replicaId: ReplicaId): StoryButton {
  return createCommandButton(`Resume ${displayName(replicaId)}`, { kind: "resume", replicaId });
}

/** Restarts a crashed replica or resumes a paused one. */
export function createRecoverButton({ replicaId, alive }: ReplicaSummary): StoryButton {
  return alive ? createResumeButton(replicaId) : createRestartButton(replicaId);
}

export function createAcceptWritesButton(replicaId: ReplicaId): StoryButton {
  return createCommandButton(`Let ${displayName(replicaId)} accept writes`, { kind: "acceptWrites", replicaId });
}

export function createHealButton(): StoryButton {
  return createCommandButton("Heal the network", { kind: "heal" });
}

/** Isolates a replica together with its clients. */
export function createIsolateButton(
  replicaId: ReplicaId,
  clients: readonly ClientSummary[],
  standIns: readonly ReplicaId[] = [],
): StoryButton {
  const group: readonly Address[] = [
    replicaId,
    ...standIns,
    ...getClientsToIsolate(replicaId, clients).map(({ clientId }) => clientId),
  ];
  return createRealTimeButton(`Isolate ${formatNames([replicaId, ...standIns])}`, {
    kind: "partition",
    groups: [group],
  });
}

/** Isolates a region's replicas together with their clients. */
export function createIsolateRegionButton(region: Region, clients: readonly ClientSummary[]): StoryButton {
  const clientIds = clients.filter((client) => isClientInRegion(client, region)).map(({ clientId }) => clientId);
  return createRealTimeButton("Isolate that region", {
    kind: "partition",
    groups: [[...region.replicas, ...clientIds]],
  });
}

/** Makes every write wait for a majority of replicas. */
export function createMajorityQuorumButton({
  replicaCount,
  writeQuorum,
  readQuorum,
  mode,
}: ClusterConfig): StoryButton {
  const majority = defaultQuorumSize(replicaCount);
  const label = `Use a quorum of ${majority}`;
  const quorum: UserCommand = { kind: "setQuorum", writeQuorum: majority, readQuorum };
  if (mode === "quorum") return createCommandButton(label, quorum);
  const setMode: UserCommand = { kind: "setMode", mode: "quorum" };
  return writeQuorum === majority ? createCommandButton(label, setMode) : createCommandButton(label, setMode, quorum);
}

/** Searches on `replicaId` for the product whose write was acknowledged in event `sequence`. */
export function createSearchButton(label: string, replicaId: ReplicaId, sequence: number): StoryButton {
  return { label, action: { kind: "search", replicaId, sequence } };
}

/** Opens the comparison of conflict resolution rules. */
export function createCompareRulesButton(label = "See who can find it"): StoryButton {
  return { label, key: "q", action: { kind: "compareRules" } };
}

export function createLeaderlessButton(): StoryButton {
  return { label: "Switch to leaderless", action: { kind: "setMode", mode: "leaderless" } };
}

/** A button that shows in the message diagram why an event happened. */
export function createExplainButton(label: string, event: ClusterEvent): StoryButton {
  return { label, action: { kind: "why", question: toWhyQuestion(event) } };
}

/** Asks how a write was lost, with a button that explains `lossEvent`. */
export function suggestExplainingLoss(lossEvent: ClusterEvent): StorySuggestion {
  return { question: "How could that happen?", button: createExplainButton("Explain the loss", lossEvent) };
}

export function createGuaranteesButton(): StoryButton {
  return { label: "Show the guarantees", action: { kind: "open", dialog: "verdicts" } };
}

export function createLessonsButton(): StoryButton {
  return { label: "Open the lessons", action: { kind: "open", dialog: "lessons" } };
}

/** A button that continues a paused run, which then answers the story's question. */
export const PLAY_BUTTON: StoryButton = { label: "Continue", action: { kind: "play" } };
