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
  readonly place: number | undefined;
  readonly payload: ItemPayload;
  /** Index into `conflict.texts`, "mix" for the average of the versions, or undefined for an unrelated item. */
  readonly text: number | "mix" | undefined;
  /** True when the item was found only because embeddings of two different models were compared. */
  readonly isByChance: boolean;
}

/** The rows to show for a search that uses `conflict.texts[at]` as its query. */
export function selectResultRows(
  conflict: ItemConflict,
  outcome: RuleOutcome,
  at: number,
): readonly ConflictResultRow[] {
  const answer = outcome.answers[at] ?? [];
  const rowOf = (found: FoundItem, place: number): ConflictResultRow => ({
    place: place + 1,
    payload: found.payload,
    text: found.id !== conflict.id ? undefined : outcome.isMixed ? "mix" : findConflictTextIndex(conflict, found),
    isByChance: found.isByChance,
  });
  const rows = answer.map(rowOf);
  const place = findRankInAnswer(answer, conflict.id);
  const gone = conflict.texts[at];
  // A surviving version would rank first for its own text, so the placeholder for a missing version goes first.
  if (place === undefined && gone !== undefined) {
    return [
      { place: undefined, payload: gone.payload, text: at, isByChance: false },
      ...rows.slice(0, MAX_VISIBLE_ROWS - 1),
    ];
  }
  const far = place === undefined || place <= MAX_VISIBLE_ROWS ? undefined : rows[place - 1];
  return far === undefined ? rows.slice(0, MAX_VISIBLE_ROWS) : [...rows.slice(0, MAX_VISIBLE_ROWS - 1), far];
}

/**
 * The text of a product without the first sentences that the other text also has. Editions of a product often begin
 * with the same sentences.
 */
export function stripSharedSentences(payload: ItemPayload, others: readonly ItemPayload[]): string {
  const words = getPayloadText(payload);
  const [other] = others.map(getPayloadText).filter((said) => said !== words);
  if (other === undefined) return words;
  let same = 0;
  for (
    let at = words.indexOf(". ");
    at !== -1 && other.startsWith(words.slice(0, at + 2));
    at = words.indexOf(". ", at + 1)
  )
    same = at + 2;
  const isPart = other.startsWith(`${words}. `) || words === "";
  return same === 0 || isPart ? words : `… ${words.slice(same)}`;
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
