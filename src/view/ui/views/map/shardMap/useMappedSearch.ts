/** Chooses the search on the shard map. */
import { useEffect, useRef, useState } from "react";
import type { MergedAnswer } from "../../../../../model/protocol/shards/shards.ts";
import { selectLessonProgress } from "../../../../store/lessons/lessonProgress.ts";
import { selectSentQuery, selectShardPreview, selectUserSearch } from "../../../../store/shards/shownSearch.ts";
import type { ViewState } from "../../../../store/viewStore.ts";
import { useViewState } from "../../../shared/hooks/appContext.ts";
import { useDisplayedAnswer } from "../../cluster/shards/useDisplayedSearch.ts";

const MIN_DISPLAY_MS = 4_000;

/** Without a query, and in a lesson, the map shows the clients' searches instead. */
export function isQueryMapped(state: ViewState): boolean {
  const isPreviewed = state.query.vector !== undefined && selectLessonProgress(state) === undefined;
  return isPreviewed || selectSentQuery(state) !== undefined;
}

/** Keeps each client's search on screen long enough to read, since there can be many per second. */
function useThrottledSearch(): MergedAnswer | undefined {
  const latest = useDisplayedAnswer();
  const isChanging = useViewState((state) => state.isPlaying && selectUserSearch(state) === undefined);
  const [heldSearch, setHeldSearch] = useState(latest);
  const heldSince = useRef(performance.now());
  const isHolding =
    isChanging && heldSearch !== undefined && latest !== undefined && heldSearch.endedAt <= latest.endedAt;
  useEffect(() => {
    if (latest === heldSearch) return undefined;
    const hold = (): void => {
      heldSince.current = performance.now();
      setHeldSearch(latest);
    };
    const timer = setTimeout(hold, isHolding ? heldSince.current + MIN_DISPLAY_MS - performance.now() : 0);
    return () => clearTimeout(timer);
  }, [latest, heldSearch, isHolding]);
  return isHolding ? heldSearch : latest;
}

export function useMappedSearch(): MergedAnswer | undefined {
  const sentSearch = useThrottledSearch();
  const preview = useViewState(selectShardPreview);
  return useViewState((state) => isQueryMapped(state) && selectSentQuery(state) === undefined) ? preview : sentSearch;
}
