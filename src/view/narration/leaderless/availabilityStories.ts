/** Stories about a leaderless cluster in which replicas are unavailable or writes miss their quorum. */

import { capitalize } from "../../../base/formatText.ts";
import { rotatesAllRequests } from "../../../model/protocol/config/effectiveConfig.ts";
import { shownName } from "../../names/shownNames.ts";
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

/** Finds the live replicas outside the largest connected group. */
function findMinorityReplicas(health: ClusterHealth): readonly ReplicaSummary[] {
  const { alive } = health;
  const [most = []] = alive
    .map((replica) => findReachableReplicas(health, replica))
    .sort((a, b) => b.length - a.length);
  return alive.filter((replica) => !most.includes(replica));
}

function explainWriteFailure({ config, health }: StoryContext, { best }: ClientAvailability): string {
  const { readQuorum } = config;
  const shrunken = findShrunkenQuorum(health);
  const writeQuorum = shrunken ?? config.writeQuorum;
  if (best === undefined) return "The clients cannot reach any replica.";
  const who = shownName(best.replicaId);
  if (health.facts.metadata?.connected.includes(best.replicaId) === false)
    return `${who} refuses writes, because it cannot reach the metadata's leader.${shrunken ? ` Elsewhere, W has shrunk to ${shrunken}.` : ""}`;
  if (best.copies < writeQuorum) {
    return `A write needs ${formatReplicaCount(writeQuorum)}, and ${who} ${best.copies === 0 ? "cannot write to any" : `can only write to ${spellNumber(best.copies)}`}.`;
  }
  return `A write must first read from ${formatReplicaCount(readQuorum)}, but ${who} reaches only ${spellNumber(best.answers)}.`;
}

/** The story when no client can write through any replica. */
export function narrateWriteOutage(context: StoryContext, outlooks: readonly ClientAvailability[]): Story | undefined {
  const [first] = outlooks;
  if (first === undefined || outlooks.some(({ canSave }) => canSave)) return undefined;
  const { health, facts } = context;
  const willResume = (after: ClusterHealth): boolean =>
    assessClientAvailability(after, after.rules).some(({ canSave }) => canSave);
  const refusal = narrateMetadataOutage(health, facts.virtualNow);
  if (refusal !== undefined) return { ...suggestFix(health, willResume), ...refusal };
  if (willResume(health))
    return {
      explains: "writeOutage",
      sentence: "Writes have stopped until the quorum shrinks.",
      reason: explainAwaitedExclusion(health),
      ...suggestWaitingForWrite(context, "How many replicas will a write need then?", "Wait for the timeout."),
    };
  const isRefused = first.best && health.facts.metadata?.connected.includes(first.best.replicaId) === false;
  return {
    explains: "writeOutage",
    sentence: isRefused ? "No client can write." : "Writes have stopped: too few replicas respond.",
    reason: explainWriteFailure(context, first),
    ...suggestFix(health, willResume),
  };
}

/** The story when some replicas are unavailable or some clients cannot write, while others still can. */
export function narrateDegradedCluster(
  context: StoryContext,
  outlooks: readonly ClientAvailability[],
): Story | undefined {
  const { health, facts, config } = context;
  const { dead, alive, total } = health;
  const cutOff = findMinorityReplicas(health);
  const paused = alive.filter((replica) => !isResponsive(replica) && !cutOff.includes(replica));
  const away = [...dead, ...paused, ...cutOff];
  const [first] = away;
  const isCutOff = first !== undefined && cutOff.includes(first);
  const unable = outlooks.filter(({ canSave }) => !canSave);
  const [failing] = unable;
  if (first === undefined && failing === undefined) return undefined;
  const old = isCutOff ? narrateStaleAnswer(context, first) : undefined;
  if (old !== undefined) return old;
  const words = formatList(
    describeReplicaStates([dead, "down"], [paused, "paused"], [cutOff, describeSeparation(health, cutOff)]),
  );
  const back = first && suggestRecovery(context, first, isCutOff);
  if (failing !== undefined) {
    const shops = formatClientsByReplica(unable, facts.clients);
    const home = facts.clients.find(({ clientId }) => clientId === failing.clientId)?.home;
    const isAlone = away.length === 1 && unable.length === 1 && home === first?.replicaId;
    return {
      explains: "someFailures",
      sentence: pickFittingHeadline(
        isAlone
          ? `${words}, and its client cannot write.`
          : `${words === "" ? "" : `${words}. `}${shops} cannot write.`,
        `${shops} cannot write.`,
        "Some clients cannot write.",
      ),
      reason: explainWriteFailure(context, failing),
      ...(back ??
        suggestFix(health, (after) => assessClientAvailability(after, after.rules).every(({ canSave }) => canSave))),
    };
  }
  const many = capitalize(`${spellNumber(away.length)} of ${formatReplicaCount(total)} are unavailable`);
  const effect = describeStalledClients(facts) ?? WRITES_CONTINUE;
  // A client that rotates has no replica of its own to leave.
  const moved = rotatesAllRequests(config) ? [] : outlooks.filter(({ asksElsewhere }) => asksElsewhere);
  return {
    explains: "someFailures",
    sentence: pickFittingHeadline(`${words}. ${effect}`, `${many}. ${effect}`, effect),
    reason:
      describeExclusion([health]) ??
      (moved.length > 0
        ? `${formatClientsByReplica(moved, facts.clients)} now ${moved.length === 1 ? "uses" : "use"} another replica.`
        : config.writeQuorum < total
          ? describeRepair(context, { isAway: true })
          : `A write needs ${formatReplicaCount(config.writeQuorum)}, and enough are reachable.`),
    ...back,
  };
}
