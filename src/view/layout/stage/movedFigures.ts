/** The two things that take a figure out of its slot: a partition moves clients, and the user drags a replica. */

import { groupBy } from "../../../base/groupBy.ts";
import type { Address, ReplicaId } from "../../../base/ids.ts";
import { ZERO } from "../../../base/units.ts";
import { partitionGroupIndex } from "../faults/partitionGroups.ts";
import { type Box, clampBetween, interpolatePoint, type Point } from "../geometry.ts";
import { type Arrangement, arrangeBoxes } from "./arrangeBoxes.ts";
import { type ClientLayout, placeAtEdges, placeClient, type ReplicaLayout } from "./clientSlots.ts";
import type { ClientHome, StageInput } from "./stageInput.ts";

/** The members on the client's side of a partition, in the order in which the client tries them. */
export function listReachableReplicas({ clientId, homeReplica }: ClientHome, input: StageInput): readonly ReplicaId[] {
  const { ring, groups, unlinkedIds = [], standInIds = [], absentIds = [] } = input;
  return ring
    .filter((id) => ![...unlinkedIds, ...standInIds, ...absentIds].includes(id))
    .filter((id) => partitionGroupIndex(groups, id) === partitionGroupIndex(groups, clientId))
    .sort((a, b) => Number(a < homeReplica) - Number(b < homeReplica) || a - b);
}

/** A client stays if it is in a region, or if its side has no free slot. Its link then shows as cut. */
export function moveClientsToTheirSides(arrangement: Arrangement, input: StageInput): Arrangement {
  const { replicas, clientPlaces, regions } = arrangement;
  if (clientPlaces === "none" || regions.length > 0) return arrangement;
  const sideOf = (address: Address): number => partitionGroupIndex(input.groups, address);
  const listAnchors = ({ clientId, anchorReplica }: ClientLayout, index: number): readonly ReplicaLayout[] => {
    const home = input.clients[index];
    const ids = home && sideOf(anchorReplica) !== sideOf(clientId) ? listReachableReplicas(home, input) : [];
    return [...ids, anchorReplica].flatMap((id) => replicas.filter(({ replicaId }) => replicaId === id));
  };
  if (clientPlaces !== "beside") {
    const anchored = arrangement.clients.flatMap((client, index) =>
      listAnchors(client, index)
        .slice(0, 1)
        .map((anchor) => ({ ...client, anchor })),
    );
    // A row cannot be on every side, so its clients join their replicas if they all find a slot.
    const sides = clientPlaces === "row" ? groupBy(replicas, ({ replicaId }) => `${sideOf(replicaId)}`) : [];
    const joined: ClientLayout[] = [];
    for (const { clientId, anchor } of sides.length > 1 ? anchored : []) {
      const otherSides = sides.filter((side) => !side.includes(anchor));
      const [client] = [
        anchor,
        ...replicas.filter(({ replicaId }) => sideOf(replicaId) === sideOf(anchor.replicaId)),
      ].flatMap((neighbour) => placeClient(clientId, neighbour, arrangement, joined, otherSides) ?? []);
      if (client !== undefined) joined.push(client);
    }
    return joined.length === anchored.length
      ? { ...arrangement, clients: joined, clientPlaces: "beside" }
      : { ...arrangement, clients: placeAtEdges(arrangement, anchored, clientPlaces) };
  }
  let { clients } = arrangement;
  for (const [index, client] of arrangement.clients.entries()) {
    const [movedClient = client] = listAnchors(client, index)
      .slice(0, -1)
      .flatMap((anchor) => placeClient(client.clientId, anchor, arrangement, clients.toSpliced(index, 1)) ?? []);
    clients = clients.with(index, movedClient);
  }
  return { ...arrangement, clients };
}

/** Puts the dragged replica at the pointer, and the others on their way to their slots at the next distance step. */
export function moveDraggedReplica(arrangement: Arrangement, input: StageInput): Arrangement {
  const { dragged, distantReplicas = [] } = input;
  if (dragged === undefined) return arrangement;
  const { size, sizes } = arrangement;
  const isDragged = ({ replicaId }: { readonly replicaId: ReplicaId }): boolean => replicaId === dragged.replicaId;
  const latencyStep = Math.max(0, (distantReplicas.find(isDragged)?.latencyStep ?? 0) + Math.sign(dragged.stepOffset));
  const nextStep = { replicaId: dragged.replicaId, extraLatency: ZERO, latencyStep };
  const next = arrangeBoxes(size, { ...input, distantReplicas: [nextStep, ...distantReplicas] });
  const shifts = new Map(
    arrangement.replicas.map((replica, index): [ReplicaId, Point] => {
      const { x, y } = isDragged(replica)
        ? dragged.point
        : interpolatePoint(replica, next.replicas[index] ?? replica, Math.abs(dragged.stepOffset));
      return [replica.replicaId, { x: x - replica.x, y: y - replica.y }];
    }),
  );
  const moveWith = (id: ReplicaId, box: Box): Box => ({
    ...box,
    x: clampBetween(0, box.x + (shifts.get(id)?.x ?? 0), size.width - box.width),
    y: clampBetween(0, box.y + (shifts.get(id)?.y ?? 0), size.height - box.height),
  });
  const replicas = arrangement.replicas.map(({ replicaId, box: slot }) => {
    const box = moveWith(replicaId, slot);
    return { replicaId, box, x: box.x + sizes.width / 2, y: box.y + sizes.height / 2 };
  });
  if (arrangement.clientPlaces !== "beside") return { ...arrangement, replicas };
  const clients = arrangement.clients.map((client) => ({ ...client, box: moveWith(client.anchorReplica, client.box) }));
  return { ...arrangement, replicas, clients };
}
