/** Colour numbers for terms: 1 to 6, 7 for grey, and 0 for neutral. The colours themselves are in tokens.css. */
import type { Frame, Leadership } from "../../../model/protocol/frame.ts";

/** Number of colours in the cycle. */
export const HUES = 6;

/** The colour number of old terms for which the stage has no colour left. */
export const GREY_HUE = HUES + 1;

/** Returns the colour number of a term. */
export type TermHues = (term: number) => number;

/** The usual colour number of a term, 1 to 6 in a cycle; 0 for term 0, in which there was no leader. */
export function hueOf(term: number): number {
  return term <= 0 ? 0 : ((term - 1) % HUES) + 1;
}

/** The first colour from `wanted` on, in the cycle, that is not taken. */
export function freeHue(wanted: number, taken: readonly number[]): number {
  for (let step = 0; step < HUES; step += 1) if (!taken.includes(hueOf(wanted + step))) return hueOf(wanted + step);
  return GREY_HUE;
}

/** Number of leaders before a term whose colours it avoids. With more, most terms would lose their usual colour. */
const APART = 3;

/** Colours that depend only on the leaders before a term, so that it keeps its colour when the run goes on or back. */
export function historyHues(leaderships: readonly Pick<Leadership, "term">[]): TermHues {
  const led = [...new Set<number>(leaderships.map(({ term }) => term))].sort((a, b) => a - b);
  const hues: number[] = [];
  for (const term of led) hues.push(freeHue(hueOf(term), hues.slice(-APART)));
  return (term) => {
    const before = led.findLastIndex((one) => one < term) + 1;
    return term <= 0 ? 0 : freeHue(hueOf(term), hues.slice(Math.max(0, before - APART), before));
  };
}

/** Different colours for the six newest of `terms`, and grey for older ones. Terms with a leader choose first. */
export function distinctHues(terms: readonly number[], leaderships: readonly Pick<Leadership, "term">[]): TermHues {
  const wanted = historyHues(leaderships);
  const newest = [...new Set(terms)].filter((term) => term > 0).sort((a, b) => b - a);
  const isLed = (term: number) => Number(leaderships.some((one) => one.term === term));
  const coloured = newest.slice(0, HUES).sort((a, b) => isLed(b) - isLed(a));
  const hues = new Map(newest.slice(HUES).map((term) => [term, GREY_HUE]));
  const give = (term: number) => hues.set(term, freeHue(wanted(term), [...hues.values()]));
  // A term that has to give way takes a colour that no other term wants.
  for (const term of coloured) if (![...hues.values()].includes(wanted(term))) give(term);
  for (const term of coloured) if (!hues.has(term)) give(term);
  return (term) => hues.get(term) ?? wanted(term);
}

const ofFrames = new WeakMap<Frame, TermHues>();

/** The colours on the stage: no two terms of its replicas, logs and messages have the same one, unless it is grey. */
export function stageHues(frame: Frame): TermHues {
  const known = ofFrames.get(frame);
  if (known !== undefined) return known;
  const held = frame.replicas.flatMap(({ status, strip }) => [status.currentTerm, ...strip.map(({ term }) => term)]);
  const hues = distinctHues([...held, ...frame.flights.map(({ term }) => term)], frame.leaderships);
  ofFrames.set(frame, hues);
  return hues;
}
