/** Defines the numeric fields for retries and queues. */
import { millis, toMillis, ZERO } from "../../../../../base/units.ts";
import { inMillis, LIMITS } from "../../../../../model/protocol/config/limits.ts";
import { changeRetries } from "../../../../controllers/overload/changeRetries.ts";
import type { NumberSetting } from "./numberSettings.ts";

export const INITIAL_RETRY_BUDGET = 0.1;

export const RETRIES_SETTING: NumberSetting = {
  label: "Retries",
  unit: "",
  ...LIMITS.retries,
  read: ({ workload }) => workload.retries ?? 0,
  change: (config, retries) =>
    Number.isInteger(retries) ? changeRetries(config, { retries }) : "Retries must be a whole number.",
};

export const BACKOFF_SETTING: NumberSetting = {
  label: "Retry backoff",
  ...inMillis(LIMITS.retryBackoff),
  read: ({ workload }) => toMillis(workload.retryBackoff ?? ZERO),
  change: (config, value) => changeRetries(config, { retryBackoff: millis(value) }),
};

export const BUDGET_SETTING: NumberSetting = {
  label: "Tokens per answer",
  unit: "",
  ...LIMITS.retryBudget,
  read: ({ workload }) => workload.retryBudget ?? INITIAL_RETRY_BUDGET,
  change: (config, retryBudget) => changeRetries(config, { retryBudget }),
};

export const QUEUE_TIMEOUT_SETTING: NumberSetting = {
  label: "Queue timeout",
  ...inMillis(LIMITS.queueTimeout),
  read: ({ cluster }) => toMillis(cluster.queueTimeout ?? ZERO),
  change: (_, value) => ({ kind: "setQueueTimeout", queueTimeout: millis(value) }),
};
