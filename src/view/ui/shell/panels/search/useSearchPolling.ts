/**
 * Keeps every replica's results for the current query up to date. The observer runs the query, so the run is
 * unaffected.
 */

import { useEffect } from "react";
import { errorMessage } from "../../../../../base/formatText.ts";
import type { ClientId } from "../../../../../base/ids.ts";
import { lazyModule } from "../../../../../base/lazyModules.ts";
import type { SearchResults } from "../../../../store/search/searchActions.ts";
import { isSearchOpen, selectSearchingClient } from "../../../../store/search/searchPanel.ts";
import { isShardOverview } from "../../../../store/shards/shardSelection.ts";
import { type AppServices, useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { pollOnRunChange } from "../../../shared/hooks/pollOnRunChange.ts";

const POLL_INTERVAL_MS = 500;

const PROBLEM_PREFIX = "Could not query the replicas: ";

const shardPreviewModule = lazyModule(() => import("../../../../store/shards/shardPreview.ts"));

/** `client` is given for a search across shards, whose results depend on who asks. */
async function search(
  { session }: AppServices,
  vector: Float32Array,
  k: number,
  client: ClientId | undefined,
): Promise<SearchResults> {
  if (client === undefined) return { comparison: await session.query("search", vector, k) };
  const { buildShardPreview } = await shardPreviewModule.load();
  const comparison = await session.query("shardSearch", vector, k, client);
  return { comparison: undefined, shardPreview: comparison && buildShardPreview(comparison) };
}

function pollSearch(services: AppServices, vector: Float32Array, client: ClientId | undefined): () => void {
  const { store } = services;
  const stop = pollOnRunChange(services, {
    interval: POLL_INTERVAL_MS,
    runQuery: () => {
      const { config, searchK } = store.getState();
      return config === undefined ? undefined : search(services, vector, searchK ?? config.workload.k, client);
    },
    onAnswer: (results) => {
      const { query } = store.getState();
      if (query.vector !== vector) return;
      // A query can fail temporarily, for example while the worker cannot download its script.
      const hasRecovered = query.problem?.startsWith(PROBLEM_PREFIX) === true;
      const answeredQuery = hasRecovered ? { ...query, problem: undefined } : query;
      store.getState().resultsArrived(results, answeredQuery);
    },
    onProblem: (error) => store.getState().searchFailed(vector, `${PROBLEM_PREFIX}${errorMessage(error)}`),
  });
  return () => {
    stop();
    if (client !== undefined) store.getState().shardSearchStopped();
  };
}

/** Polls only while the results are visible. Call it once, at the top of the page. */
export function useSearchPolling(): void {
  const services = useServices();
  const vector = useViewState((state) => state.query.vector);
  const runId = useViewState((state) => state.runId);
  const preview = useViewState((state) => state.preview);
  const searchK = useViewState((state) => state.searchK);
  const client = useViewState((state) => (isShardOverview(state) ? selectSearchingClient(state) : undefined));
  const isSeen = useViewState((state) => state.runError === undefined && (isSearchOpen(state) || state.view === "map"));
  // biome-ignore lint/correctness/useExhaustiveDependencies: another run, or another k, is another answer to the same question
  useEffect(
    () => (vector === undefined || !isSeen ? undefined : pollSearch(services, vector, client)),
    [services, vector, client, isSeen, runId, preview, searchK],
  );
}
