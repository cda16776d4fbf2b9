/** The verdict of the linearizability checker as a sentence for people. */
import type { HistoryOperation, RegisterValue } from "../../model/verdict/history.ts";
import type { HistoryVerdict } from "../../model/verdict/wingGongLowe.ts";
import { brief } from "./brief.ts";
import type { HistoryFile } from "./historyFile.ts";

const NAMED = 5;

function nameOf(value: RegisterValue | undefined): string {
  return brief(value ?? "nothing");
}

function whatItDid({ kind, id, value, expected }: HistoryOperation): string {
  if (kind === "get") return `read ${nameOf(value)} from ${brief(id)}`;
  return kind === "cas" ? `found ${nameOf(expected)} in ${brief(id)} and set ${nameOf(value)}` : `wrote ${brief(id)}`;
}

/** A hint for a read that would be right if the register had begun with another value; empty for other operations. */
function howElse({ kind, id, value, expected }: HistoryOperation, { isFromBefore }: HistoryFile): string {
  const found = kind === "get" ? value : expected;
  if (found === undefined || !isFromBefore(id, found)) return "";
  return ` Nobody wrote ${nameOf(found)}: if it was there in the beginning, say so with --initial.`;
}

function whatWasThere(held: readonly RegisterValue[]): string {
  if (held.length === 0) return "";
  const more = held.length > NAMED ? [`${held.length - NAMED} other values`] : [];
  return ` It could then hold ${[...held.slice(0, NAMED).map(nameOf), ...more].join(" or ")}.`;
}

/** The line for a history that any order explains, since no operation in it has an answer; undefined for others. */
export function unansweredLine({ operations }: HistoryFile): string | undefined {
  if (operations.some(({ endedAt }) => Number.isFinite(endedAt))) return undefined;
  return "Unknown: nothing was answered. Every operation failed or has an unknown outcome, so there is nothing to judge.";
}

/** The verdict in one line. If it is unknown, `timeIsUp` tells that time was the reason, and not memory. */
export function verdictLine(verdict: HistoryVerdict, history: HistoryFile, timeIsUp: boolean): string {
  const { operations, lineOf } = history;
  if (verdict.linearizable === true) {
    return `Linearizable: one order explains the answers of all ${operations.length} operations.`;
  }
  if (verdict.linearizable === undefined) {
    const why = timeIsUp
      ? "the time is over, and --seconds gives more"
      : "too many of them overlap, and a history of fewer operations on each register may do";
    return `Unknown: no order was found yet for the operations on ${brief(verdict.key)}: ${why}.`;
  }
  const { answer, held } = verdict;
  const did = `process ${brief(answer.process)} ${whatItDid(answer)}, and no order of the operations explains that.`;
  return `Not linearizable. Line ${lineOf(answer)}: ${did}${whatWasThere(held)}${howElse(answer, history)}`;
}
