/** The respects in which a change can do better or worse, and how much each of them counts. */
import { groupBy } from "../../../base/groupBy.ts";
import type { Recovery } from "../searches/searchTypes.ts";

export const WRITE_ASPECTS = ["loss", "guarantee", "recovery", "outage", "latency", "completion"] as const;
/** "damage" means that answers stay wrong, or that the replicas never agree. */
export const SEARCH_ASPECTS = ["damage", "searchRecovery", "searchOutage", "wrongAnswers", "agreement"] as const;

export type WriteAspect = (typeof WRITE_ASPECTS)[number];
export type SearchAspect = (typeof SEARCH_ASPECTS)[number];
export type Aspect = WriteAspect | SearchAspect;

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

/** How much each aspect counts when changes are ranked. A change is suggested only for the aspects that count. */
const WEIGHTS: Readonly<Record<Aspect, number>> = {
  loss: 4,
  guarantee: 1,
  recovery: 3,
  outage: 2,
  latency: 0,
  completion: 0,
  damage: 4,
  searchRecovery: 3,
  searchOutage: 2,
  wrongAnswers: 2,
  agreement: 2,
};

export function isSearchAspect(aspect: Aspect): aspect is SearchAspect {
  return SEARCH_ASPECTS.some((one) => one === aspect);
}

export function measureGain(before: number, after: number, least: number, share = NOTABLE_SHARE): number {
  const larger = Math.max(before, after);
  return Math.abs(before - after) >= Math.max(least, share * larger) ? (before - after) / larger : 0;
}

export function measureRecoveryGain(before: Recovery | undefined, after: Recovery): number {
  return Math.sign(BEST_RECOVERY_FIRST.indexOf(before ?? "alone") - BEST_RECOVERY_FIRST.indexOf(after));
}

/** The first gain if the others point the same way, and otherwise 0. */
export function confirmGain([first = 0, ...others]: readonly number[]): number {
  return others.every((gain) => Math.sign(gain) === Math.sign(first)) ? first : 0;
}

export function isGain({ aspect, gain }: Difference): boolean {
  return gain > 0 && WEIGHTS[aspect] > 0;
}

/** One event, such as a missing leader, often hits writes and searches alike. */
const COUNTERPARTS: Readonly<Partial<Record<Aspect, Aspect>>> = { searchRecovery: "recovery", searchOutage: "outage" };

/** Helping both beats helping one, but two full counts of one outage would outweigh a loss. */
const SECOND_GAIN_SHARE = 0.25;

export function scoreDifferences(differences: readonly Difference[]): number {
  return groupBy(differences, ({ aspect }) => COUNTERPARTS[aspect] ?? aspect).reduce((sum, pair) => {
    const [one = 0, other = 0] = pair.map(({ aspect, gain }) => WEIGHTS[aspect] * gain);
    const [high, low] = [Math.max(one, other), Math.min(one, other)];
    return sum + Math.max(0, high) + (low > 0 ? SECOND_GAIN_SHARE * low : low);
  }, 0);
}
