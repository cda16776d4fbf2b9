/** Checks the quality that a command sets for a link: latency, loss, bandwidth. */
import type { LinkQuality } from "../protocol/config/config.ts";
import { LIMITS } from "../protocol/config/limits.ts";
import { type LatencyModel, longestLatency, shortestLatency } from "../protocol/network/latency.ts";
import { checkDurationRange, checkNumberRange, type Problem, problem } from "./valueChecks.ts";

function validateDistribution(model: LatencyModel): Problem {
  switch (model.kind) {
    case "constant":
      return undefined;
    case "uniform":
      return model.high < model.low ? problem("jitter", "Jitter cannot be negative.") : undefined;
    case "normal":
      return checkDurationRange("latency", "The deviation", model.deviation, LIMITS.latency);
    case "exponential":
      return checkDurationRange("latency", "The mean", model.mean, LIMITS.latency);
    case "pareto":
      return model.shape > 0 ? undefined : problem("latency", "The shape of a Pareto distribution must be above zero.");
    case "samples":
      return model.values.length > 0 ? undefined : problem("latency", "Measured latencies need at least one value.");
    case "mixture":
      return validateMixture(model.parts);
  }
}

function validateMixture(parts: Extract<LatencyModel, { kind: "mixture" }>["parts"]): Problem {
  if (parts.length === 0) return problem("latency", "A mixture needs at least one part.");
  if (parts.some((part) => !(part.weight > 0))) return problem("latency", "Every weight must be above zero.");
  return validateLatencies(parts.map(({ model }) => model));
}

function validateLatency(model: LatencyModel): Problem {
  return (
    validateDistribution(model) ??
    checkDurationRange("latency", "Latency", shortestLatency(model), LIMITS.latency) ??
    checkDurationRange("jitter", "Latency with jitter", longestLatency(model), LIMITS.latency)
  );
}

function validateLatencies(models: readonly LatencyModel[]): Problem {
  return models.map(validateLatency).find((invalidity) => invalidity !== undefined);
}

function validateProbability(field: string, label: string, value: number): Problem {
  if (value >= 0 && value <= 1) return undefined;
  return problem(field, `${label} must be from 0 to 100%.`);
}

/** The reason why a link cannot have this quality; undefined if it can. */
export function validateLinkQuality(quality: LinkQuality): Problem {
  return (
    validateLatency(quality.latency) ??
    validateLatencies(Object.values(quality.latencyByClass ?? {})) ??
    (quality.bandwidth === undefined
      ? undefined
      : checkNumberRange("bandwidth", quality.bandwidth, LIMITS.bandwidth, " bytes per second")) ??
    validateProbability("loss", "Loss", quality.loss) ??
    validateProbability("duplication", "Duplication", quality.duplication) ??
    validateProbability("reordering", "Reordering", quality.reordering)
  );
}
