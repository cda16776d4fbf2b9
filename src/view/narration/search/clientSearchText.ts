/** Describes a search that the user sent through a client: which replicas took part, which one answered, and why. */

import { plural } from "../../../base/formatText.ts";
import type { ClusterKind } from "../../../model/protocol/config/config.ts";
import type { UserSearch } from "../../../model/protocol/requests/receipt.ts";
import { shownName } from "../../names/shownNames.ts";
import { formatDuration, formatNames } from "../../store/format.ts";
import { describeWriteVersion } from "../events/eventText.ts";

/** The outcome of a client's search as one sentence. */
export function describeSearchOutcome({ outcome, answeredBy, latency, neighbours, clientId }: UserSearch): string {
  switch (outcome) {
    case "pending":
      return `${shownName(clientId)} is waiting for an answer.`;
    case "unanswered":
      return `${shownName(clientId)} got no answer.`;
    case "skipped":
      return `${shownName(clientId)} skipped the search: it has too many pending requests.`;
    case "answered":
    case "empty": {
      const who = answeredBy === undefined ? "A replica" : shownName(answeredBy);
      const found = outcome === "empty" ? "nothing" : plural(neighbours.length, "neighbour");
      return `${who} answered with ${found}${latency === undefined ? "" : ` after ${formatDuration(latency)}`}.`;
    }
  }
}

function describeQuorumSearch({ coordinator, parts, wanted, waitedFor, answeredBy }: UserSearch): string {
  if (coordinator === undefined) return "";
  const took = parts.map(({ replicaId }) => replicaId);
  const who = shownName(coordinator);
  if (parts.length < wanted) {
    return `${who} asked all replicas and needed ${wanted} replies, but only ${formatNames(took)} replied.`;
  }
  const begun =
    wanted === 1
      ? `${who} needed no other replica`
      : `${who} asked all replicas; the first ${wanted} to reply were ${formatNames(took)}`;
  if (answeredBy === undefined) return `${begun}.`;
  const answerer = shownName(answeredBy);
  if (waitedFor !== undefined) {
    return `${begun}. None of them had applied ${describeWriteVersion(waitedFor)}, which was already in a log, so they waited; ${answerer} was first.`;
  }
  return `${begun}. ${answerer} was the most up to date, so it answered.`;
}

function describeSingleReplicaSearch(
  { policy, sentTo, answeredBy, clientId, appliedTo }: UserSearch,
  hasController: boolean,
): string {
  const [first] = sentTo;
  if (first === undefined) return "";
  const me = shownName(clientId);
  const applied = appliedTo === undefined ? "" : `, and had applied ${describeWriteVersion(appliedTo)}`;
  const asked =
    sentTo.length > 1 ? `${me} asked ${formatNames(sentTo)}, one after the other` : `${me} asked ${shownName(first)}`;
  if (answeredBy === undefined) return `${asked}.`;
  switch (policy) {
    case "leader":
      return `${asked}. ${shownName(answeredBy)} believed it was the leader${applied}.`;
    case "linearizable":
      return `${asked}. ${shownName(answeredBy)} confirmed its leadership with ${hasController ? "its in-sync set" : "a majority"}${applied}.`;
    case "session":
      return `${asked}. The replica needed ${me}’s last write${applied}.`;
    case "monotonic":
      return `${asked}. The replica needed everything that ${me} had already read${applied}.`;
    case "bounded":
      return `${asked}. The replica was within the staleness bound${applied}.`;
    default:
      return `${asked}. ${shownName(answeredBy)} answered from its local data${applied}.`;
  }
}

function describeLeaderlessSearch({ sentTo, answeredBy, clientId, wanted }: UserSearch): string {
  const [first] = sentTo;
  if (first === undefined) return "";
  const asked = `${shownName(clientId)} asked ${sentTo.length > 1 ? `${formatNames(sentTo)}, one after the other` : shownName(first)}`;
  if (answeredBy === undefined) return `${asked}.`;
  if (!sentTo.includes(answeredBy)) return `${asked}, which forwarded the search to ${shownName(answeredBy)}.`;
  if (wanted === 1) return `${asked}. ${shownName(answeredBy)} needed only one replica’s answer.`;
  return `${asked}. ${shownName(answeredBy)} asked all replicas, itself included, and merged the first ${wanted} answers.`;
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
  const others = hits.filter(({ isUnsearchable }) => !isUnsearchable);
  const unsearchable = hits.length - others.length;
  const ghosts = others.filter(({ fault }) => fault === "ghost").length;
  const old = others.filter(({ fault }) => fault === "outdated").length;
  const skipped = missing.filter(({ fault }) => fault === "skipped").length;
  const lacked = others.filter(({ fault }) => fault === "missing").length;
  const faults = [
    lacked > 0 ? `${lacked} missing` : "",
    unsearchable > 0 ? `${unsearchable} not yet searchable` : "",
    skipped > 0 ? `${skipped} missed by the search` : "",
    old > 0 ? `${old} stale` : "",
    ghosts > 0 ? `${ghosts} deleted` : "",
  ].filter((fault) => fault !== "");
  const share = `recall ${Math.round(recall * 100)}% at the time of the search`;
  if (faults.length > 0) return `Wrong: ${faults.join(", ")}; ${share}.`;
  return recall === 1 ? `Correct: ${share}.` : `Incomplete: ${share}.`;
}
