/** Shows the results of the search that a lesson step is about, and marks those that are stale or missing. */

import { useEffect, useState } from "react";
import { useShallow } from "zustand/react/shallow";
import { homeReplicaOf, nameOf, type ReplicaId } from "../../../../base/ids.ts";
import { hasLeader } from "../../../../model/protocol/config/clusterTraits.ts";
import type { UserSearchHit } from "../../../../model/protocol/requests/receipt.ts";
import type { SearchComparison } from "../../../../model/protocol/search/searchComparison.ts";
import { describeHitFault, formatProductValue, getProductNote } from "../../../narration/search/productNotes.ts";
import {
  getSceneAnswer,
  isSceneOnMap,
  type LessonProgress,
  selectLessonProgress,
} from "../../../store/lessons/lessonProgress.ts";
import { configForNewRun } from "../../../store/membership/membershipView.ts";
import { getAnswerViaReplica } from "../../../store/search/clientResults.ts";
import { markResults } from "../../../store/search/markedResults.ts";
import type { RevealedSearch } from "../../../store/search/searchState.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { findStepSearch, NOT_FOUND_NOTE, useSearchReveal } from "./searchReveal.ts";

/** A search answered by the client's local replica. */
interface LocalSearch extends RevealedSearch {
  readonly replicaId: ReplicaId;
}

/** The search that the question is about. Undefined where the read policy may send it to another replica. */
function findLocalSearch(state: ViewState, progress: LessonProgress): LocalSearch | undefined {
  const cluster = configForNewRun(state)?.cluster;
  if (cluster === undefined || (hasLeader(cluster) && cluster.readPolicy !== "any")) return undefined;
  const search = findStepSearch(state, progress);
  return search && { ...search, replicaId: homeReplicaOf(search.clientId, cluster.replicaCount) };
}

/** A product that the search found, or one that it missed. */
interface Row {
  readonly name: string;
  readonly isShown: boolean;
  readonly price: string;
  /** Description of the mistake; empty when the product is right. */
  readonly mistake: string;
}

/** Lists the products that a replica returned or missed, with the same notes as the search panel. */
function buildResultRows(comparison: SearchComparison, state: ViewState, replicaId: ReplicaId): readonly Row[] {
  const { config } = state;
  const answer = config && getAnswerViaReplica(comparison, { ...state, config }, replicaId);
  return (answer === undefined ? [] : markResults(comparison, answer).products).map((product) => {
    const { item, isInAnswer, mark } = product;
    const { label = "", value = "" } = (mark && getProductNote(product)) ?? {};
    const price = isInAnswer ? formatProductValue(item.payload) : "";
    return { name: item.payload.name, isShown: isInAnswer, price, mistake: `${label} ${value}`.trim() };
  });
}

/** The table grows beyond the default only to show mistakes, so that the user's guess stays visible. */
const DEFAULT_ROWS = 2;
const MAX_ROWS = 4;
const MAX_NOWRAP_CHARS = 20;

/** Renders nothing if the map or the search panel already shows the results. */
export function LessonSearchResults() {
  const isMap = useViewState(isSceneOnMap);
  const isPreview = useViewState(({ preview }) => preview !== undefined);
  const isPresenting = useViewState((state) => state.isPresenting);
  if (useSearchReveal() || isMap) return null;
  // Outside a presentation the what-if answer covers the table, which must keep its size under the pointer.
  if (isPreview && isPresenting) return <PreviewResults />;
  return (
    <>
      <MissingProduct />
      <LocalResults />
    </>
  );
}

/** Shows the product that a client wrote and then failed to find, unless the table already lists it. */
function MissingProduct() {
  const sought = useViewState(
    useShallow((state) => {
      const progress = selectLessonProgress(state);
      if (progress?.step !== "answered" || getSceneAnswer(progress)?.value !== 0) return undefined;
      const search = findStepSearch(state, progress)?.sought;
      return search?.note === NOT_FOUND_NOTE && findLocalSearch(state, progress) !== undefined ? undefined : search;
    }),
  );
  if (sought === undefined) return null;
  return (
    <p className="medium bold">
      <del>{sought.payload.name}</del> {sought.note}
    </p>
  );
}

