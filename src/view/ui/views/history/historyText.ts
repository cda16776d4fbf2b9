/** The labels and sentences of the history diagram. */

import { deepEqual } from "../../../../base/equality.ts";
import { formatClock, formatDuration } from "../../../../base/formatTime.ts";
import {
  type ItemCopy,
  type ItemHistory,
  type ItemOperation,
  MAX_RECORDED_OPERATIONS,
  type WriteRetry,
} from "../../../../model/protocol/guarantees/itemHistory.ts";
import type { ItemPayload } from "../../../../model/protocol/item.ts";
import { OUTCOME_WORDS } from "../../../../model/protocol/requests/outcomes.ts";
import { getSlowDuration } from "../../../layout/guarantees/historyBars.ts";
import { type HistoryDot, isUnexplained, type SequenceStep } from "../../../layout/guarantees/historyDots.ts";
import { displayName } from "../../../names/shownNames.ts";
import { formatProductValue } from "../../../narration/search/productNotes.ts";
import { formatList } from "../../../store/format.ts";

function formatContent(payload: ItemPayload | undefined): string {
  return payload === undefined ? "nothing" : formatProductValue(payload);
}

/** Names a value by its price. Versions that the price does not tell apart are numbered. */
export function formatValue({ values }: ItemHistory, value: number): string {
  const content = formatContent(values[value]);
  const version = values.slice(0, value + 1).filter((payload) => formatContent(payload) === content).length;
  if (content === "") return `version ${version}`;
  return version === 1 ? content : `${content} v${version}`;
}

/** Names what a replica holds as the bars name the same value. */
export function formatCopy(history: ItemHistory | undefined, { payload }: ItemCopy): string {
  const value = history?.values.findIndex((candidate) => deepEqual(candidate, payload)) ?? -1;
  return history === undefined || value < 0 ? formatContent(payload) : formatValue(history, value);
}

/** The rest of a bar's label, such as " from r2, r3 in 400 ms". */
export function labelDetails(operation: ItemOperation): string {
  const { answeredBy = [], retry } = operation;
  if (retry !== undefined) return `, id ${retry.firstRequest}`;
  const duration = getSlowDuration(operation);
  const sources = answeredBy.length === 0 ? "" : ` from ${answeredBy.map(displayName).join(", ")}`;
  return duration === undefined ? sources : `${sources} in ${formatDuration(duration)}`;
}

export function labelRetry({ firstRequest, request }: WriteRetry): string {
  return `retries, ${request === firstRequest ? "same" : "new"} id ${request}`;
}

/** The label above a bar. */
export function labelOperation(history: ItemHistory, { kind, value, outcome, isLate }: ItemOperation): string {
  if (value === undefined) return outcome === "pending" ? "is reading…" : `reads, ${OUTCOME_WORDS.unanswered}`;
  if (kind === "read") return `reads ${formatValue(history, value)}`;
  const action = history.values[value] === undefined ? "deletes it" : `writes ${formatValue(history, value)}`;
  if (outcome !== "ok") return `${action}, ${OUTCOME_WORDS[outcome]}`;
  return isLate ? `${action}, ${OUTCOME_WORDS.succeededLate}` : action;
}

function nameClient(client: ItemOperation["client"]): string {
  return client === undefined ? "a given log" : displayName(client);
}

export function describeOperation(history: ItemHistory, operation: ItemOperation): string {
  const { client, startedAt, endedAt, retry } = operation;
  const retryText = retry === undefined ? "" : `; at ${formatClock(retry.at)} it ${labelRetry(retry)}`;
  const end = endedAt === undefined ? "onwards" : `to ${formatClock(endedAt)}`;
  return `${nameClient(client)} ${labelOperation(history, operation)}${labelDetails(operation)}, from ${formatClock(startedAt)} ${end}${retryText}`;
}

function nameOperation(history: ItemHistory, { client, kind, value = 0 }: ItemOperation): string {
  const isDelete = kind === "write" && history.values[value] === undefined;
  return `${nameClient(client)}’s ${isDelete ? "delete" : `${kind} of ${formatValue(history, value)}`}`;
}

/** Tells a screen reader where a dot is in the sequence. */
export function describeDot(history: ItemHistory, { bar }: HistoryDot, steps: readonly SequenceStep[]): string {
  const index = steps.findIndex((step) => step.bar === bar);
  const [step, previous] = [steps[index], steps[index - 1]];
  if (step === undefined) return "Never takes effect";
  const orderText = previous === undefined ? "" : `, after ${nameOperation(history, previous.bar.operation)}`;
  const verdict = isUnexplained(step) ? ", not explained" : ", explained";
  return `${index + 1} of ${steps.length}${orderText}${bar.operation.kind === "read" ? verdict : ""}`;
}

/** Judges the user's sequence, without saying whether a better one exists. */
export function describeSequence(history: ItemHistory, steps: readonly SequenceStep[]): string {
  if (history.solution.kind === "undecided")
    return "Too many operations overlap to check this history. Choose another item.";
  if (history.total === 0) return "No client has read or written this item yet.";
  if (!steps.some(({ bar }) => bar.operation.kind === "read")) return "There is no read result to explain here.";
  const unexplainedStep = steps.find(isUnexplained);
  const scopeText = history.total >= MAX_RECORDED_OPERATIONS ? "the recorded part" : "the history so far";
  if (unexplainedStep === undefined) return `This sequence explains every read, so ${scopeText} is linearizable.`;
  const { id, client, value = 0 } = unexplainedStep.bar.operation;
  const hasReadSince = history.operations.some(
    (operation) => operation.client === client && operation.kind === "read" && operation.id > id,
  );
  return `${hasReadSince ? "Earlier, " : ""}${nameClient(client)} read ${formatValue(history, value)}, but at that dot a single replica would hold ${formatValue(history, unexplainedStep.registerValue)}.`;
}

export function describeConflict(history: ItemHistory, conflict: readonly number[], isGuaranteed: boolean): string {
  const names = history.operations
    .filter(({ id }) => conflict.includes(id))
    .map((operation) => nameOperation(history, operation));
  return `${isGuaranteed ? "Guarantee violated" : "Not linearizable"}: no sequence explains ${formatList(names)}.`;
}

/** Says which operations are left out; empty if none are. */
export function describeExcerpt({ operations, total }: ItemHistory): string {
  if (operations.length === total) return "";
  const limit = total >= MAX_RECORDED_OPERATIONS ? " Later operations are not recorded." : "";
  return `Showing ${operations.length} of ${total} operations.${limit}`;
}
