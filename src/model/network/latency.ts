/** Draws random latencies. Uses deterministic maths functions, so that every JavaScript engine gets the same result. */
import { assertDefined, assertNever } from "../../base/assert.ts";
import { cos, ln, pow } from "../../base/deterministicMath.ts";
import { nextBetween, nextFraction, type RngState, randomIntBelow } from "../../base/rng.ts";
import { type Micros, maxTime, micros, NEVER, ZERO } from "../../base/units.ts";
import type { LatencyModel } from "../protocol/network/latency.ts";

const TWO_PI = 6.283185307179586;

/** A random fraction in (0, 1], so that its logarithm is finite. */
function positiveFraction(rng: RngState): number {
  return 1 - nextFraction(rng);
}

/** A random number with the normal distribution, made from two fractions (Box and Muller 1958). */
function normalDeviate(rng: RngState): number {
  const radius = Math.sqrt(-2 * ln(positiveFraction(rng)));
  return radius * cos(TWO_PI * nextFraction(rng));
}

function drawFromMixture(rng: RngState, parts: Extract<LatencyModel, { kind: "mixture" }>["parts"]): Micros {
  const total = parts.reduce((sum, part) => sum + part.weight, 0);
  let remainingWeight = nextFraction(rng) * total;
  let chosenPart = assertDefined(parts[0], "a part of a mixture");
  for (const part of parts) {
    chosenPart = part;
    remainingWeight -= part.weight;
    if (remainingWeight < 0) break;
  }
  return drawLatency(rng, chosenPart.model);
}

/** One random latency in whole microseconds, not below zero. The caller applies the network's minimum. */
export function drawLatency(rng: RngState, model: LatencyModel): Micros {
  switch (model.kind) {
    case "constant":
      return model.value;
    case "uniform":
      return micros(nextBetween(rng, model.low, model.high));
    case "normal":
      return maxTime(ZERO, micros(model.mean + model.deviation * normalDeviate(rng)));
    case "exponential":
      return micros(-model.mean * ln(positiveFraction(rng)));
    case "pareto":
      return micros(Math.min(NEVER / 2, model.scale / pow(positiveFraction(rng), 1 / model.shape)));
    case "mixture":
      return drawFromMixture(rng, model.parts);
    case "samples":
      return assertDefined(model.values[randomIntBelow(rng, model.values.length)], "a measured latency");
    default:
      return assertNever(model);
  }
}
