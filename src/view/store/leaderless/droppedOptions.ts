/** Tells the user which of a run's options do not carry over to a leaderless cluster. */
import { usesFeature } from "../../../model/protocol/config/commandFeatures.ts";
import type { ReplicationMode } from "../../../model/protocol/config/config.ts";
import { supports } from "../../../model/protocol/config/features.ts";
import type { Feature } from "../../../model/protocol/config/featureTable.ts";
import { findOverloadOption } from "../../../model/protocol/overload/overload.ts";
import type { RunInputs } from "../../../model/protocol/session.ts";

/** Returns undefined if the run can be repeated in all of `modes` with its options. */
export function describeDroppedOptions(
  { config, commands }: RunInputs,
  modes: readonly ReplicationMode[],
): string | undefined {
  const usesOptions = findOverloadOption(config) !== undefined || usesFeature(commands, "overload");
  const isDropped = (feature: Feature) =>
    modes.some((mode) => !supports(feature, { cluster: { ...config.cluster, mode } }));
  const notes: string[] = [];
  if (usesOptions && isDropped("overload"))
    notes.push("Retries, load balancing and queue options need a leader, so the leaderless run leaves them out.");
  if (config.cluster.refreshInterval && isDropped("refresh")) notes.push("The leaderless run has no refresh interval.");
  return notes.length === 0 ? undefined : notes.join(" ");
}
