/** Parses the texts of the cluster form, and collects what each field shows and what is wrong with it. */
import { type Micros, toMillis, toSeconds } from "../../../../base/units.ts";
import { durationTextProblem, parseDuration } from "../../../../data/formats/duration.ts";
import type { Limit } from "../../../../model/protocol/config/limits.ts";
import { type DraftField, type FieldTexts, OPTION_OF_FIELD } from "./clusterDraft.ts";

export type Parsed<Value> = { readonly value: Value } | { readonly problem: string };

/** Converts between a field's text and its value. */
export interface FieldFormat<Value> {
  readonly format: (value: Value) => string;
  readonly parse: (text: string) => Parsed<Value>;
}

export interface Choice {
  readonly value: string;
  readonly label: string;
}

/** Only the fields that apply to the cluster are read, so `texts` also says which fields the form shows. */
export class FieldReader {
  readonly texts: Partial<Record<DraftField, string>> = {};
  readonly problems: Partial<Record<DraftField, string>> = {};
  /** For the fields whose choices depend on the cluster. */
  readonly choices: Partial<Record<DraftField, readonly Choice[]>> = {};
  readonly #editedTexts: FieldTexts;
  readonly #changed = new Set<DraftField>();
  readonly #hiddenOptions = new Set<string>();

  constructor(editedTexts: FieldTexts) {
    this.#editedTexts = editedTexts;
  }

  /** Removes the general fields of these options, because the database's own settings replace them. */
  hideOptions(paths: readonly string[]): void {
    for (const path of paths) this.#hiddenOptions.add(path);
  }

  /** The typed value. Returns `fallback` if the field is unchanged or wrong, so that later fields can still be read. */
  read<Value>(field: DraftField, fallback: Value, { format, parse }: FieldFormat<Value>): Value {
    if (this.#hiddenOptions.has(OPTION_OF_FIELD[field] ?? "")) return fallback;
    const text = this.#editedTexts[field] ?? format(fallback);
    this.texts[field] = text;
    if (text.trim() === format(fallback)) return fallback;
    const parsed = parse(text.trim());
    this.#changed.add(field);
    if ("value" in parsed) return parsed.value;
    this.problems[field] = parsed.problem;
    return fallback;
  }

  /** The selected choice. Returns `fallback` if the user has selected none, or one that is no longer offered. */
  choose<Option extends Choice>(field: DraftField, fallback: Option, choices: readonly Option[]): Option {
    const option = choices.find(({ value }) => value === this.#editedTexts[field]) ?? fallback;
    this.texts[field] = option.value;
    this.choices[field] = choices;
    return option;
  }

  isChanged(field: DraftField): boolean {
    return this.#changed.has(field);
  }

  /** Reports that `field` contradicts `otherField`, unless it is hidden or one of them is already wrong by itself. */
  refuse(field: DraftField, otherField: DraftField, problem: string): void {
    if (field in this.texts && this.problems[otherField] === undefined) this.problems[field] ??= problem;
  }
}

/** With `allowsNone`, an empty field, "0" and words such as "no shards" mean 1. */
export function countFormat(max: number, tooLargeText: string, allowsNone = false): FieldFormat<number> {
  return {
    format: String,
    parse: (text) => {
      if (allowsNone && /^(0|no(ne| \w+)?)?$/i.test(text)) return { value: 1 };
      if (!/^\d+$/.test(text) || Number(text) < 1) return { problem: `Enter a whole number from 1 to ${max}.` };
      return Number(text) > max ? { problem: tooLargeText } : { value: Number(text) };
    },
  };
}

/** Lossless, so that a value which the user does not edit stays as it is. */
export function formatExactDuration(time: Micros): string {
  return toSeconds(time) >= 1 ? `${toSeconds(time)} s` : `${toMillis(time)} ms`;
}

function parseTime(text: string, { min, max }: Limit<Micros>): Parsed<Micros> {
  // A comma before three digits separates thousands. Any other comma is a decimal point.
  const digits = text
    .toLowerCase()
    .replace(/(?<=[1-9]\d*),(?=\d{3}\b)/, "")
    .replace(",", ".");
  if (durationTextProblem(digits) !== undefined)
    return { problem: "Enter a time with its unit, such as 150 ms or 2 s." };
  const value = parseDuration(digits);
  if (value >= min && value <= max) return { value };
  return { problem: `Enter a time from ${formatExactDuration(min)} to ${formatExactDuration(max)}.` };
}

export function timeFormat(limit: Limit<Micros>): FieldFormat<Micros> {
  return { format: formatExactDuration, parse: (text) => parseTime(text, limit) };
}

/** An empty field, or the word `emptyText`, means that there is no value. */
export function optionalFormat<Value>(inner: FieldFormat<Value>, emptyText: string): FieldFormat<Value | undefined> {
  return {
    format: (value) => (value === undefined ? emptyText : inner.format(value)),
    parse: (text) => (text === "" || text.toLowerCase() === emptyText ? { value: undefined } : inner.parse(text)),
  };
}

/** One time, or a range such as "150-300 ms" or "900 ms to 2 s". */
export function rangeFormat(limit: Limit<Micros>): FieldFormat<Limit<Micros>> {
  return {
    format: ({ min, max }) =>
      min === max ? formatExactDuration(min) : `${formatExactDuration(min)} to ${formatExactDuration(max)}`,
    parse: (text) => {
      const [first = "", last = first, ...extraParts] = text.split(/-|–|to/).map((part) => part.trim());
      if (extraParts.length > 0) return { problem: "Enter one time or a range, such as 10 ms to 15 ms." };
      const unit = /\d$/.test(first) ? last.replace(/^[\d.,]+/, "") : "";
      const [low, high] = [parseTime(first + unit, limit), parseTime(last, limit)];
      if ("problem" in low) return low;
      if ("problem" in high) return high;
      return low.value > high.value
        ? { problem: "Put the shorter time first." }
        : { value: { min: low.value, max: high.value } };
    },
  };
}
