/** Recovers the keyboard focus when the focused element is removed from the page. */
import { useEffect, useLayoutEffect, useRef } from "react";

/** The button of the story, which stays when its text changes. */
const STORY_BUTTON_SELECTOR = ".steps-button";
/** Elements that get the focus when there is no better one, in order of preference. */
const FALLBACK_SELECTORS = [STORY_BUTTON_SELECTOR, ".stage-figure [tabindex='0']", ".diagram"];

/** The element if it is still on the page, otherwise the element that now has its id; null if there is neither. */
function findCurrentElement(element: Element | undefined): Element | null {
  if (element === undefined || element.isConnected) return element ?? null;
  return element.id === "" ? null : document.getElementById(element.id);
}

/** Matches the story panel or the lesson panel. */
const NARRATION_SELECTOR = ".steps, .lesson, .diagram-story";
const HEADING_SELECTOR = ".steps-sentence, .lesson-title, .diagram-story-title";

function focusOn(element: Element | null): boolean {
  if (element instanceof HTMLElement || element instanceof SVGElement) element.focus({ preventScroll: true });
  return element !== null && element === document.activeElement;
}

/** Moves the focus to the button of the story, or else to the heading of the story or lesson. */
export function focusNarration(): void {
  if (focusOn(document.querySelector(STORY_BUTTON_SELECTOR))) return;
  const heading = document.querySelector(HEADING_SELECTOR);
  heading?.setAttribute("tabindex", "-1");
  focusOn(heading);
}

/**
 * When a focused button in the story or lesson disappears, parks the focus on the heading until the story has a button
 * again. Returns a cleanup function.
 */
function keepFocusInNarration(): () => void {
  let lastFocused: Element | undefined;
  const changes = new MutationObserver(() => {
    const { activeElement, body } = document;
    const isLost = lastFocused?.isConnected === false && activeElement === body;
    if (isLost || activeElement?.matches(".steps-sentence") === true) focusNarration();
  });
  const follow = ({ target }: FocusEvent) => {
    lastFocused = target instanceof Element && target.closest(NARRATION_SELECTOR) !== null ? target : undefined;
    const container = lastFocused?.closest(".app, .embed");
    changes.disconnect();
    if (container) changes.observe(container, { childList: true, subtree: true });
  };
  document.addEventListener("focusin", follow);
  return () => {
    changes.disconnect();
    document.removeEventListener("focusin", follow);
  };
}

/**
 * Restores a lost focus when `layoutKey` changes. It prefers the element last focused in that layout, then the story
 * button, then the stage or a diagram.
 */
export function useFocusRecovery(layoutKey: string): void {
  const last = useRef<Element>(undefined);
  const focusByLayout = useRef(new Map<string, Element>());
  const lastLayoutKey = useRef(layoutKey);
  useEffect(keepFocusInNarration, []);
  useEffect(() => {
    const follow = ({ target }: FocusEvent) => {
      // A menu is gone by the time its layout returns, so the button that opened it counts instead.
      if (target instanceof Element && target.closest("[role=menu]") === null) last.current = target;
    };
    document.addEventListener("focusin", follow);
    return () => document.removeEventListener("focusin", follow);
  }, []);
  useLayoutEffect(() => {
    const { current: focusedElement } = last;
    if (lastLayoutKey.current === layoutKey) return undefined;
    if (focusedElement !== undefined) focusByLayout.current.set(lastLayoutKey.current, focusedElement);
    lastLayoutKey.current = layoutKey;
    if (focusedElement === undefined) return undefined;
    // The new part may move the focus itself, so this waits until it has been drawn.
    const timer = setTimeout(() => {
      const { activeElement } = document;
      const isLost = !focusedElement.isConnected && activeElement === document.body;
      if (!isLost && !(activeElement === focusedElement && focusedElement.matches(STORY_BUTTON_SELECTOR))) return;
      if (focusOn(findCurrentElement(focusByLayout.current.get(layoutKey)))) return;
      FALLBACK_SELECTORS.some((selector) => focusOn(document.querySelector(selector)));
    });
    return () => clearTimeout(timer);
  }, [layoutKey]);
}
