// Lists the controls that a user can see, by their roles and geometry alone, and finds those that overlap.
import type { Page } from "@playwright/test";

const CONTROLS = [
  "button, a[href], input, select, textarea, summary",
  "[role=button], [role=tab], [role^=menuitem], [role=option], [role=slider], [role=switch], [role=radio], [role=checkbox]",
].join(", ");

/** Replicas, clients, links and timeline markers, whose number and places depend on the run. */
const FIGURES = "svg *, .stage-nodes *, .foot-axis :not([role=slider])";

/** These may cover the rest of the page, as may anything that is fixed or sticky. */
const POPUPS = "[role=dialog], [role=alertdialog], [role=menu], [role=listbox], [role=group][aria-label=Message]";

/** Allows for shared borders and rounded corners. */
const TOLERANCE_PX = 3;

interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

export interface VisibleControl {
  readonly name: string;
  /** The parts that are not scrolled away or clipped. A link that wraps has one for each line. */
  readonly boxes: readonly Box[];
  /** Where a click reaches the control. Undefined if the control is covered. */
  readonly point: { readonly x: number; readonly y: number } | undefined;
  /** Equal for the controls of one popup, and for all that are in none. */
  readonly layer: number;
  readonly isFigure: boolean;
  readonly isDisabled: boolean;
  /** True for a link to another document. */
  readonly leavesPage: boolean;
}

export function listVisibleControls(page: Page): Promise<readonly VisibleControl[]> {
  const options = { controls: CONTROLS, figures: FIGURES, popups: POPUPS, tolerance: TOLERANCE_PX };
  return page.evaluate(({ controls, figures, popups, tolerance }) => {
    const listAncestors = (element: Element): readonly Element[] =>
      element.parentElement === null || getComputedStyle(element).position === "fixed"
        ? []
        : [element.parentElement, ...listAncestors(element.parentElement)];
    const intersect = (one: Box, other: Box): Box => ({
      left: Math.max(one.left, other.left),
      top: Math.max(one.top, other.top),
      right: Math.min(one.right, other.right),
      bottom: Math.min(one.bottom, other.bottom),
    });
    const isClipping = (element: Element): boolean => {
      const { overflow, display } = getComputedStyle(element);
      return overflow !== "visible" && display !== "contents";
    };
    const isPopup = (element: Element): boolean =>
      element.matches(popups) || /fixed|sticky/.test(getComputedStyle(element).position);
    const isShown = (element: Element): boolean =>
      element.checkVisibility({ visibilityProperty: true, opacityProperty: true }) &&
      element.closest("[inert]") === null;
    const viewport: Box = { left: 0, top: 0, right: innerWidth, bottom: innerHeight };
    const layers: (Element | undefined)[] = [];
    return [...document.querySelectorAll(controls)].flatMap((control) => {
      // A styled radio button or checkbox is drawn by its label.
      const face = (control.matches("[type=radio], [type=checkbox]") && control.closest("label")) || control;
      if (!isShown(face)) return [];
      const ancestors = listAncestors(face);
      const clip = ancestors
        .filter(isClipping)
        .reduce((box, one) => intersect(box, one.getBoundingClientRect()), viewport);
      const boxes = [...face.getClientRects()]
        .map((box) => intersect(box, clip))
        .filter(({ left, top, right, bottom }) => Math.min(right - left, bottom - top) > tolerance);
      if (boxes.length === 0) return [];
      const popup = [face, ...ancestors].find(isPopup);
      if (!layers.includes(popup)) layers.push(popup);
      const points = boxes.flatMap(({ left, top, right, bottom }) =>
        [0.5, 0.2, 0.8].map((share) => ({ x: left + share * (right - left), y: top + share * (bottom - top) })),
      );
      const name = control.ariaLabel || face.textContent || control.getAttribute("title") || control.localName;
      return {
        name: name.trim().slice(0, 60),
        boxes,
        point: points.find(({ x, y }) => face.contains(document.elementFromPoint(x, y))),
        layer: layers.indexOf(popup),
        isFigure: control.matches(figures),
        isDisabled: control.matches(":disabled, [aria-disabled=true]"),
        leavesPage: control.matches("a[href]:not([href^='#'], [download])"),
      };
    });
  }, options);
}

function areOverlapping(one: Box, other: Box): boolean {
  const width = Math.min(one.right, other.right) - Math.max(one.left, other.left);
  const height = Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top);
  return Math.min(width, height) > TOLERANCE_PX;
}

/** Names the pairs that overlap within one layer. Figures are left to `layoutProblems.ts`, as they are not rectangles. */
export function findOverlaps(controls: readonly VisibleControl[]): readonly string[] {
  const rectangles = controls.filter(({ isFigure }) => !isFigure);
  return rectangles.flatMap((one, at) =>
    rectangles
      .slice(at + 1)
      .filter(
        ({ layer, boxes }) =>
          layer === one.layer && boxes.some((box) => one.boxes.some((own) => areOverlapping(own, box))),
      )
      .map((other) => `“${one.name}” overlaps “${other.name}”`),
  );
}
