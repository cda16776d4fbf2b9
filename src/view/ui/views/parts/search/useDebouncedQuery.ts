/** Search-as-you-type for the search field. */

import { useEffect, useState } from "react";
import { setTextQuery } from "../../../../controllers/search/search.ts";
import { useServices, useView } from "../../../shared/hooks/appContext.ts";

const DEBOUNCE_MS = 300;

/** `isSent` is set by Enter and skips the debounce delay. */
interface QueryDraft {
  readonly text: string;
  readonly isSent: boolean;
}

/** Returns the unsubmitted text and its setter. The text is submitted on Enter, or after a pause. */
export function useDebouncedQuery() {
  const services = useServices();
  const query = useView((state) => state.query);
  const [typed, setTyped] = useState<QueryDraft>();
  const [seen, setSeen] = useState(query);
  if (seen !== query) {
    setSeen(query);
    // A new query discards the draft. The example query does not, because it may arrive while the user is typing.
    if (query.isExample !== true) setTyped(undefined);
  }
  useEffect(() => {
    const { search, query: asked } = services.store.getState();
    if (typed === undefined) return undefined;
    // An earlier text that is still being embedded must not replace this draft.
    if (search.pendingText !== undefined) services.store.getState().awaitEmbedding(undefined);
    // A search for similar items has no text either, but emptying the field must clear it.
    const isUnchanged = typed.text === asked.text && asked.itemId === undefined;
    if (!typed.isSent && isUnchanged) return undefined;
    const timer = setTimeout(() => void setTextQuery(services, typed.text), typed.isSent ? 0 : DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [services, typed]);
  return [typed?.text, setTyped] as const;
}
