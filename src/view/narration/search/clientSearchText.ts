/** Describes a search that the user sent through a client: which replicas took part, which one answered, and why. */

import { plural } from "../../../base/formatText.ts";
import { formatDuration } from "../../../base/formatTime.ts";
import type { ClusterKind } from "../../../model/protocol/config/config.ts";
import type { UserSearch } from "../../../model/protocol/requests/receipt.ts";
import { displayName } from "../../names/shownNames.ts";
import { formatNames } from "../../store/format.ts";
import { describeWriteVersion } from "../events/eventText.ts";

/** The outcome of a client's search as one sentence. */
export function describeSearchOutcome({ outcome, answeredBy, latency, neighbours, clientId }: UserSearch): string {
  switch (outcome) {
    case "pending":
      return `${displayName(clientId)} is waiting for an answer.`;
    case "unanswered":
      return `${displayName(clientId)} got no answer.`;
    case "skipped":
      return `${displayName(clientId)} skipped the search: it has too many pending requests.`;
    case "answered":
    case "empty": {
      const replicaName = answeredBy === undefined ? "A replica" : displayName(answeredBy);
      const resultText = outcome === "empty" ? "nothing" : plural(neighbours.length, "neighbour");
      return `${replicaName} answered with ${resultText}${latency === undefined ? "" : ` after ${formatDuration(latency)}`}.`;
    }
  }
}

function describeQuorumSearch({ coordinator, parts, quorumSize, waitedFor, answeredBy }: UserSearch): string {
  if (coordinator === undefined) return "";
  const participantIds = parts.map(({ replicaId }) => replicaId);
  const coordinatorName = displayName(coordinator);
  if (parts.length < quorumSize) {
    return `${coordinatorName} asked all replicas and needed ${quorumSize} replies, but only ${formatNames(participantIds)} replied.`;
  }
  const openingText =
    quorumSize === 1
      ? `${coordinatorName} needed no other replica`
      : `${coordinatorName} asked all replicas; the first ${quorumSize} to reply were ${formatNames(participantIds)}`;
  if (answeredBy === undefined) return `${openingText}.`;
  const answerer = displayName(answeredBy);
  if (waitedFor !== undefined) {
    return `${openingText}. None of them had applied ${describeWriteVersion(waitedFor)}, which was already in a log, so they waited; ${answerer} was first.`;
  }
  return `${openingText}. ${answerer} was the most up to date, so it answered.`;
}

function describeSingleReplicaSearch(
  { policy, sentTo, answeredBy, clientId, appliedTo }: UserSearch,
  hasController: boolean,
): string {
  const [first] = sentTo;
  if (first === undefined) return "";
  const clientName = displayName(clientId);
  const applied = appliedTo === undefined ? "" : `, and had applied ${describeWriteVersion(appliedTo)}`;
  const askedText =
    sentTo.length > 1
      ? `${clientName} asked ${formatNames(sentTo)}, one after the other`
      : `${clientName} asked ${displayName(first)}`;
  if (answeredBy === undefined) return `${askedText}.`;
  switch (policy) {
    case "leader":
      return `${askedText}. ${displayName(answeredBy)} believed it was the leader${applied}.`;
    case "linearizable":
      return `${askedText}. ${displayName(answeredBy)} confirmed its leadership with ${hasController ? "its in-sync set" : "a majority"}${applied}.`;
    case "session":
      return `${askedText}. The replica needed ${clientName}’s last write${applied}.`;
    case "monotonic":
      return `${askedText}. The replica needed everything that ${clientName} had already read${applied}.`;
    case "bounded":
      return `${askedText}. The replica was within the staleness bound${applied}.`;
    default:
      return `${askedText}. ${displayName(answeredBy)} answered from its local data${applied}.`;
  }
}

function describeLeaderlessSearch({ sentTo, answeredBy, clientId, quorumSize }: UserSearch): string {
  const [first] = sentTo;
  if (first === undefined) return "";
  const askedText = `${displayName(clientId)} asked ${sentTo.length > 1 ? `${formatNames(sentTo)}, one after the other` : displayName(first)}`;
  if (answeredBy === undefined) return `${askedText}.`;
  if (!sentTo.includes(answeredBy)) return `${askedText}, which forwarded the search to ${displayName(answeredBy)}.`;
  if (quorumSize === 1) return `${askedText}. ${displayName(answeredBy)} needed only one replica’s answer.`;
  return `${askedText}. ${displayName(answeredBy)} asked all replicas, itself included, and merged the first ${quorumSize} answers.`;
}

const REASONS: Readonly<Record<ClusterKind, (search: UserSearch, hasController: boolean) => string>> = {
  led: (search, hasController) =>
    search.policy === "quorum" ? describeQuorumSearch(search) : describeSingleReplicaSearch(search, hasController),
  leaderless: describeLeaderlessSearch,
};

/** Sentences about the replicas that a client's search asked, and the reason why one of them answered. */
export function describeSearchRouting(search: UserSearch, hasController = false): string {
  return REASONS[search.kind](search, hasController);
}

/** The quality of the answer to a client's search: its faults and its recall. Empty while there is no answer. */
export function describeSearchQuality({ outcome, recall, neighbours, missing }: UserSearch): string {
  if (outcome !== "answered" || recall === undefined) return "";
  const hits = [...neighbours, ...missing];
  const searchableHits = hits.filter(({ isUnsearchable }) => !isUnsearchable);
  const unsearchable = hits.length - searchableHits.length;
  const ghostCount = searchableHits.filter(({ fault }) => fault === "ghost").length;
  const outdatedCount = searchableHits.filter(({ fault }) => fault === "outdated").length;
  const skippedCount = missing.filter(({ fault }) => fault === "skipped").length;
  const missingCount = searchableHits.filter(({ fault }) => fault === "missing").length;
  const faults = [
    missingCount > 0 ? `${missingCount} missing` : "",
    unsearchable > 0 ? `${unsearchable} not yet searchable` : "",
    skippedCount > 0 ? `${skippedCount} missed by the search` : "",
    outdatedCount > 0 ? plural(outdatedCount, "stale version") : "",
    ghostCount > 0 ? `${ghostCount} deleted` : "",
  ].filter((fault) => fault !== "");
  const recallText = `recall ${Math.round(recall * 100)}% at the time of the search`;
  const isStale = unsearchable + ghostCount + outdatedCount + missingCount > 0;
  if (faults.length > 0) return `${isStale ? "Stale" : "Inexact"}: ${faults.join(", ")}; ${recallText}.`;
  return recall === 1 ? `Correct: ${recallText}.` : `Inexact: ${recallText}.`;
}
