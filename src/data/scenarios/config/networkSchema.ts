/** The schema of a scenario's `network` section: latency distributions, links and regions. */
import * as z from "zod/mini";
import { micros } from "../../../base/units.ts";
import type { LinkQuality } from "../../../model/protocol/config/config.ts";
import { LIMITS } from "../../../model/protocol/config/limits.ts";
import type { LatencyModel } from "../../../model/protocol/network/latency.ts";
import { parseDuration, serializeDuration } from "../../formats/duration.ts";
import {
  type Decoded,
  defineCodec,
  listCodec,
  mapCodec,
  objectCodec,
  optionalField,
  withChecks,
} from "../parsing/codecs.ts";
import { booleanSchema, nonEmptyString, numberWithin, orMissing, share, strictRecord } from "../parsing/validators.ts";
import { durationCodec, durationRangeCodec, memberOrController } from "../parsing/valueCodecs.ts";

const numberAbove = (low: number) => numberWithin(low, 1e12);

/** The mean of an exponential distribution. A file can give the rate per millisecond instead. */
const exponentialMean = defineCodec(
  strictRecord({ mean: z.optional(durationCodec.schema), rate: z.optional(numberAbove(1e-9)) }).check(
    z.refine(
      ({ mean, rate }) => (mean === undefined) !== (rate === undefined),
      'needs exactly one of "mean" and "rate".',
    ),
  ),
  ({ mean, rate = 1 }) => (mean === undefined ? micros(1_000 / rate) : parseDuration(mean)),
  (mean) => ({ mean: serializeDuration(mean) }),
);

const distributions = {
  constant: optionalField(durationCodec),
  uniform: optionalField(durationRangeCodec),
  normal: optionalField(objectCodec({ mean: durationCodec, deviation: durationCodec })),
  exponential: optionalField(exponentialMean),
  pareto: optionalField(objectCodec({ scale: durationCodec, shape: numberAbove(1e-6) })),
  samples: optionalField(listCodec(durationCodec, 1)),
  /** Another name for `samples`. */
  empirical: optionalField(listCodec(durationCodec, 1)),
};

const distribution = objectCodec(distributions);
type Distribution = Decoded<typeof distribution>;

function modelOf({
  constant,
  uniform,
  normal,
  exponential,
  pareto,
  empirical = [],
  samples = empirical,
}: Distribution) {
  if (constant !== undefined) return { kind: "constant", value: constant } as const;
  if (uniform !== undefined) return { kind: "uniform", low: uniform.min, high: uniform.max } as const;
  if (normal !== undefined) return { kind: "normal", ...normal } as const;
  if (exponential !== undefined) return { kind: "exponential", mean: exponential } as const;
  if (pareto !== undefined) return { kind: "pareto", ...pareto } as const;
  return { kind: "samples", values: samples } as const;
}

function toDistribution(model: Exclude<LatencyModel, { kind: "mixture" }>): Distribution {
  switch (model.kind) {
    case "constant":
      return { constant: model.value };
    case "uniform":
      return { uniform: { min: model.low, max: model.high } };
    case "normal":
      return { normal: model };
    case "exponential":
      return { exponential: model.mean };
    case "pareto":
      return { pareto: model };
    case "samples":
      return { samples: model.values };
  }
}

const FORMS = "constant, uniform, normal, exponential, pareto, mixture or samples";

function formProblem(latencyOptions: object): string | undefined {
  const distributionNames = Object.keys(latencyOptions).filter((key) => key !== "weight");
  if (distributionNames.length === 1) return undefined;
  return distributionNames.length === 0 ? `needs one of ${FORMS}` : `must have only one of ${FORMS}`;
}

const exactlyOneForm = z.check<object>((context) => {
  const message = formProblem(context.value);
  if (message !== undefined) context.issues.push({ code: "custom", message, input: context.value });
});

const part = withChecks(objectCodec({ weight: numberAbove(1e-9), ...distributions }), exactlyOneForm);

/** Flattens nested mixtures, because the file format allows only one level. */
function flattenMixture(
  { parts }: Extract<LatencyModel, { kind: "mixture" }>,
  totalWeight = 1,
): readonly Decoded<typeof part>[] {
  const total = parts.reduce((sum, { weight }) => sum + weight, 0);
  return parts.flatMap(({ weight, model }) => {
    const absoluteWeight = (totalWeight * weight) / total;
    if (model.kind === "mixture") return flattenMixture(model, absoluteWeight);
    return [{ weight: totalWeight === 1 ? weight : absoluteWeight, ...toDistribution(model) }];
  });
}

const latency = mapCodec(
  withChecks(
    objectCodec(
      { ...distributions, mixture: optionalField(listCodec(part, 1)) },
      'must be an object such as { "constant": "10ms" }',
    ),
    exactlyOneForm,
  ),
  ({ mixture, ...fields }): LatencyModel =>
    mixture === undefined
      ? modelOf(fields)
      : { kind: "mixture", parts: mixture.map(({ weight, ...model }) => ({ weight, model: modelOf(model) })) },
  (model) => (model.kind === "mixture" ? { mixture: flattenMixture(model) } : toDistribution(model)),
);

export const qualityShape = {
  latency: optionalField(latency),
  latencyByClass: optionalField(objectCodec({ request: optionalField(latency), reply: optionalField(latency) })),
  loss: z.optional(share),
  duplication: z.optional(share),
  reordering: z.optional(share),
  /** Bytes per second; 0 means no limit. */
  bandwidth: z.optional(numberWithin(0, LIMITS.bandwidth.max)),
};

const quality = objectCodec(qualityShape);

export function overrideLinkQuality(base: LinkQuality, overrides: Decoded<typeof quality>): LinkQuality {
  const { latency, loss, duplication, reordering, bandwidth = base.bandwidth ?? 0 } = overrides;
  // Latencies for kinds of messages stay, unless the file gives a new latency for all messages.
  const latencyByClass = { ...(latency === undefined ? base.latencyByClass : {}), ...overrides.latencyByClass };
  return {
    latency: latency ?? base.latency,
    ...(Object.keys(latencyByClass).length === 0 ? {} : { latencyByClass }),
    loss: loss ?? base.loss,
    duplication: duplication ?? base.duplication,
    reordering: reordering ?? base.reordering,
    ...(bandwidth === 0 ? {} : { bandwidth }),
  };
}

/** Makes the bandwidth explicit, so that the link does not inherit the network's limit. */
export function explicitLinkQuality(quality: LinkQuality) {
  return { ...quality, bandwidth: quality.bandwidth ?? 0 };
}

export const network = objectCodec({
  ...qualityShape,
  minimumLatency: optionalField(durationCodec),
  links: optionalField(
    listCodec(
      objectCodec({
        from: memberOrController,
        to: memberOrController,
        /** True to change the opposite direction of the link too. */
        both: z.optional(booleanSchema),
        ...qualityShape,
      }),
    ),
  ),
  regions: optionalField(
    listCodec(
      objectCodec({
        between: z.tuple([nonEmptyString, nonEmptyString], { error: orMissing("must be the names of two regions") }),
        /** Time for a message to the other region and its answer. Each direction takes half of it. */
        roundTrip: durationCodec,
        /** Longest random addition to the latency of each direction. */
        jitter: optionalField(durationCodec),
      }),
    ),
  ),
});

export type NetworkOptions = Decoded<typeof network>;
