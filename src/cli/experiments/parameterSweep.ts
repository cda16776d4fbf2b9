/** Expands flags such as `--set cluster.writeQuorum=1,2,3` into combinations. */

import { PRESETS } from "../../data/databases/presets.ts";
import { applySettings, isByHash, type SweptSetting } from "../../data/scenarios/config/applySettings.ts";
import { listSettingNames } from "../../data/scenarios/databases/settingNames.ts";
import { AssignmentError, findSettingName } from "../../data/scenarios/databases/settingOverrides.ts";
import type { CheckedScenario } from "../../data/scenarios/scenario.ts";
import { formatJsonSchema, type ScenarioFile } from "../../data/scenarios/schema.ts";
import { isDeletedOption, upgradeOptionPath } from "../../data/scenarios/upgrade/upgradeScenario.ts";
import { formatSuggestion, suggestWord } from "../../data/scenarios/validation/didYouMean.ts";
import { findSynonym } from "../../data/scenarios/validation/synonyms.ts";
import { InputError } from "../exit.ts";
import { invalidFlagError } from "../flags.ts";

/** Options that `--set` rejects, with the reason. */
const FORBIDDEN_OPTIONS: ReadonlyMap<string, string> = new Map([
  ["seed", "use --seed and --seeds instead"],
  ["format", "it identifies the file format"],
  ["version", "it identifies the file format"],
  ["model", "it names the model that wrote the file"],
]);

function jsonOr<Value>(text: string, fallback: () => Value): Value {
  try {
    return JSON.parse(text);
  } catch {
    return fallback();
  }
}

/** The values in a flag: `1,2,3`, `any,quorum`, or JSON: `["150ms","300ms"],["1s","2s"]`. A map in braces is one value. */
function parseValues(text: string): readonly unknown[] {
  return jsonOr(`[${text}]`, () => text.split(/,(?![^{]*})/).map((item) => jsonOr<unknown>(item, () => item)));
}

function getSchemaProperties(schema: unknown): ReadonlyMap<string, unknown> | undefined {
  if (typeof schema !== "object" || schema === null || !("properties" in schema)) return undefined;
  return new Map(Object.entries(schema.properties ?? {}));
}

/** Advice on a name without a section, which may be an option that needs one, or a misspelled database setting. */
function adviseOnBareName(name: string, sections: ReadonlyMap<string, unknown>): string {
  if (findSynonym(name, ["replicas"]))
    return '. Set "cluster.replicas" to the number of machines with a copy of the data. With a preset, "nodes" sets the number of servers.';
  const listPaths = (path: string, schema: unknown): readonly string[] =>
    [...(getSchemaProperties(schema) ?? [])].flatMap(([key, child]) => [
      `${path}.${key}`,
      ...listPaths(`${path}.${key}`, child),
    ]);
  const path = [...sections]
    .flatMap(([key, child]) => listPaths(key, child))
    .find((candidate) => candidate.endsWith(`.${name}`));
  return (
    formatSuggestion(path) ||
    suggestWord(name, [...PRESETS.flatMap(listSettingNames), ...sections.keys()]) ||
    '. "drill --help" lists the settings of each database.'
  );
}

/** Throws for an unknown option, listing the valid ones. */
function checkKey(key: string): void {
  let schema: unknown = JSON.parse(formatJsonSchema());
  const visitedKeys: string[] = [];
  for (const name of key.split(".")) {
    const properties = getSchemaProperties(schema);
    // If a value can have several shapes, the later check of the whole file gives a better message.
    if (properties === undefined) return;
    if (!properties.has(name)) {
      if (name === key)
        throw new InputError(`--set ${key}: unknown option or database setting${adviseOnBareName(key, properties)}`);
      const parentName = visitedKeys.length === 0 ? "a scenario" : visitedKeys.join(".");
      const suggestion = suggestWord(name, [...properties.keys()]);
      if (visitedKeys.length === 0 && suggestion === "")
        throw new InputError(
          `--set ${key}: unknown option or database setting. Most Helm values are not simulated. Set "nodes" to the number of pods; "drill --help" lists the other settings.`,
        );
      const optionNames = [...properties.keys()];
      throw new InputError(`--set ${key}: unknown option; ${parentName} has ${optionNames.join(", ")}${suggestion}`);
    }
    schema = properties.get(name);
    visitedKeys.push(name);
  }
}

