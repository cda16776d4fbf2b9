import { MAX_REPLICAS } from "../../../base/ids.ts";
import { LIMITS } from "../../../model/protocol/config/limits.ts";
import { DEFAULT_METADATA, type MetadataConfig } from "../../../model/protocol/leaderless/metadata.ts";
import { collectNeutralOptions, durationOption, type OptionsFor, option } from "../config/optionFields.ts";
import { machine } from "../controller/controllerOptions.ts";
import { mapCodec, objectCodec } from "../parsing/codecs.ts";
import { booleanSchema, integerWithin } from "../parsing/validators.ts";

export const metadataShape = {
  enabled: option(booleanSchema, {
    default: true,
    description: "`false` turns off the metadata of a preset.",
  }),
  leaderTimeout: durationOption(LIMITS.delay, {
    default: DEFAULT_METADATA.leaderTimeout,
    description: "The time until the others notice that the leader is gone, even after a crash.",
  }),
  electionTime: durationOption(LIMITS.delay, {
    default: DEFAULT_METADATA.electionTime,
    description: "The time from then until another node leads.",
  }),
  firstMember: option(machine, {
    type: "replica, or machine with shards",
    ifOmitted: "the first one",
    description: "The node that leads at the start.",
  }),
  excludeAfter: durationOption(LIMITS.delay, {
    neutral: "0s",
    description:
      "A node that has been unreachable for this long gets no writes, and W and R shrink to match. Zero means never.",
  }),
  voters: option(integerWithin(1, MAX_REPLICAS), {
    ifOmitted: "every node",
    description:
      "The most nodes that vote and can lead, counted from `firstMember`. If you remove a voter from the cluster, another node gets its vote.",
  }),
  neededToStart: option(booleanSchema, {
    neutral: false,
    description: "A node that starts while it cannot reach the leader fails reads and searches until it can.",
  }),
} satisfies OptionsFor<MetadataConfig & { readonly enabled: boolean }>;

export const NEUTRAL_METADATA_OPTIONS = collectNeutralOptions(metadataShape);

export const metadata = mapCodec(
  objectCodec(metadataShape, "must be an object, such as {} for the default options"),
  ({ enabled = true, ...options }): MetadataConfig | undefined =>
    enabled ? { ...DEFAULT_METADATA, ...NEUTRAL_METADATA_OPTIONS.omitFrom(options) } : undefined,
  (settings) => settings ?? { enabled: false },
);
