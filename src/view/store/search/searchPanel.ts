/** What the side panel shows and, in the search panel, whose search it is. */
import type { ClientId } from "../../../base/ids.ts";
import type { UserSearch } from "../../../model/protocol/requests/receipt.ts";
import { hasOpenQuestion, selectLessonProgress } from "../lessons/lessonProgress.ts";
import { isShardOverview } from "../shards/shardSelection.ts";
import type { StorefrontState } from "../uiState.ts";
import type { ViewState } from "../viewStore.ts";

/** The shard overview has only the search and the partition form, because the other panels belong to one shard. */
export function selectPanel(state: ViewState): ViewState["panel"] {
  return isShardOverview(state) && state.panel !== "partition" ? "search" : state.panel;
}

/** The product page is a part of the search panel. */
export function isSearchOpen(state: ViewState): boolean {
  return state.sheetOpen && ["search", "shop"].includes(selectPanel(state));
}

/** The chosen client, or else the first one. The choice may refer to a client of an earlier run. */
export function selectSearchingClient({ clients, watched }: ViewState): ClientId | undefined {
  return (clients.find(({ clientId }) => clientId === watched?.shop) ?? clients[0])?.clientId;
}

/** Changes whose search is shown. A lesson keeps control of the marks, and its product while the client stays. */
export function withSearchSource({ watched }: ViewState, next: StorefrontState): Pick<ViewState, "watched"> {
  if (watched?.lesson === undefined) return { watched: next };
  return {
    watched: { ...next, lesson: watched.lesson, sought: next.shop === watched.shop ? watched.sought : undefined },
  };
}

/** The request that the panel shows instead of a preview. Undefined while the playhead is before it. */
export function selectSentSearch({ searches, watched }: ViewState): UserSearch | undefined {
  return searches.find(({ clientId, askedAt }) => clientId === watched?.shop && askedAt === watched.sent?.at);
}

export function areResultMarksHidden({ watched }: ViewState): boolean {
  return watched?.lesson?.hidesMarks === true;
}

/** True if results could give away the answer to a lesson's question. A search that the lesson opened cannot. */
export function areResultsWithheld(state: ViewState): boolean {
  return (
    hasOpenQuestion(state) && selectLessonProgress(state)?.step !== "answered" && state.watched?.lesson === undefined
  );
}

export function isPreviewShown(state: ViewState): boolean {
  const isOpen = state.sheetOpen && state.panel === "search" && !isShardOverview(state);
  return isOpen && !areResultsWithheld(state) && selectSentSearch(state) === undefined;
}
