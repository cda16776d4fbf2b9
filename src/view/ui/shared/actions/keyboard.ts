/** The global keyboard shortcuts. They are ignored in text fields, menus, lists and dialogs. */
import { useEffect } from "react";
import { isPageView } from "../../../store/views.ts";
import type { AppServices } from "../hooks/appContext.ts";
import { FIRST_LESSON_INPUT, takeEarlyInput } from "../startup/earlyInput.ts";
import { ACTIONS, actionById } from "./actions.ts";
import { closesPageView, performAction } from "./performAction.ts";
import { installTypeAhead, startTypeAhead } from "./typeAheadBuffer.ts";

/** Formats a key event like `Action.key`, for example "Mod+z". Returns an empty string if Alt is held. */
export function toShortcutKey(
  event: Pick<KeyboardEvent, "key" | "ctrlKey" | "metaKey" | "shiftKey" | "altKey">,
): string {
  if (event.altKey) return "";
  const hasModifier = event.ctrlKey || event.metaKey;
  const base = event.key === " " ? "Space" : event.key.length === 1 ? event.key.toLowerCase() : event.key;
  if (!hasModifier) return base;
  return event.shiftKey ? `Mod+Shift+${base}` : `Mod+${base}`;
}

const TEXT_INPUT_SELECTOR =
  "input:not([type=radio]):not([type=checkbox]):not([type=range]), textarea, select, [contenteditable=true]";
// A menu receives the keys while it is open or loading, but not while it fades out.
const KEY_CONSUMER_SELECTOR =
  "[aria-haspopup][aria-expanded=true], :is([role=menu], [role=listbox], [role=dialog], [role=alertdialog]):not([data-closed])";
const PRESSABLE_SELECTOR =
  "button, a[href], input, [role=button], [role=tab], [role=switch], [role=slider], [role=radio]";

/** True when the focused element handles a key itself, so that the page must ignore it. */
export function isKeyHandledByTarget(target: EventTarget | null, key: string, wasFocusedByPointer: boolean): boolean {
  if (!(target instanceof Element)) return false;
  if (target.closest(KEY_CONSUMER_SELECTOR) !== null) return true;
  // A text field uses all keys except Escape, which closes the dialog or panel around it.
  if (target.closest(TEXT_INPUT_SELECTOR) !== null) return key !== "Escape";
  return key === "Space" && !wasFocusedByPointer && target.closest(PRESSABLE_SELECTOR) !== null;
}

/**
 * Lets the space bar play or pause the run after a click, although the clicked button still has the focus. The release
 * of the key is suppressed as well, because some browsers press the button then.
 */
function listenToSpace(services: AppServices, isByPointer: () => boolean, signal: AbortSignal): void {
  let isKeyHeld = false;
  const onDown = (event: KeyboardEvent) => {
    const { target: focusedElement } = event;
    const isOnButton = isByPointer() && focusedElement instanceof Element && focusedElement.matches(PRESSABLE_SELECTOR);
    const state = services.store.getState();
    const isFree =
      !isKeyHandledByTarget(focusedElement, "Space", true) && state.dialog === undefined && !isPageView(state.view);
    isKeyHeld = toShortcutKey(event) === "Space" && isOnButton && isFree;
    if (!isKeyHeld) return;
    event.preventDefault();
    event.stopPropagation();
    if (!event.repeat) void performAction(actionById("playPause"), services);
  };
  const onUp = (event: KeyboardEvent) => {
    if (isKeyHeld && event.key === " ") event.preventDefault();
    isKeyHeld = false;
  };
  window.addEventListener("keydown", onDown, { capture: true, signal });
  window.addEventListener("keyup", onUp, { capture: true, signal });
}

/** Handles keyboard shortcuts until the returned function is called. */
function listenToKeys(services: AppServices): () => void {
  let wasFocusedByPointer = false;
  const onPointer = () => {
    wasFocusedByPointer = true;
  };
  const onKey = (event: KeyboardEvent) => {
    if (event.key === "Tab" || event.key.startsWith("Arrow")) wasFocusedByPointer = false;
    const key = toShortcutKey(event);
    const { dialog, hasSingleKeyShortcuts } = services.store.getState();
    if (event.defaultPrevented || event.isComposing || event.repeat || dialog !== undefined) return;
    // With speech input, a single letter may be part of a word (WCAG 2.1.4).
    if (isKeyHandledByTarget(event.target, key, wasFocusedByPointer) || (key.length === 1 && !hasSingleKeyShortcuts))
      return;
    const action = ACTIONS.find((candidate) => candidate.key === key);
    if (action === undefined || closesPageView(action, services.store.getState())) return;
    if (key !== "Escape") event.preventDefault();
    void performAction(action, services);
  };
  const lifetime = new AbortController();
  const { signal } = lifetime;
  installTypeAhead(services.store, signal);
  listenToSpace(services, () => wasFocusedByPointer, signal);
  window.addEventListener("pointerdown", onPointer, { capture: true, signal });
  window.addEventListener("keydown", onKey, { signal });
  return () => lifetime.abort();
}

/** A held key repeats faster than a slow machine takes steps, and the playhead should stop when the key is released. */
export function dropRepeatsWhileBusy(intentions: AppServices["intentions"]): void {
  const onKey = (event: KeyboardEvent): void => {
    if (!event.repeat || !intentions.isBusy || event.key === "Tab") return;
    if (isKeyHandledByTarget(event.target, event.key, true)) return;
    event.preventDefault();
    event.stopPropagation();
  };
  window.addEventListener("keydown", onKey, { capture: true });
}

/**
 * Performs a shortcut pressed before the app was ready. The key may be followed by a digit for the list that it opens,
 * or by text for the search field.
 */
export async function replayEarlyInput(services: AppServices, input: string): Promise<void> {
  const search = actionById("search");
  if (input[0] === search.key) {
    startTypeAhead(input.slice(1));
    return performAction(search, services);
  }
  const [first, digit] = input.length === 2 ? input : [input];
  const action = ACTIONS.find(({ key }) => key === first);
  if (action !== undefined) await performAction(action, services);
  if (digit === undefined) return;
  document.activeElement?.dispatchEvent(new KeyboardEvent("keydown", { key: digit, bubbles: true }));
}

/** Handles keyboard shortcuts while the component is on the page. */
export function useKeyboardShortcuts(services: AppServices): void {
  useEffect(() => {
    const earlyInput = takeEarlyInput((input) => input !== FIRST_LESSON_INPUT);
    if (earlyInput !== undefined) void replayEarlyInput(services, earlyInput);
    return listenToKeys(services);
  }, [services]);
}
