/** Buffers what the user types while the search field is still loading, so that the keys do not trigger shortcuts. */
import type { ViewStore } from "../../../store/viewStore.ts";

/** `isSubmitted` is true once Enter has been pressed. */
export interface BufferedTyping {
  readonly text: string;
  readonly isSubmitted: boolean;
}

/** Undefined while nothing is being buffered. */
let buffer: BufferedTyping | undefined;

export function startTypeAhead(text = ""): void {
  buffer ??= { text, isSubmitted: false };
}

/** Stops buffering, and returns the text if there is any. */
export function takeBufferedTyping(): BufferedTyping | undefined {
  const buffered = buffer;
  buffer = undefined;
  return buffered?.text === "" ? undefined : buffered;
}

function applyKey({ text, isSubmitted }: BufferedTyping, key: string): BufferedTyping | undefined {
  if (key === "Enter") return { text, isSubmitted: true };
  if (key === "Backspace") return { text: [...text].slice(0, -1).join(""), isSubmitted };
  return [...key].length === 1 ? { text: text + key, isSubmitted: false } : undefined;
}

/** Consumes a key press if buffering is active. */
export function bufferKey(event: KeyboardEvent): void {
  if (buffer === undefined) return;
  if (event.key === "Escape" || event.key === "Tab") takeBufferedTyping();
  const isShortcut = event.metaKey || (event.ctrlKey && !event.altKey);
  const buffered = buffer === undefined || isShortcut ? undefined : applyKey(buffer, event.key);
  if (buffered === undefined) return;
  buffer = buffered;
  event.preventDefault();
  event.stopImmediatePropagation();
}

/**
 * Starts buffering whenever the search field is requested, until `signal` aborts. Escape, Tab or a click discards the
 * buffer.
 */
export function installTypeAhead(store: ViewStore, signal: AbortSignal): void {
  const stop = store.subscribe((current, previous) => {
    if (current.searchFocusRequests > previous.searchFocusRequests) startTypeAhead();
  });
  window.addEventListener("keydown", bufferKey, { capture: true, signal });
  window.addEventListener("pointerdown", takeBufferedTyping, { capture: true, signal });
  signal.addEventListener("abort", () => {
    stop();
    takeBufferedTyping();
  });
}
