/** Assigns each Raft term a hue, an index into the colours of tokens.css: 1 to 6, 7 for grey, or 0 for neutral. */
import type { Frame, Leadership } from "../../../../model/protocol/frame.ts";

/** Number of colours in the cycle. */
export const HUE_COUNT = 6;

/** Used for a term while another visible term has its colour. */
export const GREY_HUE = HUE_COUNT + 1;

/** Maps a term to its hue. */
export type TermHues = (term: number) => number;

/** Cycles through 1 to 6. Term 0, which never has a leader, is neutral. */
export function defaultTermHue(term: number): number {
  return term <= 0 ? 0 : ((term - 1) % HUE_COUNT) + 1;
}

/** The first colour from `wanted` on, in the cycle, that is not taken. */
export function nextFreeHue(wanted: number, taken: readonly number[]): number {
  for (let step = 0; step < HUE_COUNT; step += 1)
    if (!taken.includes(defaultTermHue(wanted + step))) return defaultTermHue(wanted + step);
  return GREY_HUE;
}

/** A term avoids the colours of this many preceding leaders. With more, most terms would lose their default colour. */
const RECENT_TERMS_TO_AVOID = 3;

/**
 * Up to this term, leaders alternate between dark (odd) and light (even) hues. Alternation depends on every earlier
 * leader, and a very long run forgets its first ones.
 */
const LAST_ALTERNATING_TERM = 500;

type LedTerm = Pick<Leadership, "term" | "logEndTerms">;

/**
 * A term's hue depends only on earlier leaders, so it stays the same when the run advances or rewinds. It also avoids
 * the terms in which the logs of stragglers end, because those entries stay on the stage however many leaders follow.
 */
export function stableTermHues(leaderships: readonly LedTerm[]): TermHues {
  const led = [...new Map(leaderships.map((one) => [one.term, one])).values()].sort((a, b) => a.term - b.term);
  const hues = new Map<number, number>();
  const chooseHue = (term: number, earlierCount: number): number => {
    const recent = led.slice(Math.max(0, earlierCount - RECENT_TERMS_TO_AVOID), earlierCount);
    const taken = recent.map((one) => hues.get(one.term) ?? 0);
    const previous = recent.at(-1);
    const previousHue = taken.at(-1) ?? 0;
    for (const held of previous?.logEndTerms ?? []) if (held < term) taken.push(hues.get(held) ?? 0);
    const usual = nextFreeHue(defaultTermHue(term), taken);
    if (previous === undefined || term > LAST_ALTERNATING_TERM) return usual;
    const contrasting = [1, 3, 5]
      .map((step) => defaultTermHue(previousHue + step))
      .filter((hue) => !taken.includes(hue));
    return contrasting[(term - previous.term - 1) % contrasting.length] ?? usual;
  };
  for (const [at, { term }] of led.entries()) hues.set(term, chooseHue(term, at));
  return (term) =>
    term <= 0 ? 0 : (hues.get(term) ?? chooseHue(term, led.findLastIndex((one) => one.term < term) + 1));
}

/**
 * Gives each of `terms` its stable hue or grey, but never another colour, which would look like an overwritten entry.
 * If several terms have the same hue, the newest one that had a leader keeps it.
 */
export function distinctHues(terms: readonly number[], leaderships: readonly LedTerm[]): TermHues {
  const stable = stableTermHues(leaderships);
  const isLed = (term: number) => Number(leaderships.some((one) => one.term === term));
  const hues = new Map<number, number>();
  for (const term of [...new Set(terms)].sort((a, b) => isLed(b) - isLed(a) || b - a)) {
    const hue = stable(term);
    hues.set(term, [...hues.values()].includes(hue) ? GREY_HUE : hue);
  }
  return (term) => hues.get(term) ?? stable(term);
}

const huesByFrame = new WeakMap<Frame, TermHues>();

/** Gives the terms visible in a frame distinct hues. Only grey may be shared. */
export function stageHues(frame: Frame): TermHues {
  const known = huesByFrame.get(frame);
  if (known !== undefined) return known;
  const held = frame.replicas.flatMap(({ status, strip }) => [status.currentTerm, ...strip.map(({ term }) => term)]);
  const hues = distinctHues([...held, ...frame.flights.map(({ term }) => term)], frame.leaderships);
  huesByFrame.set(frame, hues);
  return hues;
}

/** The terms whose log entries are grey in a frame, because a newer term has their colour. */
export function listGreyTerms(frame: Frame): readonly number[] {
  const terms = new Set(frame.replicas.flatMap(({ strip }) => strip.map(({ term }) => term)));
  return [...terms].filter((term) => stageHues(frame)(term) === GREY_HUE);
}
