/** Applies `--preset` to a scenario, whose own options would otherwise override the preset's. */
import { formatList } from "../../base/formatText.ts";
import type { Preset } from "../../data/databases/presets.ts";
import { configOfSetup } from "../../data/drill/clusterSetup.ts";
import type { ClusterSetup } from "../../data/drill/drillTypes.ts";

/** The options of `cluster` that describe the deployment and its hardware rather than the database. */
const DEPLOYMENT_OPTIONS: ReadonlySet<string> = new Set<keyof NonNullable<ClusterSetup["cluster"]>>([
  "replicas",
  "regions",
  "leader",
  "processingCost",
  "scanTime",
  "visitTime",
  "fsyncTime",
  "searchIndex",
]);

function pickOptions(section: object | undefined, isKept: (option: string) => boolean): object {
  return Object.fromEntries(Object.entries(section ?? {}).filter(([option]) => isKept(option)));
}

/** Keeps the deployment, and takes everything else from the preset. The result may be invalid. */
export function replacePreset(
  setup: ClusterSetup,
  preset: Preset,
): { readonly setup: ClusterSetup; readonly warnings: readonly string[] } {
  const { cluster, shards } = setup;
  const region = preset.cluster.controller && cluster?.controller?.region;
  const keepsClusterOption = (option: string): boolean => DEPLOYMENT_OPTIONS.has(option);
  const keepsShardOption = (option: string): boolean => !Object.hasOwn(preset.shards ?? {}, option);
  const replaced = [
    ...Object.keys(cluster ?? {}).flatMap((option) => (keepsClusterOption(option) ? [] : `cluster.${option}`)),
    ...Object.keys(shards ?? {}).flatMap((option) => (keepsShardOption(option) ? [] : `shards.${option}`)),
  ];
  return {
    setup: {
      ...setup,
      cluster: {
        preset: preset.name,
        // Regions name the replicas, so their number must not change.
        ...(cluster?.regions && { replicas: configOfSetup(setup).cluster.replicaCount }),
        ...pickOptions(cluster, keepsClusterOption),
        ...(region !== undefined && { controller: { region } }),
      },
      ...(shards && { shards: pickOptions(shards, keepsShardOption) }),
    },
    warnings:
      replaced.length === 0
        ? []
        : [`--preset replaces the scenario's ${formatList(replaced)}. Use --set to override an option of a preset.`],
  };
}
