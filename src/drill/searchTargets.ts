/** Decides where an application can send its searches, for the form and the suggestions alike. */

import type { Preset } from "../data/databases/presets.ts";
import { listMappedOptions } from "../data/databases/settings/settingTable.ts";
import { hasLeader } from "../model/protocol/config/clusterTraits.ts";
import type { ReadPolicy, RunConfig } from "../model/protocol/config/config.ts";

/** Empty if the database has no leader to choose, or has a setting of its own for the choice. */
export function listSearchTargets(config: RunConfig, preset: Preset | undefined): readonly ReadPolicy[] {
  const { writeTopology = "leader", settings } = preset?.database ?? {};
  const hasSetting = settings?.groups.some((group) => listMappedOptions(group, config).includes("cluster.readPolicy"));
  return hasLeader(config.cluster) && writeTopology === "leader" && !hasSetting ? ["any", "leader"] : [];
}
