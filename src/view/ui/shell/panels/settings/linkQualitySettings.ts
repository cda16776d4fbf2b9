/** Defines the numeric settings for link quality: latency, loss, duplication, reordering and bandwidth. */
import type { Address } from "../../../../../base/ids.ts";
import { millis, toMillis } from "../../../../../base/units.ts";
import type { Command } from "../../../../../model/protocol/commands.ts";
import {
  type LinkQuality,
  type MessageClass,
  qualityBetween,
  type RunConfig,
} from "../../../../../model/protocol/config/config.ts";
import { inMillis, LIMITS } from "../../../../../model/protocol/config/limits.ts";
import { type LatencyModel, longestLatency, shortestLatency } from "../../../../../model/protocol/network/latency.ts";
import type { NamedRange } from "../../../shared/controls/parseNumber.ts";
import type { NumberSetting } from "./numberSettings.ts";

/** Which links an edit applies to: the whole network, or one direction of one link. */
export interface QualityScope {
  /** The sender and the receiver. Undefined for the whole network. */
  readonly endpoints?: readonly [Address, Address];
  readonly read: (config: RunConfig) => LinkQuality;
  readonly command: (quality: LinkQuality) => Command;
}

export const NETWORK_SCOPE: QualityScope = {
  read: ({ network }) => network.quality,
  command: (quality) => ({ kind: "setNetwork", quality }),
};

/** The scope for settings of one direction of a single link. */
export function linkScope(from: Address, to: Address): QualityScope {
  return {
    endpoints: [from, to],
    read: ({ network }) => qualityBetween(network, from, to),
    command: (quality) => ({ kind: "setLink", from, to, quality }),
  };
}

/** Gets and sets one latency distribution inside a `LinkQuality`. */
export interface LatencyLens {
  readonly get: (quality: LinkQuality) => LatencyModel;
  readonly set: (quality: LinkQuality, latency: LatencyModel) => LinkQuality;
}

/** Selects the distribution shared by all messages. */
export const DEFAULT_LATENCY_LENS: LatencyLens = {
  get: ({ latency }) => latency,
  set: (quality, latency) => ({ ...quality, latency }),
};

/** Selects the distribution for requests or for replies. */
export function messageClassLens(messageClass: MessageClass): LatencyLens {
  return {
    get: ({ latency, latencyByClass }) => latencyByClass?.[messageClass] ?? latency,
    set: (quality, latency) => ({ ...quality, latencyByClass: { ...quality.latencyByClass, [messageClass]: latency } }),
  };
}

type MixturePart = Extract<LatencyModel, { kind: "mixture" }>["parts"][number];

/** The part number `partIndex` of a mixture; undefined if the distribution has changed, and has no such part. */
function mixturePartAt(model: LatencyModel, partIndex: number): MixturePart | undefined {
  return model.kind === "mixture" ? model.parts[partIndex] : undefined;
}

function withPart(model: LatencyModel, partIndex: number, changes: Partial<MixturePart>): LatencyModel {
  if (model.kind !== "mixture") return model;
  return { ...model, parts: model.parts.map((part, index) => (index === partIndex ? { ...part, ...changes } : part)) };
}

/** Selects the component of a mixture at `partIndex`. */
export function mixturePartLens(mixtureLens: LatencyLens, partIndex: number): LatencyLens {
  return {
    get: (quality) => mixturePartAt(mixtureLens.get(quality), partIndex)?.model ?? mixtureLens.get(quality),
    set: (quality, model) => mixtureLens.set(quality, withPart(mixtureLens.get(quality), partIndex, { model })),
  };
}

interface QualityField extends NamedRange {
  readonly get: (quality: LinkQuality) => number;
  readonly set: (quality: LinkQuality, value: number) => LinkQuality;
}

function toNumberSetting(scope: QualityScope, { get, set, ...field }: QualityField): NumberSetting {
  return {
    ...field,
    read: (config) => get(scope.read(config)),
    change: (config, value) => scope.command(set(scope.read(config), value)),
  };
}

function percentOf(fraction: number): number {
  return Number((fraction * 100).toFixed(4));
}

