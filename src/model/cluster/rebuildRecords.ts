/**
 * Tells a shared machine whether a replica is rebuilding its index, so that it reserves the time of an exact search.
 * The machine plans its work before the events of the current window are known. It therefore learns of every change
 * one lookahead late, which gives the same history with and without windows.
 */
import { type Micros, micros } from "../../base/units.ts";
import { lookahead } from "../network/network.ts";
import type { ReplicaRecord, World } from "./world.ts";

function findLastKnown({ config }: World, changes: NonNullable<ReplicaRecord["rebuildChanges"]>, at: Micros): number {
  const knownUntil = micros(at - lookahead(config.network));
  return changes.findLastIndex((change) => change.at < knownUntil);
}

/** Keeps only the changes within one lookahead, and the last change before them. */
export function recordRebuildChange(world: World, replica: ReplicaRecord, isRebuilding: boolean, at: Micros): void {
  const changes = replica.rebuildChanges ?? [];
  replica.rebuildChanges = [...changes.slice(Math.max(0, findLastKnown(world, changes, at))), { at, isRebuilding }];
}

export function isKnownToRebuild(world: World, { rebuildChanges }: ReplicaRecord, at: Micros): boolean {
  return rebuildChanges?.[findLastKnown(world, rebuildChanges, at)]?.isRebuilding === true;
}
