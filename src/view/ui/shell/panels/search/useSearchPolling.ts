/**
 * Keeps every replica's results for the current query up to date. The observer runs the query, so the run is
 * unaffected.
 */
import { useEffect } from "react";
import { errorMessage } from "../../../../../base/formatText.ts";
import { isShardOverview } from "../../../../store/shards/shardSelection.ts";
import { type AppServices, useServices, useView } from "../../../shared/hooks/appContext.ts";
import { pollOnRunChange } from "../../../shared/hooks/pollOnRunChange.ts";

const POLL_INTERVAL_MS = 500;

const PROBLEM_PREFIX = "Could not query the replicas: ";

function pollSearch(services: AppServices, vector: Float32Array): () => void {
  const { session, store } = services;
  return pollOnRunChange(services, {
    interval: POLL_INTERVAL_MS,
    ask: () => {
      const { config, searchK } = store.getState();
      return config === undefined ? undefined : session.ask("search", vector, searchK ?? config.workload.k);
    },
    onAnswer: (comparison) => {
      const { query } = store.getState();
      if (query.vector !== vector) return;
      // A query can fail temporarily, for example while the worker cannot download its script.
      const hasRecovered = query.problem?.startsWith(PROBLEM_PREFIX) === true;
      const answeredQuery = hasRecovered ? { ...query, problem: undefined } : query;
      store.setState({ comparison, answeredQuery, query: answeredQuery });
    },
    onProblem: (error) => {
      const problem = `${PROBLEM_PREFIX}${errorMessage(error)}`;
      store.setState(({ query, answeredQuery, comparison }) => ({
        query: { ...query, problem },
        comparison: answeredQuery.vector === vector ? comparison : undefined,
      }));
    },
  });
}

/** Polls only while the results are visible. Call it once, at the top of the page. */
export function useSearchPolling(): void {
  const services = useServices();
  const vector = useView((state) => state.query.vector);
  const runId = useView((state) => state.runId);
  const preview = useView((state) => state.preview);
  const searchK = useView((state) => state.searchK);
  const isSeen = useView(
    ({ failure, panel, picture, sheetOpen, ...shown }) =>
      failure === undefined && !isShardOverview(shown) && ((sheetOpen && panel === "search") || picture === "map"),
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: another run, or another k, is another answer to the same question
  useEffect(
    () => (vector === undefined || !isSeen ? undefined : pollSearch(services, vector)),
    [services, vector, isSeen, runId, preview, searchK],
  );
}
