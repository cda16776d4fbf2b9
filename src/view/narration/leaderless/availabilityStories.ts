/** Stories about a leaderless cluster in which replicas are unavailable or writes miss their quorum. */

import { capitalize } from "../../../base/formatText.ts";
import { rotatesAllRequests, usesRegionalQuorums } from "../../../model/protocol/config/effectiveConfig.ts";
import { countUsableStandIns } from "../../../model/protocol/leaderless/standIns.ts";
import { displayName } from "../../names/shownNames.ts";
import { formatList } from "../../store/format.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import { type ClusterHealth, findReachableReplicas, isResponsive } from "../clusterHealth.ts";
import { suggestRecovery } from "../faults/leaderFaultStories.ts";
import { describeSeparation } from "../faults/separationText.ts";
import { suggestFix } from "../faults/suggestFix.ts";
import { narrateStaleAnswer } from "../search/staleAnswerStory.ts";
import { type StoryContext, suggestWaitingForWrite } from "../storyContext.ts";
import {
  describeReplicaStates,
  formatClientsByReplica,
  formatReplicaCount,
  pickFittingHeadline,
  spellNumber,
} from "../storyPhrases.ts";
import type { Story } from "../storyTypes.ts";
import { describeStalledClients, WRITES_CONTINUE } from "../writes/writeAccessText.ts";
import { assessClientAvailability, type ClientAvailability, findShrunkenQuorum } from "./leaderlessAvailability.ts";
import { describeExclusion, explainAwaitedExclusion, narrateMetadataOutage } from "./metadataStories.ts";
import { describeRepair } from "./repairStories.ts";
import { describeStandInUse, suggestSloppyQuorum } from "./standInStories.ts";

/** Finds the live replicas outside the largest connected group. */
function findMinorityReplicas(health: ClusterHealth): readonly ReplicaSummary[] {
  const { liveReplicas } = health;
  const [largestGroup = []] = liveReplicas
    .map((replica) => findReachableReplicas(health, replica))
    .sort((a, b) => b.length - a.length);
  return liveReplicas.filter((replica) => !largestGroup.includes(replica));
}

function explainWriteFailure(
  { config, health }: StoryContext,
  { clientId, bestCoordinator }: ClientAvailability,
): string {
  const { readQuorum } = config;
  const shrunken = findShrunkenQuorum(health);
  const writeQuorum = shrunken ?? config.writeQuorum;
  if (bestCoordinator === undefined) return `${displayName(clientId)} cannot reach any replica.`;
  const replicaName = displayName(bestCoordinator.replicaId);
  if (health.inputs.metadata?.connected.includes(bestCoordinator.replicaId) === false)
    return `${replicaName} refuses writes, because it cannot reach the metadata's leader.${shrunken ? ` Elsewhere, W has shrunk to ${shrunken}.` : ""}`;
  if (countUsableStandIns(config) > 0) return `${replicaName} cannot form a quorum, even with the stand-ins.`;
  if (bestCoordinator.availableCopies < writeQuorum) {
    return `A write needs ${formatReplicaCount(writeQuorum)}${usesRegionalQuorums(config) ? " in one region" : ""}, and ${replicaName} ${bestCoordinator.availableCopies === 0 ? "cannot write to any" : `can only write to ${spellNumber(bestCoordinator.availableCopies)}`}.`;
  }
  return `A write must first read from ${formatReplicaCount(readQuorum)}, but ${replicaName} reaches only ${spellNumber(bestCoordinator.respondingCount)}.`;
}

/** The story when no client can write through any replica. */
export function narrateWriteOutage(
  context: StoryContext,
  availabilities: readonly ClientAvailability[],
): Story | undefined {
  const [first] = availabilities;
  if (first === undefined || availabilities.some(({ canWrite }) => canWrite)) return undefined;
  const { health, state } = context;
  const willResume = (healthAfter: ClusterHealth): boolean =>
    assessClientAvailability(healthAfter, healthAfter.rules).some(({ canWrite }) => canWrite);
  const refusal = narrateMetadataOutage(health, state.virtualNow);
  if (refusal !== undefined) return { ...suggestFix(health, willResume), ...refusal };
  if (willResume(health))
    return {
      explainedFailures: "writeOutage",
      headline: "Writes have stopped until the quorum shrinks.",
      reason: explainAwaitedExclusion(health),
      ...suggestWaitingForWrite(context, "How many replicas will a write need then?", "Wait for the timeout."),
    };
  const isRefused =
    first.bestCoordinator && health.inputs.metadata?.connected.includes(first.bestCoordinator.replicaId) === false;
  return {
    explainedFailures: "writeOutage",
    headline: isRefused ? "No client can write." : "Writes have stopped: too few replicas respond.",
    reason: availabilities.some(({ bestCoordinator }) => bestCoordinator)
      ? explainWriteFailure(context, first)
      : "No client can reach any replica.",
    ...(suggestSloppyQuorum(context, availabilities) ?? suggestFix(health, willResume)),
  };
}

