import { useEffect, useRef } from "react";
import { useView } from "../appContext.ts";

/** A reference for the search field, which gets the focus whenever a person presses "/". */
export function useSearchFocus<Holder extends HTMLElement>() {
  const holder = useRef<Holder>(null);
  const wanted = useView((state) => state.searchFocus);
  const served = useRef(0);
  useEffect(() => {
    if (wanted === served.current) return;
    served.current = wanted;
    const field = holder.current?.querySelector("input");
    field?.focus();
    field?.select();
  }, [wanted]);
  return holder;
}
