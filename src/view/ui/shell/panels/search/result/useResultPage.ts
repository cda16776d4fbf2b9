/** Loads the products for the product page, and polls for recommendations while it is open. */

import { useEffect, useMemo, useState } from "react";
import { errorMessage } from "../../../../../../base/formatText.ts";
import { type DatasetName, isImportedDataset } from "../../../../../../model/protocol/dataset.ts";
import type { Item } from "../../../../../../model/protocol/item.ts";
import type { SearchComparison } from "../../../../../../model/protocol/search/searchComparison.ts";
import { selectDataset } from "../../../../../controllers/searchQueries.ts";
import { useServices, useView } from "../../../../shared/hooks/appContext.ts";
import { pollOnRunChange } from "../../../../shared/hooks/pollOnRunChange.ts";
import { importedItemOrFirst } from "../../write/importedItems.ts";
import { useItems } from "../../write/useItems.ts";

const POLL_INTERVAL_MS = 500;
/** Limit of products in the list. Others can be found by searching. */
const MAX_LISTED_PRODUCTS = 2_000;

export interface ResultPageData {
  /** The acknowledged products, sorted by name, at the time of the last update. */
  readonly items: readonly Item[];
  /** Requests the list of products again. */
  readonly refresh: () => void;
  /** The displayed product; undefined when there are no products. */
  readonly product: Item | undefined;
  readonly comparison: SearchComparison | undefined;
  /** The reason why there is no data, after a request has failed. */
  readonly problem: string | undefined;
}

interface Answer {
  readonly runId: number;
  readonly vector: Float32Array;
  readonly comparison: SearchComparison | undefined;
  readonly problem: string | undefined;
}

/** The products that are most similar to `product` on every replica, requested again when the run has changed. */
function useNeighbours(product: Item | undefined): Answer | undefined {
  const services = useServices();
  const runId = useView((state) => state.runId);
  const isSeen = useView((state) => state.failure === undefined);
  const vector = product?.embedding.values;
  const [answer, setAnswer] = useState<Answer>();
  useEffect(() => {
    if (!isSeen || vector === undefined) return undefined;
    const { session, store } = services;
    return pollOnRunChange(services, {
      interval: POLL_INTERVAL_MS,
      ask: () => {
        const { config } = store.getState();
        // Request one extra result, because the nearest neighbour is the product itself.
        return config === undefined ? undefined : session.ask("search", vector, config.workload.k + 1);
      },
      onAnswer: (comparison) => setAnswer({ runId, vector, comparison, problem: undefined }),
      onProblem: (error) =>
        setAnswer({
          runId,
          vector,
          comparison: undefined,
          problem: `Could not load the product: ${errorMessage(error)}`,
        }),
    });
  }, [services, vector, isSeen, runId]);
  return answer?.runId === runId && answer.vector === vector ? answer : undefined;
}

/** The displayed product, and the products to choose from: for loaded vectors only the displayed one. */
function useProducts(dataset: DatasetName) {
  const wanted = useView((state) => state.search.item);
  const receipts = useView((state) => state.receipts);
  const { items: listed, problem, refresh } = useItems(!isImportedDataset(dataset));
  const items = useMemo(
    () => (isImportedDataset(dataset) ? importedItemOrFirst(dataset, wanted?.id, receipts) : listed),
    [dataset, wanted, receipts, listed],
  );
  // The chosen product stays, even if it was deleted or is not confirmed yet.
  const first = useMemo(() => items.toSorted((one, other) => (one.id < other.id ? -1 : 1))[0], [items]);
  const product = wanted === undefined ? first : (items.find(({ id }) => id === wanted.id) ?? wanted);
  return { items: items.slice(0, MAX_LISTED_PRODUCTS), product, problem, refresh };
}

/** The displayed product on a result's page, with the most similar products on every replica. */
export function useResultPage(): ResultPageData {
  const dataset = useView(selectDataset);
  const { items, product, problem, refresh } = useProducts(dataset);
  const answer = useNeighbours(product);
  return { items, product, refresh, comparison: answer?.comparison, problem: problem ?? answer?.problem };
}
