/** The scenario options for retries, load balancing and queues, and the checks that they suit the cluster. */

import { LIMITS } from "../../../model/protocol/config/limits.ts";
import {
  findOverloadOption,
  LOAD_BALANCING_POLICIES,
  type OverloadSections,
  QUEUE_ORDERS,
} from "../../../model/protocol/overload/overload.ts";
import { durationOption, option } from "../config/optionFields.ts";
import { integerInLimit, numberInLimit, oneOf } from "../parsing/validators.ts";
import type { ScenarioProblem } from "../validation/scenarioProblem.ts";
import { findFeatureProblem, type ScenarioShape } from "../validation/unsupportedFeatures.ts";

export const retries = integerInLimit(LIMITS.retries);
export const retryBackoff = durationOption(LIMITS.retryBackoff, {
  neutral: "0s",
  description: "The wait before the first retry. It doubles for each further retry.",
});
export const retryBudget = option(numberInLimit(LIMITS.retryBudget), {
  ifOmitted: "no budget",
  description:
    "The tokens that an answer earns. Each client has up to ten tokens, a timeout costs one, and retries stop at five or fewer.",
});
export const loadBalancing = oneOf(LOAD_BALANCING_POLICIES);
export const queueOrder = oneOf(QUEUE_ORDERS);

export function validateOverloadOptions(file: ScenarioShape & OverloadSections): ScenarioProblem | undefined {
  const path = findOverloadOption(file);
  return path && findFeatureProblem("overload", file, path, "Remove this option.");
}
