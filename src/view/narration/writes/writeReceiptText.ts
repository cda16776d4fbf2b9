/** Describes a write receipt: the request, its outcome and which replicas have stored it. */

import { formatDuration } from "../../../base/formatTime.ts";
import type { ClusterEvent } from "../../../model/protocol/events/events.ts";
import { listAwaitedReplicas, type Receipt } from "../../../model/protocol/requests/receipt.ts";
import { displayName } from "../../names/shownNames.ts";
import { formatNames } from "../../store/format.ts";
import { filterVoters } from "../../store/membership/membershipView.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import { describeWriteVersion } from "../events/eventText.ts";
import { formatReplicaNames } from "../storyPhrases.ts";

/** The displayed outcome of a write. Each has its own sign, so that colour is never the only difference. */
export type ReceiptState = Receipt["outcome"] | "rolledBack" | "atRisk";

/** The displayed outcome of a write. A rollback replaces an earlier outcome, unless some disk has the write again. */
export function getReceiptState(
  { requestId, outcome, rolledBack, storedOn }: Receipt,
  eventsAtRisk: readonly ClusterEvent[] = [],
): ReceiptState {
  if (eventsAtRisk.some(({ fact }) => fact.kind === "writeLost" && fact.requestId === requestId)) return "atRisk";
  if (outcome === "lost" || outcome === "discarded") return outcome;
  return rolledBack.length > 0 && storedOn.length === 0 ? "rolledBack" : outcome;
}

const outcomeText: Record<ReceiptState, string> = {
  pending: "pending",
  acknowledged: "acknowledged",
  unknown: "outcome unknown: it may have succeeded",
  failed: "failed: nothing was written",
  rolledBack: "rolled back",
  atRisk: "acknowledged, but at risk",
  lost: "acknowledged, then lost",
  discarded: "acknowledged, then discarded by a restore",
};

/** The outcome of a write in words, such as "acknowledged after 21 ms, redirected once". */
export function describeReceiptOutcome(receipt: Receipt, state: ReceiptState = getReceiptState(receipt)): string {
  const { latency, redirects } = receipt;
  if (receipt.lacksMetadata) return "refused without the metadata's leader: nothing was written";
  const latencyText = latency === undefined || state !== "acknowledged" ? "" : ` after ${formatDuration(latency)}`;
  const detour = redirects === 0 ? "" : `, redirected ${redirects === 1 ? "once" : `${redirects} times`}`;
  return `${outcomeText[state]}${latencyText}${detour}`;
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
  if (version === undefined) return `not on any replica's disk${receipt.lacksMetadata ? "" : " yet"}`;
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
  return parts.join(", ");
}

/** The place of a write in the log, such as "entry 42 of term 3"; empty before some replica has it. */
export function describeReceiptEntry({ version }: Receipt): string {
  return version === undefined ? "" : describeWriteVersion(version);
}
