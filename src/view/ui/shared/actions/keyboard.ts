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
export function isKeyHandledByTarget(target: EventTarget | null, key: string, reachedByPointer: boolean): boolean {
  if (!(target instanceof Element)) return false;
  if (target.closest(KEY_CONSUMER_SELECTOR) !== null) return true;
  // A text field uses all keys except Escape, which closes the dialog or panel around it.
  if (target.closest(TEXT_INPUT_SELECTOR) !== null) return key !== "Escape";
  return key === "Space" && !reachedByPointer && target.closest(PRESSABLE_SELECTOR) !== null;
}

/**
 * Lets the space bar play or pause the run after a click, although the clicked button still has the focus. The release
 * of the key is suppressed as well, because some browsers press the button then.
 */
function listenToSpace(services: AppServices, isByPointer: () => boolean, signal: AbortSignal): void {
  let isHeld = false;
  const onDown = (event: KeyboardEvent) => {
    const { target: focused } = event;
    const isOnButton = isByPointer() && focused instanceof Element && focused.matches(PRESSABLE_SELECTOR);
    const state = services.store.getState();
    const isFree =
      !isKeyHandledByTarget(focused, "Space", true) && state.dialog === undefined && !isPageView(state.view);
    isHeld = toShortcutKey(event) === "Space" && isOnButton && isFree;
    if (!isHeld) return;
    event.preventDefault();
    event.stopPropagation();
    if (!event.repeat) void performAction(actionById("playPause"), services);
  };
  const onUp = (event: KeyboardEvent) => {
    if (isHeld && event.key === " ") event.preventDefault();
    isHeld = false;
  };
  window.addEventListener("keydown", onDown, { capture: true, signal });
  window.addEventListener("keyup", onUp, { capture: true, signal });
}

/** Handles keyboard shortcuts until the returned function is called. */
function listenToKeys(services: AppServices): () => void {
  let reachedByPointer = false;
  const onPointer = () => {
    reachedByPointer = true;
  };
  const onKey = (event: KeyboardEvent) => {
    if (event.key === "Tab" || event.key.startsWith("Arrow")) reachedByPointer = false;
    const key = toShortcutKey(event);
    const { dialog, hasSingleKeyShortcuts } = services.store.getState();
    if (event.defaultPrevented || event.isComposing || event.repeat || dialog !== undefined) return;
    // With speech input, a single letter may be part of a word (WCAG 2.1.4).
    if (isKeyHandledByTarget(event.target, key, reachedByPointer) || (key.length === 1 && !hasSingleKeyShortcuts))
      return;
    const action = ACTIONS.find((known) => known.key === key);
    if (action === undefined || closesPageView(action, services.store.getState())) return;
    if (key !== "Escape") event.preventDefault();
    void performAction(action, services);
  };
  const ending = new AbortController();
  const { signal } = ending;
  installTypeAhead(services.store, signal);
  listenToSpace(services, () => reachedByPointer, signal);
  window.addEventListener("pointerdown", onPointer, { capture: true, signal });
  window.addEventListener("keydown", onKey, { signal });
  return () => ending.abort();
}

/**
 * Performs a shortcut pressed before the app was ready. The key may be followed by a digit for the list that it opens,
 * or by text for the search field.
 */
export async function replayEarlyInput(services: AppServices, pressed: string): Promise<void> {
  const search = actionById("search");
  if (pressed[0] === search.key) {
    startTypeAhead(pressed.slice(1));
    return performAction(search, services);
  }
  const [first, digit] = pressed.length === 2 ? pressed : [pressed];
  const action = ACTIONS.find(({ key }) => key === first);
  if (action !== undefined) await performAction(action, services);
  if (digit === undefined) return;
  document.activeElement?.dispatchEvent(new KeyboardEvent("keydown", { key: digit, bubbles: true }));
}

/** Handles keyboard shortcuts while the component is on the page. */
export function useKeyboardShortcuts(services: AppServices): void {
  useEffect(() => {
    const early = takeEarlyInput((pressed) => pressed !== FIRST_LESSON_INPUT);
    if (early !== undefined) void replayEarlyInput(services, early);
    return listenToKeys(services);
  }, [services]);
}
