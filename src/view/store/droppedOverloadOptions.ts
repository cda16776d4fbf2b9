/** Tells the user that a run's retries and queue options do not carry over to a leaderless cluster. */
import { usesFeature } from "../../model/protocol/commandFeatures.ts";
import type { ReplicationMode } from "../../model/protocol/config.ts";
import { supports } from "../../model/protocol/features.ts";
import { findOverloadOption } from "../../model/protocol/overload.ts";
import type { RunInputs } from "../../model/protocol/session.ts";

/** Returns undefined if the run can be repeated in all of `modes` with its options. */
export function describeDroppedOverloadOptions(
  { config, commands }: RunInputs,
  modes: readonly ReplicationMode[],
): string | undefined {
  const usesOptions = findOverloadOption(config) !== undefined || usesFeature(commands, "overload");
  return usesOptions && modes.some((mode) => !supports("overload", { cluster: { ...config.cluster, mode } }))
    ? "Retries, load balancing and queue options need a leader, so the leaderless run leaves them out."
    : undefined;
}
