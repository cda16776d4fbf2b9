/** Formats the numbers and lists in a summary. */
import { formatCount, formatList } from "../../base/formatText.ts";

/** Most names in one list, so that a large cluster's summary stays short. */
const MAX_NAMES = 12;

/** Keeps three significant digits, but never rounds away digits before the decimal point. */
function decimal(value: number): string {
  return value >= 100 ? formatCount(Math.round(value)) : String(Number(value.toPrecision(3)));
}

/** Rounds to a tenth of a percent. Only exactly 0 and 1 appear as 0% and 100%. */
function formatShare(value: number): string {
  const tenths = Math.round(value * 1_000);
  return `${(value > 0 && value < 1 ? Math.min(999, Math.max(1, tenths)) : tenths) / 10}%`;
}

/** A formatter for each unit of the report. */
export const formatQuantity = {
  count: decimal,
  share: formatShare,
  s: (value: number): string => `${decimal(value)} s`,
  ms: (value: number): string => `${decimal(value)} ms`,
  bytes: (value: number): string => (value < 1e6 ? `${decimal(value / 1e3)} kB` : `${decimal(value / 1e6)} MB`),
} as const;

/** "1 write", "1,200 writes". */
export function countOfNoun(value: number, singular: string, pluralForm: string = `${singular}s`): string {
  return `${decimal(value)} ${value === 1 ? singular : pluralForm}`;
}

/** "r1, r2 and r3". A long list ends with the number of omitted names. */
export function listAtMost(names: readonly string[], limit: number = MAX_NAMES): string {
  return formatList(
    names.length <= limit ? names : [...names.slice(0, limit), `${formatCount(names.length - limit)} more`],
  );
}

/** "shard A", "shards A and B". */
export function listWithNoun(noun: string, names: readonly string[], limit?: number): string {
  return `${noun}${names.length === 1 ? "" : "s"} ${listAtMost(names, limit)}`;
}
