/** Parses and writes durations such as "150ms". */
import { type Micros, micros, NEVER } from "../../base/units.ts";

const MICROS_PER_UNIT: Readonly<Record<string, number>> = {
  us: 1,
  ms: 1_000,
  s: 1_000_000,
  min: 60_000_000,
  h: 3_600_000_000,
};

const PATTERN = /^(-?\d+(?:\.\d+)?)\s*([a-zµ]*)$/i;

/** The pattern for durations in the JSON Schema: not negative, and with a unit. */
export const DURATION_PATTERN = /^\s*\d+(\.\d+)?\s*(us|ms|s|min|h)\s*$/;

/** The problem of a text that is not a duration; undefined when it is one. */
export function durationTextProblem(text: string): string | undefined {
  const [, amount, unit] = PATTERN.exec(text.trim()) ?? [];
  if (amount === undefined || unit === undefined) return 'must be a duration such as "150ms"';
  if (unit === "") return 'needs a unit (us, ms, s, min or h), as in "150ms"';
  if (!Object.hasOwn(MICROS_PER_UNIT, unit)) return "must use one of the units us, ms, s, min or h";
  if (Number(amount) < 0) return "must not be negative";
  if (Number(amount) * (MICROS_PER_UNIT[unit] ?? 1) >= NEVER) return "must be shorter than the longest possible run";
  return undefined;
}

/** The text must already be validated. */
export function parseDuration(text: string): Micros {
  const [, amount, unit] = PATTERN.exec(text.trim()) ?? [];
  return micros(Number(amount) * (MICROS_PER_UNIT[unit ?? ""] ?? Number.NaN));
}

/** The problem of a text that is not a duration, where a duration may be negative; undefined when it is one. */
export function offsetProblem(text: string): string | undefined {
  return durationTextProblem(text.trim().replace(/^-/, ""));
}

/** Lossless: parsing the result gives the same duration. */
export function serializeDuration(duration: Micros): string {
  const size = Math.abs(duration);
  if (size >= 1_000_000) return `${duration / 1_000_000}s`;
  return size >= 1_000 ? `${duration / 1_000}ms` : `${duration}us`;
}
