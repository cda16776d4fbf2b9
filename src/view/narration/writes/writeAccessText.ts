/** Says which clients can write while part of a cluster or shard is unavailable. */
import type { ClientId } from "../../../base/ids.ts";
import type { RequestsFrame } from "../../../model/protocol/requests/requests.ts";
import { isConnected } from "../../store/clusterSelectors.ts";
import { formatNames } from "../../store/format.ts";
import type { ClientSummary, ReplicaSummary } from "../../store/runState.ts";
import { type ClusterHealth, findReachableReplicas, findStoringReplicas } from "../clusterHealth.ts";
import { findWritableReplicas } from "./writeAvailability.ts";

export const WRITES_CONTINUE = "Writes continue.";

const MAX_NAMED_CLIENTS = 2;

interface ClientFacts {
  readonly clients: readonly ClientSummary[];
  readonly requests?: RequestsFrame | undefined;
}

/** Replaces a claim that writes work while the last write of most clients has failed, whatever the quorums allow. */
export function describeStalledClients({ clients, requests }: ClientFacts): string | undefined {
  if (2 * (requests?.writes.failingClients.length ?? 0) <= clients.length) return undefined;
  return clients.length === 1 ? "The client is stalled." : "Most clients are stalled.";
}

export function listClientsReaching({ inputs }: ClusterHealth, { replicaId }: ReplicaSummary): readonly ClientId[] {
  return inputs.clients
    .map(({ clientId }) => clientId)
    .filter((id) => isConnected(inputs.disconnectedLinks, id, replicaId));
}

function nameWriters(writers: readonly ClientId[]): string {
  return `Only ${writers.length > MAX_NAMED_CLIENTS ? `${writers.length} clients` : formatNames(writers)}`;
}

/** True if another replica can take over from `leader`, and all that can are cut off from its writes. */
export function isWritingAtRisk(health: ClusterHealth, leader: ReplicaSummary): boolean {
  const successors = findWritableReplicas(health, "next");
  const storingIds = findStoringReplicas(health, leader);
  const canReachStoringReplica = (replica: ReplicaSummary): boolean =>
    findReachableReplicas(health, replica).some(({ replicaId }) => storingIds.includes(replicaId));
  return successors.length > 0 && !successors.some(canReachStoringReplica);
}

/** `targetText` is empty, or a phrase such as " to shard A". */
export function describeWritesAtRisk(writers: readonly ClientId[], clientCount: number, targetText = ""): string {
  return writers.length === clientCount
    ? `New writes${targetText} are at risk.`
    : `${nameWriters(writers)} can write${targetText}, and ${writers.length === 1 ? "its" : "their"} writes are at risk.`;
}

/** For a leader that can acknowledge writes. A minority of clients beside a follower does not change the headline. */
export function describeWrites(
  { health, state }: { readonly health: ClusterHealth; readonly state: ClientFacts },
  leader: ReplicaSummary,
): string {
  const { length } = state.clients;
  const writers = listClientsReaching(health, leader);
  if (writers.length === 0 && length > 0) return "No client can write.";
  const isTypical = writers.length === length || (2 * writers.length > length && health.leaders.length === 1);
  return isTypical ? (describeStalledClients(state) ?? WRITES_CONTINUE) : `${nameWriters(writers)} can write.`;
}
