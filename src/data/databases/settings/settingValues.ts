/** Reads and writes the values of a database's settings as that database spells them. */
import { formatCount, formatList } from "../../../base/formatText.ts";

export type SettingValue = string | number | boolean;

/** A problem completes a sentence that starts with the setting's name. Without a full stop, the wrong value follows. */
export type ParsedValue<Value> = { readonly value: Value } | { readonly problem: string };

export interface ValueFormat<Value extends SettingValue = SettingValue> {
  /** The unit and the database's own limits, in words. */
  readonly accepts: string;
  /** Absent if the values cannot be listed. */
  readonly choices?: readonly string[];
  parse(text: string): ParsedValue<Value>;
  /** Absent if the value is its own spelling. */
  spell?(value: Value): string;
}

interface NumberRange {
  /** The database's own limits. */
  readonly min: number;
  readonly max?: number;
  /** The largest value that the simulation takes, if the database allows more. */
  readonly simulatedMax?: number;
}

const MILLISECONDS = { ms: 1, s: 1_000, m: 60_000, min: 60_000, h: 3_600_000, d: 86_400_000 };

/** The size of each suffix, where "" stands for a bare number. */
const SUFFIXES = {
  count: { "": 1 },
  seconds: { ...MILLISECONDS, "": 1_000 },
  milliseconds: { ...MILLISECONDS, "": 1 },
  bytes: { "": 1 },
};

function createNumberFormat(
  noun: string,
  suffixes: Readonly<Record<string, number>>,
  { min, max, simulatedMax }: NumberRange,
  formatLimit: (value: number) => string,
): ValueFormat<number> {
  const range = max === undefined ? `at least ${formatLimit(min)}` : `from ${formatLimit(min)} to ${formatLimit(max)}`;
  const accepts = `${noun}, ${range}`;
  return {
    accepts,
    parse: (text) => {
      const [, amount = "", suffix = ""] = /^(\d+(?:,\d{3})*(?:\.\d+)?) ?([a-z]{0,3})$/.exec(text.toLowerCase()) ?? [];
      const scaledValue = Number.parseFloat(amount.replaceAll(",", "")) * (suffixes[suffix] ?? Number.NaN);
      const value = Number((scaledValue / (suffixes[""] ?? 1)).toFixed(6));
      if (!Number.isInteger(value) || value < min || value > (max ?? value)) return { problem: `must be ${accepts}` };
      if (simulatedMax === undefined || value <= simulatedMax) return { value };
      return { problem: `can be simulated only up to ${formatLimit(simulatedMax)}` };
    },
  };
}

/** A bare number has the given unit. A number with a unit of its own, such as "40s", is converted. */
export function integerWithUnit(unit: keyof typeof SUFFIXES, range: NumberRange): ValueFormat<number> {
  const noun = unit === "count" ? "a whole number" : `a whole number of ${unit}`;
  return createNumberFormat(noun, SUFFIXES[unit], range, formatCount);
}

/** A time that needs its unit, such as "10s". The value and the range are in milliseconds. */
export function timeWithUnit(range: NumberRange): ValueFormat<number> {
  const spell = (value: number): string => (value % 1_000 === 0 ? `${value / 1_000}s` : `${value}ms`);
  const format = createNumberFormat("a time with its unit (ms, s, m or h)", MILLISECONDS, range, spell);
  return { ...format, spell, parse: (text) => format.parse(text === "0" ? "0s" : text) };
}

export const ON_OR_OFF: ValueFormat<boolean> = {
  accepts: "true or false (on or off)",
  choices: ["false", "true"],
  parse: (text) => {
    if (/^(true|on|yes|1)$/i.test(text)) return { value: true };
    return /^(false|off|no|0)$/i.test(text) ? { value: false } : { problem: `must be ${ON_OR_OFF.accepts}` };
  },
};

export const YES_OR_NO: ValueFormat<boolean> = {
  accepts: "yes or no",
  choices: ["no", "yes"],
  parse: (text) => {
    const parsed = ON_OR_OFF.parse(text);
    return "value" in parsed ? parsed : { problem: `must be ${YES_OR_NO.accepts}` };
  },
  spell: (value) => (value ? "yes" : "no"),
};

export function oneOfWords<const Word extends string>(allowedWords: readonly Word[]): ValueFormat<Word> {
  const accepts = formatList(allowedWords, "or");
  return {
    accepts,
    choices: allowedWords,
    parse: (text) => {
      const value = allowedWords.find((word) => word.toLowerCase() === text.toLowerCase());
      return value === undefined ? { problem: `must be ${accepts}` } : { value };
    },
  };
}

/** A number of replicas, or a lower-case word such as "majority". */
export function countOrKeyword<const Word extends string>(word: Word, min: number): ValueFormat<number | Word> {
  const count = integerWithUnit("count", { min });
  const accepts = `${word} or ${count.accepts}`;
  return {
    accepts,
    parse: (text) => {
      const parsed = text.toLowerCase() === word ? { value: word } : count.parse(text);
      return "value" in parsed ? parsed : { problem: `must be ${accepts}` };
    },
  };
}
