/** The drafts that the editor can start from, and the changes to their rows. */

import { deepEqual } from "../../../../../base/equality.ts";
import { slotOf } from "../../../../../base/ids.ts";
import figure7 from "../../../../../data/figures/figure-raft-7.json" with { type: "json" };
import { MAX_UI_REPLICAS } from "../../../../../model/protocol/config/config.ts";
import type { Frame } from "../../../../../model/protocol/frame.ts";
import { MAX_INITIAL_ENTRIES } from "../../../../../model/protocol/initialLogs/initialLogs.ts";
import type { RunInputs } from "../../../../../model/protocol/session.ts";
import type { DraftRow, LogDraft } from "../../../../storage/typedLogs.ts";
import { isLogKnown, listTerms } from "../logTerms.ts";
import { parseLogText } from "./logText.ts";
import { readDraft } from "./readDraft.ts";

/** Leaves room for the largest logs as a padded Markdown table. */
export const MAX_TEXT_CHARS = 5000;

export function createRow(terms = "", label = ""): DraftRow {
  return { label, terms, currentTerm: "", votedFor: "", commitIndex: "", isDown: false };
}

export const EMPTY_DRAFT: LogDraft = { rows: [createRow(), createRow(), createRow()], firstIndex: "" };

const FIGURE_7_NAMES = ["leader", "(a)", "(b)", "(c)", "(d)", "(e)", "(f)"];

export const FIGURE_7: LogDraft = {
  rows: figure7.cluster.initialLogs.map(({ terms }, slot) => createRow(terms, FIGURE_7_NAMES[slot])),
  firstIndex: "",
};

/**
 * The logs in a frame, unless they exceed the limits or fail the check. Terms, votes and commit indexes are left out,
 * because they would contradict the next logs that the user types.
 */
export function draftPresentLogs(frame: Frame | undefined): LogDraft | undefined {
  const replicas = frame?.replicas.filter(({ membership, leaderless }) => membership !== "left" && !leaderless) ?? [];
  const fit = replicas.every((replica) => isLogKnown(replica) && replica.lastLogIndex <= MAX_INITIAL_ENTRIES);
  if (!fit || replicas.length === 0 || replicas.length > MAX_UI_REPLICAS) return undefined;
  const rows = replicas.map((replica) => ({ ...createRow(listTerms(replica).join(" ")), isDown: !replica.alive }));
  const draft = { rows, firstIndex: "" };
  return readDraft(draft).problem === undefined ? draft : undefined;
}

/** The logs from which a run started, if it was given some. Prefers the one of `typed` in which the user entered them. */
export function draftStartingLogs({ config, commands }: RunInputs, typed: readonly LogDraft[]): LogDraft | undefined {
  const downSlots = commands.flatMap(({ at, command, script }) =>
    at === 0 && script && command.kind === "crash" ? [slotOf(command.replicaId)] : [],
  );
  const rows = config.cluster.initialLogs?.map(({ terms, currentTerm, votedFor, commitIndex }, slot) => ({
    ...createRow(terms.join(" ")),
    currentTerm: String(currentTerm ?? ""),
    votedFor: String(votedFor ?? ""),
    commitIndex: String(commitIndex ?? ""),
    isDown: downSlots.includes(slot),
  }));
  if (rows === undefined) return undefined;
  const draft = { rows, firstIndex: "" };
  const { logs } = readDraft(draft);
  const original = typed.find((candidate) => {
    const reading = readDraft(candidate);
    const isValid = (reading.problem ?? reading.firstIndexProblem) === undefined;
    return isValid && haveSameLogs(draft, candidate) && deepEqual(logs, reading.logs);
  });
  return original ?? draft;
}

/** A draft on one line, such as "S1 1 1 2 / S2 1 1". */
export function summarizeDraft({ rows }: LogDraft): string {
  return rows.map(({ label, terms }) => `${label} ${terms || "empty"}`.trim()).join(" / ");
}

/** True if the same replicas are down, and all entries have the same terms. */
export function haveSameLogs(a: LogDraft, b: LogDraft): boolean {
  const summarize = (draft: LogDraft) =>
    readDraft(draft).logs.map(({ terms }, slot) => [terms, draft.rows[slot]?.isDown]);
  return deepEqual(summarize(a), summarize(b));
}

/** Pasted rows replace the row `slot` and all rows below it. Returns a message if they do not fit, and undefined for a single row. */
export function pasteRows(draft: LogDraft, slot: number, text: string): LogDraft | string | undefined {
  if (text.length > MAX_TEXT_CHARS) return "Nothing was pasted, because the text is too long. Copy only the logs.";
  const { lines, firstIndex } = parseLogText(text);
  if (lines.length === 0 || (lines.length === 1 && !/[\r\n]/.test(text.trim()))) return undefined;
  const rows = [...draft.rows.slice(0, slot), ...lines.map(({ label, words }) => createRow(words.join(" "), label))];
  if (rows.length > MAX_UI_REPLICAS)
    return `Nothing was pasted, because that would make ${rows.length} replicas. The limit is ${MAX_UI_REPLICAS}.`;
  return { rows, firstIndex: String(firstIndex ?? (slot === 0 ? "" : draft.firstIndex)) };
}

/** The replicas below move up, and the votes for them follow. */
export function removeRow(draft: LogDraft, slot: number): LogDraft {
  const rows = draft.rows.toSpliced(slot, 1).map((row) => {
    const vote = Number(row.votedFor);
    return vote <= slot ? row : { ...row, votedFor: vote === slot + 1 ? "" : String(vote - 1) };
  });
  return { ...draft, rows };
}
