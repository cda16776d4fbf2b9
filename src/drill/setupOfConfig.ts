/** Describes a run's configuration with as few scenario options as possible. */

import { deepEqual } from "../base/equality.ts";
import { replicaIds } from "../base/ids.ts";
import type { Micros } from "../base/units.ts";
import type { PresetName } from "../data/databases/presets.ts";
import { NEUTRAL_LEADERLESS_OPTIONS } from "../data/scenarios/config/clusterOptions.ts";
import { clusterCodec } from "../data/scenarios/config/clusterSchema.ts";
import { withOption } from "../data/scenarios/config/optionPaths.ts";
import { NEUTRAL_CONTROLLER_OPTIONS } from "../data/scenarios/controller/controllerOptions.ts";
import { findAppliedPreset, NEUTRAL_WORKLOAD_OPTIONS } from "../data/scenarios/databases/presetOptions.ts";
import { encodeRunConfig } from "../data/scenarios/exportScenario.ts";
import { NEUTRAL_METADATA_OPTIONS } from "../data/scenarios/leaderless/metadataOptions.ts";
import { NEUTRAL_SHARD_OPTIONS } from "../data/scenarios/shards/shardsSchema.ts";
import { configAfterCommand } from "../model/cluster/configAfterCommand.ts";
import { hasLeader } from "../model/protocol/config/clusterTraits.ts";
import type { RunConfig } from "../model/protocol/config/config.ts";
import type { RunInputs } from "../model/protocol/session.ts";
import { spreadOverZones } from "../model/protocol/shards/shards.ts";
import { configOfSetup, setupOfScenario } from "./clusterSetup.ts";
import type { ClusterSetup } from "./drillTypes.ts";

/** Options that stay even if they have their default value, because a reader wants to see them. */
const ALWAYS_WRITTEN = ["cluster.preset", "cluster.replicas", "shards.count", "shards.machines"];
const NESTED_OPTIONS = ["controller", "leaderless", "metadata", "rules"];

/** A deep copy without the fields that are `undefined`. */
function copyPlain<Value extends object>(value: Value): Value {
  return JSON.parse(JSON.stringify(value));
}

/** True if both configurations have the same settings. An option that is `undefined` counts as omitted. */
export function hasSameSettings(one: RunConfig, other: RunConfig): boolean {
  const encode = (config: RunConfig): ClusterSetup => copyPlain(setupOfScenario(encodeRunConfig(config)));
  return deepEqual(encode(one), encode(other));
}

export function listOptions(setup: ClusterSetup, section: keyof ClusterSetup): readonly string[] {
  return Object.entries(setup[section] ?? {})
    .flatMap(([key, value]) => {
      const inner = NESTED_OPTIONS.includes(key)
        ? Object.keys(value ?? {}).map((name) => `${section}.${key}.${name}`)
        : [];
      return [...inner, `${section}.${key}`];
    })
    .filter((path) => !ALWAYS_WRITTEN.includes(path));
}

/** Defaults depend on the preset and on other options, so each option is tried instead of looked up. */
function omitRedundant(setup: ClusterSetup, paths: readonly string[]): ClusterSetup {
  const config = configOfSetup(setup);
  return paths.reduce((kept, path) => {
    const shorter = withOption(kept, path, undefined);
    return hasSameSettings(configOfSetup(shorter), config) ? shorter : kept;
  }, setup);
}

/** Writes default values too, so that they override a preset. */
export function encodeEveryOption(config: RunConfig, preset: PresetName | undefined): ClusterSetup {
  const { cluster, shards } = encodeRunConfig(config);
  const all = { ...clusterCodec.write(config.cluster), ...cluster };
  const { zones = [], machines = 0 } = config.shards ?? {};
  const hasEvenZones = zones.length > 0 && deepEqual(zones, spreadOverZones(replicaIds(machines), zones.length));
  const controller =
    all.controller && preset
      ? { lease: "0s", ...NEUTRAL_CONTROLLER_OPTIONS.values, ...copyPlain(all.controller) }
      : all.controller;
  const waits = preset && { predecessorTimeout: "0s", fetchGrace: "0s" };
  const leaderless = preset &&
    !hasLeader(config.cluster) && {
      leaderless: { ...NEUTRAL_LEADERLESS_OPTIONS.values, ...copyPlain(all.leaderless ?? {}) },
      metadata: all.metadata ? { ...NEUTRAL_METADATA_OPTIONS.values, ...copyPlain(all.metadata) } : { enabled: false },
    };
  return copyPlain({
    cluster: { preset, ...waits, ...copyPlain(all), ...leaderless, rules: config.cluster.rules, controller },
    shards: shards && {
      ...(preset && NEUTRAL_SHARD_OPTIONS.values),
      ...copyPlain(shards),
      ...(hasEvenZones && { zones: zones.length }),
    },
  });
}

/**
 * The sections `cluster`, `shards` and `network`. `preset` is left out if no overrides of it give this configuration,
 * as when the preset rebuilds lost replicas and the cluster never does.
 */
export function encodeTopology(config: RunConfig, preset: PresetName | undefined): ClusterSetup {
  const plain = encodeEveryOption(config, undefined);
  const named = encodeEveryOption(config, preset);
  const wanted = configOfSetup(plain);
  const whole = hasSameSettings({ ...configOfSetup(named), workload: wanted.workload }, wanted) ? named : plain;
  const { network } = encodeRunConfig(config);
  return {
    ...omitRedundant(whole, [...listOptions(whole, "cluster"), ...listOptions(whole, "shards")]),
    ...(network && { network: copyPlain(network) }),
  };
}

export function setupOfConfig(config: RunConfig, preset: PresetName | undefined): ClusterSetup {
  const topology = encodeTopology(config, preset);
  const neutral = config.shards === undefined && findAppliedPreset(topology)?.workload && NEUTRAL_WORKLOAD_OPTIONS;
  const whole = { ...topology, workload: { ...neutral, ...copyPlain(encodeRunConfig(config).workload ?? {}) } };
  return omitRedundant(whole, [...listOptions(whole, "workload"), "workload"]);
}

/** The configuration after the commands up to `at`. Commands for a single shard do not count. */
export function configAt({ config, commands }: RunInputs, at: Micros): RunConfig {
  return commands
    .filter((timed) => timed.at <= at && timed.shard === undefined)
    .reduce((before, { command }) => configAfterCommand(before, command), config);
}
