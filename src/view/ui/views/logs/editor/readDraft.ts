/** Turns the editor's text into initial logs, or finds the field that is wrong. */

import { replicaId } from "../../../../../base/ids.ts";
import {
  type InitialLog,
  MAX_INITIAL_ENTRIES,
  MAX_INITIAL_TERM,
} from "../../../../../model/protocol/initialLogs/initialLogs.ts";
import {
  findInitialLogProblem,
  type InitialLogProblem,
} from "../../../../../model/protocol/initialLogs/logProblems.ts";
import type { DraftRow, LogDraft } from "../../../../storage/typedLogs.ts";
import { isWholeNumber, parseLogLine } from "./logText.ts";

export const OPTIONAL_FIELDS = ["currentTerm", "votedFor", "commitIndex"] as const;

export interface DraftReading {
  /** A log ends before its first word that is not a term. */
  readonly logs: readonly InitialLog[];
  /** The number of entries that are put in front of every row. */
  readonly padding: number;
  readonly firstIndexProblem: string | undefined;
  readonly problem: InitialLogProblem | undefined;
}

function isTerm(word: string): boolean {
  return isWholeNumber(word) && Number(word) >= 1 && Number(word) <= MAX_INITIAL_TERM;
}

function readTerms({ terms }: DraftRow): readonly number[] {
  const { words } = parseLogLine(terms);
  const end = words.findIndex((word) => !isTerm(word));
  return words.slice(0, end < 0 ? undefined : end).map(Number);
}

/** Input that is malformed or too large, which the model's check does not expect. */
function findTypingProblem(row: DraftRow, slot: number, padding: number): InitialLogProblem | undefined {
  const count = readTerms(row).length;
  if (padding + count > MAX_INITIAL_ENTRIES) {
    const message = `This log ends at index ${padding + count}, but the limit is ${MAX_INITIAL_ENTRIES}.`;
    return { slot, field: "terms", index: MAX_INITIAL_ENTRIES + 1, message };
  }
  const word = parseLogLine(row.terms).words[count];
  if (word !== undefined) {
    const message = `“${word.slice(0, 12)}” is not a term. Type numbers from 1 to ${MAX_INITIAL_TERM}, with spaces between them.`;
    return { slot, field: "terms", index: padding + count + 1, message };
  }
  const field = OPTIONAL_FIELDS.find((name) => !/^0?$/.test(row[name].trim()) && !isTerm(row[name].trim()));
  const limit = field === "commitIndex" ? MAX_INITIAL_ENTRIES : MAX_INITIAL_TERM;
  return field && { slot, field, message: `Type a number from 0 to ${limit}, or leave the field empty.` };
}

export function readDraft({ rows, firstIndex }: LogDraft): DraftReading {
  const first = Number(firstIndex.trim() || 1);
  const isFirstValid = Number.isInteger(first) && first >= 1 && first <= MAX_INITIAL_ENTRIES;
  const padding = isFirstValid ? first - 1 : 0;
  // Entries of the lowest term that all replicas share change neither a vote nor a conflict.
  const firstTerms = rows.flatMap((row) => readTerms(row).slice(0, 1));
  const paddingTerm = firstTerms.length === 0 ? 1 : Math.min(...firstTerms);
  const logs = rows.map((row): InitialLog => {
    const [currentTerm, vote, commitIndex] = OPTIONAL_FIELDS.map((name) => row[name].trim());
    return {
      terms: [...Array.from({ length: padding }, () => paddingTerm), ...readTerms(row)],
      ...(currentTerm && { currentTerm: Number(currentTerm) }),
      ...(vote && { votedFor: replicaId(Number(vote)) }),
      ...(commitIndex && { commitIndex: Number(commitIndex) }),
    };
  });
  return {
    logs,
    padding,
    firstIndexProblem: isFirstValid ? undefined : `The first index must be from 1 to ${MAX_INITIAL_ENTRIES}.`,
    problem:
      rows.map((row, slot) => findTypingProblem(row, slot, padding)).find(Boolean) ?? findInitialLogProblem(logs),
  };
}
