/** Describes a write receipt: the request, its outcome and which replicas have stored it. */

import { formatDuration } from "../../../base/formatTime.ts";
import { isAcknowledged, OUTCOME_WORDS } from "../../../model/protocol/requests/outcomes.ts";
import { listAwaitedReplicas, type Receipt } from "../../../model/protocol/requests/receipt.ts";
import { displayName } from "../../names/shownNames.ts";
import { formatNames } from "../../store/format.ts";
import { filterVoters } from "../../store/membership/membershipView.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import { describeWriteVersion } from "../events/eventText.ts";
import { formatReplicaNames } from "../storyPhrases.ts";

const OUTCOME_TEXTS: Readonly<Record<Receipt["outcome"], string>> = {
  pending: OUTCOME_WORDS.pending,
  acknowledged: OUTCOME_WORDS.acknowledged,
  succeededLate: `acknowledged ${OUTCOME_WORDS.succeededLate}`,
  unknown: `outcome ${OUTCOME_WORDS.unknown} to its client`,
  failed: `${OUTCOME_WORDS.failed}: nothing was written`,
  skipped: `${OUTCOME_WORDS.skipped}: the client is busy`,
  atRisk: `acknowledged, but ${OUTCOME_WORDS.atRisk}`,
  lost: `acknowledged, then ${OUTCOME_WORDS.lost}`,
  discarded: `acknowledged, then ${OUTCOME_WORDS.discarded} by a restore`,
};

/** The outcome of a write in words, such as "acknowledged after 21 ms, redirected once". */
export function describeReceiptOutcome({ outcome, latency, redirects, lacksMetadata }: Receipt): string {
  if (lacksMetadata) return "refused without the metadata's leader: nothing was written";
  const latencyText = latency === undefined || !isAcknowledged(outcome) ? "" : ` after ${formatDuration(latency)}`;
  const detour = redirects === 0 ? "" : `, redirected ${redirects === 1 ? "once" : `${redirects} times`}`;
  return `${OUTCOME_TEXTS[outcome]}${latencyText}${detour}`;
}

/** A write in words, such as "c1 writes Rain jacket". */
export function describeReceiptRequest({ clientId, operation }: Receipt): string {
  const operationText = operation.kind === "put" ? `writes ${operation.payload.name}` : `deletes ${operation.id}`;
  return `${displayName(clientId)} ${operationText}`;
}

/**
 * Says which replicas have a write and which are pending. Also reports a lost write that has reappeared, which is
 * possible only in a leaderless cluster.
 */
export function describeReceiptReplication(receipt: Receipt, members: readonly ReplicaSummary[]): string {
  const { storedOn, rolledBack, version, outcome } = receipt;
  if (version === undefined) return `not on any replica's disk${outcome === "failed" ? "" : " yet"}`;
  const replicas = filterVoters(members);
  const holders = replicas.filter(({ replicaId }) => storedOn.includes(replicaId));
  const nonHolders = replicas.filter(
    ({ replicaId }) => !storedOn.includes(replicaId) && !rolledBack.includes(replicaId),
  );
  const isRecovered = outcome === "lost" && version.stamp !== undefined && storedOn.length > 0;
  const parts = [`${isRecovered ? "back " : ""}on ${holders.length} of ${replicas.length} replicas`];
  const isNowhere = outcome === "lost" || outcome === "discarded" || (outcome === "unknown" && storedOn.length === 0);
  const awaitedIds = listAwaitedReplicas(
    receipt,
    members.filter(({ alive }) => alive),
  );
  const excludedReplicas = nonHolders.filter(({ replicaId }) =>
    holders.some(({ conditions }) => conditions.excluded?.includes(replicaId)),
  );
  if (excludedReplicas.length > 0) parts.push(`${formatReplicaNames(excludedReplicas)} left out of quorums`);
  const otherNonHolders = nonHolders.filter(
    (replica) => !awaitedIds.includes(replica.replicaId) && !excludedReplicas.includes(replica),
  );
  if (awaitedIds.length > 0) parts.push(`waiting for ${formatNames(awaitedIds)}`);
  const areDropped = otherNonHolders.every(({ replicaId }) =>
    holders.some(({ alive, dropped }) => alive && dropped?.includes(replicaId)),
  );
  if (otherNonHolders.length > 0 && !isNowhere)
    parts.push(
      `${formatReplicaNames(otherNonHolders)} ${awaitedIds.length > 0 || areDropped ? "not awaited" : "pending"}`,
    );
  if (rolledBack.length > 0) parts.push(`rolled back on ${formatNames(rolledBack)}`);
  const standIns = members.filter(
    ({ replicaId, membership }) => membership === "standIn" && storedOn.includes(replicaId),
  );
  if (standIns.length > 0) parts.push(`as a hint on ${formatReplicaNames(standIns)}`);
  return parts.join(", ");
}

/** The place of a write in the log, such as "entry 42 of term 3"; empty before some replica has it. */
export function describeReceiptEntry({ version }: Receipt): string {
  return version === undefined ? "" : describeWriteVersion(version);
}
