import { useEffect, useEffectEvent, useRef } from "react";
import { type BufferedTyping, takeBufferedTyping } from "../actions/typeAheadBuffer.ts";

/**
 * Returns a ref for the container of a search field, and focuses the field whenever the counter `focusRequests` increases.
 * `onTyped` receives anything that the user typed before the field was ready.
 */
export function useSearchFocus<Holder extends HTMLElement>(
  focusRequests: number,
  onTyped: (buffered: BufferedTyping) => void,
) {
  const holder = useRef<Holder>(null);
  const type = useEffectEvent(onTyped);
  useEffect(() => {
    const field = focusRequests > 0 ? holder.current?.querySelector("input") : undefined;
    if (!field) return;
    field.focus();
    // A field in a closed panel cannot take the focus, so it leaves the buffered text for the visible field.
    const buffered = field === document.activeElement ? takeBufferedTyping() : undefined;
    // Typing replaces the previous query.
    field.select();
    if (buffered === undefined) return;
    // Write to the DOM directly, because the next keystroke may arrive before React renders.
    field.setRangeText(buffered.text, 0, field.value.length, "end");
    type(buffered);
  }, [focusRequests]);
  return holder;
}
