import { useEffect, useRef } from "react";

/** A reference for an element with a search field, which gets the focus whenever the count `wanted` goes up. */
export function useSearchFocus<Holder extends HTMLElement>(wanted: number) {
  const holder = useRef<Holder>(null);
  useEffect(() => {
    const field = wanted > 0 ? holder.current?.querySelector("input") : undefined;
    field?.focus();
    // New words replace the last question.
    field?.select();
  }, [wanted]);
  return holder;
}
