/** Builds the command that changes some of the retry options. */
import type { RunConfig } from "../../../model/protocol/config/config.ts";
import type { OverloadCommand, RetryOptions } from "../../../model/protocol/overload/overload.ts";

/** `setRetries` replaces all three options, so the command repeats those that stay. */
export function changeRetries({ workload }: RunConfig, change: RetryOptions): OverloadCommand {
  const { retries = 0, retryBackoff, retryBudget } = { ...workload, ...change };
  return { kind: "setRetries", retries, retryBackoff, retryBudget };
}