/** Renders nothing unless the step is about a search answered by the client's local replica. */
function LocalResults() {
  const { session, store } = useServices();
  const stepKey = useViewState((state) => {
    const progress = selectLessonProgress(state);
    return progress === undefined || findLocalSearch(state, progress) === undefined
      ? undefined
      : `${state.runId} ${progress.sceneIndex}`;
  });
  const [results, setResults] = useState<{
    readonly stepKey: string;
    readonly replicaId: ReplicaId;
    readonly text: string;
    readonly rows: readonly Row[];
  }>();
  useEffect(() => {
    const progress = selectLessonProgress(store.getState());
    const search = progress && findLocalSearch(store.getState(), progress);
    if (stepKey === undefined || search === undefined) return;
    const { replicaId, query, k } = search;
    if (query.vector === undefined) return;
    // If the search fails, the table is omitted, because the text of the answer is sufficient.
    session.query("search", query.vector, k).then(
      (comparison) =>
        setResults({
          stepKey,
          replicaId,
          text: query.text,
          rows: buildResultRows(comparison, store.getState(), replicaId),
        }),
      () => setResults(undefined),
    );
  }, [session, store, stepKey]);
  if (results === undefined || results.stepKey !== stepKey) return null;
  return <ResultsTable source={`Search on ${nameOf(results.replicaId)}`} text={results.text} rows={results.rows} />;
}

function hitToRow(hit: UserSearchHit, isShown: boolean): Row {
  return { name: hit.name, isShown, price: "", mistake: describeHitFault(hit) };
}

/**
 * Shows what the client received in the what-if run. Searching again would be wrong, because the replicas may have
 * caught up by the time that run ends.
 */
function PreviewResults() {
  const { search, text } = useViewState(
    useShallow((state) => {
      const progress = selectLessonProgress(state);
      const stepSearch = progress && findStepSearch(state, progress);
      return {
        search: state.searches.find(({ clientId }) => clientId === stepSearch?.clientId),
        text: stepSearch?.query.text,
      };
    }),
  );
  if (search?.answeredBy === undefined || text === undefined) return null;
  const rows = [
    ...search.missing.map((hit) => hitToRow(hit, false)),
    ...search.neighbours.map((hit) => hitToRow(hit, true)),
  ];
  return <ResultsTable source={`Results for ${nameOf(search.clientId)}`} text={text} rows={rows} />;
}

interface ResultsTableProps {
  readonly source: string;
  /** The text of the search; empty if the run has only its vector. */
  readonly text: string;
  readonly rows: readonly Row[];
}

function ResultsTable({ source, text, rows }: ResultsTableProps) {
  const shownRows = rows
    .toSorted((a, b) => Number(a.mistake === "") - Number(b.mistake === ""))
    .filter(({ mistake }, index) => index < (mistake === "" ? DEFAULT_ROWS : MAX_ROWS));
  const hiddenCount = rows.length - shownRows.length;
  return (
    <table className="lesson-found medium data-table full-width">
      <caption className="muted">{text === "" ? source : `${source}: “${text}”`}</caption>
      <tbody>
        {shownRows.map(({ name, isShown, price, mistake }) => (
          <tr key={`${name} ${mistake}`} className={mistake === "" ? undefined : "bold"}>
            <th scope="row" className={mistake === "" ? "truncate full-width regular" : "truncate full-width"}>
              {isShown ? name : <del>{name}</del>}
            </th>
            <td className="nowrap">{price}</td>
            <td className={mistake.length > MAX_NOWRAP_CHARS ? undefined : "nowrap"}>{mistake}</td>
          </tr>
        ))}
        {hiddenCount === 0 ? null : (
          <tr>
            <td colSpan={3}>and {hiddenCount} more</td>
          </tr>
        )}
      </tbody>
    </table>
  );
}
