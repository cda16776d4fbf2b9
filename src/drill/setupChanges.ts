/** Finds how a drill's cluster differs from its preset and from the other clusters, in the database's own terms. */

import { type Preset, selectVariant } from "../data/databases/presets.ts";
import {
  describesExactly,
  listMappedOptions,
  listRows,
  pickChanged,
  readSettings,
  type SettingValues,
} from "../data/databases/settings/settingTable.ts";
import { readOption, withOption } from "../data/scenarios/config/optionPaths.ts";
import { workloadCodec } from "../data/scenarios/config/workloadSchema.ts";
import { expandSettings } from "../data/scenarios/databases/databaseSettings.ts";
import { findMatchingPreset } from "../data/scenarios/databases/presetConfig.ts";
import { expandPreset, findAppliedPreset } from "../data/scenarios/databases/presetOptions.ts";
import type { RunConfig } from "../model/protocol/config/config.ts";
import { configOfSetup, scenarioOfSetup } from "./clusterSetup.ts";
import type { ClusterSetup } from "./drillTypes.ts";
import { describeOption } from "./optionLabels.ts";
import { encodeEveryOption, listOptions } from "./setupOfConfig.ts";

const SECTIONS = ["cluster", "shards", "network", "workload"] as const;
/** The size of a cluster is stated separately, nested options count one by one, and the drill brings its own data. */
const UNLISTED_OPTIONS =
  /^(cluster\.(replicas|regions|leader|settings|controller|leaderless|metadata|rules)|shards\.(count|zones)|workload\.dataset)$/;
const MAX_VALUE_LENGTH = 30;

/** The configuration of a setup whose vector file need not be loaded. */
export function configWithoutVectors(setup: ClusterSetup): RunConfig {
  return configOfSetup(withOption(setup, "workload.dataset", undefined));
}

/** The preset that the setup names, even if it overrides some options, or else the preset on which it is based. */
export function presetOfSetup(setup: ClusterSetup): Preset | undefined {
  const config = configWithoutVectors(setup);
  const appliedPreset = findAppliedPreset(setup);
  return appliedPreset
    ? selectVariant(appliedPreset, readSettings(appliedPreset.database.settings.groups, config))
    : findMatchingPreset(config);
}

/** The values of `cluster.settings` that are in effect. */
export function readEnteredSettings(setup: ClusterSetup): SettingValues {
  return expandSettings(scenarioOfSetup(setup)).effectiveValues;
}

function formatOptionValue(value: unknown): string {
  if (typeof value !== "object" || value === null) return `${value ?? "default"}`;
  if (Array.isArray(value) && value.every((element) => typeof element === "string")) return value.join("–");
  return Object.entries(value)
    .map(([key, innerValue]) => `${key} ${formatOptionValue(innerValue)}`)
    .join(" ");
}

/** The values of setups that share a database, under the same names. An option that no setting expresses keeps its path. */
function readComparable(setups: readonly ClusterSetup[], preset: Preset | undefined): readonly SettingValues[] {
  const clusters = setups.map((setup) => ({
    setup,
    config: configWithoutVectors(setup),
    ...expandSettings(scenarioOfSetup(setup)),
  }));
  const groups = (preset?.database.settings.groups ?? []).filter(
    (group) =>
      clusters.every(({ config }) => describesExactly(group, config)) &&
      !listRows(group).some(({ optionPaths }) => optionPaths.some((path) => UNLISTED_OPTIONS.test(path))),
  );
  const coveredOptions: readonly string[] = clusters.flatMap(({ config }) =>
    groups.flatMap((group) => listMappedOptions(group, config)),
  );
  const paths = clusters
    .flatMap(({ file }) =>
      SECTIONS.flatMap((section) => listOptions(section === "shards" ? expandPreset(file) : file, section)),
    )
    .filter((path) => !UNLISTED_OPTIONS.test(path) && !coveredOptions.includes(path));
  return clusters.map(({ setup, config, effectiveValues }) => {
    const allOptions = {
      ...setup,
      ...encodeEveryOption(config, undefined),
      workload: workloadCodec.write(config.workload),
    };
    // An option of shards does not tell a sharded cluster from one without shards.
    const options = paths
      .filter((path) => config.shards !== undefined || !path.startsWith("shards."))
      .map((path) => [path, formatOptionValue(readOption(allOptions, path) ?? readOption(setup, path))]);
    return { ...readSettings(groups, config, effectiveValues), ...Object.fromEntries(options) };
  });
}

/** The settings and options that differ from those of the setup's preset, or of its plain mode, at the same size. */
export function findChanges(setup: ClusterSetup): SettingValues {
  const preset = presetOfSetup(setup);
  const { cluster, shards } = configWithoutVectors(setup);
  const system = preset ? { preset: preset.name } : { mode: setup.cluster?.mode, controller: cluster.controller && {} };
  const defaultSetup = {
    cluster: { ...system, replicas: cluster.replicaCount },
    shards: shards && { machines: shards.machines },
  };
  const [ownValues = {}, defaultValues = {}] = readComparable([setup, defaultSetup], preset);
  return pickChanged(ownValues, defaultValues);
}

/** An option's name without its sections, such as "failoverAfter". A database's setting stays as it is. */
export function shortenOptionPath(path: string): string {
  const sections = /^(cluster|shards|network|workload)\.(controller\.(?!region|members)|leaderless\.|rules\.)?/;
  return path.replace(sections, "");
}

/** In the form's words, such as "ttl=25, client timeout 10 s". */
export function formatChanges(values: SettingValues, preset: Preset | undefined): string {
  return Object.entries(values)
    .map(([path, value]) => {
      const name = shortenOptionPath(path);
      const text = `${value}`.length > MAX_VALUE_LENGTH ? "custom" : `${value}`;
      return name === path ? `${name}=${text}` : describeOption(name, text, preset?.controllerName);
    })
    .join(", ");
}

/** Sentences on how `setup` differs from the clusters in `allSetups` that have its database, and from its defaults. */
export function describeSetup(setup: ClusterSetup, allSetups: readonly ClusterSetup[]): readonly string[] {
  const preset = presetOfSetup(setup);
  const peers = allSetups.filter((otherSetup) => presetOfSetup(otherSetup)?.database === preset?.database);
  const [ownValues = {}, ...peerValues] = readComparable([setup, ...peers], preset);
  // A setting that has no effect in another cluster, such as strict mode without synchronous mode, is not compared.
  const differs = (name: string): boolean => peerValues.some((peer) => name in peer && peer[name] !== ownValues[name]);
  const distinct = formatChanges(
    Object.fromEntries(Object.entries(ownValues).filter(([name]) => differs(name))),
    preset,
  );
  const changed = formatChanges(
    Object.fromEntries(Object.entries(findChanges(setup)).filter(([name]) => !differs(name))),
    preset,
  );
  return [
    distinct === "" ? [] : `Differs between columns: ${distinct}.`,
    changed === "" ? [] : `Changed from the ${preset ? "preset" : "defaults"}: ${changed}.`,
  ].flat();
}
