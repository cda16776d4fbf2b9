/** Formats the linearizability checker's verdict for the terminal. */

import type { HistoryVerdict } from "../../model/checkers/offlineLinearizability.ts";
import type { HistoryOperation, RegisterValue } from "../../model/checkers/operationHistory.ts";
import { abbreviateText } from "./abbreviate.ts";
import type { HistoryFile } from "./historyFile.ts";

const MAX_LISTED_VALUES = 5;

function formatValue(value: RegisterValue | undefined): string {
  return abbreviateText(value ?? "nothing");
}

function describeOperation({ kind, id, value, expected }: HistoryOperation): string {
  if (kind === "get") return `read ${formatValue(value)} from ${abbreviateText(id)}`;
  return kind === "cas"
    ? `found ${formatValue(expected)} in ${abbreviateText(id)} and set ${formatValue(value)}`
    : `wrote ${abbreviateText(id)}`;
}

/** A hint for a read that would be right if the register had begun with another value; empty for other operations. */
function suggestInitialValue(
  { kind, id, value, expected }: HistoryOperation,
  { predatesHistory }: HistoryFile,
): string {
  const observedValue = kind === "get" ? value : expected;
  if (observedValue === undefined || !predatesHistory(id, observedValue)) return "";
  return ` No operation wrote ${formatValue(observedValue)}. If it is the initial value, pass it with --initial.`;
}

function describePossibleValues(values: readonly RegisterValue[]): string {
  if (values.length === 0) return "";
  const overflowNote = values.length > MAX_LISTED_VALUES ? [`${values.length - MAX_LISTED_VALUES} other values`] : [];
  return ` At that point the register could hold ${[...values.slice(0, MAX_LISTED_VALUES).map(formatValue), ...overflowNote].join(" or ")}.`;
}

/** Returns a message if no operation succeeded, which would make the check pass trivially. */
export function describeUncheckableHistory({ operations }: HistoryFile): string | undefined {
  if (operations.some(({ endedAt }) => Number.isFinite(endedAt))) return undefined;
  return "Unknown: nothing was answered. Every operation failed or has an unknown outcome, so there is nothing to check.";
}

/** For an unknown verdict, `timeIsUp` says whether the checker ran out of time rather than memory. */
export function formatHistoryVerdict(verdict: HistoryVerdict, history: HistoryFile, timeIsUp: boolean): string {
  const { operations, lineOf } = history;
  if (verdict.linearizable === true) {
    return `Linearizable: a valid ordering exists for ${operations.length === 1 ? "the only operation" : `all ${operations.length} operations`}.`;
  }
  if (verdict.linearizable === undefined) {
    const reason = timeIsUp
      ? "the time limit was reached. Raise it with --seconds"
      : "too many operations overlap. Try a history with fewer operations per register";
    return `Unknown: the check of ${abbreviateText(verdict.key)} did not finish because ${reason}.`;
  }
  const { answer, possibleValues } = verdict;
  const did = `process ${abbreviateText(answer.process)} ${describeOperation(answer)}, and no ordering of the operations allows that result.`;
  return `Not linearizable. Line ${lineOf(answer)}: ${did}${describePossibleValues(possibleValues)}${suggestInitialValue(answer, history)}`;
}
