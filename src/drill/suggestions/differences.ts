/** The respects in which a change can do better or worse. */
import type { RunConfig } from "../../model/protocol/config/config.ts";
import type { CellResult } from "../drillTypes.ts";
import type { Recovery } from "../searches/searchTypes.ts";

export const WRITE_ASPECTS = ["loss", "guarantee", "recovery", "outage", "latency", "completion"] as const;
/** "damage" means that answers stay wrong, or that the replicas never agree. */
export const SEARCH_ASPECTS = [
  "damage",
  "searchRecovery",
  "searchOutage",
  "wrongUntilRepair",
  "wrongAnswers",
  "agreement",
] as const;

export type WriteAspect = (typeof WRITE_ASPECTS)[number];
export type SearchAspect = (typeof SEARCH_ASPECTS)[number];
export type Aspect = WriteAspect | SearchAspect;

export const CORRECTNESS_ASPECTS: readonly SearchAspect[] = ["damage", "wrongUntilRepair", "wrongAnswers", "agreement"];

export interface CellPair {
  /** Undefined if the failure does not apply to the original cluster. */
  readonly before: CellResult | undefined;
  readonly after: CellResult;
  readonly original: RunConfig;
  readonly changed: RunConfig;
}

export interface Difference {
  readonly aspect: Aspect;
  /** The part of the harm that goes away, up to 1. Negative if the harm grows, down to -1. */
  readonly gain: number;
}

export type Gains<Key extends Aspect> = Readonly<Record<Key, number>>;

/** A smaller share of a figure is noise from the seeds. */
const NOTABLE_SHARE = 0.1;
/** A write or two in flight are lost, or not, by chance. */
export const NOTABLE_WRITES = 3;

const BEST_RECOVERY_FIRST: readonly Recovery[] = ["alone", "afterRepair", "never"];

/** These can be a price, but are no reason to suggest a change. */
const PRICES_ONLY: readonly Aspect[] = ["latency", "completion"];

export function isSearchAspect(aspect: Aspect): aspect is SearchAspect {
  return SEARCH_ASPECTS.some((candidate) => candidate === aspect);
}

export function measureGain(before: number, after: number, minDifference: number, minShare = NOTABLE_SHARE): number {
  const larger = Math.max(before, after);
  return Math.abs(before - after) >= Math.max(minDifference, minShare * larger) ? (before - after) / larger : 0;
}

export function measureRecoveryGain(before: Recovery | undefined, after: Recovery): number {
  return Math.sign(BEST_RECOVERY_FIRST.indexOf(before ?? "alone") - BEST_RECOVERY_FIRST.indexOf(after));
}

/** The first gain if the others point the same way, and otherwise 0. */
export function confirmGain([firstGain = 0, ...otherGains]: readonly number[]): number {
  return otherGains.every((gain) => Math.sign(gain) === Math.sign(firstGain)) ? firstGain : 0;
}

export function isGain({ aspect, gain }: Difference): boolean {
  return gain > 0 && !PRICES_ONLY.includes(aspect);
}
