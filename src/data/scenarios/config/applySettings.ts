/** Applies assignments such as `cluster.writeQuorum=2` or `ttl=20` to a scenario, for `--set` and for the drill's suggestions. */
import { replicaIds } from "../../../base/ids.ts";
import { DEFAULT_SHARDS, machineName, spreadOverZones } from "../../../model/protocol/shards/shards.ts";
import { expandSettings } from "../databases/databaseSettings.ts";
import { expandPreset } from "../databases/presetOptions.ts";
import { AssignmentError, splitKey, yieldToFlags } from "../databases/settingOverrides.ts";
import { type CheckedScenario, checkScenario } from "../scenario.ts";
import type { ScenarioFile } from "../schema.ts";
import { upgradeOptionPath } from "../upgrade/upgradeScenario.ts";
import { readOption } from "./optionPaths.ts";

/** A scenario option and one value to try. */
export interface SweptSetting {
  readonly key: string;
  /** Null or undefined removes the option from the scenario. */
  readonly value: unknown;
}

export function isByHash(settings: readonly SweptSetting[]): boolean {
  return settings.some(({ key, value }) => key === "shards.by" && value === "hash");
}

/** Explains why the step `depth` of a path is not a position in a list with `length` entries. */
function listPositionError(path: readonly string[], depth: number, length: number): AssignmentError {
  const list = path.slice(0, depth).join(".");
  const problem =
    length === 0
      ? `the scenario has no list entries in ${list}. Add them to the file, or set all of ${list} as JSON`
      : `${list} is a list, so it needs ${length === 1 ? "the position 0" : `a position from 0 to ${length - 1}`}, not "${path[depth]}"`;
  return new AssignmentError(`${path.join(".")}: ${problem}`);
}

/** A copy of `value` with `leaf` at the given path. Missing objects are created, but a list entry must exist. */
function setAtPath(value: unknown, path: readonly string[], leaf: unknown, depth = 0): unknown {
  const key = path[depth];
  if (key === undefined) return leaf;
  const isPosition = /^\d+$/.test(key);
  if (Array.isArray(value)) {
    if (!isPosition || Number(key) >= value.length) throw listPositionError(path, depth, value.length);
    return value.with(Number(key), setAtPath(value[Number(key)], path, leaf, depth + 1));
  }
  const entries = typeof value === "object" && value !== null ? Object.entries(value) : [];
  if (isPosition && entries.length === 0) throw listPositionError(path, depth, 0);
  const innerValue = entries.find(([name]) => name === key)?.[1];
  if (leaf === null && value === undefined) return undefined;
  if (leaf === null && depth === path.length - 1) return Object.fromEntries(entries.filter(([name]) => name !== key));
  return Object.fromEntries([...entries, [key, setAtPath(innerValue, path, leaf, depth + 1)]]);
}

/**
 * Spreads the machines evenly when the file's list of zones does not fit the settings. The zones keep their names, so
 * the file's actions and latencies still apply.
 */
function respreadZones({ shards }: ScenarioFile, settings: readonly SweptSetting[]): readonly SweptSetting[] {
  if (typeof shards?.zones !== "object") return [];
  const valueFor = (settingKey: string): unknown => settings.find(({ key }) => key === settingKey)?.value;
  const names = Object.keys(shards.zones);
  const machineCount = shards.machines ?? DEFAULT_SHARDS.machines;
  const [zones, machines] = [
    valueFor("shards.zones") ?? names.length,
    valueFor("shards.machines") ?? valueFor("nodes") ?? machineCount,
  ];
  // The scenario check reports invalid values.
  if (!isCountUpTo(machines, MAX_MACHINES) || !isCountUpTo(zones, machines)) return [];
  if (valueFor("shards.zones") === undefined && (machines === machineCount || coversMachines(shards.zones, machines)))
    return [];
  const machineZones = spreadOverZones(replicaIds(machines), zones);
  const allNames = [...new Set([...names, ...machineZones.map(({ name }) => name)])];
  const value = Object.fromEntries(
    machineZones.map((zone, index) => [allNames[index], zone.machines.map(machineName)]),
  );
  return [{ key: "shards.zones", value }];
}

const MAX_MACHINES = 50;

function isCountUpTo(value: unknown, limit: number): value is number {
  return typeof value === "number" && Number.isInteger(value) && value >= 1 && value <= limit;
}

/** True if each of the first `count` machines has a zone, and each zone has one of them. */
function coversMachines(zones: Readonly<Record<string, readonly string[]>>, count: number): boolean {
  const [machines, lists] = [replicaIds(count).map(machineName), Object.values(zones)];
  return (
    machines.every((name) => lists.flat().includes(name)) &&
    lists.every((zone) => zone.some((name) => machines.includes(name)))
  );
}

function applyAndCheck(file: ScenarioFile, settings: readonly SweptSetting[]): CheckedScenario {
  return checkScenario(
    settings.reduce<unknown>(
      (updated, { key, value }) => setAtPath(updated, splitKey(upgradeOptionPath(key)), value),
      file,
    ),
  );
}

/** Applies the settings and validates the resulting scenario. Throws an {@link AssignmentError} for one that cannot be applied. */
export function applySettings(file: ScenarioFile, settings: readonly SweptSetting[]): CheckedScenario {
  // `nprobe` applies only when items are sharded by similarity.
  const probes = isByHash(settings) ? [{ key: "shards.nprobe", value: undefined }] : [];
  const base = yieldToFlags(file, new Map(settings.map(({ key, value }) => [key, value])));
  const result = applyAndCheck(base, [...probes, ...settings, ...respreadZones(expandSettings(file).file, settings)]);
  const removals = settings.filter(({ key, value }) => value === null && splitKey(key)[1] !== "settings");
  if (!result.ok || removals.length === 0) return result;
  // The preset may supply the removed options again.
  const expandedFile = expandPreset(expandSettings(result.value).file);
  return removals.some(({ key }) => readOption(expandedFile, upgradeOptionPath(key)) !== undefined)
    ? applyAndCheck(expandedFile, removals)
    : result;
}

/** A setting's value as text: `1`, `any`, `["1s","2s"]`; `all` for undefined, since a search then asks all shards. */
export function formatSweptValue(value: unknown): string {
  if (value === undefined) return "all";
  return typeof value === "string" ? value : JSON.stringify(value);
}
