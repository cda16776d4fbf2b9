/** Parses flag values. Each parser returns undefined for a missing flag and throws for an invalid value. */
import type { Micros } from "../base/units.ts";
import { durationTextProblem, parseDuration } from "../data/formats/duration.ts";
import { InputError } from "./exit.ts";

type RawFlags<Name extends string> = { readonly [Flag in NoInfer<Name>]?: string | undefined };

export function invalidFlagError(flag: string, message: string, text: string | undefined): InputError {
  return new InputError(`--${flag}: ${message}, not ${JSON.stringify(text)}`);
}

/** The duration in a flag such as `13ms`. */
export function parseDurationFlag<Name extends string>(flags: RawFlags<Name>, flag: Name): Micros | undefined {
  const text = flags[flag];
  if (text === undefined) return undefined;
  const problem = durationTextProblem(text);
  if (problem !== undefined) throw invalidFlagError(flag, problem, text);
  return parseDuration(text);
}

/** The two durations in a flag such as `150ms-300ms`. A single duration counts as both. */
export function parseRangeFlag<Name extends string>(
  flags: RawFlags<Name>,
  flag: Name,
): readonly [Micros, Micros] | undefined {
  const text = flags[flag];
  if (text === undefined) return undefined;
  const [fromText = "", toText = fromText, extraText] = text.split("-");
  const problem = durationTextProblem(fromText) ?? durationTextProblem(toText);
  if (problem !== undefined) throw invalidFlagError(flag, problem, text);
  if (extraText !== undefined) throw invalidFlagError(flag, 'must be two durations, such as "150ms-300ms"', text);
  if (parseDuration(toText) < parseDuration(fromText))
    throw invalidFlagError(flag, "must give the shorter duration first", text);
  return [parseDuration(fromText), parseDuration(toText)];
}

/** The whole number in a flag, from `low` to `high`. It may be written as in `1e3`. */
export function parseIntegerFlag<Name extends string>(flags: RawFlags<Name>, flag: Name, low: number, high: number) {
  const text = flags[flag];
  if (text === undefined) return undefined;
  const count = Number(text);
  if (Number.isInteger(count) && count >= low && count <= high) return count;
  throw invalidFlagError(flag, `must be a whole number from ${low} to ${high}`, text);
}

/** Like {@link parseIntegerFlag}, but accepts only digits. */
export function parseDigitsFlag<Name extends string>(flags: RawFlags<Name>, flag: Name, low: number, high: number) {
  const text = flags[flag];
  if (text === undefined || /^\d+$/.test(text)) return parseIntegerFlag(flags, flag, low, high);
  throw invalidFlagError(flag, `must be a whole number from ${low} to ${high}`, text);
}

export function parseChoiceFlag<Name extends string, Word extends string>(
  flags: RawFlags<Name>,
  flag: Name,
  choices: readonly Word[],
): Word | undefined {
  const text = flags[flag];
  const match = choices.find((choice) => choice === text);
  if (text !== undefined && match === undefined) throw invalidFlagError(flag, `must be ${choices.join(" or ")}`, text);
  return match;
}
