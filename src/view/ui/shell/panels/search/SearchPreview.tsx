/** What a client would get now, or what one replica holds. The observer answers, so the run is unaffected. */

import { type ReactNode, useId } from "react";
import type { ReplicaId } from "../../../../../base/ids.ts";
import { displayName } from "../../../../names/shownNames.ts";
import type { PreviewContext } from "../../../../narration/search/previewStories.ts";
import { formatProductValue, getProductNote } from "../../../../narration/search/productNotes.ts";
import { describePreview } from "../../../../narration/search/searchSourceText.ts";
import { formatSimilarity } from "../../../../narration/search/similarityText.ts";
import { formatClientName } from "../../../../narration/storyPhrases.ts";
import type { MarkedResult } from "../../../../store/search/markedResults.ts";
import { areErrorMarksHidden } from "../../../../store/search/searchPanel.ts";
import { LinkButton } from "../../../shared/controls/LinkButton.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { useAnsweringReplica } from "../../../shared/hooks/useAnsweringReplica.ts";
import { canPreviewClient, useSearchPreview } from "../../../shared/hooks/useSearchPreview.ts";
import { useReportViewReady } from "../../../shared/hooks/useViewReady.ts";
import { AwaitedWrite } from "./AwaitedWrite.tsx";
import { MAX_TABS, ReplicaTabs } from "./ReplicaTabs.tsx";
import { NoResults, ResultRow, ResultSourceCaption } from "./ResultRow.tsx";
import { ResultsAnnouncer } from "./ResultsAnnouncer.tsx";

interface ProductProps {
  readonly product: MarkedResult;
  readonly hidesMarks: boolean;
}

function Product({ product, hidesMarks }: ProductProps): ReactNode {
  const { store } = useServices();
  const { item, current: now, isInAnswer, mark, awaitedVersion, score, trueScore = score } = product;
  const hasOldVector = formatSimilarity(trueScore) !== formatSimilarity(score);
  const isTaught = useViewState(({ search }) => search.lesson !== undefined);
  const price = isInAnswer ? formatProductValue(item.payload) : "";
  const row = { id: item.id, name: item.payload.name, payload: item.payload, isAbsent: !isInAnswer, score };
  if (hidesMarks) return <ResultRow {...row} value={price} />;
  const openResult = (): void => store.getState().openResult(item);
  const write = awaitedVersion && <AwaitedWrite version={awaitedVersion} />;
  const current = now === undefined ? "" : formatProductValue(now);
  if (mark === "outdated" && price !== "" && current !== "" && current !== price) {
    // Two unlabelled prices would look like a discount.
    const prices = (
      <>
        <span className="stale-value">sees {price}</span> now {current} {write}
      </>
    );
    // The price does not explain another similarity. A lesson is about the price, and has no room for more.
    return (
      <ResultRow
        {...row}
        isWrong
        value={hasOldVector && !isTaught && "old vector"}
        note={prices}
        onPress={openResult}
      />
    );
  }
  const note = getProductNote(product);
  const isWrong = mark !== undefined && mark !== "unconfirmed";
  const style = !isWrong ? "muted" : mark === "lost" ? "lost strong" : "stale-value";
  const correction = hasOldVector && isWrong ? `now ${formatSimilarity(trueScore)}` : "";
  const caption = note && (
    <>
      <span className={style}>{note.label}</span> {note.value ?? correction} {write}
    </>
  );
  return (
    <ResultRow
      {...row}
      current={isWrong ? now : undefined}
      isWrong={isWrong}
      value={price}
      note={caption}
      onPress={openResult}
    />
  );
}

/** A placeholder for the product that a lesson asks about, unless the list already has a row for it. */
function MissingLessonProduct({ products }: { readonly products: readonly MarkedResult[] }): ReactNode {
  const sought = useViewState(({ search }) => search.sought);
  if (sought === undefined || products.some(({ item }) => item.id === sought.id)) return null;
  const note = <span className="stale-value">{sought.note}</span>;
  return <ResultRow id={sought.id} name={sought.payload.name} payload={sought.payload} isAbsent isWrong note={note} />;
}

interface ProductsProps {
  readonly preview: PreviewContext;
  /** Why the read policy gives the client no answer. */
  readonly reason: string | undefined;
  readonly hidesMarks: boolean;
}

function Products({ preview: { answer, replicaId, isReplicaChosen }, reason, hidesMarks }: ProductsProps): ReactNode {
  if (answer === undefined)
    return (
      <NoResults>
        {isReplicaChosen && replicaId !== undefined ? `${displayName(replicaId)} is down.` : reason}
      </NoResults>
    );
  const products = answer.products.filter(({ isInAnswer }) => isInAnswer || !hidesMarks);
  if (products.length === 0) return <NoResults>Nothing found.</NoResults>;
  return (
    <ol className="results column" aria-label="Results">
      {hidesMarks ? null : <MissingLessonProduct products={products} />}
      {products.map((product) => (
        <Product key={product.item.id} product={product} hidesMarks={hidesMarks} />
      ))}
    </ol>
  );
}

export function SearchPreview(): ReactNode {
  const services = useServices();
  const preview = useSearchPreview();
  const comparison = useViewState((state) => state.comparison);
  const hidesErrorMarks = useViewState(areErrorMarksHidden);
  const hasClient = useViewState(canPreviewClient);
  const policy = useAnsweringReplica(preview?.clientId);
  const panelId = useId();
  useReportViewReady(preview !== undefined);
  if (preview === undefined || comparison === undefined)
    return <ResultSourceCaption label="Preview:">searching…</ResultSourceCaption>;
  const { clientId, replicaId, isReplicaChosen, answer, mergedCount } = preview;
  const chosenId = isReplicaChosen || (answer !== undefined && mergedCount === undefined) ? replicaId : undefined;
  const choose = (next: ReplicaId | undefined): void => {
    if (next !== chosenId) services.store.getState().chooseSearchSource({ replicaId: next });
  };
  const role = comparison.answers.length > MAX_TABS ? "group" : "tabpanel";
  return (
    <>
      <ReplicaTabs
        comparison={comparison}
        selectedId={chosenId}
        hidesMarks={hidesErrorMarks}
        panelId={panelId}
        onChoose={choose}
      />
      <section id={panelId} className="results column" role={role} aria-label="Preview" tabIndex={-1}>
        <div aria-live="polite">
          <ResultSourceCaption label="Preview:">
            {describePreview(preview)}{" "}
            {isReplicaChosen && hasClient ? (
              <LinkButton
                onPress={() => {
                  // This button disappears, and would take the focus with it.
                  document.getElementById(panelId)?.focus({ preventScroll: true });
                  choose(undefined);
                }}
              >
                View as {formatClientName(clientId)}
              </LinkButton>
            ) : null}
          </ResultSourceCaption>
        </div>
        <Products preview={preview} reason={policy?.reason} hidesMarks={hidesErrorMarks} />
      </section>
      {hidesErrorMarks ? null : <ResultsAnnouncer comparison={comparison} />}
    </>
  );
}
