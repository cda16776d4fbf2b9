/** Tells the user that a run's backups and restores do not carry over to a leaderless cluster. */
import { usesFeature } from "../../../model/protocol/config/commandFeatures.ts";
import type { ReplicationMode } from "../../../model/protocol/config/config.ts";
import { supports } from "../../../model/protocol/config/features.ts";
import type { RunInputs } from "../../../model/protocol/session.ts";

export function describeSkippedBackups(
  { config, commands }: RunInputs,
  modes: readonly ReplicationMode[],
): string | undefined {
  return usesFeature(commands, "backups") &&
    modes.some((mode) => !supports("backups", { cluster: { ...config.cluster, mode } }))
    ? "The leaderless run skips backups and restores."
    : undefined;
}
