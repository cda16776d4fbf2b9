// Reads what the boxes on the stage show.
import { screen } from "@testing-library/react";
import { assertDefined } from "../../src/base/assert.ts";

/** Folded notes appear only on demand. */
const HIDDEN = '[hidden], [display="none"], [data-folded]';

export const figure = (name: RegExp | string) => screen.getByRole("button", { name });

export const inside = (element: Element, selector: string) =>
  assertDefined(element.querySelector<HTMLElement>(selector), selector);

export const isShown = (element: Element) => element.closest(HIDDEN) === null;

/** The texts in `element`, one for each span. A hidden span keeps its last text, so `textContent` would mislead. */
export function listShownTexts(element: Element): readonly string[] {
  if (!isShown(element)) return [];
  return [...element.childNodes].flatMap((node) =>
    node instanceof Element ? listShownTexts(node) : node.textContent?.trim() || [],
  );
}

export const readPart = (box: Element, part: "header" | "note-list" | "details" | "footer" | "pile-count") =>
  listShownTexts(inside(box, `.stage-${part}`));

/** The number of separate shapes in a path. */
export const countShapes = (path: Element) => (path.getAttribute("d") ?? "").split("M").length - 1;

/** The filled share of a box's timer, from 0 to 1; undefined if no timer is shown. */
export function readTimer(box: Element): number | undefined {
  if (!inside(box, ".stage-timer").hasAttribute("data-state")) return undefined;
  return Number.parseFloat(inside(box, ".stage-timer > div").style.width) / 100;
}
