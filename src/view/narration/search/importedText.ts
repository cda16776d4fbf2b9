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
 * The lines that follow an item's name, such as the answer to a question. If the text differs from `otherPayload`'s text
 * only where it would be cut off, the excerpt begins just before that place.
 */
export function formatTextBody(payload: ItemPayload, otherPayload: ItemPayload = payload): string {
  if (payload.kind !== "row" || otherPayload.kind !== "row") return "";
  const [text, otherText] = [payload.text.trim(), otherPayload.text.trim()];
  const bodyStart = text.search(/[\r\n]|$/);
  let firstChangeIndex = 0;
  if (text !== otherText) while (text[firstChangeIndex] === otherText[firstChangeIndex]) firstChangeIndex += 1;
  const isVisible =
    firstChangeIndex <= bodyStart
      ? payload.name.startsWith(text.slice(0, Math.min(bodyStart, firstChangeIndex + 1)))
      : firstChangeIndex < bodyStart + VISIBLE_LENGTH;
  if (isVisible) return joinLines(text.slice(bodyStart));
  return `…${joinLines(text.slice(Math.max(0, firstChangeIndex - CONTEXT_LENGTH)).replace(/^\S{0,12}\s/, ""))}`;
}
