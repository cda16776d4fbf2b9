/** Shortens imported texts for lists. */
import type { ItemPayload } from "../../../model/protocol/item.ts";

const MAX_EXCERPT_LENGTH = 400;

/** A change within this many characters is visible in a result's two lines. */
const VISIBLE_LENGTH = 60;

/** The characters that are kept before a change. */
const CONTEXT_LENGTH = 20;

export function joinLines(text: string): string {
  return text
    .slice(0, MAX_EXCERPT_LENGTH)
    .trim()
    .replace(/[\r\n]+/g, " · ");
}

/**
 * The lines that follow an item's name, such as the answer to a question. If the text differs from the `other` version
 * only where it would be cut off, the excerpt begins just before that place.
 */
export function formatTextBody(payload: ItemPayload, other: ItemPayload = payload): string {
  if (payload.kind !== "row" || other.kind !== "row") return "";
  const [text, otherText] = [payload.text.trim(), other.text.trim()];
  const bodyAt = text.search(/[\r\n]|$/);
  let changeAt = 0;
  if (text !== otherText) while (text[changeAt] === otherText[changeAt]) changeAt += 1;
  const isVisible =
    changeAt <= bodyAt
      ? payload.name.startsWith(text.slice(0, Math.min(bodyAt, changeAt + 1)))
      : changeAt < bodyAt + VISIBLE_LENGTH;
  if (isVisible) return joinLines(text.slice(bodyAt));
  return `…${joinLines(text.slice(Math.max(0, changeAt - CONTEXT_LENGTH)).replace(/^\S{0,12}\s/, ""))}`;
}
