/** Applies `--preset` to a scenario, whose own options would otherwise override the preset's. */

import { formatList } from "../../base/formatText.ts";
import type { Preset } from "../../data/databases/presets.ts";
import { findRow } from "../../data/databases/settings/settingTable.ts";
import { readOption, withoutOptions } from "../../data/scenarios/config/optionPaths.ts";
import { expandSettings } from "../../data/scenarios/databases/databaseSettings.ts";
import { CLIENT_OPTIONS, findAppliedPreset } from "../../data/scenarios/databases/presetOptions.ts";
import { configOfSetup, scenarioOfSetup } from "../../drill/clusterSetup.ts";
import type { ClusterSetup } from "../../drill/drillTypes.ts";

/** The options of `cluster` that describe the deployment and its hardware rather than the database. */
const DEPLOYMENT_OPTIONS: ReadonlySet<string> = new Set<keyof NonNullable<ClusterSetup["cluster"]>>([
  "replicas",
  "regions",
  "leader",
  "processingCost",
  "scanTime",
  "visitTime",
  "fsyncTime",
  "restartTime",
  "searchIndex",
]);

const PLACEMENT_OPTIONS = ["region", "members", "firstMember"];

function pickOptions(section: object | undefined, isKept: (option: string) => boolean): object {
  return Object.fromEntries(Object.entries(section ?? {}).filter(([option]) => isKept(option)));
}

/** Keeps the deployment and any settings of the same database, and takes the rest from the preset. The result may be invalid. */
export function replacePreset(
  setup: ClusterSetup,
  preset: Preset,
): { readonly setup: ClusterSetup; readonly warnings: readonly string[] } {
  const former = findAppliedPreset(setup)?.database;
  const isSameDatabase = former === preset.database;
  const setsSize = (name: string): boolean =>
    name === "nodes" ||
    ["cluster.replicas", "shards.count"].includes((former && findRow(former.settings, name))?.optionPaths[0] ?? "");
  // The settings of another database still give the size of the cluster.
  const { cluster, shards } = isSameDatabase ? setup : expandSettings(scenarioOfSetup(setup)).file;
  const keepsSetting = (name: string): boolean =>
    isSameDatabase && !Object.hasOwn(preset.selectedBy ?? {}, findRow(preset.database.settings, name)?.name ?? "");
  const placement = pickOptions(preset.cluster.controller && cluster?.controller, (option) =>
    PLACEMENT_OPTIONS.includes(option),
  );
  const keepsClusterOption = (option: string): boolean => DEPLOYMENT_OPTIONS.has(option);
  const keepsShardOption = (option: string): boolean => !Object.hasOwn(preset.shards ?? {}, option);
  const { settings = {}, ...options } = setup.cluster ?? {};
  const clientOptions = isSameDatabase ? [] : CLIENT_OPTIONS.filter((path) => readOption(setup, path) !== undefined);
  const dropped = [
    ...Object.keys(options).flatMap((option) => (keepsClusterOption(option) ? [] : `cluster.${option}`)),
    ...Object.keys(settings).flatMap((name) =>
      keepsSetting(name) || setsSize(name) ? [] : `cluster.settings.${name}`,
    ),
    ...Object.keys(shards ?? {}).flatMap((option) => (keepsShardOption(option) ? [] : `shards.${option}`)),
    ...clientOptions,
  ];
  return {
    setup: {
      ...withoutOptions(setup, clientOptions),
      cluster: {
        preset: preset.name,
        // Regions name the replicas, so their number must not change.
        ...(cluster?.regions && { replicas: configOfSetup(setup).cluster.replicaCount }),
        ...pickOptions(cluster, keepsClusterOption),
        ...(cluster?.settings && { settings: { ...pickOptions(settings, keepsSetting) } }),
        ...(Object.keys(placement).length > 0 && { controller: placement }),
      },
      ...(shards && { shards: pickOptions(shards, keepsShardOption) }),
    },
    warnings:
      dropped.length === 0
        ? []
        : [`--preset replaces the scenario's ${formatList(dropped)}. Use --set to override an option of a preset.`],
  };
}
