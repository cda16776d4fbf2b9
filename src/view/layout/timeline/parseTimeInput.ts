/** Parses times typed by the user: "12.7", "1:02.742", "90 s", "5 min", "1 h", or "+10" relative to now. */
import { type Micros, micros, seconds } from "../../../base/units.ts";

const UNITS: Readonly<Record<string, number>> = {
  "": seconds(1),
  µs: 1,
  us: 1,
  ms: 1_000,
  s: seconds(1),
  sec: seconds(1),
  m: seconds(60),
  min: seconds(60),
  h: seconds(3_600),
};

/** Limits how far one typed time can make the simulation run. */
const MAX_SEEK_TIME: Micros = seconds(100 * 3_600);

/** Shown when the input cannot be parsed. */
export const TIME_INPUT_HELP = "Enter a time such as 12.5, 1:02.742, 5 min or +10 s.";

/** A signed time is relative to `now`. Returns undefined if the text is invalid or the time is too late. */
export function parseTimeInput(text: string, now: Micros): Micros | undefined {
  const match = /^([+-]?)\s*(\S.*)$/.exec(text.trim().toLowerCase().replace(",", "."));
  const length = match?.[2] === undefined ? undefined : parseDuration(match[2]);
  if (length === undefined) return undefined;
  const sign = match?.[1] ?? "";
  const at = Math.round(sign === "" ? length : sign === "+" ? now + length : now - length);
  return at > MAX_SEEK_TIME ? undefined : micros(Math.max(0, at));
}

function parseDuration(text: string): number | undefined {
  const clockMatch = /^(?:(\d+):)?(\d+):(\d+(?:\.\d+)?)$/.exec(text);
  if (clockMatch !== null) {
    const [, hours = "0", minutes = "0", secondsText = "0"] = clockMatch;
    return (Number(hours) * 3_600 + Number(minutes) * 60 + Number(secondsText)) * seconds(1);
  }
  const numberMatch = /^(\d+(?:\.\d+)?|\.\d+)\s*([a-zµ]*)$/.exec(text);
  const name = numberMatch?.[2] ?? "?";
  const unit = Object.hasOwn(UNITS, name) ? UNITS[name] : undefined;
  return numberMatch === null || unit === undefined ? undefined : Number(numberMatch[1]) * unit;
}
