/** The links of replicas that are far away: the time that each takes longer, and places for the labels that say so. */
import { type Address, isClient } from "../../base/ids.ts";
import { after, ZERO } from "../../base/units.ts";
import { withBoxes } from "./freeRoom.ts";
import { centreOf } from "./geometry.ts";
import { type Distances, labelRoom } from "./linkLabels.ts";
import { type DrawnLink, lengthOf } from "./linkPaths.ts";
import type { StageCast } from "./stageCast.ts";

/** Number of links of one replica that say their latency. More would only say the same again. */
const MOST_TOLD = 2;

/** The `known` distances, with those of the links that end far away. The shortest links with room have a label. */
export function withFarLinks(
  links: readonly DrawnLink[],
  { far = [], clients }: StageCast,
  known: Distances,
): Distances {
  if (far.length === 0) return known;
  const distant = new Map(known.distant);
  let { taken } = known;
  const placeOf = (end: Address) => (isClient(end) ? clients.find(({ clientId }) => clientId === end)?.home : end);
  const told: Address[] = [];
  for (const link of links.toSorted((a, b) => lengthOf(a.path) - lengthOf(b.path))) {
    const places = [placeOf(link.from), placeOf(link.to)];
    const ends = places[0] === places[1] ? [] : far.filter(({ replicaId }) => places.includes(replicaId));
    if (ends.length === 0) continue;
    const extra = ends.reduce((sum, { distance }) => after(sum, distance), ZERO);
    const given = distant.get(link);
    const isWanted = ends.some(({ replicaId }) => told.filter((id) => id === replicaId).length < MOST_TOLD);
    const box = isWanted && given?.tellsGap !== true && !isClient(link.from) ? labelRoom(link.path, taken) : undefined;
    if (box !== undefined) told.push(...ends.map(({ replicaId }) => replicaId));
    taken = withBoxes(taken, [box]);
    const tellsFar = box !== undefined || given?.tellsGap === true;
    distant.set(link, { ...given, extra, tellsFar, ...(box && { labelAt: centreOf(box), hasRateRoom: false }) });
  }
  return { distant, taken };
}
