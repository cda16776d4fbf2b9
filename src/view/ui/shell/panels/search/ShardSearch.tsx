/** A search across shards. No replica holds the whole answer, so there is no preview and every search is sent. */

import { Fragment, type ReactNode } from "react";
import { formatClock } from "../../../../../base/formatTime.ts";
import { initialItemPayload, itemNames } from "../../../../../data/itemNames.ts";
import { type MergedAnswer, shardName } from "../../../../../model/protocol/shards/shards.ts";
import { showSearch } from "../../../../controllers/search.ts";
import { selectDataset } from "../../../../controllers/searchQueries.ts";
import { shownName } from "../../../../names/shownNames.ts";
import { describeNprobe } from "../../../../narration/events/commandText.ts";
import { formatProductValue } from "../../../../narration/search/productNotes.ts";
import { describeShardReplies } from "../../../../narration/search/searchSourceText.ts";
import {
  describeMergedAnswerQuality,
  describeMissingResults,
  RESULT_FAULT_TEXT,
} from "../../../../narration/shards/shardedSearchText.ts";
import { LinkButton } from "../../../shared/controls/LinkButton.tsx";
import { useServices, useView } from "../../../shared/hooks/appContext.ts";
import { NprobeControl } from "../../../views/cluster/shards/NprobeControl.tsx";
import { selectUserSearch, useDisplayedSearch } from "../../../views/cluster/shards/useDisplayedSearch.ts";
import { useSearchOnQueryChange } from "../../../views/cluster/shards/useSearchOnQueryChange.ts";
import { useThrottledSearchResult } from "../../../views/cluster/shards/useThrottledSearchResult.ts";
import { ClientField } from "./ClientField.tsx";
import RecentShardSearches from "./RecentShardSearches.tsx";
import { ResultRow, SourceLine } from "./ResultRow.tsx";
import { RoutingField } from "./RoutingField.tsx";

function Products({ answer }: { readonly answer: MergedAnswer }): ReactNode {
  const dataset = useView(selectDataset);
  const names = itemNames(dataset);
  const { neighbours, missing = [] } = answer;
  const reasons = missing.map((product) => describeMissingResults(answer, product));
  return (
    <>
      {neighbours.length === 0 ? null : (
        <ol className="results column" aria-label="Results">
          {neighbours.map(({ id, shard, fault, now }) => (
            <ResultRow
              key={id}
              id={id}
              name={names.get(id) ?? id}
              payload={initialItemPayload(dataset, id)}
              isWrong={fault !== undefined}
              value={<span className="fine">shard {shardName(shard)}</span>}
              note={
                fault && (
                  <>
                    <span className="flagged">{RESULT_FAULT_TEXT[fault]}</span>
                    {now && formatProductValue(now) !== "" ? ` now ${formatProductValue(now)}` : ""}
                  </>
                )
              }
            />
          ))}
        </ol>
      )}
      {[...new Set(reasons)].map((reason) => (
        <Fragment key={reason}>
          <SourceLine label="Never received,">because {reason}:</SourceLine>
          <ul aria-label={`Never received, because ${reason}`}>
            {missing
              .filter((_, at) => reasons[at] === reason)
              .map(({ id }) => (
                <ResultRow
                  key={id}
                  id={id}
                  name={names.get(id) ?? id}
                  payload={initialItemPayload(dataset, id)}
                  isAbsent
                  value={<span className="flagged">missing</span>}
                />
              ))}
          </ul>
        </Fragment>
      ))}
    </>
  );
}

function Answer(): ReactNode {
  const own = useView(selectUserSearch);
  const isOwn = useView(({ query }) => own?.label === query.label);
  const asked = useView((state) => describeNprobe(state.sharded?.config.nprobe));
  const answer = useDisplayedSearch();
  const source =
    answer === undefined ? (
      own && (
        <SourceLine label={`Sent at ${formatClock(own.at)}:`}>
          {shownName(own.clientId)} is waiting for {asked}.
        </SourceLine>
      )
    ) : (
      <SourceLine label={`${answer.outcome === "skipped" ? "Not sent" : "Sent"} at ${formatClock(answer.askedAt)}:`}>
        {describeShardReplies(answer)}
      </SourceLine>
    );
  return (
    <>
      {/* Only the user's own search is announced, because clients search continuously. */}
      <div role="status">
        {isOwn ? source : null}
        {isOwn && answer?.outcome === "whole" ? (
          <p className="only-read"> Result: {describeMergedAnswerQuality(answer)}.</p>
        ) : null}
      </div>
      {isOwn ? null : (
        <>
          {source === undefined ? (
            <SourceLine label="Not sent yet.">A client will query {asked}.</SourceLine>
          ) : (
            <SourceLine label="A client’s search.">Its query may differ from yours.</SourceLine>
          )}
          {source}
        </>
      )}
      {answer === undefined ? null : <Products answer={answer} />}
    </>
  );
}

function Options(): ReactNode {
  const { store } = useServices();
  const hasOwn = useView((state) => state.search.sent !== undefined);
  return (
    <div className="rows gap-3 one-column pad-y-2">
      <ClientField />
      <RoutingField />
      <NprobeControl />
      {hasOwn ? (
        <LinkButton onPress={() => showSearch({ store }, { sent: undefined })}>
          Show the clients’ searches again
        </LinkButton>
      ) : null}
      <RecentShardSearches />
    </div>
  );
}

export default function ShardSearch(): ReactNode {
  const showsOptions = useView((state) => state.search.page === "options");
  useThrottledSearchResult();
  useSearchOnQueryChange("panel");
  return showsOptions ? <Options /> : <Answer />;
}
