/** Keeps the letters that a person types after asking for the search, until its field is there. They are no shortcuts. */
import type { ViewState, ViewStore } from "../store/viewStore.ts";

/** The letters so far. `isSent` is true after Enter. */
export interface TypedAhead {
  readonly text: string;
  readonly isSent: boolean;
}

/** The letters for the field that a person waits for; undefined while nobody waits. */
let waiting: TypedAhead | undefined;

/** Begins to keep letters for the search field, after those of `text`. */
export function typeAhead(text = ""): void {
  waiting ??= { text, isSent: false };
}

/** Ends the wait for the search field. Returns the letters for it, if there are some. */
export function takeTypedAhead(): TypedAhead | undefined {
  const typed = waiting;
  waiting = undefined;
  return typed?.text === "" ? undefined : typed;
}

function afterKey({ text, isSent }: TypedAhead, key: string): TypedAhead | undefined {
  if (key === "Enter") return { text, isSent: true };
  if (key === "Backspace") return { text: [...text].slice(0, -1).join(""), isSent };
  return [...key].length === 1 ? { text: text + key, isSent: false } : undefined;
}

function keepKey(event: KeyboardEvent): void {
  if (waiting === undefined) return;
  if (event.key === "Escape" || event.key === "Tab") takeTypedAhead();
  const isShortcut = event.metaKey || (event.ctrlKey && !event.altKey);
  const typed = waiting === undefined || isShortcut ? undefined : afterKey(waiting, event.key);
  if (typed === undefined) return;
  waiting = typed;
  event.preventDefault();
  event.stopImmediatePropagation();
}

function asksForField(now: ViewState, before: ViewState): boolean {
  return now.searchFocus > before.searchFocus || (now.watched?.typed ?? 0) > (before.watched?.typed ?? 0);
}

/** Keeps letters whenever the search field is asked for, until `signal` aborts. Escape, Tab and a press end a wait. */
export function listenToTyping(store: ViewStore, signal: AbortSignal): void {
  const stop = store.subscribe((now, before) => {
    if (asksForField(now, before)) typeAhead();
  });
  window.addEventListener("keydown", keepKey, { capture: true, signal });
  window.addEventListener("pointerdown", takeTypedAhead, { capture: true, signal });
  signal.addEventListener("abort", () => {
    stop();
    takeTypedAhead();
  });
}
