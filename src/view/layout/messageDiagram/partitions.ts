/** Finds the sides of a network partition. */
import { type Address, isReplica } from "../../../base/ids.ts";
import type { ClusterStatus } from "../../../model/protocol/steps/clusterStatus.ts";

/**
 * Groups the addresses that can exchange messages, at least in one direction and through other replicas. A client or a
 * controller that reaches several groups is in none of them.
 */
export function findSides(
  { members, disconnectedLinks }: ClusterStatus,
  addresses: readonly Address[],
): readonly (readonly Address[])[] {
  if (disconnectedLinks.length === 0) return [addresses];
  const cutLinks = new Set(disconnectedLinks.map(({ from, to }) => `${from}>${to}`));
  const reaches = (a: Address, side: readonly Address[]): boolean =>
    side.some((b) => isReplica(b) && !(cutLinks.has(`${a}>${b}`) && cutLinks.has(`${b}>${a}`)));
  let sides: Address[][] = [];
  for (const replica of members.map(({ address }) => address).filter(isReplica)) {
    const joined = sides.filter((side) => reaches(replica, side));
    sides = [...sides.filter((side) => !joined.includes(side)), [...joined.flat(), replica]];
  }
  for (const address of addresses.filter((candidate) => !isReplica(candidate))) {
    const [side, ...otherSides] = sides.filter((candidate) => reaches(address, candidate));
    if (side === undefined) sides.push([address]);
    else if (otherSides.length === 0) side.push(address);
  }
  return sides.map((side) => addresses.filter((address) => side.includes(address))).filter((side) => side.length > 0);
}

/** The indexes of the addresses that a partition separates from the next address. */
export function findWalls(status: ClusterStatus, addresses: readonly Address[]): readonly number[] {
  const sides = findSides(status, addresses);
  const sideIndexes = addresses.map((address) => sides.findIndex((side) => side.includes(address)));
  return sideIndexes.flatMap((side, index) => {
    const nextSide = sideIndexes[index + 1] ?? -1;
    return side >= 0 && nextSide >= 0 && side !== nextSide ? index : [];
  });
}
