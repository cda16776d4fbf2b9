/** Chooses the search to show in the shard grid and map: the user's own, or else the latest by any client. */

import { useEffect } from "react";
import type { MergedAnswer } from "../../../../../model/protocol/shards/shards.ts";
import { selectShownWrongAnswer } from "../../../../store/drillResult.ts";
import { isLessonOpen, selectLessonProgress } from "../../../../store/lessons/lessonProgress.ts";
import { isSearchOpen } from "../../../../store/search/searchPanel.ts";
import type { ShardPreview } from "../../../../store/shards/shardPreview.ts";
import { selectShardPreview, selectUserSearch } from "../../../../store/shards/shownSearch.ts";
import type { ViewState } from "../../../../store/viewStore.ts";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";

/** Ignores searches that a client skipped because it had too many requests outstanding. */
function findLatestSearch(answers: readonly MergedAnswer[] | undefined): MergedAnswer | undefined {
  return answers?.findLast(({ outcome }) => outcome !== "skipped");
}

/** Returns undefined until the chosen search has completed. */
export function useDisplayedAnswer(): MergedAnswer | undefined {
  const { store } = useServices();
  const answers = useViewState((state) => state.sharded?.answers);
  const userSearch = useViewState(selectUserSearch);
  const now = useViewState((state) => state.virtualNow);
  const lastSearch = useViewState((state) => state.sharded?.lastUserSearch);
  const showsOmission = useViewState((state) => selectShownWrongAnswer(state)?.isOmitted);
  // The recent answers may include another query of the same instant, so they are only a fallback.
  const candidates = userSearch && lastSearch && lastSearch.startedAt > userSearch.at ? answers : [lastSearch];
  const match =
    userSearch &&
    candidates?.findLast(
      (candidate) => candidate?.client === userSearch.clientId && candidate.startedAt === userSearch.at,
    );
  // Frames carry only the last few searches, so save the result of the user's own.
  useEffect(() => {
    const { sent } = store.getState().search;
    if (match && sent && sent.answer === undefined) store.getState().setSentSearch({ ...sent, answer: match });
  }, [store, match]);
  // Hide the result while the playhead is before the end of the search.
  if (userSearch !== undefined) {
    const answer = userSearch.answer ?? match;
    return answer !== undefined && answer.endedAt <= now ? answer : undefined;
  }
  const omission = showsOmission && answers?.findLast(({ missing }) => missing?.some(({ why }) => why === "omitted"));
  return omission || findLatestSearch(answers);
}

/** The grid and the headline describe the preview while the panel lists it. A lesson keeps its own searches. */
export function selectListedPreview(state: ViewState): ShardPreview | undefined {
  const isListed = isSearchOpen(state) && state.search.page !== "options" && selectLessonProgress(state) === undefined;
  return isListed ? selectShardPreview(state) : undefined;
}

/** Whether the grid underlines the replicas that the displayed search queried. */
export function showsQueriedMarks(state: ViewState): boolean {
  return state.showsProtocolMarks || isLessonOpen(state);
}
