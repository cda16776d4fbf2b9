/** The keys of a lecture, which are also those of presentation remotes. They have precedence over all others. */
import { DRAG_KEYS } from "../../store/dragging.ts";
import type { Press } from "../../store/presenting.ts";

const STEPS: Readonly<Record<string, Press>> = {
  PageDown: "next",
  ArrowRight: "next",
  ArrowDown: "next",
  " ": "next",
  Enter: "next",
  PageUp: "back",
  ArrowLeft: "back",
  ArrowUp: "back",
  b: "black",
  ".": "black",
  p: "pause",
  w: "slow",
  r: "try",
  s: "code",
  o: "tell",
  ...DRAG_KEYS,
};

/** Selector of open menus and dialogs, which have keys of their own. */
const OPEN = "[role=menu], [role=listbox], [role=dialog], [role=alertdialog]";
const FIELD = "input, textarea, select, [role=slider]";
const PRESSABLE = "button, a[href], summary, [role=button]";

/** The functions that the keys of one window call. */
export interface ClickerOptions {
  readonly isBlack: () => boolean;
  readonly onPress: (press: Press) => void;
  /** True when letters and signs also control the lecture; otherwise only keys such as Page Down and Space do. */
  readonly hasSingleKeys?: () => boolean;
  /** Called with Enter before it goes on. Returns true if it has pressed a button of its own. */
  readonly onEnter?: () => boolean;
  /** Called with every other key. Returns true if the key has an effect. */
  readonly onKey: (key: string) => boolean;
}

/**
 * Moves the focus to the first empty field for raised hands, so that a typed digit gets there. Returns false if there
 * are no such fields.
 */
function focusHands(): boolean {
  const fields = [...document.querySelectorAll<HTMLInputElement>("input[data-hands]")];
  const field = fields.find(({ value }) => value === "") ?? fields[0];
  field?.focus();
  field?.select();
  return field !== undefined;
}

/** True when the focused element needs `key`. A clicked button does not, so that presentation remotes work. */
function isTaken(focused: Element | undefined, key: string, reachedByPointer: boolean): boolean {
  if (focused === undefined) return false;
  if (focused.closest(FIELD) !== null) {
    const isTyped = focused.matches("input[data-hands]");
    // A text field needs every letter and sign, however the focus got there. Escape closes the panel with the field.
    if (focused.matches("input[type=text]:not([data-hands])")) return !key.startsWith("Page") && key !== "Escape";
    if (focused.closest(".drag-number") !== null) return !reachedByPointer && /^(Arrow|Home|End)/.test(key);
    if (!isTyped && reachedByPointer && key !== "Enter") return false;
    // A field for a number needs neither Space nor Page Down, so these keys still control the lecture.
    return !(key.startsWith("Page") || (isTyped && (STEPS[key] === "black" || key === " ")));
  }
  if (reachedByPointer) return false;
  const isFigure = focused.closest("svg, .stage-figure, .turn-field") !== null;
  return (
    focused.closest(PRESSABLE) !== null && (key === "Enter" || key === " " || (isFigure && key.startsWith("Arrow")))
  );
}

/** Handles the keys of a lecture until the returned function is called. */
export function listenToClicker(options: ClickerOptions): () => void {
  const { isBlack, onPress, hasSingleKeys = () => true, onEnter, onKey } = options;
  let reachedByPointer = false;
  const onPointer = () => {
    reachedByPointer = true;
  };
  const act = (event: KeyboardEvent): boolean => {
    const key = event.key.length === 1 ? event.key.toLowerCase() : event.key;
    const focused = event.target instanceof Element ? event.target : undefined;
    if (/^\S$/.test(key) && !hasSingleKeys()) return false;
    const step = STEPS[key];
    // Presentation remotes send F5 to start. The browser would load the page again.
    if (key === "F5") return true;
    if (isBlack()) {
      if (step !== undefined && !event.repeat) onPress(step);
      return step !== undefined || key !== "Escape" || onKey(key);
    }
    if (focused?.closest(OPEN) != null || isTaken(focused, key, reachedByPointer)) return false;
    if (event.repeat) return step !== undefined;
    if (key === "Enter" && onEnter?.() === true) return true;
    if (step !== undefined) {
      // Some browsers press the focused button when Space is released.
      if (key === " " && focused instanceof HTMLElement) focused.blur();
      onPress(step);
      return true;
    }
    // The browser types the digit into the field that has just got the focus.
    if (/^\d$/.test(key) && focusHands()) return false;
    return onKey(key);
  };
  const onDown = (event: KeyboardEvent) => {
    if (event.key === "Tab") reachedByPointer = false;
    if (event.key === "Tab" || event.ctrlKey || event.metaKey || event.altKey || !act(event)) return;
    event.preventDefault();
    event.stopImmediatePropagation();
  };
  window.addEventListener("pointerdown", onPointer, true);
  window.addEventListener("keydown", onDown, true);
  return () => {
    window.removeEventListener("pointerdown", onPointer, true);
    window.removeEventListener("keydown", onDown, true);
  };
}
