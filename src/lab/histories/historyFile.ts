/** Reads a history in our own words or in Jepsen's. The content of the file tells which, and in which notation. */
import { type HistoryOperation, operationsOf, type RegisterValue } from "../../model/verdict/history.ts";
import type { HistoryOptions } from "../../model/verdict/wingGongLowe.ts";
import { briefValue } from "./brief.ts";
import { EDN, ednText, JSON_NOTATION, type Notation, readEdn, valuesIn } from "./edn.ts";
import { readJepsen } from "./jepsen.ts";
import { hasOperationLines, readLog } from "./jepsenLog.ts";
import { type Lines, WrongLine } from "./lines.ts";
import { BEGINNINGS, hasOwnWords, readOwn } from "./own.ts";

/** The value of `--initial` for registers whose first values are unknown. */
export const ANY = "any";

export interface HistoryFile {
  readonly operations: readonly HistoryOperation[];
  /** The values that the registers had before the first operation, for the checker. */
  readonly beginning: Pick<HistoryOptions, "initially" | "mayBegin">;
  /** The line in which `operation` ended, counted from 1. */
  lineOf(operation: HistoryOperation): number;
  /** True if `value` is probably older than the history: no operation writes it, and it is no assumed first value. */
  isFromBefore(id: string, value: RegisterValue): boolean;
}

type HistoryResult =
  | { readonly ok: true; readonly history: HistoryFile }
  | { readonly ok: false; readonly problem: string };

/** The operations in a file, and the possible first values of a register; undefined if those are unknown. */
interface Read {
  readonly lines: Lines;
  readonly beginnings: readonly RegisterValue[] | undefined;
}

/** A way to write a history. */
interface HistoryFormat {
  /** The possible first values of a register, unless `--initial` gives one. */
  readonly usual: readonly RegisterValue[];
  /** The value of `--initial`; undefined if it is no single value. */
  heldOf(initial: string): RegisterValue | undefined;
  read(text: string, beginnings: Read["beginnings"]): Lines;
}

const OURS: HistoryFormat = {
  usual: BEGINNINGS,
  // Our values are texts, which need no quotes.
  heldOf: (initial) => (initial === "null" ? null : initial.replace(/^"(.*)"$/s, "$1")),
  read: readOwn,
};

function ofJepsen(notation: Notation, mapsIn: typeof readEdn): HistoryFormat {
  return {
    usual: [notation.nothing],
    heldOf: (initial) => {
      const [value, surplus] = valuesIn(initial, notation, 2) ?? [];
      return value === undefined || surplus !== undefined ? undefined : ednText(value);
    },
    read: (text, beginnings) => readJepsen(mapsIn(text, notation), notation, beginnings),
  };
}

/** The format of a history; undefined for a text of other words. */
function formatOf(text: string): HistoryFormat | undefined {
  const beginning = text.slice(0, 10_000).replace(/^[ \t]*(;|\/\/).*/gm, "");
  if (/^[\s[]*\{\s*"/.test(beginning)) return hasOwnWords(text) ? OURS : ofJepsen(JSON_NOTATION, readEdn);
  // A log may begin with a bracket too, but not with a map or a tag.
  if (!/^[\s[(]*(\{|#\S)/.test(beginning) && hasOperationLines(text)) return ofJepsen(EDN, readLog);
  return /^\s*\w/.test(beginning) ? undefined : ofJepsen(EDN, readEdn);
}

function linesIn(text: string, initial: string | undefined): Read | string {
  const format = formatOf(text);
  if (format === undefined) {
    return `is no history: it begins neither as EDN nor as JSON does, and has no line such as "0 :invoke :read nil"`;
  }
  const given = initial === undefined || initial === ANY ? undefined : format.heldOf(initial);
  if (initial !== undefined && initial !== ANY && given === undefined) {
    return `--initial: must be one value as in the history, or ${ANY}, not ${briefValue(initial)}`;
  }
  const beginnings = initial === ANY ? undefined : given === undefined ? format.usual : [given];
  try {
    return { lines: format.read(text, beginnings), beginnings };
  } catch (error) {
    if (error instanceof WrongLine) return `line ${error.line}: ${error.message}`;
    throw error;
  }
}

/** Returns a function that tells if some operation tried to write `value` to the register `id`. */
function writesIn(lines: Lines): (id: string, value: RegisterValue) => boolean {
  const begun = lines.filter(({ event: { type, f } }) => type === "invoke" && (f === "put" || f === "cas"));
  // Only the needed fields are kept, since the lines themselves take more memory.
  const all = begun.map(({ event: { id, value } }) => ({ id, value }));
  let written: Map<string, Set<RegisterValue>> | undefined;
  return (id, value) => {
    if (written === undefined) {
      written = new Map();
      for (const write of all) written.set(write.id, (written.get(write.id) ?? new Set()).add(write.value));
    }
    return written.get(id)?.has(value) ?? false;
  };
}

/** Reads a history. `initial` is the registers' first value if it is unusual, and {@link ANY} if it is unknown. */
export function readHistory(text: string, initial?: string): HistoryResult {
  const read = linesIn(text, initial);
  if (typeof read === "string") return { ok: false, problem: read };
  const { lines, beginnings } = read;
  if (lines.length === 0) return { ok: false, problem: "has no operation of a register" };
  const operations = operationsOf(lines.map(({ event }) => event));
  const numbers = lines.map(({ line }) => line);
  const lineAt = (event: number | undefined) => numbers[event ?? 0] ?? 0;
  if ("message" in operations) {
    return { ok: false, problem: `line ${lineAt(operations.event)}: ${operations.message}` };
  }
  const writes = writesIn(lines);
  const mayBegin = (id: string, value: RegisterValue) => beginnings?.includes(value) ?? !writes(id, value);
  const [only, other] = beginnings ?? [];
  return {
    ok: true,
    history: {
      operations,
      beginning: other === undefined ? { initially: () => only, mayBegin } : { mayBegin },
      lineOf: ({ event }) => lineAt(event),
      isFromBefore: (id, value) => initial === undefined && !mayBegin(id, value) && !writes(id, value),
    },
  };
}