function readSetting(text: string): readonly SweptSetting[] {
  const [, path = "", values = ""] = /^([^=]*)=(.*)$/s.exec(text) ?? [];
  // Error messages write a position as in actions[0].every, so that form is accepted too.
  const key = path.replace(/\[(\d+)\]/g, ".$1");
  const reason = FORBIDDEN_OPTIONS.get(key);
  if (reason !== undefined) throw new InputError(`--set ${key}: cannot be set here: ${reason}`);
  if (!/^[\w-]+(\.[\w-]+)*$/.test(key) || values === "") {
    throw invalidFlagError("set", "must be a scenario option and its values, as in cluster.writeQuorum=1,2,3", text);
  }
  const settings = parseValues(values).map((value) => ({ key, value }));
  const isDeleted = settings.every(({ value }) => isDeletedOption(key.split("."), value));
  if (!isDeleted && findSettingName(key) === undefined) checkKey(upgradeOptionPath(key));
  return settings;
}

/** The same name for both spellings of an option. */
export function identifyOption(key: string): string {
  return findSettingName(key) ?? upgradeOptionPath(key);
}

/** Throws if two flags set the same option, in either spelling. */
function checkRepeatedKeys(keys: readonly string[]): void {
  const keyByOption = new Map<string, string>();
  for (const key of keys) {
    const option = identifyOption(key);
    const earlierKey = keyByOption.get(option);
    if (earlierKey !== undefined) {
      const problem = earlierKey === key ? "is given twice" : `is the same option as ${earlierKey}`;
      throw new InputError(`--set ${key}: ${problem}. List all values in one flag, as in ${option}=1,2`);
    }
    keyByOption.set(option, key);
  }
}

/** Merges hash-sharded combinations that differ only in `nprobe`, since their searches query every shard anyway. */
function dropRedundantProbes(combinations: readonly (readonly SweptSetting[])[]): readonly (readonly SweptSetting[])[] {
  if (combinations.every(isByHash)) return combinations;
  const seenCombinations = new Set<string>();
  return combinations.flatMap((settings) => {
    if (!isByHash(settings)) return [settings];
    const withoutProbes = settings.map((setting) =>
      setting.key === "shards.nprobe" ? { key: setting.key, value: undefined } : setting,
    );
    const text = JSON.stringify(withoutProbes);
    if (seenCombinations.has(text)) return [];
    seenCombinations.add(text);
    return [withoutProbes];
  });
}

/**
 * Returns the Cartesian product of the flags' values, with the last option varying fastest. Throws if it exceeds
 * `limit`.
 */
export function expandCombinations(sets: readonly string[], limit: number): readonly (readonly SweptSetting[])[] {
  const valueLists = sets.map(readSetting);
  checkRepeatedKeys(valueLists.flatMap(([firstSetting]) => firstSetting?.key ?? []));
  const count = valueLists.reduce((product, { length }) => product * length, 1);
  if (count > limit)
    throw new InputError(`--set: makes ${count} combinations, but the limit is ${limit}. Try fewer values.`);
  const combinations = valueLists.reduce<readonly (readonly SweptSetting[])[]>(
    (partial, values) => partial.flatMap((combination) => values.map((setting) => [...combination, setting])),
    [[]],
  );
  return dropRedundantProbes(combinations);
}

/** Applies the flags' settings and validates the result. Throws for a setting that cannot be applied at all. */
export function applySweptSettings(file: ScenarioFile, settings: readonly SweptSetting[]): CheckedScenario {
  try {
    return applySettings(file, settings);
  } catch (error) {
    throw error instanceof AssignmentError ? new InputError(`--set ${error.message}`) : error;
  }
}
