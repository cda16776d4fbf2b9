/** The label in a replica's box that shows its version of the followed item. */
import type { ItemVersion, ReplicaCopy } from "../../../../model/protocol/following/followedItem.ts";
import type { ItemPayload } from "../../../../model/protocol/item.ts";
import { isRoomyBox, SMALL_TEXT_SIZE, type StageSizes } from "../../../layout/stage/stageSizes.ts";
import { listCopyNotes, listShownVersions, MAX_DRAWN_SIBLINGS } from "../../../narration/following/copyText.ts";
import { formatVersion } from "../../../narration/following/versionText.ts";
import { appendHtml, appendSvg, writeStyle } from "../figures/domUpdates.ts";
import { findProductImage } from "../productImages/findProductImage.ts";
import { injectSpriteSheet } from "../productImages/spriteSheet.ts";

function appendIcon(parent: Element, payload: ItemPayload): void {
  if (payload.kind === "colour") writeStyle(appendHtml(parent, "span", "copy-swatch"), "background", payload.hex);
  const image = findProductImage(payload);
  if (image === undefined) return;
  injectSpriteSheet();
  const icon = appendSvg(parent, "svg", "copy-icon", { viewBox: "0 0 64 64" });
  appendSvg(icon, "use", "", { href: `#goods-${image}`, "stroke-linecap": "round", "stroke-linejoin": "round" });
}

/** `version` is a word such as "absent" if there is none. */
function appendGroup(parent: Element, state: string, version: ItemVersion | string, notes: readonly string[]): void {
  const group = appendHtml(parent, "span", "copy-group", { "data-state": state });
  const payload = typeof version === "string" ? undefined : version.payload;
  const value = appendHtml(group, "span", "copy-value", { "data-empty": payload ? undefined : "" });
  if (payload) appendIcon(value, payload);
  value.append(typeof version === "string" ? version : formatVersion(version));
  const notesElement = appendHtml(group, "span", "copy-notes");
  for (const [index, note] of notes.entries())
    appendHtml(notesElement, "span", "copy-note").append(index < notes.length - 1 ? `${note},` : note);
}

/** A label that is too large by more than this factor abbreviates "in its log". */
const MAX_SHRINK = 1.08;

/** Two versions stand above each other. In the lowest boxes, the second then covers the footer. */
const MIN_LABEL_HEIGHT = 38;
const TEXT_SIZES: Partial<Record<StageSizes["name"], number>> = { large: 20, medium: 17, small: 15 };

/** Long values first lose their icons, and then shrink. Returns false if the text ends up too small. */
function fitContent(content: HTMLElement, sizes: StageSizes): boolean {
  const { body, rows, name, freeHeight } = sizes;
  // In a small box, the label may cover the pile.
  const width = isRoomyBox(sizes) ? body.width : sizes.width - body.x - 2;
  const height = Math.max(MIN_LABEL_HEIGHT, freeHeight + rows.copy);
  const textSize = TEXT_SIZES[name] ?? SMALL_TEXT_SIZE;
  writeStyle(content, "font-size", `${textSize}px`);
  // WebKit keeps the content within its maximum width, and lets the versions overflow it.
  const measureWidth = (): number => Math.max(content.offsetWidth, content.scrollWidth);
  const measureOverflow = (): number => Math.max(measureWidth() / width, content.offsetHeight / height);
  for (const icon of [...content.querySelectorAll(".copy-icon")].reverse()) if (measureOverflow() > 1) icon.remove();
  const loggedNote = content.querySelector("[data-state=logged] .copy-note");
  if (loggedNote && measureOverflow() > MAX_SHRINK) loggedNote.textContent = "log";
  for (let size = textSize - 1; size >= SMALL_TEXT_SIZE && measureOverflow() > 1; size -= 1)
    writeStyle(content, "font-size", `${size}px`);
  const overflow = measureOverflow();
  if (overflow > 1) writeStyle(content, "zoom", String(1 / overflow));
  return overflow <= 1;
}

/** Replaces the content of `row`. `stampParts` has the notation of each shown version. */
export function drawCopyLabel(
  row: Element,
  copy: ReplicaCopy,
  sizes: StageSizes,
  stampParts: readonly (readonly string[])[],
): void {
  row.replaceChildren();
  const content = appendHtml(row, "span", "copy-label");
  const notes = listCopyNotes(copy);
  const state = copy.isStale ? "stale" : copy.isStopped ? "stopped" : "applied";
  const [versions, emptyText] = [listShownVersions(copy).applied, copy.isStandIn ? "no hint" : "absent"];
  const drawn = versions.length > 0 ? versions.slice(0, MAX_DRAWN_SIBLINGS) : [emptyText];
  for (const [index, version] of drawn.entries()) {
    // Only "stale" comes between a version and its stamp.
    const groupNotes = (index === 0 ? notes.applied : []).toSpliced(
      copy.isStale ? 1 : 0,
      0,
      ...(stampParts[index] ?? []),
    );
    appendGroup(content, state, version, groupNotes);
  }
  for (const version of copy.logged.slice(-1)) appendGroup(content, "logged", version, [notes.logged]);
  const keptParts = copy.isStandIn ? 0 : 1;
  if (fitContent(content, sizes) || stampParts.every(({ length }) => length <= keptParts)) return;
  // The caption and the inspector still give the whole stamp.
  const shortParts = stampParts.map((parts) => parts.slice(0, keptParts));
  drawCopyLabel(row, copy, sizes, shortParts);
}
