/** The scenario section `cluster.metadata`. */
import * as z from "zod/mini";
import { DEFAULT_METADATA, type MetadataConfig } from "../../model/protocol/metadata.ts";
import { mapCodec, objectCodec, optionalField } from "./codecs.ts";
import { machine } from "./controllerOptions.ts";
import { flag } from "./validators.ts";
import { durationCodec } from "./valueCodecs.ts";

export const metadata = mapCodec(
  objectCodec(
    {
      /** A scenario needs `false` to turn off what its preset has set. */
      enabled: z.optional(flag),
      leaderTimeout: optionalField(durationCodec),
      electionTime: optionalField(durationCodec),
      firstMember: optionalField(machine),
      excludeAfter: optionalField(durationCodec),
    },
    "must be an object, such as {} for the default options",
  ),
  ({ enabled = true, excludeAfter, ...given }): MetadataConfig | undefined =>
    enabled ? { ...DEFAULT_METADATA, ...given, ...(Boolean(excludeAfter) && { excludeAfter }) } : undefined,
  (settings) => settings ?? { enabled: false },
);
