/** Keeps the keyboard focus on the page when one part of the page replaces another. */
import { useEffect, useLayoutEffect, useRef } from "react";

/** The button of the story, which stays when its text changes. */
const STEP = ".steps-button";
/** Elements that get the focus when there is no better one, in order of preference. */
const FALLBACKS = [STEP, ".stage-figure [tabindex='0']"];

/** The element if it is still on the page, otherwise the element that now has its id; null if there is neither. */
function stillThere(element: Element | undefined): Element | null {
  if (element === undefined || element.isConnected) return element ?? null;
  return element.id === "" ? null : document.getElementById(element.id);
}

/** The story, or the lesson in its place, and their headings. */
const GUIDE = ".steps, .course";
const HEADING = ".steps-sentence, .course-title";

function focusOn(element: Element | null): boolean {
  if (element instanceof HTMLElement || element instanceof SVGElement) element.focus({ preventScroll: true });
  return element !== null && element === document.activeElement;
}

/** Moves the focus to the button of the story, or else to the heading of the story or lesson. */
export function focusGuide(): void {
  if (focusOn(document.querySelector(STEP))) return;
  const heading = document.querySelector(HEADING);
  heading?.setAttribute("tabindex", "-1");
  focusOn(heading);
}

/**
 * Keeps the focus at the story or lesson when the pressed button disappears: its heading holds the focus until the story
 * has a button again. Returns a function that ends this.
 */
function keepFocusAtGuide(): () => void {
  let held: Element | undefined;
  const changes = new MutationObserver(() => {
    const { activeElement, body } = document;
    const isLost = held?.isConnected === false && activeElement === body;
    if (isLost || activeElement?.matches(".steps-sentence") === true) focusGuide();
  });
  const follow = ({ target }: FocusEvent) => {
    held = target instanceof Element && target.closest(GUIDE) !== null ? target : undefined;
    const around = held?.closest(".app, .embed");
    changes.disconnect();
    if (around) changes.observe(around, { childList: true, subtree: true });
  };
  document.addEventListener("focusin", follow);
  return () => {
    changes.disconnect();
    document.removeEventListener("focusin", follow);
  };
}

/**
 * Restores a lost focus when `place`, the name of the shown parts, has changed: to the element that had it there
 * before, or else to the button of the story or the stage.
 */
export function useKeptFocus(place: string): void {
  const last = useRef<Element>(undefined);
  const left = useRef(new Map<string, Element>());
  const shown = useRef(place);
  useEffect(keepFocusAtGuide, []);
  useEffect(() => {
    const follow = ({ target }: FocusEvent) => {
      if (target instanceof Element) last.current = target;
    };
    document.addEventListener("focusin", follow);
    return () => document.removeEventListener("focusin", follow);
  }, []);
  useLayoutEffect(() => {
    const { current: focused } = last;
    if (shown.current === place) return undefined;
    if (focused !== undefined) left.current.set(shown.current, focused);
    shown.current = place;
    if (focused === undefined) return undefined;
    // The new part may move the focus itself, so this waits until it has been drawn.
    const timer = setTimeout(() => {
      const { activeElement } = document;
      const isLost = !focused.isConnected && activeElement === document.body;
      if (!isLost && !(activeElement === focused && focused.matches(STEP))) return;
      if (focusOn(stillThere(left.current.get(place)))) return;
      FALLBACKS.some((one) => focusOn(document.querySelector(one)));
    });
    return () => clearTimeout(timer);
  }, [place]);
}