/** The story when some replicas are unavailable or some clients cannot write, while others still can. */
export function narrateDegradedCluster(
  context: StoryContext,
  availabilities: readonly ClientAvailability[],
): Story | undefined {
  const { health, state, config } = context;
  const { deadReplicas, liveReplicas, voterCount } = health;
  const isolated = findMinorityReplicas(health);
  const pausedReplicas = liveReplicas.filter((replica) => !isResponsive(replica) && !isolated.includes(replica));
  const unavailableReplicas = [...deadReplicas, ...pausedReplicas, ...isolated];
  const [first] = unavailableReplicas;
  const isIsolated = first !== undefined && isolated.includes(first);
  const blockedClients = availabilities.filter(({ canWrite }) => !canWrite);
  const [firstBlocked] = blockedClients;
  if (first === undefined && firstBlocked === undefined) return undefined;
  const staleAnswerStory = isIsolated ? narrateStaleAnswer(context, first) : undefined;
  if (staleAnswerStory !== undefined) return staleAnswerStory;
  const unavailableText = formatList(
    describeReplicaStates(
      [deadReplicas, "down"],
      [pausedReplicas, "paused"],
      [isolated, describeSeparation(health, isolated)],
    ),
  );
  // With stand-ins, the isolated side can be the only one that writes.
  const side = first === undefined ? [] : findReachableReplicas(health, first);
  const canOthersWrite = availabilities.some(
    ({ canWrite, bestCoordinator }) =>
      canWrite && side.every(({ replicaId }) => replicaId !== bestCoordinator?.replicaId),
  );
  const recoverySuggestion = first && suggestRecovery(context, first, isIsolated, canOthersWrite);
  if (firstBlocked !== undefined) {
    const clientNames = formatClientsByReplica(blockedClients, state.clients);
    const homeId = state.clients.find(({ clientId }) => clientId === firstBlocked.clientId)?.homeReplica;
    const isOnlyHomeUnavailable =
      unavailableReplicas.length === 1 && blockedClients.length === 1 && homeId === first?.replicaId;
    return {
      explainedFailures: "someFailures",
      headline: pickFittingHeadline(
        isOnlyHomeUnavailable
          ? `${unavailableText}, and its client cannot write.`
          : `${unavailableText === "" ? "" : `${unavailableText}. `}${clientNames} cannot write.`,
        `${clientNames} cannot write.`,
        "Some clients cannot write.",
      ),
      reason: explainWriteFailure(context, firstBlocked),
      ...(suggestSloppyQuorum(context, availabilities) ??
        recoverySuggestion ??
        suggestFix(health, (healthAfter) =>
          assessClientAvailability(healthAfter, healthAfter.rules).every(({ canWrite }) => canWrite),
        )),
    };
  }
  const countHeadline = capitalize(
    `${spellNumber(unavailableReplicas.length)} of ${formatReplicaCount(voterCount)} are unavailable`,
  );
  const effect = describeStalledClients(state) ?? WRITES_CONTINUE;
  // A client that rotates has no replica of its own to leave.
  const redirectedClients = rotatesAllRequests(config)
    ? []
    : availabilities.filter(({ usesOtherReplica }) => usesOtherReplica);
  return {
    explainedFailures: "someFailures",
    headline: pickFittingHeadline(`${unavailableText}. ${effect}`, `${countHeadline}. ${effect}`, effect),
    reason:
      describeExclusion([health]) ??
      describeStandInUse(context) ??
      (redirectedClients.length > 0
        ? `${formatClientsByReplica(redirectedClients, state.clients)} now ${redirectedClients.length === 1 ? "uses" : "use"} another replica.`
        : config.writeQuorum < voterCount
          ? describeRepair(context, { isAway: true })
          : `A write needs ${formatReplicaCount(config.writeQuorum)}, and enough are reachable.`),
    ...recoverySuggestion,
  };
}
