/** The part of a result's page that does not depend on the query. */

import { type ReactNode, useCallback } from "react";
import { type Address, isClient, isReplica } from "../../../../../../base/ids.ts";
import type { Item } from "../../../../../../model/protocol/item.ts";
import type { SessionReader } from "../../../../../../model/protocol/session.ts";
import { shardName } from "../../../../../../model/protocol/shards/shards.ts";
import { displayName } from "../../../../../names/shownNames.ts";
import { describeMissingPrice, getProductStatus } from "../../../../../store/search/recommendations.ts";
import { SelectField } from "../../../../shared/controls/SelectField.tsx";
import { useServices, useViewState } from "../../../../shared/hooks/appContext.ts";
import { useRunQuery } from "../../../../shared/hooks/useRunQuery.ts";
import { ProductActions } from "./ProductActions.tsx";
import { ProductSummary } from "./ProductSummary.tsx";
import { Recommendations } from "./Recommendations.tsx";
import { useClientComparison, usePreviewSource } from "./usePreviewSource.ts";
import { POLL_INTERVAL_MS } from "./useResultVectors.ts";

function sourceLabel(source: Address): string {
  return isClient(source) ? `${displayName(source)} (read policy)` : `${displayName(source)} only`;
}

interface ProductDetailsProps {
  readonly product: Item;
  /** The version whose vector is drawn above, if the source has the item. */
  readonly drawnItem: Item | undefined;
}

export function ProductDetails({ product, drawnItem }: ProductDetailsProps): ReactNode {
  const { store } = useServices();
  const k = useViewState((state) => state.config?.workload.k ?? 5);
  const shard = useViewState(({ sharded }) => sharded?.selectedShard);
  const { choices, source, prediction, replica } = usePreviewSource();
  const { values } = product.embedding;
  // One extra result, because the nearest neighbour is the product itself.
  const search = useCallback((session: SessionReader) => session.query("search", values, k + 1), [values, k]);
  const { answer, problem } = useRunQuery(search, { intervalMs: POLL_INTERVAL_MS });
  const comparison = useClientComparison(answer, prediction?.replicaId);
  const chooseSource = (value: string): void => {
    const next = choices.filter((choice) => String(choice) === value);
    store.getState().chooseSearchSource({
      clientId: next.find(isClient) ?? store.getState().search.clientId,
      replicaId: next.find(isReplica),
    });
  };
  if (problem !== undefined) return <p className="muted">Could not load the item: {problem}</p>;
  if (comparison === undefined) return <p className="muted">Loading…</p>;
  const replicaAnswer = comparison.answers.find(({ replicaId }) => replicaId === replica?.replicaId);
  const stored = drawnItem ?? replicaAnswer?.neighbours.find(({ id }) => id === product.id)?.item;
  const options = choices.map((choice) => ({ value: String(choice), label: sourceLabel(choice) }));
  return (
    <>
      <ProductSummary
        item={stored ?? product}
        noPriceText={stored === undefined ? describeMissingPrice(replicaAnswer) : undefined}
        status={getProductStatus(comparison, product.id)}
      />
      <ProductActions item={stored ?? product} comparison={comparison} replicaId={replica?.replicaId} />
      {shard === undefined ? null : (
        <p className="note">
          Shard {shardName(shard)} holds these items. A client sees the best results from all shards.
        </p>
      )}
      <SelectField label="Preview from" value={String(source)} choices={options} isInline onChoose={chooseSource} />
      <Recommendations itemId={product.id} comparison={comparison} prediction={prediction} replica={replica} />
    </>
  );
}
