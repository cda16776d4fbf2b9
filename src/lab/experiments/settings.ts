/** Reads the flag `--set cluster.writeQuorum=1,2,3`: a key of the scenario file with the values to be tried. */
import { nearestIs } from "../../data/scenarios/nearestWord.ts";
import { checkScenario, type ScenarioResult } from "../../data/scenarios/scenario.ts";
import { type ScenarioFile, schemaText } from "../../data/scenarios/schema.ts";
import { InputError } from "../ending.ts";
import { wrongFlag } from "../flags.ts";

/** One key of a scenario with one of the values to be tried. */
export interface SweptSetting {
  readonly key: string;
  /** The value that is tried; undefined to remove the key from the file. */
  readonly value: unknown;
}

/** Keys that `--set` refuses, with the reason. */
const NOT_HERE: ReadonlyMap<string, string> = new Map([
  ["seed", "--seed and --seeds choose it"],
  ["format", "it says what the file is"],
  ["version", "it says what the file is"],
]);

/** The value of a text in JSON, or else the result of `otherwise`. */
function jsonOr<Value>(text: string, otherwise: () => Value): Value {
  try {
    return JSON.parse(text);
  } catch {
    return otherwise();
  }
}

/** The values in a flag: `1,2,3`, `any,quorum`, or JSON: `["150ms","300ms"],["1s","2s"]`. */
function valuesOf(text: string): readonly unknown[] {
  return jsonOr(`[${text}]`, () => text.split(",").map((one) => jsonOr<unknown>(one, () => one)));
}

/** The keys that a JSON Schema names, with the schema of each; undefined if it names no keys. */
function keysIn(schema: unknown): ReadonlyMap<string, unknown> | undefined {
  if (typeof schema !== "object" || schema === null || !("properties" in schema)) return undefined;
  return new Map(Object.entries(schema.properties ?? {}));
}

/** Throws for a key that no scenario has; the message names the existing keys. */
function checkKey(key: string): void {
  let schema: unknown = JSON.parse(schemaText());
  const passed: string[] = [];
  for (const name of key.split(".")) {
    const known = keysIn(schema);
    // If a value can have several shapes, the later check of the whole file gives a better message.
    if (known === undefined) return;
    if (!known.has(name)) {
      const where = passed.length === 0 ? "a scenario" : passed.join(".");
      const near = nearestIs(name, [...known.keys()]);
      throw new InputError(`--set ${key}: there is no such key; ${where} has ${[...known.keys()].join(", ")}${near}`);
    }
    schema = known.get(name);
    passed.push(name);
  }
}

function readSetting(text: string): readonly SweptSetting[] {
  const [, key = "", values = ""] = /^([^=]*)=(.*)$/s.exec(text) ?? [];
  const why = NOT_HERE.get(key);
  if (why !== undefined) throw new InputError(`--set ${key}: cannot be set here: ${why}`);
  if (!/^\w+(\.\w+)*$/.test(key) || values === "") {
    throw wrongFlag("set", "must be a key of a scenario and its values, as in cluster.writeQuorum=1,2,3", text);
  }
  checkKey(key);
  return valuesOf(values).map((value) => ({ key, value }));
}

function isByHash(settings: readonly SweptSetting[]): boolean {
  return settings.some(({ key, value }) => key === "shards.by" && value === "hash");
}

/** Combinations of settings, without `nprobe` if items are divided by hash: a search then asks all shards anyway. */
function withoutIdleProbes(all: readonly (readonly SweptSetting[])[]): readonly (readonly SweptSetting[])[] {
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

/** Every combination of the values in the flags `sets`. The last key changes fastest. More than `most` are an error. */
export function combinationsOf(sets: readonly string[], most: number): readonly (readonly SweptSetting[])[] {
  const read = sets.map(readSetting);
  const keys = read.map(([first]) => first?.key);
  const twice = keys.find((key, at) => keys.indexOf(key) < at);
  if (twice !== undefined)
    throw new InputError(`--set ${twice}: is given twice: one has all values, as in ${twice}=1,2`);
  const count = read.reduce((product, { length }) => product * length, 1);
  if (count > most) throw new InputError(`--set: makes ${count} combinations, and ${most} are the most`);
  const combinations = read.reduce<readonly (readonly SweptSetting[])[]>(
    (all, values) => all.flatMap((before) => values.map((setting) => [...before, setting])),
    [[]],
  );
  return withoutIdleProbes(combinations);
}

/** A copy of `value` with `leaf` at the given path; missing objects on the path are created. */
function withLeaf(value: unknown, [key, ...rest]: readonly string[], leaf: unknown): unknown {
  if (key === undefined) return leaf;
  const entries = typeof value === "object" && value !== null ? Object.entries(value) : [];
  const inner = entries.find(([name]) => name === key)?.[1];
  return Object.fromEntries([...entries, [key, withLeaf(inner, rest, leaf)]]);
}

/** The scenario with these settings, after a new check of the whole file. */
export function withSettings(file: ScenarioFile, settings: readonly SweptSetting[]): ScenarioResult<ScenarioFile> {
  // The number of shards that a search asks only has a meaning if items are divided by nearness.
  const probes = isByHash(settings) ? [{ key: "shards.nprobe", value: undefined }] : [];
  return checkScenario(
    [...probes, ...settings].reduce<unknown>((made, { key, value }) => withLeaf(made, key.split("."), value), file),
  );
}

/** A setting's value as text: `1`, `any`, `["1s","2s"]`; `all` for undefined, since a search then asks all shards. */
export function settingText(value: unknown): string {
  if (value === undefined) return "all";
  return typeof value === "string" ? value : JSON.stringify(value);
}
