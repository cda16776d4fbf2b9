/** Moves each client that a partition separates from its home replica next to a replica that it can reach. */
import { assertDefined } from "../../../base/assert.ts";
import type { ReplicaId } from "../../../base/ids.ts";
import { placeInColumns } from "../stage/clientColumns.ts";
import type { StageFit } from "../stage/fitToViewport.ts";
import {
  type ClientPlacement,
  findReplicaPosition,
  placeClient,
  type ReplicaPosition,
} from "../stage/labelPlacement.ts";
import type { ClientHome, StageInput } from "../stage/stageInput.ts";
import type { StageSize } from "../stage/stageSizes.ts";
import { partitionGroupIndex } from "./partitionGroups.ts";

/** The reachable replicas in the order in which the client tries them, from its home on. Without any, only its home. */
function reachableReplicas(
  { clientId, homeReplica }: ClientHome,
  fit: StageFit,
  groups: StageInput["groups"],
): readonly ReplicaPosition[] {
  const from = findReplicaPosition(homeReplica, fit);
  const ringPositions = fit.positions.filter((position) => position.offRingSizes === undefined);
  const sameSidePositions = ringPositions.filter(
    ({ replicaId }) => partitionGroupIndex(groups, replicaId) === partitionGroupIndex(groups, clientId),
  );
  if (sameSidePositions.length === 0) return [from];
  return [
    ...sameSidePositions.filter(({ replicaId }) => replicaId >= homeReplica),
    ...sameSidePositions.filter(({ replicaId }) => replicaId < homeReplica),
  ];
}

/** The replica that a client asks, or else the first that its retries will reach. */
export function findAskedReplica(client: ClientHome, fit: StageFit, groups: StageInput["groups"]): ReplicaId {
  const reachable = reachableReplicas(client, fit, groups).map(({ replicaId }) => replicaId);
  return reachable.find((id) => id === client.fallback) ?? reachable[0] ?? client.homeReplica;
}

/** A client that does not fit on its own side stays by its home replica, with its link shown as disconnected. */
export function placeClientsForPartition(
  size: StageSize,
  fit: StageFit,
  { clients, groups }: StageInput,
): readonly ClientPlacement[] {
  if (fit.clientArrangement === "columns") {
    const assignmentOf = (client: ClientHome) => ({
      clientId: client.clientId,
      homeReplica: assertDefined(reachableReplicas(client, fit, groups)[0], "a replica for a client"),
    });
    return placeInColumns(size, clients.map(assignmentOf));
  }
  let { clientPlacements } = fit;
  for (const client of clients) {
    const placement = clientPlacements.find(({ clientId }) => clientId === client.clientId);
    const hosts = reachableReplicas(client, fit, groups);
    if (placement === undefined || hosts.includes(placement.homeReplica)) continue;
    const fitWithoutClient = { ...fit, clientPlacements: clientPlacements.filter((other) => other !== placement) };
    // Standing on the right side matters more than the reserved space for a followed item's caption.
    const choices = fit.sizes.copySpace ? [fit.sizes, { ...fit.sizes, clientLabel: undefined }] : [fit.sizes];
    const newPlacement = choices
      .flatMap((sizes) => hosts.map((host) => placeClient(placement.clientId, host, { ...fitWithoutClient, sizes })))
      .find((candidate) => candidate !== undefined);
    clientPlacements = clientPlacements.map((existing) =>
      existing === placement ? (newPlacement ?? placement) : existing,
    );
  }
  return clientPlacements;
}
