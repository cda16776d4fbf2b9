/** The scenario options for retries, load balancing and queues, and the checks that they suit the cluster. */

import * as z from "zod/mini";
import { LIMITS } from "../../model/protocol/limits.ts";
import { findOverloadOption, LOAD_BALANCING_POLICIES, QUEUE_ORDERS } from "../../model/protocol/overload.ts";
import { optionalField } from "./codecs.ts";
import { parseDuration, serializeDuration } from "./duration.ts";
import { problemAt, type ScenarioProblem } from "./scenarioProblem.ts";
import { findFeatureProblem, type ScenarioShape } from "./unsupportedFeatures.ts";
import { integerInLimit, numberWithin, oneOf } from "./validators.ts";
import { durationCodec } from "./valueCodecs.ts";

export const retries = integerInLimit(LIMITS.retries);
export const retryBackoff = optionalField(durationCodec);
export const retryBudget = z.optional(numberWithin(LIMITS.retryBudget.min, LIMITS.retryBudget.max));
export const loadBalancing = oneOf(LOAD_BALANCING_POLICIES);
export const queueOrder = oneOf(QUEUE_ORDERS);

type OverloadFile = ScenarioShape & {
  readonly cluster?: { readonly queueTimeout?: string | undefined } | undefined;
  readonly workload?: { readonly retryBackoff?: string | undefined } | undefined;
};

function checkLimit(
  section: string,
  option: "retryBackoff" | "queueTimeout",
  value = "0s",
): ScenarioProblem | undefined {
  const { max } = LIMITS[option];
  return parseDuration(value) > max
    ? problemAt([section, option], `must be at most ${serializeDuration(max)}`, value)
    : undefined;
}

export function validateOverloadOptions(file: OverloadFile): ScenarioProblem | undefined {
  const { cluster, workload } = file;
  const path = findOverloadOption(file);
  return (
    (path && findFeatureProblem("overload", file, path, "Remove this option.")) ??
    checkLimit("workload", "retryBackoff", workload?.retryBackoff) ??
    checkLimit("cluster", "queueTimeout", cluster?.queueTimeout)
  );
}
