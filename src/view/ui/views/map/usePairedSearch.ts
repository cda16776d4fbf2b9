/** Keeps one search on two replicas up to date. It uses the user's query, or a query of the open lesson. */

import { range } from "d3";
import { useCallback, useEffect, useMemo } from "react";
import { assertDefined } from "../../../../base/assert.ts";
import type { PairedSearch, ReplicaPair } from "../../../../model/protocol/search/searchComparison.ts";
import type { SessionReader } from "../../../../model/protocol/session.ts";
import { createVectorQuery } from "../../../controllers/search/searchQueries.ts";
import { selectLessonProgress } from "../../../store/lessons/lessonProgress.ts";
import {
  countVisibleSearches,
  listScriptedSearches,
  searchCommandToQuery,
} from "../../../store/lessons/lessonSearches.ts";
import { EMPTY_QUERY, type SearchQuery } from "../../../store/search/searchState.ts";
import type { MapModel } from "../../drawing/vectors/mapModel.ts";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { type RunQueryResult, useRunQuery } from "../../shared/hooks/useRunQuery.ts";

/** Each poll searches every replica, which takes a while on large data sets. */
const POLL_INTERVAL_MS = 400;
const MAX_EXAMPLES = 32;

export interface ShownSearch extends PairedSearch {
  readonly pair: ReplicaPair;
  readonly chosenQuery: SearchQuery;
}

/** Searches for the neighbours of items that are spread over the data set. */
export function listExampleQueries(model: MapModel): readonly SearchQuery[] {
  return range(0, model.size, Math.ceil(model.size / MAX_EXAMPLES)).flatMap((position) => {
    const [id, payload] = [model.ids[position], model.payloads[position]];
    if (id === undefined || payload === undefined) return [];
    return createVectorQuery({ id, payload, values: model.queryFor(position) });
  });
}

/** Resolves to undefined if there is no query to search for. */
export async function askForPairedSearch(
  session: SessionReader,
  pair: ReplicaPair,
  candidates: readonly SearchQuery[],
  k: number,
): Promise<ShownSearch | undefined> {
  const queries = candidates.flatMap((query) => (query.vector ? { query, vector: query.vector } : []));
  if (queries.length === 0) return undefined;
  const vectors = queries.map(({ vector }) => vector);
  const search = await session.query("pairedSearch", pair, vectors, k);
  return { ...search, pair, chosenQuery: assertDefined(queries[search.queryIndex], "the chosen query").query };
}

/** In a lesson, the queries come from its script. */
export function usePairedSearch(pair: ReplicaPair): RunQueryResult<ShownSearch | undefined> {
  const { store } = useServices();
  const scenario = useViewState((state) => (selectLessonProgress(state) === undefined ? undefined : state.scenario));
  const query = useViewState((state) => (scenario === undefined ? state.query : undefined));
  const scripted = useMemo(() => listScriptedSearches({ scenario }), [scenario]);
  const queries = useMemo(() => (query ? [query] : scripted.map(searchCommandToQuery)), [query, scripted]);
  const k = useViewState(({ searchK, config }) => scripted[0]?.k ?? searchK ?? config?.workload.k ?? 1);
  const fetchPair = useCallback(
    (session: SessionReader) => askForPairedSearch(session, pair, queries, k),
    [pair, queries, k],
  );
  const result = useRunQuery(fetchPair, { intervalMs: POLL_INTERVAL_MS, keepsPrevious: true });
  // The Search panel and the lesson's sandbox go on with the same query, unless that would give away an answer.
  const isRevealed = useViewState((state) => countVisibleSearches(state) > 0);
  const chosen = scenario && (isRevealed ? result.answer?.chosenQuery : EMPTY_QUERY);
  useEffect(() => {
    if (chosen !== undefined) store.getState().chooseQuery(chosen);
  }, [store, chosen]);
  return result;
}
