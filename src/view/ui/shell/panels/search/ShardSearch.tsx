/** A search across shards: its preview, the search that the user sent, or the options. */

import { type ReactNode, useEffect, useState } from "react";
import { formatClock } from "../../../../../base/formatTime.ts";
import type { MergedAnswer } from "../../../../../model/protocol/shards/shards.ts";
import { notifyOnError } from "../../../../controllers/notifyOnError.ts";
import { displayName } from "../../../../names/shownNames.ts";
import { describeNprobe } from "../../../../narration/events/commandText.ts";
import { describeShardReplies } from "../../../../narration/search/searchSourceText.ts";
import { describeMergedAnswerQuality } from "../../../../narration/shards/shardedSearchText.ts";
import { describeShardPreview } from "../../../../narration/shards/shardPreviewText.ts";
import { areErrorMarksHidden } from "../../../../store/search/searchPanel.ts";
import type { SentSearchState } from "../../../../store/search/searchPanelState.ts";
import { selectSentQuery, selectShardPreview } from "../../../../store/shards/shownSearch.ts";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { NprobeControl } from "../../../views/cluster/shards/NprobeControl.tsx";
import { useDisplayedAnswer } from "../../../views/cluster/shards/useDisplayedSearch.ts";
import { ClientField } from "./ClientField.tsx";
import { MergedResults } from "./MergedResults.tsx";
import RecentShardSearches from "./RecentShardSearches.tsx";
import { ResultSourceCaption } from "./ResultRow.tsx";
import { RoutingField } from "./RoutingField.tsx";
import { SentSearchLinks } from "./SentSearchLinks.tsx";

/** Announces one preview for each query, because the preview keeps changing while the run plays. */
function PreviewAnnouncer({ text }: { readonly text: string | undefined }): ReactNode {
  const [announced, setAnnounced] = useState<string>();
  useEffect(() => setAnnounced((before) => text && (before ?? text)), [text]);
  return (
    <p className="sr-only" role="status">
      {announced}
    </p>
  );
}

function Preview(): ReactNode {
  const preview = useViewState(selectShardPreview);
  const shardCount = useViewState(({ sharded }) => sharded?.config.count ?? 0);
  const { label, problem } = useViewState((state) => state.query);
  const hidesErrorMarks = useViewState(areErrorMarksHidden);
  if (preview === undefined && problem !== undefined) return null;
  const text =
    preview &&
    (hidesErrorMarks ? `${displayName(preview.client)} would get this.` : describeShardPreview(preview, shardCount));
  return (
    <>
      <ResultSourceCaption label="Preview:">{text ?? "searching…"}</ResultSourceCaption>
      {preview && <MergedResults answer={preview} items={preview.items} lossMarks={preview.lossMarks} />}
      <PreviewAnnouncer text={text && `Results for “${label}”: ${text}`} />
    </>
  );
}

function SentResults({ answer }: { readonly answer: MergedAnswer }): ReactNode {
  const services = useServices();
  const sent = useViewState(({ search }) => search.sent);
  const items = sent?.items;
  // The run keeps the items of only its last search.
  useEffect(() => {
    if (sent?.answer === undefined || sent.items !== undefined) return;
    const { searchNumber } = sent.answer;
    void notifyOnError(services, async () => {
      const merged = await services.session.query("mergedItems", searchNumber);
      if (merged && services.store.getState().search.sent === sent)
        services.store.getState().setSentSearch({ ...sent, items: merged });
    });
  }, [services, sent]);
  return <MergedResults answer={answer} items={items} />;
}

function SentSearch({ sent }: { readonly sent: SentSearchState }): ReactNode {
  const probeText = useViewState((state) => describeNprobe(state.sharded?.config.nprobe));
  const answer = useDisplayedAnswer();
  return (
    <>
      <div role="status">
        <ResultSourceCaption
          label={`${answer?.outcome === "skipped" ? "Not sent" : "Sent"} at ${formatClock(sent.at)}:`}
        >
          {answer
            ? describeShardReplies(answer)
            : `${displayName(sent.clientId)} asked ${probeText}, and waits for the last reply or a timeout.`}
        </ResultSourceCaption>
        {answer?.outcome === "whole" ? (
          <p className="sr-only"> Result: {describeMergedAnswerQuality(answer)}.</p>
        ) : null}
      </div>
      <SentSearchLinks isPending={answer === undefined} />
      {answer && <SentResults answer={answer} />}
    </>
  );
}

export default function ShardSearch(): ReactNode {
  const showsOptions = useViewState((state) => state.search.page === "options");
  const sent = useViewState(selectSentQuery);
  if (!showsOptions) return sent === undefined ? <Preview /> : <SentSearch sent={sent} />;
  return (
    <div className="stack gap-3 one-column pad-y-2">
      <ClientField />
      <RoutingField />
      <NprobeControl />
      <RecentShardSearches />
    </div>
  );
}
