/** Checks the quality that a command sets for a link: latency, loss, bandwidth. */
import type { LinkQuality } from "../protocol/config.ts";
import { type LatencyModel, longestLatency, shortestLatency } from "../protocol/latency.ts";
import { LIMITS } from "../protocol/limits.ts";
import { durationProblem, numberProblem, type Problem, problem } from "./problems.ts";

function shapeProblem(model: LatencyModel): Problem {
  switch (model.kind) {
    case "constant":
      return undefined;
    case "uniform":
      return model.high < model.low ? problem("jitter", "Jitter cannot be below zero.") : undefined;
    case "normal":
      return durationProblem("latency", "The deviation", model.deviation, LIMITS.latency);
    case "exponential":
      return durationProblem("latency", "The mean", model.mean, LIMITS.latency);
    case "pareto":
      return model.shape > 0 ? undefined : problem("latency", "The shape of a Pareto distribution must be above zero.");
    case "samples":
      return model.values.length > 0 ? undefined : problem("latency", "Measured latencies need at least one value.");
    case "mixture":
      return mixtureProblem(model.parts);
  }
}

function mixtureProblem(parts: Extract<LatencyModel, { kind: "mixture" }>["parts"]): Problem {
  if (parts.length === 0) return problem("latency", "A mixture needs at least one part.");
  if (parts.some((part) => !(part.weight > 0))) return problem("latency", "Every weight must be above zero.");
  return firstProblem(parts.map(({ model }) => model));
}

function latencyProblem(model: LatencyModel): Problem {
  return (
    shapeProblem(model) ??
    durationProblem("latency", "Latency", shortestLatency(model), LIMITS.latency) ??
    durationProblem("jitter", "Latency with jitter", longestLatency(model), LIMITS.latency)
  );
}

function firstProblem(models: readonly LatencyModel[]): Problem {
  return models.map(latencyProblem).find((wrong) => wrong !== undefined);
}

function shareProblem(field: string, label: string, value: number): Problem {
  if (value >= 0 && value <= 1) return undefined;
  return problem(field, `${label} must be from 0 to 100 %.`);
}

/** The reason why a link cannot have this quality; undefined if it can. */
export function qualityProblem(quality: LinkQuality): Problem {
  return (
    latencyProblem(quality.latency) ??
    firstProblem(Object.values(quality.latencyByClass ?? {})) ??
    (quality.bandwidth === undefined
      ? undefined
      : numberProblem("bandwidth", quality.bandwidth, LIMITS.bandwidth, " bytes a second")) ??
    shareProblem("loss", "Loss", quality.loss) ??
    shareProblem("duplication", "Duplication", quality.duplication) ??
    shareProblem("reordering", "Reordering", quality.reordering)
  );
}
