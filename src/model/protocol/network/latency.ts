/** Distributions of latency as data, with their limits and means. `src/model/network` draws latencies from them. */
import { assertNever } from "../../../base/assert.ts";
import { ln, pow } from "../../../base/deterministicMath.ts";
import { type Micros, maxTime, micros, minTime, NEVER, ZERO } from "../../../base/units.ts";

/** The distribution of the time that a message takes one way, before the network's `minimumLatency` applies. */
export type LatencyModel =
  | { readonly kind: "constant"; readonly value: Micros }
  /** Whole microseconds from `low` to `high`, both included, all equally likely. */
  | { readonly kind: "uniform"; readonly low: Micros; readonly high: Micros }
  | { readonly kind: "normal"; readonly mean: Micros; readonly deviation: Micros }
  | { readonly kind: "exponential"; readonly mean: Micros }
  /** A Pareto distribution: at least `scale`; the smaller `shape`, the longer the tail. */
  | { readonly kind: "pareto"; readonly scale: Micros; readonly shape: number }
  /** One of the parts, chosen with a probability proportional to its weight. */
  | { readonly kind: "mixture"; readonly parts: readonly { readonly weight: number; readonly model: LatencyModel }[] }
  /** One of the measured values, chosen with equal probability. */
  | { readonly kind: "samples"; readonly values: readonly Micros[] };

/** The shortest possible latency, before the network's minimum applies. The event loop plans this far ahead. */
export function shortestLatency(model: LatencyModel): Micros {
  switch (model.kind) {
    case "constant":
      return model.value;
    case "uniform":
      return model.low;
    case "normal":
    case "exponential":
      return ZERO;
    case "pareto":
      return model.scale;
    case "mixture":
      return model.parts.reduce((min, part) => minTime(min, shortestLatency(part.model)), NEVER);
    case "samples":
      return model.values.reduce(minTime, NEVER);
    default:
      return assertNever(model);
  }
}

/** The longest latency; for a distribution without an upper limit the 99.9 % quantile. */
export function longestLatency(model: LatencyModel): Micros {
  switch (model.kind) {
    case "constant":
      return model.value;
    case "uniform":
      return model.high;
    case "normal":
      return micros(model.mean + 3.09 * model.deviation);
    case "exponential":
      return micros(model.mean * ln(1_000));
    case "pareto":
      return micros(Math.min(NEVER / 2, model.scale * pow(1_000, 1 / model.shape)));
    case "mixture":
      return model.parts.reduce((max, part) => maxTime(max, longestLatency(part.model)), ZERO);
    case "samples":
      return model.values.reduce(maxTime, ZERO);
    default:
      return assertNever(model);
  }
}

/** The share of normally distributed values that are more than `z` standard deviations above the mean. */
function normalTail(z: number): number {
  if (z < 0) return 1 - normalTail(-z);
  // Abramowitz and Stegun 26.2.17, within 1e-7.
  const t = 1 / (1 + 0.231_641_9 * z);
  const series =
    t * (0.319_381_53 + t * (-0.356_563_782 + t * (1.781_477_937 + t * (-1.821_255_978 + t * 1.330_274_429))));
  return (pow(Math.E, (-z * z) / 2) / Math.sqrt(2 * Math.PI)) * series;
}

/** The share of latencies above `limit`, from 0 to 1. */
function shareAbove(model: LatencyModel, limit: number): number {
  switch (model.kind) {
    case "constant":
      return model.value > limit ? 1 : 0;
    case "uniform":
      return limit < model.low ? 1 : Math.max(0, model.high - limit) / Math.max(1, model.high - model.low);
    case "normal":
      return model.deviation === 0 ? Number(model.mean > limit) : normalTail((limit - model.mean) / model.deviation);
    case "exponential":
      return model.mean === 0 ? 0 : pow(Math.E, -limit / model.mean);
    case "pareto":
      return limit <= model.scale ? 1 : pow(model.scale / limit, model.shape);
    case "mixture": {
      const total = model.parts.reduce((sum, part) => sum + part.weight, 0);
      return model.parts.reduce((sum, part) => sum + part.weight * shareAbove(part.model, limit), 0) / total;
    }
    case "samples":
      return model.values.filter((value) => value > limit).length / model.values.length;
    default:
      return assertNever(model);
  }
}

export function p99Latency(model: LatencyModel): Micros {
  let [low, high]: [number, number] = [0, longestLatency(model)];
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (shareAbove(model, middle) > 0.01) low = middle + 1;
    else high = middle;
  }
  return micros(low);
}

/** The mean latency in microseconds; infinite for a Pareto distribution whose shape is 1 or less. */
export function meanLatency(model: LatencyModel): number {
  switch (model.kind) {
    case "constant":
      return model.value;
    case "uniform":
      return (model.low + model.high) / 2;
    case "normal":
    case "exponential":
      return model.mean;
    case "pareto":
      return model.shape > 1 ? (model.shape * model.scale) / (model.shape - 1) : Number.POSITIVE_INFINITY;
    case "mixture": {
      const total = model.parts.reduce((sum, part) => sum + part.weight, 0);
      return model.parts.reduce((sum, part) => sum + part.weight * meanLatency(part.model), 0) / total;
    }
    case "samples":
      return model.values.reduce((sum, value) => sum + value, 0) / model.values.length;
    default:
      return assertNever(model);
  }
}

export function scaledLatency(model: LatencyModel, factor: number): LatencyModel {
  const scale = (value: Micros) => micros(value * factor);
  switch (model.kind) {
    case "constant":
      return { kind: "constant", value: scale(model.value) };
    case "uniform":
      return { kind: "uniform", low: scale(model.low), high: scale(model.high) };
    case "normal":
      return { kind: "normal", mean: scale(model.mean), deviation: scale(model.deviation) };
    case "exponential":
      return { kind: "exponential", mean: scale(model.mean) };
    case "pareto":
      return { kind: "pareto", scale: scale(model.scale), shape: model.shape };
    case "mixture":
      return {
        kind: "mixture",
        parts: model.parts.map((part) => ({ ...part, model: scaledLatency(part.model, factor) })),
      };
    case "samples":
      return { kind: "samples", values: model.values.map(scale) };
    default:
      return assertNever(model);
  }
}
