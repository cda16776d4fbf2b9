/** The data of the shop panel, which are updated while it is open. */

import { useEffect, useMemo, useState } from "react";
import { errorWords } from "../../../../base/wording.ts";
import { type DatasetName, isLoaded } from "../../../../model/protocol/dataset.ts";
import type { Item } from "../../../../model/protocol/item.ts";
import type { SearchComparison } from "../../../../model/protocol/searchComparison.ts";
import { shownDataset } from "../../../page/questions.ts";
import { useServices, useView } from "../../appContext.ts";
import { pollWhenMoved } from "../../pollWhenMoved.ts";
import { ownItems } from "../write/ownItems.ts";
import { useItems } from "../write/useItems.ts";

/** Real time in milliseconds between two checks whether the data may have changed. */
const INTERVAL = 500;
/** Limit of products in the list. Others can be found by searching. */
const MOST_LISTED = 2_000;

export interface Shop {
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
  // biome-ignore lint/correctness/useExhaustiveDependencies: another run is another shop
  useEffect(() => {
    if (!isSeen || vector === undefined) return undefined;
    const { session, store } = services;
    return pollWhenMoved(services, {
      interval: INTERVAL,
      ask: () => {
        const { config } = store.getState();
        // One result more is requested, because the product itself is always the most similar one.
        return config === undefined ? undefined : session.ask("search", vector, config.workload.k + 1);
      },
      onAnswer: (comparison) => setAnswer({ vector, comparison, problem: undefined }),
      onProblem: (error) =>
        setAnswer({ vector, comparison: undefined, problem: `The shop could not be asked: ${errorWords(error)}` }),
    });
  }, [services, vector, isSeen, runId]);
  return answer?.vector === vector ? answer : undefined;
}

/** The displayed product, and the products to choose from: for loaded vectors only the displayed one. */
function useProducts(dataset: DatasetName) {
  const wanted = useView((state) => state.shopItem);
  const receipts = useView((state) => state.receipts);
  const { items: listed, problem, refresh } = useItems(!isLoaded(dataset));
  const items = useMemo(
    () => (isLoaded(dataset) ? ownItems(dataset, wanted?.id, receipts) : listed),
    [dataset, wanted, receipts, listed],
  );
  // The chosen product stays, even if it was deleted or is not confirmed yet.
  const first = useMemo(() => items.toSorted((one, other) => (one.id < other.id ? -1 : 1))[0], [items]);
  const product = wanted === undefined ? first : (items.find(({ id }) => id === wanted.id) ?? wanted);
  return { items: items.slice(0, MOST_LISTED), product, problem, refresh };
}

/** The displayed product of the shop panel, with the most similar products on every replica. */
export function useShop(): Shop {
  const dataset = useView(shownDataset);
  const { items, product, problem, refresh } = useProducts(dataset);
  const answer = useNeighbours(product);
  return { items, product, refresh, comparison: answer?.comparison, problem: problem ?? answer?.problem };
}
