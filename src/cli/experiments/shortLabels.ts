/** Short names for the options and values of a comparison. JSON and CSV output use the full names instead. */
import { formatSweptValue, type SweptSetting } from "../../data/scenarios/config/applySettings.ts";

const MAX_VALUE_CHARACTERS = 14;

export interface ShortOption {
  /** The full path, such as `shards.zones`. */
  readonly key: string;
  readonly name: string;
  /** The short value in each combination. */
  readonly values: readonly string[];
  /** Explains the values that had to be replaced by a number. */
  readonly notes: readonly string[];
}

/** A list position stays with the name of its list, as in `electionTimeout.1`. */
function lastSegment(key: string): string {
  return /[\w-]+(\.\d+)*$/.exec(key)?.[0] ?? key;
}

function shortenValue({ key, value }: SweptSetting): string {
  if (typeof value !== "object" || value === null) return formatSweptValue(value);
  if (key === "shards.zones") return String(Object.keys(value).length);
  return Array.isArray(value) ? value.map(formatSweptValue).join("-") : formatSweptValue(value);
}

/** Shortens the options that differ between the combinations. Different values always get different labels. */
export function shortenOptions(combinations: readonly (readonly SweptSetting[])[]): readonly ShortOption[] {
  const keys = combinations[0]?.map(({ key }) => key) ?? [];
  return keys.flatMap((key, position): ShortOption[] => {
    const settings = combinations.flatMap((combination) => combination[position] ?? []);
    const fullLabels = settings.map(({ value }) => formatSweptValue(value));
    const distinct = [...new Set(fullLabels)];
    if (distinct.length < 2) return [];
    const name = keys.some((otherKey) => otherKey !== key && lastSegment(otherKey) === lastSegment(key))
      ? key
      : lastSegment(key);
    const values = settings.map(shortenValue);
    const areUsable =
      new Set(values).size === distinct.length && values.every(({ length }) => length <= MAX_VALUE_CHARACTERS);
    if (areUsable) return [{ key, name, values, notes: [] }];
    const notes = distinct.map((text, index) => `${name} #${index + 1}: ${text}`);
    return [{ key, name, values: fullLabels.map((text) => `#${distinct.indexOf(text) + 1}`), notes }];
  });
}
