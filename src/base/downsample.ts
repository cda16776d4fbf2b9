/**
 * Shortens long series of measurements. The newest half stays as it is. Older elements are grouped into equal spans of
 * time that keep their extremes: a peak is never lost, and it moves by one span at most.
 */
import type { Micros } from "./units.ts";

export interface Timed {
  readonly at: Micros;
}

/** Reduces the elements of one span to a few, in order of time. */
export type Collapse<T> = (span: readonly T[]) => readonly T[];

/** One sample of all replicas. In a leaderless cluster, `hintCounts` counts the hints stored for each replica. */
interface TimedLag extends Timed {
  readonly lag: readonly number[];
  readonly queueDepth: readonly number[];
  readonly hintCounts?: readonly number[] | undefined;
}

export interface FinishedWrite extends Timed {
  readonly latency: Micros;
  readonly outcome: "acknowledged" | "unknown" | "failed";
}

/** Shortens `list` to at most three quarters of `maxLength` elements, so that it can grow before the next thinning. */
export function downsample<T extends Timed>(
  list: readonly T[],
  maxLength: number,
  collapse: Collapse<T>,
): readonly T[] {
  const recent = list.slice(list.length - Math.floor(maxLength / 2));
  const olderEntries = list.slice(0, list.length - recent.length);
  const maxBuckets = Math.floor(maxLength / 4);
  const length = (olderEntries.at(-1)?.at ?? 0) - (olderEntries[0]?.at ?? 0);
  let span = 1;
  while (span * maxBuckets < length) span *= 2;
  let collapsed = splitIntoBuckets(olderEntries, span).flatMap(collapse);
  // Spans are widened until the result fits. A span of four times the whole length certainly holds everything.
  while (collapsed.length > maxBuckets && span < 4 * length) {
    span *= 2;
    collapsed = splitIntoBuckets(collapsed, span).flatMap(collapse);
  }
  return [...collapsed.slice(-maxBuckets), ...recent];
}

/** The elements of `list`, divided at the multiples of `span` microseconds. */
function splitIntoBuckets<T extends Timed>(list: readonly T[], span: number): readonly (readonly T[])[] {
  const spans: T[][] = [];
  let current = Number.NaN;
  for (const entry of list) {
    const bucket = Math.floor(entry.at / span);
    if (bucket !== current) spans.push([]);
    current = bucket;
    spans.at(-1)?.push(entry);
  }
  return spans;
}

/** Reduces measurements to two, which hold the lowest and the highest value of every replica. */
export function collapseSamples(span: readonly TimedLag[]): readonly TimedLag[] {
  const first = span[0];
  const last = span.at(-1);
  if (first === undefined || last === undefined || span.length <= 2) return span;
  const lag = extremesBySlot(span.map((sample) => sample.lag));
  const queueDepth = extremesBySlot(span.map((sample) => sample.queueDepth));
  const rows = span.flatMap((sample) => (sample.hintCounts === undefined ? [] : [sample.hintCounts]));
  const extremes = rows.length === 0 ? undefined : extremesBySlot(rows);
  return [
    {
      at: first.at,
      lag: lag.earlier,
      queueDepth: queueDepth.earlier,
      ...(extremes && { hintCounts: extremes.earlier }),
    },
    { at: last.at, lag: lag.later, queueDepth: queueDepth.later, ...(extremes && { hintCounts: extremes.later }) },
  ];
}

/** One measurement of recall, from 0 to 1, for each replica; NaN for a replica that was not asked. */
interface TimedRecall extends Timed {
  readonly recall: readonly number[];
}

/** Reduces measurements of recall to two, which hold the lowest and the highest value of every replica. */
export function collapseRecalls(span: readonly TimedRecall[]): readonly TimedRecall[] {
  const first = span[0];
  const last = span.at(-1);
  if (first === undefined || last === undefined || span.length <= 2) return span;
  const { earlier, later } = extremesBySlot(span.map((sample) => sample.recall));
  return [
    { at: first.at, recall: earlier },
    { at: last.at, recall: later },
  ];
}

/** The lowest and the highest value of each replica, in the order of their occurrence; NaN if it has no values. */
function extremesBySlot(rows: readonly (readonly number[])[]): { earlier: number[]; later: number[] } {
  const earlier: number[] = [];
  const later: number[] = [];
  const slots = Math.max(...rows.map((row) => row.length));
  for (let slot = 0; slot < slots; slot += 1) {
    const values = rows.map((row) => row[slot] ?? Number.NaN).filter((value) => !Number.isNaN(value));
    const lowest = values.length === 0 ? Number.NaN : Math.min(...values);
    const highest = values.length === 0 ? Number.NaN : Math.max(...values);
    const risesFirst = values.indexOf(highest) < values.lastIndexOf(lowest);
    earlier.push(risesFirst ? highest : lowest);
    later.push(risesFirst ? lowest : highest);
  }
  return { earlier, later };
}

/** Reduces writes to the fastest and the slowest acknowledged one, and the slowest of every other outcome. */
export function collapseWrites<Write extends FinishedWrite>(span: readonly Write[]): readonly Write[] {
  const keptWrites = new Set<Write | undefined>();
  for (const outcome of ["acknowledged", "unknown", "failed"] as const) {
    const sameOutcomeWrites = span.filter((write) => write.outcome === outcome).sort((a, b) => a.latency - b.latency);
    keptWrites.add(sameOutcomeWrites.at(-1));
    if (outcome === "acknowledged") keptWrites.add(sameOutcomeWrites[0]);
  }
  return span.filter((write) => keptWrites.has(write));
}
