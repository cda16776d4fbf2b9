/**
 * Keyboard and mouse wheel in a frame. Until a person clicks the frame, and after it has lost the focus, it ignores
 * both, so that the site around it can scroll. A control that was reached with the Tab key always handles its own keys.
 */
import { ACTIONS } from "../actions.ts";
import type { AppServices } from "../appContext.ts";
import { keyOf } from "../keyboard.ts";
import { performAction } from "../performAction.ts";

/** Actions whose keyboard shortcuts also work in a frame. Others would open something for which there is no room. */
const KEPT: ReadonlySet<string> = new Set(["playPause", "killLeader", "heal"]);
const KEPT_ACTIONS = ACTIONS.filter(({ id }) => KEPT.has(id));

const OWN = "input, textarea, select, [role=menu], [role=dialog], [role=alertdialog], [role=slider]";
const PRESSABLE = "button, a[href], summary, [role=button]";

function isOnControl({ target }: Event): boolean {
  return target instanceof Element && target.closest(`${OWN}, ${PRESSABLE}`) !== null;
}

/** Handles the keyboard and the mouse wheel of a page in a frame, until the returned function is called. */
export function listenInFrame(services: AppServices): () => void {
  let isClicked = false;
  const onPointer = () => {
    isClicked = true;
  };
  const onBlur = () => {
    isClicked = false;
  };
  // The browser still handles the event, and scrolls the site around the frame.
  const onWheel = (event: Event) => {
    if (!isClicked) event.stopPropagation();
  };
  const onKeyDown = (event: Event) => {
    if (!isClicked && !isOnControl(event)) event.stopPropagation();
  };
  const onKey = (event: KeyboardEvent) => {
    if (!isClicked || event.defaultPrevented || event.repeat) return;
    if (services.store.getState().dialog !== undefined) return;
    const { target: focused } = event;
    if (focused instanceof Element && focused.closest(OWN) !== null) return;
    const key = keyOf(event);
    if (key === "Space" && isOnControl(event)) return;
    const action = KEPT_ACTIONS.find((known) => known.key === key);
    if (action === undefined) return;
    event.preventDefault();
    void performAction(action, services);
  };
  const ending = new AbortController();
  const { signal } = ending;
  window.addEventListener("pointerdown", onPointer, { capture: true, signal });
  window.addEventListener("blur", onBlur, { signal });
  window.addEventListener("wheel", onWheel, { capture: true, passive: true, signal });
  window.addEventListener("keydown", onKeyDown, { capture: true, signal });
  window.addEventListener("keydown", onKey, { signal });
  return () => ending.abort();
}
