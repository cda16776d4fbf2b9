import { useEffect, useEffectEvent, useRef } from "react";
import { type TypedAhead, takeTypedAhead } from "../typedAhead.ts";

/**
 * A reference for an element with a search field, which gets the focus whenever the count `wanted` goes up. `onTyped`
 * gets the letters that a person typed before that.
 */
export function useSearchFocus<Holder extends HTMLElement>(wanted: number, onTyped: (typed: TypedAhead) => void) {
  const holder = useRef<Holder>(null);
  const type = useEffectEvent(onTyped);
  useEffect(() => {
    const field = wanted > 0 ? holder.current?.querySelector("input") : undefined;
    if (!field) return;
    field.focus();
    // A field in a closed panel takes no focus, and leaves the letters to the one that is asked for.
    const typed = field === document.activeElement ? takeTypedAhead() : undefined;
    // New words replace the last question.
    field.select();
    if (typed === undefined) return;
    // The next letter may come before the next rendering, and has to follow these.
    field.setRangeText(typed.text, 0, field.value.length, "end");
    type(typed);
  }, [wanted]);
  return holder;
}
