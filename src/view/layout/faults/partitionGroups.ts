/** Looks up which side of a partition an address is on. */
import type { Address } from "../../../base/ids.ts";

/** The index of the group in which a partition puts a replica or client; `groups.length` when it is in no group. */
export function partitionGroupIndex(groups: readonly (readonly Address[])[], address: Address): number {
  const index = groups.findIndex((group) => group.includes(address));
  return index < 0 ? groups.length : index;
}