function shareField(name: "loss" | "duplication" | "reordering", label: string): QualityField {
  return {
    label,
    unit: "%",
    min: 0,
    max: 100,
    get: (quality) => percentOf(quality[name]),
    set: (quality, value) => ({ ...quality, [name]: value / 100 }),
  };
}

const bandwidth: QualityField = {
  label: "Bandwidth (0 = no limit)",
  unit: "kB/s",
  min: 0,
  max: LIMITS.bandwidth.max / 1_000,
  get: (quality) => (quality.bandwidth ?? 0) / 1_000,
  set: (quality, value) => ({ ...quality, bandwidth: value === 0 ? undefined : Math.round(value * 1_000) }),
};

/** The settings for loss, duplication, reordering and bandwidth. */
export function lossAndBandwidthSettings(scope: QualityScope): readonly NumberSetting[] {
  return [
    shareField("loss", "Packet loss"),
    shareField("duplication", "Duplication"),
    shareField("reordering", "Reordering"),
    bandwidth,
  ].map((field) => toNumberSetting(scope, field));
}

/** One parameter of a distribution. `change` returns the distribution with a new value for it. */
interface ModelField extends NamedRange {
  readonly value: number;
  readonly change: (value: number) => LatencyModel;
}

const LATENCY = inMillis(LIMITS.latency);

/** The fields of a constant or uniform distribution. A constant one counts as uniform with a jitter of 0. */
function plainFields(model: LatencyModel): readonly ModelField[] {
  const shortest = shortestLatency(model);
  const spread = toMillis(longestLatency(model)) - toMillis(shortest);
  const createModel = (from: number, jitter: number): LatencyModel =>
    jitter === 0
      ? { kind: "constant", value: millis(from) }
      : { kind: "uniform", low: millis(from), high: millis(from + jitter) };
  return [
    { label: "Latency", ...LATENCY, value: toMillis(shortest), change: (value) => createModel(value, spread) },
    { label: "Jitter", ...LATENCY, value: spread, change: (value) => createModel(toMillis(shortest), value) },
  ];
}

function modelFields(model: LatencyModel): readonly ModelField[] {
  const mean = { label: "Mean", ...LATENCY };
  switch (model.kind) {
    case "constant":
    case "uniform":
      return plainFields(model);
    case "normal": {
      const deviation = { label: "Deviation", ...LATENCY };
      return [
        { ...mean, value: toMillis(model.mean), change: (value) => ({ ...model, mean: millis(value) }) },
        { ...deviation, value: toMillis(model.deviation), change: (value) => ({ ...model, deviation: millis(value) }) },
      ];
    }
    case "exponential":
      return [{ ...mean, value: toMillis(model.mean), change: (value) => ({ ...model, mean: millis(value) }) }];
    case "pareto": {
      const scale = { label: "Scale (minimum)", ...LATENCY };
      const shape = { label: "Shape (low = long tail)", unit: "", min: 0.2, max: 100 };
      return [
        { ...scale, value: toMillis(model.scale), change: (value) => ({ ...model, scale: millis(value) }) },
        { ...shape, value: model.shape, change: (value) => ({ ...model, shape: value }) },
      ];
    }
    case "mixture":
    case "samples":
      return [];
  }
}

/** The settings of one distribution of latency, such as its mean. Mixtures and measured values have no such numbers. */
export function latencySettings(scope: QualityScope, lens: LatencyLens, config: RunConfig): readonly NumberSetting[] {
  return modelFields(lens.get(scope.read(config))).map(({ value: _, change: __, ...field }, index) =>
    toNumberSetting(scope, {
      ...field,
      get: (quality) => modelFields(lens.get(quality))[index]?.value ?? 0,
      set: (quality, value) => {
        const model = lens.get(quality);
        return lens.set(quality, modelFields(model)[index]?.change(value) ?? model);
      },
    }),
  );
}

export function weightSetting(scope: QualityScope, mixtureLens: LatencyLens, partIndex: number): NumberSetting {
  return toNumberSetting(scope, {
    label: "Weight",
    unit: "",
    min: 0.001,
    max: 1_000_000,
    get: (quality) => mixturePartAt(mixtureLens.get(quality), partIndex)?.weight ?? 0,
    set: (quality, weight) => mixtureLens.set(quality, withPart(mixtureLens.get(quality), partIndex, { weight })),
  });
}
