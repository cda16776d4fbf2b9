/**
 * Selects the search results that the conflict view shows: the top few, and always the conflicting item, found or not.
 */

import type { ItemPayload } from "../../../../model/protocol/item.ts";
import type { FoundItem, ItemConflict, RuleOutcome } from "../../../../model/protocol/leaderless/conflict.ts";
import { findConflictTextIndex, findRankInAnswer } from "../../../narration/leaderless/conflictRuleText.ts";

const MAX_VISIBLE_ROWS = 3;

/** An item that the search found, or a placeholder for a version that it missed. */
export interface ConflictResultRow {
  /** Position in the answer, from 1; undefined for a text that was not found. */
  readonly rank: number | undefined;
  readonly payload: ItemPayload;
  /** Index into `conflict.texts`, "mix" for the average of the versions, or undefined for an unrelated item. */
  readonly text: number | "mix" | undefined;
  /** True when the item was found only because embeddings of two different models were compared. */
  readonly isAccidental: boolean;
}

/** The rows to show for a search that uses `conflict.texts[textIndex]` as its query. */
export function selectResultRows(
  conflict: ItemConflict,
  outcome: RuleOutcome,
  textIndex: number,
): readonly ConflictResultRow[] {
  const answer = outcome.answers[textIndex] ?? [];
  const rowOf = (item: FoundItem, rank: number): ConflictResultRow => ({
    rank: rank + 1,
    payload: item.payload,
    text: item.id !== conflict.id ? undefined : outcome.isMixed ? "mix" : findConflictTextIndex(conflict, item),
    isAccidental: item.isCrossModelMatch,
  });
  const rows = answer.map(rowOf);
  const rank = findRankInAnswer(answer, conflict.id);
  const missingText = conflict.texts[textIndex];
  // A surviving version would rank first for its own text, so the placeholder for a missing version goes first.
  if (rank === undefined && missingText !== undefined) {
    return [
      { rank: undefined, payload: missingText.payload, text: textIndex, isAccidental: false },
      ...rows.slice(0, MAX_VISIBLE_ROWS - 1),
    ];
  }
  const distantRow = rank === undefined || rank <= MAX_VISIBLE_ROWS ? undefined : rows[rank - 1];
  return distantRow === undefined
    ? rows.slice(0, MAX_VISIBLE_ROWS)
    : [...rows.slice(0, MAX_VISIBLE_ROWS - 1), distantRow];
}

/**
 * The text of a product without the first sentences that the other text also has. Editions of a product often begin
 * with the same sentences.
 */
export function stripSharedSentences(payload: ItemPayload, otherPayloads: readonly ItemPayload[]): string {
  const text = getPayloadText(payload);
  const [otherText] = otherPayloads.map(getPayloadText).filter((candidate) => candidate !== text);
  if (otherText === undefined) return text;
  let sharedLength = 0;
  for (
    let index = text.indexOf(". ");
    index !== -1 && otherText.startsWith(text.slice(0, index + 2));
    index = text.indexOf(". ", index + 1)
  )
    sharedLength = index + 2;
  const isPrefix = otherText.startsWith(`${text}. `) || text === "";
  return sharedLength === 0 || isPrefix ? text : `… ${text.slice(sharedLength)}`;
}

/** The text of an item: a product's description or else its name, the code of a colour, or the text of a row. */
export function getPayloadText(payload: ItemPayload): string {
  switch (payload.kind) {
    case "product":
      return payload.description === "" ? payload.name : payload.description;
    case "colour":
      return payload.hex;
    case "row":
      return payload.text;
  }
}
