/** Says whose vector a result's page shows, and offers the other replicas' vectors. */
import { type ReactNode, useId } from "react";
import { formatClock } from "../../../../../base/formatTime.ts";
import type { ReplicaId } from "../../../../../base/ids.ts";
import type { ResultVectors } from "../../../../../model/protocol/search/resultVectors.ts";
import { shardName } from "../../../../../model/protocol/shards/shards.ts";
import type { AnswerVerdict } from "../../../../narration/search/searchSourceText.ts";
import { formatSimilarity } from "../../../../narration/search/similarityText.ts";
import { isShardOverview } from "../../../../store/shards/shardSelection.ts";
import { selectShardPreview } from "../../../../store/shards/shownSearch.ts";
import { LinkButton } from "../../../shared/controls/LinkButton.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { MAX_TABS, ReplicaTabs } from "./ReplicaTabs.tsx";
import { ResultSourceCaption } from "./ResultRow.tsx";
import type { ListedVectors } from "./result/useResultVectors.ts";

function judgeCopy({ copies, latest }: ResultVectors, replicaId: ReplicaId): AnswerVerdict {
  const stored = copies.find((copy) => copy.replicaId === replicaId)?.vector;
  if (stored === undefined) return { label: "none", tone: latest === undefined ? "neutral" : "warning" };
  const isWrong = stored.status !== "current" && stored.status !== "unacknowledged";
  return { label: formatSimilarity(stored.score), tone: isWrong ? "warning" : "neutral" };
}

export function VectorSource({
  listing,
  vectors,
  children,
}: ListedVectors & { readonly children: ReactNode }): ReactNode {
  const services = useServices();
  const isOverview = useViewState(isShardOverview);
  const comparison = useViewState((state) => state.comparison);
  const sentAt = useViewState(({ search }) => (listing.source === "sent" ? search.sent?.at : undefined));
  const chosenId = useViewState(({ search }) => search.replicaId ?? listing.replicaId);
  const panelId = useId();
  if (isOverview || sentAt !== undefined || comparison === undefined) {
    const compare = (): void => {
      const state = services.store.getState();
      const part = selectShardPreview(state)?.parts.find(({ shard }) => shard === vectors.shard);
      state.showShard(vectors.shard);
      services.store
        .getState()
        .showSearch({ page: "item", item: listing.item, replicaId: part?.queriedReplicas.at(-1)?.replica });
    };
    return (
      <>
        <ResultSourceCaption label={sentAt === undefined ? "Preview:" : `Sent at ${formatClock(sentAt)}:`}>
          {isOverview ? `in shard ${shardName(vectors.shard)}. ` : ""}
          <LinkButton onPress={compare}>Compare the replicas{sentAt === undefined ? "" : " now"}</LinkButton>
        </ResultSourceCaption>
        {children}
      </>
    );
  }
  const role = comparison.answers.length > MAX_TABS ? "group" : "tabpanel";
  return (
    <>
      <ReplicaTabs
        comparison={comparison}
        selectedId={chosenId}
        hidesMarks={false}
        panelId={panelId}
        judge={(replicaId) => judgeCopy(vectors, replicaId)}
        onChoose={(replicaId) => services.store.getState().chooseSearchSource({ replicaId })}
      />
      <section id={panelId} className="vector-panel column" role={role} aria-label="Similarity to the query">
        {children}
      </section>
    </>
  );
}
