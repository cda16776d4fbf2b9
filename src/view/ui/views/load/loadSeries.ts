/** Derives the load chart's outages, its remedies and its text alternative from the samples. */
import { toSeconds } from "../../../../base/units.ts";
import type { LoadSample, Remedy } from "../../../../model/protocol/overload/overload.ts";
import { formatCount, formatNames } from "../../../store/format.ts";

/** Consecutive seconds in which the same replicas were down or paused. */
interface Outage {
  readonly from: number;
  to: number;
  /** For example "r2 down, r3 paused". */
  readonly label: string;
}

function labelOutage({ stopped, paused }: LoadSample): string {
  const down = stopped.filter((id) => !paused.includes(id));
  return Object.entries({ down, paused })
    .flatMap(([state, ids]) => (ids.length === 0 ? [] : `${formatNames(ids)} ${state}`))
    .join(", ");
}

export function findOutages(samples: readonly LoadSample[]): readonly Outage[] {
  const outages: Outage[] = [];
  for (const sample of samples) {
    const { at, stopped } = sample;
    if (stopped.length === 0) continue;
    const to = toSeconds(at);
    const label = labelOutage(sample);
    const last = outages.at(-1);
    if (last?.to === to - 1 && last.label === label) last.to = to;
    else outages.push({ from: to - 1, to, label });
  }
  return outages;
}

/** Consecutive seconds in which a remedy was on. */
export interface RemedySpan {
  readonly from: number;
  to: number;
  readonly remedy: Remedy;
}

export function findRemedySpans(samples: readonly LoadSample[]): readonly RemedySpan[] {
  const spans: RemedySpan[] = [];
  for (const { at, remedies } of samples) {
    const to = toSeconds(at);
    for (const remedy of remedies) {
      const last = spans.findLast((span) => span.remedy === remedy);
      if (last?.to === to - 1) last.to = to;
      else spans.push({ from: to - 1, to, remedy });
    }
  }
  return spans;
}

const MAX_DESCRIBED_SAMPLES = 6;

function describeSample({ at, attempts, capacity, answered }: LoadSample): string {
  const limit = capacity === undefined ? "" : `, capacity ${formatCount(Math.round(capacity))}`;
  return `At ${toSeconds(at)} s: attempts ${formatCount(attempts)}${limit}, goodput ${formatCount(answered)}.`;
}

/** Describes evenly spaced samples, of which the last is the newest, the outages and the remedies. */
export function describeLoadChart(samples: readonly LoadSample[]): string {
  const step = Math.ceil(samples.length / MAX_DESCRIBED_SAMPLES);
  return [
    "Chart of requests per second.",
    ...samples.filter((_, index) => (samples.length - 1 - index) % step === 0).map(describeSample),
    ...findOutages(samples).map(({ from, to, label }) => `${label} from ${from} s to ${to} s.`),
    ...findRemedySpans(samples).map(({ from, to, remedy }) => `The ${remedy} was on from ${from} s to ${to} s.`),
  ].join(" ");
}
