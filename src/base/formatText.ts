/** Formats numbers and lists for messages. */

/** A whole number with commas: "1,204". Below 1,000 it skips the formatting, since this runs often in a frame. */
export function formatCount(value: number): string {
  return value < 1_000 ? String(value) : String(value).replace(/\B(?=(\d{3})+$)/g, ",");
}

/** A count with its noun: "1 write", "5 writes". */
export function plural(value: number, singular: string, pluralForm = `${singular}s`): string {
  return `${formatCount(value)} ${value === 1 ? singular : pluralForm}`;
}

/** Words joined to a list: "r1", "r1 and r2", "r1, r2 and r3". */
export function formatList(words: readonly string[], joint = "and"): string {
  if (words.length < 2) return words.join("");
  return `${words.slice(0, -1).join(", ")} ${joint} ${words.at(-1)}`;
}

/** A share from 0 to 1 as a percentage: "98.4%". */
export function formatPercent(fraction: number): string {
  return `${Number((fraction * 100).toFixed(2))}%`;
}

/** The text with a capital letter at its beginning. Names such as r1 and c2 stay in lower case. */
export function capitalize(text: string): string {
  return /^[rcm]\d/.test(text) ? text : text.charAt(0).toUpperCase() + text.slice(1);
}

/** The message of an error, or the thrown value as text if it is no error. */
export function errorMessage(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
