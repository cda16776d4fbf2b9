/** A search across shards: its preview, the search that the user sent, or the options. */

import { type ReactNode, useEffect, useState } from "react";
import { formatClock } from "../../../../../base/formatTime.ts";
import type { MergedAnswer } from "../../../../../model/protocol/shards/shards.ts";
import { notifyOnError } from "../../../../controllers/notifyOnError.ts";
import { shownName } from "../../../../names/shownNames.ts";
import { describeNprobe } from "../../../../narration/events/commandText.ts";
import { describeShardReplies } from "../../../../narration/search/searchSourceText.ts";
import { describeMergedAnswerQuality } from "../../../../narration/shards/shardedSearchText.ts";
import { describeShardPreview } from "../../../../narration/shards/shardPreviewText.ts";
import { areResultMarksHidden } from "../../../../store/search/searchPanel.ts";
import type { SentSearchState } from "../../../../store/search/searchPanelState.ts";
import { selectSentQuery, selectShardPreview } from "../../../../store/shards/shownSearch.ts";
import { useServices, useView } from "../../../shared/hooks/appContext.ts";
import { NprobeControl } from "../../../views/cluster/shards/NprobeControl.tsx";
import { useDisplayedSearch } from "../../../views/cluster/shards/useDisplayedSearch.ts";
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
  const preview = useView(selectShardPreview);
  const count = useView(({ sharded }) => sharded?.config.count ?? 0);
  const { label, problem } = useView((state) => state.query);
  const hidesMarks = useView(areResultMarksHidden);
  if (preview === undefined && problem !== undefined) return null;
  const text =
    preview && (hidesMarks ? `${shownName(preview.client)} would get this.` : describeShardPreview(preview, count));
  return (
    <>
      <ResultSourceCaption label="Preview:">{text ?? "searching…"}</ResultSourceCaption>
      {preview && <MergedResults answer={preview} items={preview.items} losses={preview.losses} />}
      <PreviewAnnouncer text={text && `Results for “${label}”: ${text}`} />
    </>
  );
}

function SentResults({ answer }: { readonly answer: MergedAnswer }): ReactNode {
  const services = useServices();
  const sent = useView(({ search }) => search.sent);
  const items = sent?.items;
  // The run keeps the items of only its last search.
  useEffect(() => {
    if (sent?.answer === undefined || sent.items !== undefined) return;
    const { number } = sent.answer;
    void notifyOnError(services, async () => {
      const merged = await services.session.query("mergedItems", number);
      if (merged && services.store.getState().search.sent === sent)
        services.store.getState().chooseSentSearch({ ...sent, items: merged });
    });
  }, [services, sent]);
  return <MergedResults answer={answer} items={items} />;
}

function SentSearch({ sent }: { readonly sent: SentSearchState }): ReactNode {
  const probeText = useView((state) => describeNprobe(state.sharded?.config.nprobe));
  const answer = useDisplayedSearch();
  return (
    <>
      <div role="status">
        <ResultSourceCaption
          label={`${answer?.outcome === "skipped" ? "Not sent" : "Sent"} at ${formatClock(sent.at)}:`}
        >
          {answer
            ? describeShardReplies(answer)
            : `${shownName(sent.clientId)} asked ${probeText}, and waits for the last reply or a timeout.`}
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
  const showsOptions = useView((state) => state.search.page === "options");
  const sent = useView(selectSentQuery);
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
