/** Keyboard shortcuts. They have no effect while a person types, or in a menu, a list or a dialog. */
import { useEffect } from "react";
import { ACTIONS, actionById } from "./actions.ts";
import type { AppServices } from "./appContext.ts";
import { FIRST_LESSON, takeEarly } from "./early.ts";
import { performAction } from "./performAction.ts";
import { listenToTyping, typeAhead } from "./typedAhead.ts";

/** The pressed key in the spelling of `Action.key`, such as "Mod+z". It is empty with the Alt key. */
export function keyOf(event: Pick<KeyboardEvent, "key" | "ctrlKey" | "metaKey" | "shiftKey" | "altKey">): string {
  if (event.altKey) return "";
  const hasModifier = event.ctrlKey || event.metaKey;
  const base = event.key === " " ? "Space" : event.key.length === 1 ? event.key.toLowerCase() : event.key;
  if (!hasModifier) return base;
  return event.shiftKey ? `Mod+Shift+${base}` : `Mod+${base}`;
}

const typing =
  "input:not([type=radio]):not([type=checkbox]):not([type=range]), textarea, select, [contenteditable=true]";
// While the menu of a button is open or being loaded, keys belong to that menu. A menu or list that fades away has none.
const ownKeyboard =
  "[aria-haspopup][aria-expanded=true], :is([role=menu], [role=listbox], [role=dialog], [role=alertdialog]):not([data-closed])";
const pressable = "button, a[href], input, [role=button], [role=tab], [role=switch], [role=slider], [role=radio]";

/** True when the focused element handles a key itself, so that the page must ignore it. */
export function isTaken(target: EventTarget | null, key: string, reachedByPointer: boolean): boolean {
  if (!(target instanceof Element)) return false;
  if (target.closest(ownKeyboard) !== null) return true;
  // A text field uses all keys except Escape, which closes the dialog or panel around it.
  if (target.closest(typing) !== null) return key !== "Escape";
  return key === "Space" && !reachedByPointer && target.closest(pressable) !== null;
}

/**
 * Lets the space bar play or pause the run after a click, although the clicked button still has the focus. The release
 * of the key is suppressed as well, because some browsers press the button then.
 */
function listenToSpace(services: AppServices, isByPointer: () => boolean, signal: AbortSignal): void {
  let isHeld = false;
  const onDown = (event: KeyboardEvent) => {
    const { target: focused } = event;
    const isOnButton = isByPointer() && focused instanceof Element && focused.matches(pressable);
    const isFree = !isTaken(focused, "Space", true) && services.store.getState().dialog === undefined;
    isHeld = keyOf(event) === "Space" && isOnButton && isFree;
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
    const key = keyOf(event);
    const { dialog, singleKeys } = services.store.getState();
    if (event.defaultPrevented || event.isComposing || event.repeat || dialog !== undefined) return;
    // When a person uses speech input, a single letter may be a part of a word (WCAG 2.1.4).
    if (isTaken(event.target, key, reachedByPointer) || (key.length === 1 && !singleKeys)) return;
    const action = ACTIONS.find((known) => known.key === key);
    if (action === undefined) return;
    if (key !== "Escape") event.preventDefault();
    void performAction(action, services);
  };
  const ending = new AbortController();
  const { signal } = ending;
  listenToTyping(services.store, signal);
  listenToSpace(services, () => reachedByPointer, signal);
  window.addEventListener("pointerdown", onPointer, { capture: true, signal });
  window.addEventListener("keydown", onKey, { signal });
  return () => ending.abort();
}

/**
 * Performs the action of a key that was pressed before the page was ready. `pressed` can have a digit after the letter,
 * which is passed on to the list that the action opens, or the words for the search after its key.
 */
export async function performEarly(services: AppServices, pressed: string): Promise<void> {
  const search = actionById("search");
  if (pressed[0] === search?.key) {
    typeAhead(pressed.slice(1));
    return performAction(search, services);
  }
  const [first, digit] = pressed.length === 2 ? pressed : [pressed];
  const action = ACTIONS.find(({ key }) => key === first);
  await performAction(action, services);
  if (digit === undefined) return;
  document.activeElement?.dispatchEvent(new KeyboardEvent("keydown", { key: digit, bubbles: true }));
}

/** Handles keyboard shortcuts while the component is on the page. */
export function useKeyboard(services: AppServices): void {
  useEffect(() => {
    const early = takeEarly((pressed) => pressed !== FIRST_LESSON);
    if (early !== undefined) void performEarly(services, early);
    return listenToKeys(services);
  }, [services]);
}
