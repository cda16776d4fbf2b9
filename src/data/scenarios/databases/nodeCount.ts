/** The setting `nodes`, which every preset has: the number of servers, as opposed to the number of copies. */
import { plural } from "../../../base/formatText.ts";
import { MAX_REPLICAS } from "../../../base/ids.ts";
import type { Preset } from "../../databases/presets.ts";
import {
  listRows,
  type MappedConfig,
  type OptionPath,
  parseSetting,
  type SettingRow,
  type SettingValues,
} from "../../databases/settings/settingTable.ts";
import { integerWithUnit } from "../../databases/settings/settingValues.ts";
import { readOption, withOption } from "../config/optionPaths.ts";
import type { ScenarioFile } from "../schema.ts";

export const NODES: SettingRow = {
  name: "nodes",
  description: "Servers or pods that can store data.",
  format: integerWithUnit("count", { min: 1, simulatedMax: MAX_REPLICAS }),
  optionPaths: [],
};

/** Without shards, a node that only votes in the controller counts too. */
export function countNodes({ cluster: { controller, replicaCount }, shards }: MappedConfig): number {
  return (
    shards?.machines ?? Math.max(replicaCount, controller?.members === "shared" ? (controller.minMembers ?? 0) : 0)
  );
}

/** The nodes that the preset has for this many copies if it has no shards. */
export function countUsualNodes({ cluster }: Preset, replicaCount: number): number {
  return Math.max(replicaCount, cluster.controller?.minMembers ?? 0);
}

/** The ordinary option that means the same as `nodes`. */
export function findNodesOption({ database }: Preset, isSharded: boolean): OptionPath {
  return isSharded || database.settings.countShards ? "shards.machines" : "cluster.replicas";
}

/** The database's setting for an option, or else the option itself. */
export function nameOption({ database }: Preset, path: OptionPath): string {
  return listRows(...database.settings.groups).find(({ optionPaths }) => optionPaths[0] === path)?.name ?? path;
}

/**
 * `file` already has the options for the copies and shards in `explicitValues`. A problem completes a sentence about
 * `nodes`.
 */
export function placeOnNodes(
  file: ScenarioFile,
  preset: Preset,
  value: unknown,
  explicitValues: SettingValues,
): { readonly file: ScenarioFile } | { readonly problem: string } {
  const parsed = parseSetting(NODES, value);
  if ("problem" in parsed) return parsed;
  const nodes = Number(parsed.value);
  const option = findNodesOption(preset, file.shards !== undefined);
  const explicitCount = readOption(file, option) ?? nodes;
  if (explicitCount !== nodes)
    return { problem: `sets "${option}", which is also given as ${explicitCount}. Keep only one of them.` };
  if (option === "cluster.replicas") return { file: withOption(file, option, nodes) };

  const replicaCount = file.cluster?.replicas ?? Math.min(preset.cluster.replicas, nodes);
  if (replicaCount > nodes) {
    const setting = nameOption(preset, "cluster.replicas");
    return {
      problem: `${plural(nodes, "node")} cannot hold ${replicaCount} copies. Add nodes, or lower "${setting}".`,
    };
  }
  const chosenShardCount = file.shards?.count ?? explicitValues[nameOption(preset, "shards.count")];
  const count = Number(chosenShardCount ?? preset.database.settings.countShards?.(nodes, replicaCount) ?? 1);
  const sizedFile = withOption(file, "cluster.replicas", replicaCount);
  if (file.shards === undefined && count === 1 && nodes === countUsualNodes(preset, replicaCount))
    return { file: sizedFile };
  return { file: { ...sizedFile, shards: { ...file.shards, count, machines: nodes } } };
}

/** A flag for the number of nodes overrides the scenario's number, in whichever spelling each has it. */
export function yieldNodeCount(file: ScenarioFile, preset: Preset, flags: ReadonlyMap<string, unknown>): ScenarioFile {
  const isSharded = file.shards !== undefined || [...flags.keys()].some((key) => key.startsWith("shards"));
  const [option, path] = [findNodesOption(preset, isSharded), `cluster.settings.${NODES.name}`];
  if (flags.get(NODES.name) ?? flags.get(path)) return withOption(file, option, undefined);
  return flags.get(option) && readOption(file, path) ? withOption(file, path, flags.get(option)) : file;
}
