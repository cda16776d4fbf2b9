/**
 * Reads numbers and vectors from the text in a cell, in the notations of many programs: `[0.5, 1]`, `{0.5,1}`, `0.5 1`,
 * `array([0.5, 1.], dtype=float32)`, `[np.float32(0.5), 1]`, `"[0.5,1]"`, `{"0": 0.5, "1": 1}`.
 */

const NUMBER_PATTERN = /^\s*[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?\s*$/;
const NOT_A_NUMBER = /^\s*[+-]?nan\s*$/i;
const INFINITE = /^\s*[+-]?inf(?:inity)?\s*$/i;

/** The powers of ten that a float64 holds exactly. */
const POWERS_OF_TEN = Array.from({ length: 23 }, (_, exponent) => Number(`1e${exponent}`));

/**
 * The value of a plain decimal such as "-0.25", several times faster than with `Number`: a whole number below 2^53
 * divided by an exact power of ten is rounded correctly. Undefined for any other text.
 */
function plainDecimal(cell: string): number | undefined {
  const firstCode = cell.charCodeAt(0);
  let mantissa = 0;
  let digits = 0;
  let point = -1;
  for (let index = firstCode === 45 || firstCode === 43 ? 1 : 0; index < cell.length; index += 1) {
    const digit = cell.charCodeAt(index) - 48;
    if (digit >= 0 && digit <= 9) {
      mantissa = mantissa * 10 + digit;
      digits += 1;
    } else if (digit === -2 && point < 0) point = digits;
    else return undefined;
  }
  if (digits === 0 || mantissa > Number.MAX_SAFE_INTEGER) return undefined;
  const power = POWERS_OF_TEN[point < 0 ? 0 : digits - point];
  if (power === undefined) return undefined;
  return firstCode === 45 ? -mantissa / power : mantissa / power;
}

/** The number in a cell, which may be NaN or infinite; undefined if the cell holds no number. */
export function parseCellNumber(cell: string): number | undefined {
  const decimal = plainDecimal(cell);
  if (decimal !== undefined) return decimal;
  // JavaScript also reads "0x10", "0o7", "0b1" and blanks as numbers, which no table means.
  const value = Number(cell);
  if (Number.isFinite(value) && cell.charCodeAt(0) > 42 && cell.charCodeAt(0) < 58 && cell.charCodeAt(1) < 58)
    return value;
  if (NUMBER_PATTERN.test(cell)) return value;
  if (NOT_A_NUMBER.test(cell)) return Number.NaN;
  if (!INFINITE.test(cell)) return undefined;
  return cell.includes("-") ? Number.NEGATIVE_INFINITY : Number.POSITIVE_INFINITY;
}

/** True for digits with an optional sign: "3", but not "3.0". */
export function isInteger(cell: string): boolean {
  return /^\s*[+-]?\d+\s*$/.test(cell);
}

/** Notations for a missing value in databases, R, Python and spreadsheets. */
const MISSING = new Set(["", "NA", "N/A", "n/a", "#N/A", "<NA>", "NULL", "null", "None", "undefined", "\\N"]);

export function isMissing(cell: unknown): boolean {
  return cell === null || cell === undefined || (typeof cell === "string" && MISSING.has(cell.trim()));
}

/** True for a whole number, also as "3.0": pandas writes it so if other cells of the column are missing. */
export function isWholeNumber(cell: string): boolean {
  return /^\s*[+-]?\d+(?:\.0*)?\s*$/.test(cell);
}

/** Quotes a cell for an error message, on one line and truncated to 40 characters. */
export function quoteCell(cell: string): string {
  // JSON.stringify escapes all other line ends.
  return JSON.stringify(shortenText(cell)).replace(/[\u2028\u2029]/g, " ");
}

/** Names of columns for a sentence, separated by commas: on one line, at most twelve, and each cut short. */
export function formatColumnNames(names: readonly string[]): string {
  const shownNames = names.length > 12 ? [...names.slice(0, 11), "...", ...names.slice(-1)] : names;
  return shownNames.map((name) => shortenText(name).replace(/\s+/g, " ")).join(", ");
}

function shortenText(text: string): string {
  return text.length > 40 ? `${text.slice(0, 40)}...` : text;
}

/**
 * Matches what programs print before a list: `array(`, `array('f', `, `<tf.Tensor: shape=(6,), numpy=array(`,
 * `Float32Array(6) `, `ARRAY`. Behind the list they print options, which end with a closing bracket, or a cast of SQL.
 */
const BEFORE_LIST = /^(?:<?[A-Za-z_][\w.]*(?:: [^[]{0,80})?\(\s*(?:'\w'\s*,\s*)?|Float\d+(?:Array\(\d+\) )?|ARRAY|'?)$/;
const AFTER_LIST = /^(?:\s*(?:,[^[]{0,200})?\)>?|'?(?:::[\w.()]+)?)$/;
/** Matches a number inside a call, such as `np.float32(0.5)`. The limit keeps the search fast in long texts. */
const NUMBER_IN_CALL = /\b[A-Za-z_][\w.]{0,60}\(([^()]*)\)/g;
/** Maximum number of nested brackets around a vector: some programs return a list of lists even for one text. */
const MAX_BRACKET_DEPTH = 3;
const PAIRS: Readonly<Record<string, string>> = { "[": "]", "{": "}", "(": ")" };

/** The text inside quotation marks, calls and brackets. `isBracketed` is true if there were brackets. */
function stripWrappers(text: string) {
  let listText = text.trim();
  if (/^"[[{(].*[\]})]"$/s.test(listText)) listText = listText.slice(1, -1).replaceAll('\\"', '"');
  const [start, end] = [listText.indexOf("["), listText.lastIndexOf("]") + 1];
  const isWrapped = start >= 0 && BEFORE_LIST.test(listText.slice(0, start)) && AFTER_LIST.test(listText.slice(end));
  if (isWrapped) listText = listText.slice(start, end);
  // R writes a list as c(0.5, 1), and a call may hold a tuple.
  else listText = listText.replace(/^c(?=\()|^[A-Za-z_][\w.]{0,60}(?=\(\()/, "");
  if (listText.includes("(")) listText = listText.replace(NUMBER_IN_CALL, "$1");
  let depth = 0;
  while (depth < MAX_BRACKET_DEPTH && listText.length > 1 && PAIRS[listText.charAt(0)] === listText.at(-1)) {
    listText = listText.slice(1, -1).trim();
    depth += 1;
  }
  return { inside: listText, isBracketed: depth > 0 };
}

/** The elements of a list; undefined if different separators are mixed. */
function splitList(listText: string): readonly string[] | undefined {
  if (listText === "") return [];
  const separator = [";", "|", ","].find((candidate) => listText.includes(candidate));
  if (separator === undefined) return listText.split(/\s+/);
  // "0,5 0,25" could be two numbers with decimal commas, or four numbers.
  if (/[\d.]\s+[-+.\d]/.test(listText)) return undefined;
  const parts = listText.split(separator).map((part) => part.trim());
  if (parts.length > 1 && parts.at(-1) === "") parts.pop();
  return parts;
}

/** The numbers of an object with the keys 0, 1, 2..., as JavaScript writes a Float32Array. */
function keyedNumbers(parts: readonly string[]): readonly string[] | undefined {
  const numbers = new Array<string>(parts.length).fill("");
  for (const part of parts) {
    const [, key, value] = /^["']?(\d+)["']?\s*:\s*(\S+)$/.exec(part) ?? [];
    if (key === undefined || value === undefined || numbers[Number(key)] !== "") return undefined;
    numbers[Number(key)] = value;
  }
  return numbers;
}

/** Matches the beginning of a list of numbers without its closing bracket. */
const TRUNCATED_LIST = /^\s*"?\[\s*[-+]?[\d.]+(?:e[-+]?\d+)?[\s,;][^\]]*$/i;

/** The numbers of a vector in a text, or the reason why the text has no vector. */
export function parseNumberList(text: string): readonly number[] | string {
  const { inside, isBracketed } = stripWrappers(text);
  const notListMessage = `${quoteCell(text)} is not a list of numbers`;
  if (!isBracketed && !/^[-+.\d]/.test(inside)) {
    if (!TRUNCATED_LIST.test(text)) return notListMessage;
    return `the list in ${quoteCell(text)} has no closing bracket: Excel truncates cells after 32,767 characters`;
  }
  if (inside.includes("...")) {
    return `the list was shortened to "..." by the program that wrote it, so numbers are missing. Export the full array, for example with numpy.save`;
  }
  const parts = splitList(inside);
  if (parts === undefined) return `${quoteCell(text)} mixes different separators between its numbers`;
  const numberTexts = parts[0]?.includes(":") === true ? keyedNumbers(parts) : parts;
  if (numberTexts === undefined) return notListMessage;
  const values: number[] = [];
  for (const part of numberTexts) {
    const value =
      parseCellNumber(part) ?? (isMissing(part) ? Number.NaN : parseCellNumber(part.replace(/^(["'])(.*)\1$/, "$2")));
    if (value === undefined || part === "") return isBracketed ? `${quoteCell(part)} is not a number` : notListMessage;
    values.push(value);
  }
  return values;
}

/** The notation of a vector in a text: "list" with brackets, "bare" without them; undefined if there is no vector. */
export function detectListKind(text: string): "list" | "bare" | undefined {
  const { inside, isBracketed } = stripWrappers(text);
  if (!/^(?:["']?[-+.\d]|nan|null|none|$)/i.test(inside)) return TRUNCATED_LIST.test(text) ? "list" : undefined;
  // A call of one number, such as f(3), is a text.
  if (!isBracketed && !/^\s*[-+.\d]/.test(text)) return undefined;
  if (isBracketed && inside.includes("...")) return "list";
  const list = parseNumberList(text);
  // Accountants write -0.75 as "(0.75)".
  if (typeof list === "string" || (list.length < 2 && !text.includes("["))) return undefined;
  return isBracketed ? "list" : "bare";
}
