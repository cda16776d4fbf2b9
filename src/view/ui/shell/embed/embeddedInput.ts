/**
 * Keyboard and wheel handling in an iframe. Both are ignored until the user clicks the iframe, and again after it loses
 * the focus, so that the host page can scroll. A control reached with Tab always handles its own keys.
 */
import { ACTIONS } from "../../shared/actions/actions.ts";
import { toShortcutKey } from "../../shared/actions/keyboard.ts";
import { performAction } from "../../shared/actions/performAction.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";

const ALLOWED_ACTIONS = ACTIONS.filter((action) => action.keepsKeyWhenEmbedded);

const KEY_CONSUMER_SELECTOR = "input, textarea, select, [role=menu], [role=dialog], [role=alertdialog], [role=slider]";
const PRESSABLE_SELECTOR = "button, a[href], summary, [role=button]";

function isOnControl({ target }: Event): boolean {
  return target instanceof Element && target.closest(`${KEY_CONSUMER_SELECTOR}, ${PRESSABLE_SELECTOR}`) !== null;
}

/** Returns a function that removes the listeners. */
export function installEmbeddedInput(services: AppServices): () => void {
  let isClicked = false;
  const onPointer = () => {
    isClicked = true;
  };
  const onBlur = () => {
    isClicked = false;
  };
  // The browser still performs the default action, which scrolls the host page.
  const onWheel = (event: Event) => {
    if (!isClicked) event.stopPropagation();
  };
  const onKeyDown = (event: Event) => {
    if (!isClicked && !isOnControl(event)) event.stopPropagation();
  };
  const onKey = (event: KeyboardEvent) => {
    if (!isClicked || event.defaultPrevented || event.repeat) return;
    if (services.store.getState().dialog !== undefined) return;
    const { target: focusedElement } = event;
    if (focusedElement instanceof Element && focusedElement.closest(KEY_CONSUMER_SELECTOR) !== null) return;
    const key = toShortcutKey(event);
    if (key === "Space" && isOnControl(event)) return;
    const action = ALLOWED_ACTIONS.find((candidate) => candidate.key === key);
    if (action === undefined) return;
    event.preventDefault();
    void performAction(action, services);
  };
  const lifetime = new AbortController();
  const { signal } = lifetime;
  window.addEventListener("pointerdown", onPointer, { capture: true, signal });
  window.addEventListener("blur", onBlur, { signal });
  window.addEventListener("wheel", onWheel, { capture: true, passive: true, signal });
  window.addEventListener("keydown", onKeyDown, { capture: true, signal });
  window.addEventListener("keydown", onKey, { signal });
  return () => lifetime.abort();
}
