/** The search panel: the query, and below it a preview, a sent request, the ranks or a result's page. */

import { ArrowLeft, X } from "lucide-react";
import { type ReactNode, useEffect, useRef } from "react";
import { isImportedDataset } from "../../../../../model/protocol/dataset.ts";
import { sendSearch, setTextQuery } from "../../../../controllers/search/search.ts";
import { getExampleQueries, isSearchedByItem, selectDataset } from "../../../../controllers/search/searchQueries.ts";
import {
  areErrorMarksHidden,
  areResultsWithheld,
  selectSearchPage,
  selectSentSearch,
} from "../../../../store/search/searchPanel.ts";
import { EMPTY_QUERY } from "../../../../store/search/searchState.ts";
import { isShardOverview } from "../../../../store/shards/shardSelection.ts";
import { takeBufferedTyping } from "../../../shared/actions/typeAheadBuffer.ts";
import { Button } from "../../../shared/controls/Button.tsx";
import { IconButton } from "../../../shared/controls/IconButton.tsx";
import { LinkButton } from "../../../shared/controls/LinkButton.tsx";
import { lazyComponent } from "../../../shared/controls/lazyComponent.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { useRootAttribute } from "../../../shared/hooks/useRootAttribute.ts";
import { SearchByItem, SearchField, type SearchFieldHandle } from "../../../views/parts/search/SearchField.tsx";
import { EmbedderNote } from "./EmbedderNote.tsx";
import { FollowedRanks } from "./FollowedResult.tsx";
import { SearchFooter } from "./SearchFooter.tsx";
import { SearchPreview } from "./SearchPreview.tsx";
import { SentSearch } from "./SentSearch.tsx";
import "./searchPanel.css";

const RanksAndOptions = lazyComponent("The table of ranks", () => import("./RanksAndOptions.tsx"));
const ShardSearch = lazyComponent("The search across shards", () => import("./ShardSearch.tsx"));
const ResultPage = lazyComponent("The result’s page", () => import("./ResultPage.tsx"));

function Suggestions(): ReactNode {
  const services = useServices();
  const dataset = useViewState(selectDataset);
  const isByItem = useViewState(isSearchedByItem);
  const hasProblem = useViewState(({ query }) => query.problem !== undefined);
  if (isImportedDataset(dataset))
    return isByItem ? null : <SearchByItem data={dataset} focusRequests={0} isCompact={false} />;
  if (hasProblem) return null;
  return (
    <div className="stack muted justify-start pad-y-2">
      <p>Preview a search on every replica, and see where the results differ. Try</p>
      <ul className="stack">
        {getExampleQueries(dataset).map((text) => (
          <li key={text}>
            <LinkButton onPress={() => setTextQuery(services, text)}>{text}</LinkButton>
          </li>
        ))}
      </ul>
    </div>
  );
}

function Results(): ReactNode {
  const isOfShards = useViewState(isShardOverview);
  const { vector, problem } = useViewState((state) => state.query);
  const isAnswered = useViewState((state) => state.comparison !== undefined);
  const showsOptions = useViewState(selectSearchPage) === "options";
  const sent = useViewState(selectSentSearch);
  const isFollowing = useViewState((state) => state.layout.isFollowing && !areErrorMarksHidden(state));
  if (isOfShards && (vector !== undefined || showsOptions)) return <ShardSearch />;
  if (vector === undefined) return <Suggestions />;
  if (problem !== undefined && !isAnswered) return null;
  if (!showsOptions && sent !== undefined) return <SentSearch search={sent} />;
  return (
    <>
      {isFollowing ? <FollowedRanks /> : null}
      {showsOptions ? <RanksAndOptions /> : <SearchPreview />}
    </>
  );
}

/** Names the item that is the query, because the field for imported vectors only finds items. */
function ItemQuery(): ReactNode {
  const label = useViewState((state) =>
    isSearchedByItem(state) ? (state.comparison ? state.answeredQuery : state.query).label : "",
  );
  const services = useServices();
  if (label === "") return null;
  return (
    <p className="row justify-between strong wrap-anywhere">
      <span>{label}</span>
      <IconButton
        name="Try another search"
        Icon={X}
        onClick={() => services.store.getState().chooseQuery(EMPTY_QUERY)}
      />
    </p>
  );
}

function ItemPage(): ReactNode {
  const services = useServices();
  return (
    <>
      <div className="search-head row">
        <Button kind="quiet" onClick={() => services.store.getState().showSearch()}>
          <ArrowLeft size="1em" aria-hidden="true" />
          Back to the results
        </Button>
      </div>
      <ResultPage />
    </>
  );
}

/** Has no field, because the map would draw the results of a query. The note takes the focus instead. */
function WithheldPage(): ReactNode {
  const { store } = useServices();
  const isFocusWanted = useViewState((state) => state.searchFocusRequests > 0);
  const note = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    if (!isFocusWanted) return;
    note.current?.focus();
    takeBufferedTyping();
    store.getState().searchFieldFocused();
  }, [store, isFocusWanted]);
  return (
    <p ref={note} className="search-head muted no-focus-ring" tabIndex={-1}>
      Results could give away an answer. You can search once you have seen the answer.
    </p>
  );
}

function QueryPage(): ReactNode {
  const services = useServices();
  const { store } = services;
  const field = useRef<SearchFieldHandle>(null);
  const send = async (): Promise<void> => {
    if ((await field.current?.flush()) !== false) await sendSearch(services);
  };
  const focusRequests = useViewState((state) => state.searchFocusRequests);
  // A fulfilled request must not take the focus again when the field reappears.
  const clearRequest = (): void => store.getState().searchFieldFocused();
  return (
    <>
      <div className="search-head" onFocusCapture={clearRequest} onBlurCapture={clearRequest}>
        <SearchField ref={field} id="search-form" focusRequests={focusRequests} showsLabel />
      </div>
      <ItemQuery />
      <EmbedderNote />
      <Results />
      <SearchFooter onSend={() => void send()} />
    </>
  );
}

export default function SearchPanel(): ReactNode {
  const isWithheld = useViewState(areResultsWithheld);
  const isItem = useViewState(selectSearchPage) === "item";
  const page = useViewState((state) =>
    [
      isWithheld,
      isItem && [state.search.item?.id, isShardOverview(state)],
      state.search.page,
      selectSentSearch(state) === undefined,
      isShardOverview(state) && state.search.page === "results" && state.search.sent?.at,
    ].join(),
  );
  const body = useRef<HTMLDivElement>(null);
  const focused = useRef<Element>(undefined);
  useRootAttribute("search", "");
  // biome-ignore lint/correctness/useExhaustiveDependencies: each page starts at its top, and may remove the focused control
  useEffect(() => {
    // The arrow keys in the list of products change the page, and that list must stay in view.
    if (body.current === null || body.current.querySelector("select:focus") !== null) return;
    body.current.scrollTop = 0;
    if (focused.current?.isConnected === false && document.activeElement === document.body) body.current.focus();
  }, [page]);
  return (
    <div
      ref={body}
      className="search-panel panel-body column grow relative scroll-y no-focus-ring"
      tabIndex={-1}
      onFocusCapture={({ target }) => {
        focused.current = target;
      }}
    >
      <h2 className="sr-only">Search</h2>
      {isWithheld ? <WithheldPage /> : isItem ? <ItemPage /> : <QueryPage />}
    </div>
  );
}
