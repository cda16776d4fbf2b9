/** Search-as-you-type for the search field. */

import { useEffect, useState } from "react";
import { setTextQuery } from "../../../../controllers/search/search.ts";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";

const DEBOUNCE_MS = 300;

/** `isSubmitted` is set by Enter and skips the debounce delay. */
interface QueryDraft {
  readonly text: string;
  readonly isSubmitted: boolean;
}

/** Returns the unsubmitted text and its setter. The text is submitted on Enter, or after a pause. */
export function useDebouncedQuery() {
  const services = useServices();
  const query = useViewState((state) => state.query);
  const [draft, setTyped] = useState<QueryDraft>();
  const [lastQuery, setSeen] = useState(query);
  if (lastQuery !== query) {
    setSeen(query);
    // A new query discards the draft. The example query does not, because it may arrive while the user is typing.
    if (query.isExample !== true) setTyped(undefined);
  }
  useEffect(() => {
    const { search, query: current } = services.store.getState();
    if (draft === undefined) return undefined;
    // An earlier text that is still being embedded must not replace this draft.
    if (search.pendingText !== undefined) services.store.getState().awaitEmbedding(undefined);
    // A search for similar items has no text either, but emptying the field must clear it.
    const isUnchanged = draft.text === current.text && current.itemId === undefined;
    if (!draft.isSubmitted && isUnchanged) return undefined;
    const timer = setTimeout(() => void setTextQuery(services, draft.text), draft.isSubmitted ? 0 : DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [services, draft]);
  return [draft?.text, setTyped] as const;
}
