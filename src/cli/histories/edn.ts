/**
 * Parses the EDN (github.com/edn-format/edn) in Jepsen histories. JSON is parsed as a dialect of EDN, so that its
 * values also get line numbers and its large integers keep every digit.
 */
import { abbreviateText } from "./abbreviate.ts";
import { HistoryParseError } from "./lines.ts";

/** A value, with its line in the text. */
export type Edn = Content & {
  readonly line: number;
  /** The tag that stands before the value, such as `#jepsen.history.Op`. */
  readonly tag?: string;
};

type Content =
  /** A value without parts. A set counts as an atom too, since no caller needs its elements. */
  | { readonly kind: "atom"; readonly text: string }
  /** A list or a vector. A list and a vector are equal if they have equal items in the same order. */
  | { readonly kind: "list"; readonly items: readonly Edn[] }
  /** A map, indexed by the canonical text of each key. */
  | { readonly kind: "map"; readonly entries: ReadonlyMap<string, Edn> };

const MAX_DEPTH = 100;
/** Bounds memory use, since an operation is parsed as a whole. */
const MAX_VALUES_PER_OPERATION = 2_000_000;

const LIST_BEGINS = /[\s,]*[[(]/y;
const INTEGER_PATTERN = /^[+-]?\d+N?$/;
const FLOATING_POINT = /^[+-]?\d+(\.\d+)?([eE][+-]?\d+)?$/;

const CLOSING_BRACKETS: ReadonlyMap<string, string> = new Map([
  ["(", ")"],
  ["[", "]"],
  ["{", "}"],
  ["#{", "}"],
]);

function isTag(token: string): boolean {
  return token.startsWith("#") && !token.startsWith("##") && token !== "#_" && token !== "#{";
}

/** Returns an atom's canonical text, since numbers can be written in several ways. */
function atomText(token: string): string {
  if (INTEGER_PATTERN.test(token)) {
    const digits = token.replace(/^\+|N$/g, "").replace(/^(-?)0+(?=\d)/, "$1");
    return digits === "-0" ? "0" : digits;
  }
  if (!FLOATING_POINT.test(token)) return token;
  const text = String(Number(token));
  // The dot stays, because 1.0 does not equal 1 in EDN.
  return /^-?\d+$/.test(text) ? `${text}.0` : text;
}

/** Returns a JSON atom's canonical text, normalising numbers and escapes, or undefined if it is invalid. */
function jsonAtomText(token: string): string | undefined {
  if (/^-?\d+$/.test(token)) return atomText(token);
  try {
    const value: unknown = JSON.parse(token);
    return typeof value === "number" ? String(value) : JSON.stringify(value);
  } catch {
    return undefined;
  }
}

/** The differences between EDN and JSON. */
export interface Notation {
  readonly name: string;
  readonly space: RegExp;
  /** Matches any token except a string, which may be too long for a regular expression. */
  readonly token: RegExp;
  /** Returns an atom's canonical text, or undefined if the token is invalid. */
  readonly atomText: (token: string) => string | undefined;
  /** The null literal. */
  readonly nullLiteral: string;
  /** Spells a Jepsen keyword, such as `invoke`, in this notation. */
  readonly spell: (word: string) => string;
}

export const EDN: Notation = {
  name: "EDN",
  space: /[\s,]+|;[^\n]*/y,
  token: /#_|#\{|[()[\]{}]|\\[^\s]\w*|[^\s,()[\]{}";\\]+/y,
  atomText,
  nullLiteral: "nil",
  spell: (word) => `:${word}`,
};

export const JSON_NOTATION: Notation = {
  name: "JSON",
  space: /[\s,:]+|\/\/[^\n]*/y,
  token: /[[\]{}]|[\w.+-]+/y,
  atomText: jsonAtomText,
  nullLiteral: "null",
  spell: (word) => `"${word}"`,
};

class Reader {
  readonly #text: string;
  readonly #notation: Notation;
  #position = 0;
  #line = 1;
  /** Number of values in the operation that is being read. */
  #count = 0;

  constructor(text: string, notation: Notation) {
    this.#text = text;
    this.#notation = notation;
  }

  /** All values, one after the other. If a single list contains them all, its items are returned. */
  *values(): Generator<Edn, void> {
    let closingBracket: string | undefined;
    for (;;) {
      const token = this.#nextToken();
      if (token === undefined) {
        if (closingBracket === undefined) return;
        throw this.#fail(`unexpected end of file: missing ${closingBracket}`);
      }
      if (token === closingBracket) closingBracket = undefined;
      else if (closingBracket === undefined && (token === "[" || token === "("))
        closingBracket = CLOSING_BRACKETS.get(token);
      else if (closingBracket !== undefined || !isTag(token) || !this.#isBefore(LIST_BEGINS)) {
        this.#count = 0;
        const value = this.#valueOf(token, 0);
        if (value !== undefined) yield value;
      }
    }
  }

  /** Reads up to `limit` values and ignores the rest of the text. A list counts as one value. */
  first(limit: number): readonly Edn[] {
    const values: Edn[] = [];
    while (values.length < limit) {
      const token = this.#nextToken();
      if (token === undefined) break;
      const value = this.#valueOf(token, 0);
      if (value !== undefined) values.push(value);
    }
    return values;
  }

  #fail(message: string): HistoryParseError {
    return new HistoryParseError(this.#line, message);
  }

  #match(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#position;
    const match = pattern.exec(this.#text)?.[0];
    if (match === undefined) return undefined;
    this.#position += match.length;
    return match;
  }

  #isBefore(pattern: RegExp): boolean {
    pattern.lastIndex = this.#position;
    return pattern.test(this.#text);
  }

  /** Reads the string at the current position. Returns undefined if it is unterminated. */
  #matchText(): string | undefined {
    const start = this.#position;
    for (let index = start + 1; index < this.#text.length; index += 1) {
      const character = this.#text[index];
      if (character === "\\") index += 1;
      if (character !== '"') continue;
      this.#position = index + 1;
      return this.#text.slice(start, index + 1);
    }
    return undefined;
  }

  #countLines(skippedText: string): void {
    for (let index = skippedText.indexOf("\n"); index >= 0; index = skippedText.indexOf("\n", index + 1))
      this.#line += 1;
  }

  /** The next token; undefined at the end of the text. */
  #nextToken(): string | undefined {
    const { name, space, token: pattern } = this.#notation;
    for (let skippedText = this.#match(space); skippedText !== undefined; skippedText = this.#match(space))
      this.#countLines(skippedText);
    if (this.#position === this.#text.length) return undefined;
    const isText = this.#text[this.#position] === '"';
    const token = isText ? this.#matchText() : this.#match(pattern);
    if (token !== undefined) return token;
    throw this.#fail(isText ? "unterminated string" : `unexpected character ${this.#text[this.#position]} in ${name}`);
  }

  #readUntil(closingBracket: string, depth: number): readonly Edn[] {
    if (depth > MAX_DEPTH) throw this.#fail(`values are nested more than ${MAX_DEPTH} levels deep`);
    const items: Edn[] = [];
    for (;;) {
      const token = this.#nextToken();
      if (token === closingBracket) return items;
      if (token === undefined) throw this.#fail(`unexpected end of file: missing ${closingBracket}`);
      const value = this.#valueOf(token, depth);
      if (value !== undefined) items.push(value);
    }
  }

  /** The value that begins with `token`; undefined for a value that EDN says to ignore. */
  #valueOf(token: string, depth: number): Edn | undefined {
    const line = this.#line;
    this.#count += 1;
    if (this.#count > MAX_VALUES_PER_OPERATION)
      throw this.#fail(`one operation contains more than ${MAX_VALUES_PER_OPERATION} values`);
    const closingBracket = CLOSING_BRACKETS.get(token);
    if (closingBracket !== undefined) {
      const items = this.#readUntil(closingBracket, depth + 1);
      if (token === "{") return { kind: "map", entries: this.#entriesOf(items), line };
      if (token === "#{") return { kind: "atom", text: this.#setText(items), line };
      return { kind: "list", items, line };
    }
    if (/^[)\]}]$/.test(token)) throw this.#fail(`unmatched ${token}`);
    if (token === "#_") {
      this.#readAfter(token, depth + 1);
      return undefined;
    }
    if (isTag(token)) return { ...this.#readAfter(token, depth + 1), tag: token };
    this.#countLines(token);
    const text = this.#notation.atomText(token);
    if (text === undefined)
      throw new HistoryParseError(line, `${abbreviateText(token)} is not a valid ${this.#notation.name} value`);
    return { kind: "atom", text, line };
  }

  /** The value that follows `prefix`, such as a tag. */
  #readAfter(prefix: string, depth: number): Edn {
    if (depth > MAX_DEPTH) throw this.#fail(`values are nested more than ${MAX_DEPTH} levels deep`);
    for (let token = this.#nextToken(); token !== undefined; token = this.#nextToken()) {
      const value = this.#valueOf(token, depth);
      if (value !== undefined) return value;
    }
    throw this.#fail(`unexpected end of file after ${abbreviateText(prefix)}`);
  }

  #setText(items: readonly Edn[]): string {
    const texts = new Set<string>();
    for (const item of items) {
      const text = formatEdn(item);
      if (texts.has(text)) throw new HistoryParseError(item.line, `duplicate set element ${abbreviateText(text)}`);
      texts.add(text);
    }
    return `#{${[...texts].sort().join(" ")}}`;
  }

  #entriesOf(items: readonly Edn[]): ReadonlyMap<string, Edn> {
    if (items.length % 2 !== 0) throw this.#fail("a map has a key without a value");
    const entries = new Map<string, Edn>();
    for (let index = 0; index + 1 < items.length; index += 2) {
      const key = items[index];
      const value = items[index + 1];
      if (key === undefined || value === undefined) continue;
      const text = formatEdn(key);
      if (entries.has(text)) throw new HistoryParseError(key.line, `duplicate map key ${abbreviateText(text)}`);
      entries.set(text, value);
    }
    return entries;
  }
}

function contentText(value: Content): string {
  if (value.kind === "atom") return value.text;
  if (value.kind === "list") return `[${value.items.map(formatEdn).join(" ")}]`;
  const entries = [...value.entries].map(([key, innerValue]) => `${key} ${formatEdn(innerValue)}`);
  return `{${entries.sort().join(", ")}}`;
}

/** Formats canonical EDN. Sets and maps are sorted, so equal values produce equal strings. */
export function formatEdn(value: Edn): string {
  return value.tag === undefined ? contentText(value) : `${value.tag} ${contentText(value)}`;
}

/** Lazily yields the top-level values, unwrapping an outer list. Throws a {@link HistoryParseError}. */
export function readEdn(text: string, notation: Notation): Iterable<Edn> {
  return new Reader(text, notation).values();
}

/** Parses up to `limit` values from the start of `text`. Returns undefined on a syntax error. */
export function parseLeadingValues(text: string, notation: Notation, limit: number): readonly Edn[] | undefined {
  try {
    return new Reader(text, notation).first(limit);
  } catch (error) {
    if (error instanceof HistoryParseError) return undefined;
    throw error;
  }
}
