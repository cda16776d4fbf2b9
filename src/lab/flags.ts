/** Reads the values of flags. Each function returns undefined for a missing flag, and throws for a wrong one. */
import type { Micros } from "../base/units.ts";
import { durationOf, durationTextProblem } from "../data/scenarios/duration.ts";
import { InputError } from "./ending.ts";

/** The texts of flags, among which `Name` may be. */
type Texts<Name extends string> = { readonly [Flag in NoInfer<Name>]?: string | undefined };

/** The error for a flag with a wrong value, which it quotes. */
export function wrongFlag(flag: string, message: string, text: string | undefined): InputError {
  return new InputError(`--${flag}: ${message}, not ${JSON.stringify(text)}`);
}

/** The duration in a flag such as `13ms`. */
export function durationFlag<Name extends string>(flags: Texts<Name>, flag: Name): Micros | undefined {
  const text = flags[flag];
  if (text === undefined) return undefined;
  const problem = durationTextProblem(text);
  if (problem !== undefined) throw wrongFlag(flag, problem, text);
  return durationOf(text);
}

/** The two durations in a flag such as `150ms-300ms`. A single duration counts as both. */
export function rangeFlag<Name extends string>(flags: Texts<Name>, flag: Name): readonly [Micros, Micros] | undefined {
  const text = flags[flag];
  if (text === undefined) return undefined;
  const [first = "", second = first, surplus] = text.split("-");
  const problem = durationTextProblem(first) ?? durationTextProblem(second);
  if (problem !== undefined) throw wrongFlag(flag, problem, text);
  if (surplus !== undefined) throw wrongFlag(flag, 'must be two durations, such as "150ms-300ms"', text);
  if (durationOf(second) < durationOf(first)) throw wrongFlag(flag, "has its ends reversed", text);
  return [durationOf(first), durationOf(second)];
}

/** The whole number in a flag, from `low` to `high`. It may be written as in `1e3`. */
export function countFlag<Name extends string>(flags: Texts<Name>, flag: Name, low: number, high: number) {
  const text = flags[flag];
  if (text === undefined) return undefined;
  const count = Number(text);
  if (Number.isInteger(count) && count >= low && count <= high) return count;
  throw wrongFlag(flag, `must be a whole number from ${low} to ${high}`, text);
}

/** The value of a flag that {@link countFlag} takes, and that is written with digits only. */
export function digitsFlag<Name extends string>(flags: Texts<Name>, flag: Name, low: number, high: number) {
  const text = flags[flag];
  if (text === undefined || /^\d+$/.test(text)) return countFlag(flags, flag, low, high);
  throw wrongFlag(flag, `must be a whole number from ${low} to ${high}`, text);
}

/** The word in a flag, which must be one of `choices`. */
export function wordFlag<Name extends string, Word extends string>(
  flags: Texts<Name>,
  flag: Name,
  choices: readonly Word[],
): Word | undefined {
  const text = flags[flag];
  const chosen = choices.find((choice) => choice === text);
  if (text !== undefined && chosen === undefined) throw wrongFlag(flag, `must be ${choices.join(" or ")}`, text);
  return chosen;
}
