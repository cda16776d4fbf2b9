// Detects layout problems in the page: clipped text, unreachable or covered controls, overlapping parts, chips of more
// than two lines, and controls that overflow their container. Content that can be scrolled into view is not a problem.
import type { Page } from "@playwright/test";

/** The stage as a whole, and the parts of the page around it. */
const PAGE_REGIONS = [
  ".app-stage > :is(.stage, .shards, .spacetime, .map, .rules, .app-side)",
  ".lesson",
  ".present",
  ".headline-sentence",
  ".headline-reason",
  ".counters-item",
  ".counters-name",
  ".bar-warning",
  ".stage-legend li",
  ".stage-legend button",
  ".stage-notes .box",
  ".steps > * > *",
  ".counters-lost",
  ".random-faults",
  ".foot-actions",
  ".foot-playback",
  ".foot-more > div",
].join(", ");

/** Elements that must not overlap each other. */
const PARTS = [
  PAGE_REGIONS,
  ".stage-replica",
  ".stage-controller",
  ".stage-timeout",
  ".stage-region-title",
  ".stage-client",
  ".stage-name",
  ".stage-term",
  ".stage-words > span",
  ".stage-strip",
  ".stage-items",
].join(", ");

/** Parts that are read at a glance: two lines at most. */
const CHIPS = ".app-bar .button, .bar-warning, .lesson button, .stage-tag, .random-faults, .stage-legend li";

/** Controls that must fit inside their containers without scrolling. */
const FRAMED = ".card button, .counters button, .steps-button";
const FRAMES = ".card, .counters, .steps, .steps-next";

