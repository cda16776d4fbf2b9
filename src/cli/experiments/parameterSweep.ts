/** Expands flags such as `--set cluster.writeQuorum=1,2,3` into combinations, and applies them to a scenario. */

import { replicaIds } from "../../base/ids.ts";
import { PRESETS } from "../../data/databases/presets.ts";
import { currentSpelling, otherSpellingAt } from "../../data/scenarios/aliases.ts";
import { expandSettings } from "../../data/scenarios/databaseSettings.ts";
import { formatSuggestion, suggestWord } from "../../data/scenarios/didYouMean.ts";
import { expandPreset } from "../../data/scenarios/presetOptions.ts";
import { checkScenario, type ScenarioResult } from "../../data/scenarios/scenario.ts";
import { formatJsonSchema, type ScenarioFile } from "../../data/scenarios/schema.ts";
import { listSettingNames } from "../../data/scenarios/settingNames.ts";
import { findSynonym } from "../../data/scenarios/synonyms.ts";
import { DEFAULT_SHARDS, machineName, spreadOverZones } from "../../model/protocol/shards.ts";
import { InputError } from "../exit.ts";
import { invalidFlagError } from "../flags.ts";
import { findSettingName, splitKey, yieldToFlags } from "./settingOverrides.ts";

/** A scenario option and one value to try. */
export interface SweptSetting {
  readonly key: string;
  /** Null or undefined removes the option from the scenario. */
  readonly value: unknown;
}

/** Options that `--set` rejects, with the reason. */
const FORBIDDEN_OPTIONS: ReadonlyMap<string, string> = new Map([
  ["seed", "use --seed and --seeds instead"],
  ["format", "it identifies the file format"],
  ["version", "it identifies the file format"],
]);

/** Parses `text` as JSON, falling back to `otherwise`. */
function jsonOr<Value>(text: string, otherwise: () => Value): Value {
  try {
    return JSON.parse(text);
  } catch {
    return otherwise();
  }
}

/** The values in a flag: `1,2,3`, `any,quorum`, or JSON: `["150ms","300ms"],["1s","2s"]`. A map in braces is one value. */
function parseValues(text: string): readonly unknown[] {
  return jsonOr(`[${text}]`, () => text.split(/,(?![^{]*})/).map((one) => jsonOr<unknown>(one, () => one)));
}

function getSchemaProperties(schema: unknown): ReadonlyMap<string, unknown> | undefined {
  if (typeof schema !== "object" || schema === null || !("properties" in schema)) return undefined;
  return new Map(Object.entries(schema.properties ?? {}));
}

/** Advice on a name without a section, which may be an option that needs one, or a misspelled database setting. */
function adviseOnBareName(name: string, sections: ReadonlyMap<string, unknown>): string {
  if (findSynonym(name, ["replicas"]))
    return '. Set "cluster.replicas" to the number of machines with a copy of the data. Only a sharded cluster also has "shards.machines".';
  const listPaths = (path: string, schema: unknown): readonly string[] =>
    [...(getSchemaProperties(schema) ?? [])].flatMap(([key, inner]) => [
      `${path}.${key}`,
      ...listPaths(`${path}.${key}`, inner),
    ]);
  const path = [...sections].flatMap(([key, inner]) => listPaths(key, inner)).find((one) => one.endsWith(`.${name}`));
  return (
    formatSuggestion(path) ||
    suggestWord(name, [...PRESETS.flatMap(listSettingNames), ...sections.keys()]) ||
    '. "drill --help" lists the settings of each database.'
  );
}

/** Throws for an unknown option, listing the valid ones. */
function checkKey(key: string): void {
  let schema: unknown = JSON.parse(formatJsonSchema());
  const passed: string[] = [];
  for (const name of key.split(".")) {
    const known = getSchemaProperties(schema);
    // If a value can have several shapes, the later check of the whole file gives a better message.
    if (known === undefined) return;
    if (!known.has(name)) {
      if (name === key)
        throw new InputError(`--set ${key}: unknown option or database setting${adviseOnBareName(key, known)}`);
      const where = passed.length === 0 ? "a scenario" : passed.join(".");
      const near = suggestWord(name, [...known.keys()]);
      const listed = [...known.keys()].filter((option) => currentSpelling(option) === option);
      throw new InputError(`--set ${key}: unknown option; ${where} has ${listed.join(", ")}${near}`);
    }
    schema = known.get(name);
    passed.push(name);
  }
}

function readSetting(text: string): readonly SweptSetting[] {
  const [, path = "", values = ""] = /^([^=]*)=(.*)$/s.exec(text) ?? [];
  // Error messages write a position as in actions[0].every, so that form is accepted too.
  const key = path.replace(/\[(\d+)\]/g, ".$1");
  const why = FORBIDDEN_OPTIONS.get(key);
  if (why !== undefined) throw new InputError(`--set ${key}: cannot be set here: ${why}`);
  if (!/^[\w-]+(\.[\w-]+)*$/.test(key) || values === "") {
    throw invalidFlagError("set", "must be a scenario option and its values, as in cluster.writeQuorum=1,2,3", text);
  }
  if (findSettingName(key) === undefined) checkKey(key);
  return parseValues(values).map((value) => ({ key, value }));
}

