/** A result's page: its vector below the query's, and then the item itself and its recommendations. */

import { type ReactNode, useEffect } from "react";
import { explainResult } from "../../../../narration/search/resultExplanation.ts";
import { hasOpenQuestion, selectLessonProgress } from "../../../../store/lessons/lessonProgress.ts";
import type { ResultStory } from "../../../../store/search/searchPanelState.ts";
import { isShardOverview } from "../../../../store/shards/shardSelection.ts";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { ProductActions } from "./result/ProductActions.tsx";
import { ProductChooser } from "./result/ProductChooser.tsx";
import { ProductDetails } from "./result/ProductDetails.tsx";
import { ProductSummary } from "./result/ProductSummary.tsx";
import { ResultLinks } from "./result/ResultLinks.tsx";
import { SearchStats } from "./result/SearchStats.tsx";
import { useProducts } from "./result/useProducts.ts";
import { useResultVectors } from "./result/useResultVectors.ts";
import { VectorFigure } from "./result/VectorFigure.tsx";
import { VectorSource } from "./VectorSource.tsx";
import "./result/resultPage.css";

/** Offers the story to the headline. The page tells it too, because the headline may have other news or no room. */
function Explanation({ headline, reason, isWrong }: ResultStory): ReactNode {
  const { store } = useServices();
  useEffect(() => {
    store.getState().explainResult({ headline, reason, isWrong });
    return () => store.getState().explainResult(undefined);
  }, [store, headline, reason, isWrong]);
  return (
    <p className="muted">
      Cosine similarity is 1 for equal vectors, and lower the more their bars differ. {headline} {reason}
    </p>
  );
}

export default function ResultPage(): ReactNode {
  const list = useProducts();
  const { product } = list;
  const isOverview = useViewState(isShardOverview);
  // The other replicas' vectors could answer a lesson's question.
  const isAsking = useViewState((state) => hasOpenQuestion(state) && selectLessonProgress(state)?.step !== "answered");
  const openItem = useViewState(({ search }) => search.item);
  const item = isAsking ? undefined : openItem;
  const hasFigure = useViewState(({ query }) => item !== undefined && query.vector !== undefined);
  const { answer, problem = list.problem } = useResultVectors(item);
  if (problem !== undefined || product === undefined) return <p className="muted pad-y-2">{problem ?? "Loading…"}</p>;
  const explanation = answer && explainResult(answer.listing, answer.vectors);
  const stored = explanation?.heldVersion;
  const exists = answer === undefined || (stored ?? answer.vectors.latest) !== undefined;
  return (
    <>
      <div className="result-vectors column" data-figure={hasFigure ? "" : undefined}>
        {answer && explanation ? (
          <VectorSource {...answer}>
            <VectorFigure query={answer.vectors.query} rows={explanation.rows} />
          </VectorSource>
        ) : null}
        <ResultLinks itemId={product.id} shard={answer?.vectors.shard} exists={exists} />
      </div>
      <div className="stack gap-3 one-column pad-y-1">
        {explanation && <Explanation {...explanation.story} />}
        {isOverview ? (
          <>
            <ProductSummary item={stored ?? product} />
            <ProductActions item={stored ?? product} />
          </>
        ) : (
          <>
            <ProductDetails product={product} drawnItem={stored} />
            <ProductChooser list={list} product={product} />
            <SearchStats />
          </>
        )}
      </div>
    </>
  );
}
