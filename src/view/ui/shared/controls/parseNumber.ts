/** Parses and validates numbers typed into form fields. */

/** Nine digits are still short enough to read aloud. */
const MAX_SEED = 999_999_999;

export function parseSeed(text: string): ParsedNumber {
  const parsed = parseNumber(text, { label: "A seed", min: 0, max: MAX_SEED, unit: "" });
  if (parsed.ok && !Number.isInteger(parsed.value)) return { ok: false, message: "A seed must be a whole number." };
  return parsed;
}

export interface NamedRange {
  readonly label: string;
  readonly unit: string;
  readonly min: number;
  readonly max: number;
}

type ParsedNumber = { readonly ok: true; readonly value: number } | { readonly ok: false; readonly message: string };

/** Returns the number, or an error message if it is invalid or out of range. A comma counts as a decimal point. */
export function parseNumber(text: string, { label, min, max, unit }: NamedRange): ParsedNumber {
  const normalized = text.trim().replace(",", ".");
  const value = normalized === "" ? Number.NaN : Number(normalized);
  if (value >= min && value <= max) return { ok: true, value };
  const range = `${label} must be a number from ${min} to ${max.toLocaleString("en-US")}${unit === "" || unit === "%" ? unit : ` ${unit}`}.`;
  if (Number.isNaN(value)) return { ok: false, message: range };
  return {
    ok: false,
    message: value < min ? `${normalized} is too small. ${range}` : `${normalized} is too large. ${range}`,
  };
}