/** Throws if two flags set the same option, in either spelling. */
function checkRepeatedKeys(keys: readonly string[]): void {
  const seen = new Map<string, string>();
  for (const key of keys) {
    const option =
      otherSpellingAt(key.split(".")) === undefined
        ? (findSettingName(key) ?? key)
        : key.replace(/\w+$/, (last) => currentSpelling(last));
    const earlier = seen.get(option);
    if (earlier !== undefined) {
      const problem = earlier === key ? "is given twice" : `is the same option as ${earlier}`;
      throw new InputError(`--set ${key}: ${problem}. List all values in one flag, as in ${option}=1,2`);
    }
    seen.set(option, key);
  }
}

function isByHash(settings: readonly SweptSetting[]): boolean {
  return settings.some(({ key, value }) => key === "shards.by" && value === "hash");
}

/** Merges hash-sharded combinations that differ only in `nprobe`, since their searches query every shard anyway. */
function dropRedundantProbes(all: readonly (readonly SweptSetting[])[]): readonly (readonly SweptSetting[])[] {
  if (all.every(isByHash)) return all;
  const known = new Set<string>();
  return all.flatMap((settings) => {
    if (!isByHash(settings)) return [settings];
    const own = settings.map((one) => (one.key === "shards.nprobe" ? { key: one.key, value: undefined } : one));
    const text = JSON.stringify(own);
    if (known.has(text)) return [];
    known.add(text);
    return [own];
  });
}

/**
 * Returns the Cartesian product of the flags' values, with the last option varying fastest. Throws if it exceeds
 * `limit`.
 */
export function expandCombinations(sets: readonly string[], limit: number): readonly (readonly SweptSetting[])[] {
  const read = sets.map(readSetting);
  checkRepeatedKeys(read.flatMap(([first]) => first?.key ?? []));
  const count = read.reduce((product, { length }) => product * length, 1);
  if (count > limit)
    throw new InputError(`--set: makes ${count} combinations, but the limit is ${limit}. Try fewer values.`);
  const combinations = read.reduce<readonly (readonly SweptSetting[])[]>(
    (all, values) => all.flatMap((before) => values.map((setting) => [...before, setting])),
    [[]],
  );
  return dropRedundantProbes(combinations);
}

/** Explains why the step `depth` of a path is not a position in a list with `length` entries. */
function listPositionError(path: readonly string[], depth: number, length: number): InputError {
  const list = path.slice(0, depth).join(".");
  const problem =
    length === 0
      ? `the scenario has no list entries in ${list}. Add them to the file, or set all of ${list} as JSON`
      : `${list} is a list, so it needs ${length === 1 ? "the position 0" : `a position from 0 to ${length - 1}`}, not "${path[depth]}"`;
  return new InputError(`--set ${path.join(".")}: ${problem}`);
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
  const inner = entries.find(([name]) => name === key)?.[1];
  if (leaf === null && value === undefined) return undefined;
  const overridden = otherSpellingAt(path.slice(0, depth + 1));
  const kept = entries.filter(([name]) => name !== overridden);
  if (leaf === null && depth === path.length - 1) return Object.fromEntries(kept.filter(([name]) => name !== key));
  return Object.fromEntries([...kept, [key, setAtPath(inner, path, leaf, depth + 1)]]);
}

/**
 * Spreads the machines evenly when the file's list of zones does not fit the settings. The zones keep their names, so
 * the file's actions and latencies still apply.
 */
function respreadZones({ shards }: ScenarioFile, settings: readonly SweptSetting[]): readonly SweptSetting[] {
  if (typeof shards?.zones !== "object") return [];
  const valueFor = (wanted: string): unknown => settings.find(({ key }) => key === wanted)?.value;
  const names = Object.keys(shards.zones);
  const own = shards.machines ?? DEFAULT_SHARDS.machines;
  const [zones, machines] = [valueFor("shards.zones") ?? names.length, valueFor("shards.machines") ?? own];
  // The scenario check reports invalid values.
  if (!isCountUpTo(machines, MAX_MACHINES) || !isCountUpTo(zones, machines)) return [];
  if (valueFor("shards.zones") === undefined && (machines === own || coversMachines(shards.zones, machines))) return [];
  const spread = spreadOverZones(replicaIds(machines), zones);
  const allNames = [...new Set([...names, ...spread.map(({ name }) => name)])];
  const value = Object.fromEntries(spread.map((zone, at) => [allNames[at], zone.machines.map(machineName)]));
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

function applyAndCheck(file: ScenarioFile, settings: readonly SweptSetting[]): ScenarioResult<ScenarioFile> {
  return checkScenario(settings.reduce<unknown>((made, { key, value }) => setAtPath(made, splitKey(key), value), file));
}

/** Applies the settings and validates the resulting scenario. Throws for a list position that the file lacks. */
export function applySweptSettings(
  file: ScenarioFile,
  settings: readonly SweptSetting[],
): ScenarioResult<ScenarioFile> {
  // `nprobe` applies only when items are sharded by similarity.
  const probes = isByHash(settings) ? [{ key: "shards.nprobe", value: undefined }] : [];
  const base = yieldToFlags(file, new Map(settings.map(({ key, value }) => [key, value])));
  const result = applyAndCheck(base, [...probes, ...settings, ...respreadZones(file, settings)]);
  const removals = settings.filter(({ key, value }) => value === null && splitKey(key)[1] !== "settings");
  if (!result.ok || removals.length === 0 || result.value.cluster?.preset === undefined) return result;
  // The preset would supply the removed options again.
  return applyAndCheck(expandPreset(expandSettings(result.value).file), removals);
}

/** A setting's value as text: `1`, `any`, `["1s","2s"]`; `all` for undefined, since a search then asks all shards. */
export function formatSweptValue(value: unknown): string {
  if (value === undefined) return "all";
  return typeof value === "string" ? value : JSON.stringify(value);
}