/** Returns one message per problem. */
export function findLayoutProblems(page: Page, parts = PARTS, chips = CHIPS): Promise<readonly string[]> {
  const selectors = { parts, chips, framed: FRAMED, frames: FRAMES };
  return page.evaluate(async (selector) => {
    // Text and counters adapt to a new size on the next frame.
    await new Promise(requestAnimationFrame);
    /** Allows for rounded corners and the space around glyphs. */
    const TOLERANCE_PX = 3;
    interface Box {
      readonly left: number;
      readonly top: number;
      readonly right: number;
      readonly bottom: number;
    }
    /** Words that do not fit a box deliberately wrap into a hidden line or column. */
    const hasFallenAway = (element: Element) => {
      const word = element.closest(".stage-words > span");
      const line = word?.parentElement;
      if (!word || !line) return false;
      const [{ top, left }, { bottom, right }] = [word.getBoundingClientRect(), line.getBoundingClientRect()];
      return top >= bottom - TOLERANCE_PX || left > right;
    };
    const isShown = (element: Element) =>
      element.checkVisibility({ visibilityProperty: true, opacityProperty: true }) &&
      !hasFallenAway(element) &&
      element.closest(".sr-only, [aria-hidden=true] > .sr-only") === null;
    const isForReadersOnly = (element: Element) => {
      for (let one: Element | null = element; one !== null; one = one.parentElement) {
        const style = getComputedStyle(one);
        if (style.clipPath === "inset(50%)" || style.fontSize === "0px") return true;
      }
      return false;
    };
    /** Names the first non-scrollable ancestor, starting at `first`, that clips `box`. */
    const hidden = (first: Element | null, box: Box): string | undefined => {
      let [canScrollX, canScrollY] = [false, false];
      for (let one = first; one !== null; one = one.parentElement) {
        const { overflowX, overflowY, position, display } = getComputedStyle(one);
        if (display === "contents") continue;
        const clip = one === document.documentElement ? undefined : one.getBoundingClientRect();
        canScrollX ||= /auto|scroll/.test(overflowX);
        canScrollY ||= /auto|scroll/.test(overflowY);
        if (clip !== undefined) {
          const clipsX = /hidden|clip/.test(overflowX) && !canScrollX;
          const clipsY = /hidden|clip/.test(overflowY) && !canScrollY;
          if (clipsX && (box.left < clip.left - TOLERANCE_PX || box.right > clip.right + TOLERANCE_PX))
            return one.className.toString();
          if (clipsY && (box.top < clip.top - TOLERANCE_PX || box.bottom > clip.bottom + TOLERANCE_PX))
            return one.className.toString();
        }
        if (position === "fixed") break;
      }
      const isOutX = !canScrollX && (box.left < -TOLERANCE_PX || box.right > innerWidth + TOLERANCE_PX);
      const isOutY = !canScrollY && (box.top < -TOLERANCE_PX || box.bottom > innerHeight + TOLERANCE_PX);
      return isOutX || isOutY ? "the window" : undefined;
    };
    /** The part of `box` that is in sight: the rest of `element` is scrolled away or clipped. */
    const inSight = (element: Element, box: Box): Box => {
      let seen = box;
      for (let one = element.parentElement; one !== null && one !== document.body; one = one.parentElement) {
        const { overflowY, display, position } = getComputedStyle(one);
        const { top, bottom } = one.getBoundingClientRect();
        if (overflowY !== "visible" && display !== "contents")
          seen = {
            left: seen.left,
            right: seen.right,
            top: Math.max(seen.top, top),
            bottom: Math.min(seen.bottom, bottom),
          };
        if (position === "fixed") break;
      }
      return seen;
    };
    /** Names any element that covers the top or bottom of `control`. */
    const covering = (control: Element): string | undefined => {
      // Inputs under their labels and SVG shapes overlap by design.
      if (control.matches("input") || control instanceof SVGElement) return undefined;
      const { left, right, top, bottom } = inSight(control, control.getBoundingClientRect());
      const height = bottom - top;
      if (height <= TOLERANCE_PX) return undefined;
      for (const y of [top + height / 6, bottom - height / 6]) {
        const over = document.elementFromPoint((left + right) / 2, y);
        if (over !== null && !control.contains(over) && !over.contains(control)) return nameOf(over);
      }
      return undefined;
    };
    const sticksOut = (control: Element, frame: Element) => {
      const [box, room] = [control.getBoundingClientRect(), frame.getBoundingClientRect()];
      const beyond = [room.left - box.left, box.right - room.right, room.top - box.top, box.bottom - room.bottom];
      return Math.max(...beyond) > TOLERANCE_PX;
    };
    const nameOf = (element: Element) =>
      `${element.getAttribute("class") ?? element.tagName} "${(element.textContent ?? "").trim().slice(0, 40)}"`;

    const faults: string[] = [];
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      const element = node.parentElement;
      if (element === null || (node.textContent ?? "").trim() === "" || element.closest("script, style, option"))
        continue;
      if (!isShown(element) || isForReadersOnly(element)) continue;
      // An ellipsis marks deliberate truncation.
      if (getComputedStyle(element).textOverflow === "ellipsis") continue;
      const range = document.createRange();
      range.selectNodeContents(node);
      const box = element instanceof SVGElement ? element.getBoundingClientRect() : range.getBoundingClientRect();
      if (box.width < 1) continue;
      if (box.top >= (element.closest(".show-if-fits")?.getBoundingClientRect().bottom ?? Infinity) - TOLERANCE_PX)
        continue;
      const by = hidden(element, box);
      if (by !== undefined) faults.push(`cut by ${by}: ${nameOf(element)}`);
    }
    for (const control of document.querySelectorAll("button, a, input, select, textarea, [role^=menuitem]")) {
      if (!isShown(control) || isForReadersOnly(control)) continue;
      const by = hidden(control.parentElement, control.getBoundingClientRect());
      if (by !== undefined) faults.push(`out of reach, by ${by}: ${nameOf(control)}`);
      const over = covering(control);
      if (over !== undefined) faults.push(`under ${over}: ${nameOf(control)}`);
    }
    for (const control of document.querySelectorAll(selector.framed)) {
      if (!isShown(control)) continue;
      for (
        let frame = control.closest(selector.frames);
        frame;
        frame = frame.parentElement?.closest(selector.frames) ?? null
      ) {
        const hasBox = getComputedStyle(frame).display !== "contents";
        if (hasBox && sticksOut(control, frame)) faults.push(`${nameOf(control)} sticks out of ${nameOf(frame)}`);
      }
    }
    const shown = [...document.querySelectorAll(selector.parts)].filter(
      (part) => isShown(part) && !isForReadersOnly(part),
    );
    /** Measures a paragraph by its text rather than its box. */
    const boxOf = (part: Element) => {
      if (!part.matches("p")) return part.getBoundingClientRect();
      const range = document.createRange();
      range.selectNodeContents(part);
      return range.getBoundingClientRect();
    };
    const boxes = shown.map((part) => ({ part, box: inSight(part, boxOf(part)) }));
    for (const [at, { part, box }] of boxes.entries()) {
      for (const { part: other, box: second } of boxes.slice(at + 1)) {
        const width = Math.min(box.right, second.right) - Math.max(box.left, second.left);
        const height = Math.min(box.bottom, second.bottom) - Math.max(box.top, second.top);
        if (width <= TOLERANCE_PX || height <= TOLERANCE_PX || part.contains(other)) continue;
        faults.push(`${nameOf(part)} and ${nameOf(other)} lie on one another`);
      }
    }
    for (const chip of document.querySelectorAll(selector.chips)) {
      if (!isShown(chip) || isForReadersOnly(chip)) continue;
      const range = document.createRange();
      range.selectNodeContents(chip);
      const letters = [...range.getClientRects()].filter(({ width }) => width > 1);
      const lines = letters
        .sort((one, other) => one.top - other.top)
        .filter(({ top }, at) => at === 0 || top >= (letters[at - 1]?.bottom ?? 0) - TOLERANCE_PX);
      if (lines.length > 2) faults.push(`${lines.length} lines: ${nameOf(chip)}`);
    }
    return faults;
  }, selectors);
}
