/**
 * Reads EDN (github.com/edn-format/edn) as histories of Jepsen use it. Equal values have equal texts (`ednText`). JSON
 * is read as a dialect of it, so that its values have lines too, and its whole numbers keep every digit.
 */
import { brief } from "./brief.ts";
import { WrongLine } from "./lines.ts";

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
  /** A map, with its entries by the texts of their keys. */
  | { readonly kind: "map"; readonly entries: ReadonlyMap<string, Edn> };

/** Largest depth of nested values; no history has more. */
const DEEPEST = 100;
/** Largest number of values in one operation, which are all in memory at once. */
const MOST_VALUES = 2_000_000;

const LIST_BEGINS = /[\s,]*[[(]/y;
const WHOLE_NUMBER = /^[+-]?\d+N?$/;
const FLOATING_POINT = /^[+-]?\d+(\.\d+)?([eE][+-]?\d+)?$/;

const CLOSING: ReadonlyMap<string, string> = new Map([
  ["(", ")"],
  ["[", "]"],
  ["{", "}"],
  ["#{", "}"],
]);

function isTag(token: string): boolean {
  return token.startsWith("#") && !token.startsWith("##") && token !== "#_" && token !== "#{";
}

/** The text of an atom in a single form. Numbers, for example, can be written in several ways. */
function atomText(token: string): string {
  if (WHOLE_NUMBER.test(token)) {
    const digits = token.replace(/^\+|N$/g, "").replace(/^(-?)0+(?=\d)/, "$1");
    return digits === "-0" ? "0" : digits;
  }
  if (!FLOATING_POINT.test(token)) return token;
  const text = String(Number(token));
  // The dot stays, because 1.0 does not equal 1 in EDN.
  return /^-?\d+$/.test(text) ? `${text}.0` : text;
}

/**
 * The text of an atom of JSON in a single form; undefined for other words. JSON has one kind of number, and several ways
 * to write a letter.
 */
function jsonAtomText(token: string): string | undefined {
  if (/^-?\d+$/.test(token)) return atomText(token);
  try {
    const value: unknown = JSON.parse(token);
    return typeof value === "number" ? String(value) : JSON.stringify(value);
  } catch {
    return undefined;
  }
}

/** All in which EDN and JSON differ. */
export interface Notation {
  readonly name: string;
  readonly space: RegExp;
  /** Matches every token except a text in quotes, which may be too long for a regular expression. */
  readonly token: RegExp;
  /** The text of an atom in a single form; undefined if the token is none. */
  readonly atomText: (token: string) => string | undefined;
  /** The text of the value that stands for no value. */
  readonly nothing: string;
  /** One of Jepsen's words, such as `invoke`, as a file has it. */
  readonly spell: (word: string) => string;
}

export const EDN: Notation = {
  name: "EDN",
  space: /[\s,]+|;[^\n]*/y,
  token: /#_|#\{|[()[\]{}]|\\[^\s]\w*|[^\s,()[\]{}";\\]+/y,
  atomText,
  nothing: "nil",
  spell: (word) => `:${word}`,
};

export const JSON_NOTATION: Notation = {
  name: "JSON",
  space: /[\s,:]+|\/\/[^\n]*/y,
  token: /[[\]{}]|[\w.+-]+/y,
  atomText: jsonAtomText,
  nothing: "null",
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
    let closing: string | undefined;
    for (;;) {
      const token = this.#next();
      if (token === undefined) {
        if (closing === undefined) return;
        throw this.#fail(`the file ends before a ${closing}`);
      }
      if (token === closing) closing = undefined;
      else if (closing === undefined && (token === "[" || token === "(")) closing = CLOSING.get(token);
      else if (closing !== undefined || !isTag(token) || !this.#isBefore(LIST_BEGINS)) {
        this.#count = 0;
        const value = this.#valueOf(token, 0);
        if (value !== undefined) yield value;
      }
    }
  }

  /** The first values, at `most` so many. A list is one value, and the text after them may be anything. */
  first(most: number): readonly Edn[] {
    const values: Edn[] = [];
    while (values.length < most) {
      const token = this.#next();
      if (token === undefined) break;
      const value = this.#valueOf(token, 0);
      if (value !== undefined) values.push(value);
    }
    return values;
  }

  #fail(message: string): WrongLine {
    return new WrongLine(this.#line, message);
  }

  #match(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#position;
    const found = pattern.exec(this.#text)?.[0];
    if (found === undefined) return undefined;
    this.#position += found.length;
    return found;
  }

  #isBefore(pattern: RegExp): boolean {
    pattern.lastIndex = this.#position;
    return pattern.test(this.#text);
  }

  /** The text in quotes that begins at the present position; undefined if it has no end. */
  #matchText(): string | undefined {
    const start = this.#position;
    for (let at = start + 1; at < this.#text.length; at += 1) {
      const letter = this.#text[at];
      if (letter === "\\") at += 1;
      if (letter !== '"') continue;
      this.#position = at + 1;
      return this.#text.slice(start, at + 1);
    }
    return undefined;
  }

  #countLines(passed: string): void {
    for (let at = passed.indexOf("\n"); at >= 0; at = passed.indexOf("\n", at + 1)) this.#line += 1;
  }

  /** The next token; undefined at the end of the text. */
  #next(): string | undefined {
    const { name, space, token: pattern } = this.#notation;
    for (let passed = this.#match(space); passed !== undefined; passed = this.#match(space)) this.#countLines(passed);
    if (this.#position === this.#text.length) return undefined;
    const isText = this.#text[this.#position] === '"';
    const token = isText ? this.#matchText() : this.#match(pattern);
    if (token !== undefined) return token;
    throw this.#fail(isText ? "a text has no end" : `${this.#text[this.#position]} cannot stand here in ${name}`);
  }

  #readUntil(closing: string, depth: number): readonly Edn[] {
    if (depth > DEEPEST) throw this.#fail(`there are more than ${DEEPEST} values inside each other`);
    const items: Edn[] = [];
    for (;;) {
      const token = this.#next();
      if (token === closing) return items;
      if (token === undefined) throw this.#fail(`the file ends before a ${closing}`);
      const value = this.#valueOf(token, depth);
      if (value !== undefined) items.push(value);
    }
  }

  /** The value that begins with `token`; undefined for a value that EDN says to ignore. */
  #valueOf(token: string, depth: number): Edn | undefined {
    const line = this.#line;
    this.#count += 1;
    if (this.#count > MOST_VALUES) throw this.#fail(`there are more than ${MOST_VALUES} values in one operation`);
    const closing = CLOSING.get(token);
    if (closing !== undefined) {
      const items = this.#readUntil(closing, depth + 1);
      if (token === "{") return { kind: "map", entries: this.#entriesOf(items), line };
      if (token === "#{") return { kind: "atom", text: this.#setText(items), line };
      return { kind: "list", items, line };
    }
    if (/^[)\]}]$/.test(token)) throw this.#fail(`a ${token} closes nothing`);
    if (token === "#_") {
      this.#readAfter(token, depth + 1);
      return undefined;
    }
    if (isTag(token)) return { ...this.#readAfter(token, depth + 1), tag: token };
    this.#countLines(token);
    const text = this.#notation.atomText(token);
    if (text === undefined) throw new WrongLine(line, `${brief(token)} is no value of ${this.#notation.name}`);
    return { kind: "atom", text, line };
  }

  /** The value that follows the prefix `before`, such as a tag. */
  #readAfter(before: string, depth: number): Edn {
    if (depth > DEEPEST) throw this.#fail(`there are more than ${DEEPEST} values inside each other`);
    for (let token = this.#next(); token !== undefined; token = this.#next()) {
      const value = this.#valueOf(token, depth);
      if (value !== undefined) return value;
    }
    throw this.#fail(`the file ends after ${brief(before)}`);
  }

  #setText(items: readonly Edn[]): string {
    const texts = new Set<string>();
    for (const item of items) {
      const text = ednText(item);
      if (texts.has(text)) throw new WrongLine(item.line, `a set has ${brief(text)} twice`);
      texts.add(text);
    }
    return `#{${[...texts].sort().join(" ")}}`;
  }

  #entriesOf(items: readonly Edn[]): ReadonlyMap<string, Edn> {
    if (items.length % 2 !== 0) throw this.#fail("a map has a key without a value");
    const entries = new Map<string, Edn>();
    for (let at = 0; at + 1 < items.length; at += 2) {
      const key = items[at];
      const value = items[at + 1];
      if (key === undefined || value === undefined) continue;
      const text = ednText(key);
      if (entries.has(text)) throw new WrongLine(key.line, `a map has the key ${brief(text)} twice`);
      entries.set(text, value);
    }
    return entries;
  }
}

function contentText(value: Content): string {
  if (value.kind === "atom") return value.text;
  if (value.kind === "list") return `[${value.items.map(ednText).join(" ")}]`;
  const entries = [...value.entries].map(([key, inner]) => `${key} ${ednText(inner)}`);
  return `{${entries.sort().join(", ")}}`;
}

/** The text of `value` in EDN. Equal values have equal texts: the entries of sets and maps are sorted. */
export function ednText(value: Edn): string {
  return value.tag === undefined ? contentText(value) : `${value.tag} ${contentText(value)}`;
}

/** The values in a text, or in a list that has them all, read one by one to save memory. Throws a {@link WrongLine}. */
export function readEdn(text: string, notation: Notation): Iterable<Edn> {
  return new Reader(text, notation).values();
}

/** The first values in a part of a line, at `most` so many; undefined if they cannot be read. */
export function valuesIn(text: string, notation: Notation, most: number): readonly Edn[] | undefined {
  try {
    return new Reader(text, notation).first(most);
  } catch (error) {
    if (error instanceof WrongLine) return undefined;
    throw error;
  }
}
