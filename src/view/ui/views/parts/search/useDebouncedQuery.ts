/** Search-as-you-type for the search field. */

import { useEffect, useState } from "react";
import { setQuery } from "../../../../controllers/search.ts";
import { embedTextQuery } from "../../../../controllers/searchQueries.ts";
import { useServices, useView } from "../../../shared/hooks/appContext.ts";

const DEBOUNCE_MS = 300;

/** `isSent` is set by Enter and skips the debounce delay. */
interface QueryDraft {
  readonly text: string;
  readonly isSent: boolean;
}

/** Returns the unsubmitted text and its setter. The text is submitted on Enter, or after a pause. */
export function useDebouncedQuery() {
  const { store } = useServices();
  const query = useView((state) => state.query);
  const [typed, setTyped] = useState<QueryDraft>();
  const [seen, setSeen] = useState(query);
  if (seen !== query) {
    setSeen(query);
    // A new query discards the draft. The example query does not, because it may arrive while the user is typing.
    if (query.isExample !== true) setTyped(undefined);
  }
  useEffect(() => {
    const { config, query: asked } = store.getState();
    if (typed === undefined || config === undefined) return undefined;
    // A search for similar items has no text either, but emptying the field must clear it.
    const isUnchanged = typed.text === asked.text && asked.itemId === undefined;
    if (!typed.isSent && isUnchanged) return undefined;
    let isNewest = true;
    const search = () =>
      embedTextQuery(config.workload, typed.text, (next) => (isNewest ? setQuery({ store }, next) : undefined));
    const timer = setTimeout(() => void search(), typed.isSent ? 0 : DEBOUNCE_MS);
    return () => {
      isNewest = false;
      clearTimeout(timer);
    };
  }, [store, typed]);
  return [typed?.text, setTyped] as const;
}
