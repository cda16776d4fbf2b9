/** Traces a search through the indexes of replicas, without affecting the run. */
import { type ReplicaId, slotOf } from "../base/ids.ts";
import type { SearchPath } from "../model/protocol/search/indexReports.ts";
import { countUnsharedItems, type PairedSearch, type ReplicaPair } from "../model/protocol/search/searchComparison.ts";
import type { AnyHostedRun } from "./hostedShardedRun.ts";
import { QueryError } from "./queryError.ts";
import { compareSearch, normaliseQuery } from "./searchComparison.ts";

function isRunning({ state }: AnyHostedRun, id: ReplicaId): boolean {
  return state.replicas[slotOf(id)]?.alive === true;
}

/** `query` must be normalised. Resolves to undefined if the replica is down or searches exactly. */
export async function traceSearch(
  run: AnyHostedRun,
  id: ReplicaId,
  query: Float32Array,
  k: number,
): Promise<SearchPath | undefined> {
  return !run.isExact && isRunning(run, id) ? await run.query(id, "path", { queries: [query], k }) : undefined;
}

/** The position of the query whose answers differ most. A replica paired with itself is compared with exact search. */
async function chooseQuery(
  run: AnyHostedRun,
  replicas: ReplicaPair,
  queries: readonly Float32Array[],
  k: number,
): Promise<number> {
  if (queries.length < 2 || !replicas.every((id) => isRunning(run, id))) return 0;
  const [firstReplica, secondReplica] = replicas;
  const [left, right] = await Promise.all([
    run.query(firstReplica, "examine", { queries, k }, run.isExact),
    run.query(secondReplica, "examine", { queries, k }, run.isExact || firstReplica === secondReplica),
  ]);
  const differences = queries.map((_, index) =>
    countUnsharedItems(left?.answers[index] ?? [], right?.answers[index] ?? []),
  );
  return differences.indexOf(Math.max(...differences));
}

export async function searchPair(
  run: AnyHostedRun,
  replicas: ReplicaPair,
  offeredQueries: readonly Float32Array[],
  k: number,
): Promise<PairedSearch> {
  const queries = offeredQueries.map((values) => normaliseQuery(run.state, values, k));
  const chosenIndex = await chooseQuery(run, replicas, queries, k);
  const [values, query] = [offeredQueries[chosenIndex], queries[chosenIndex]];
  if (values === undefined || query === undefined) throw new QueryError("Give at least one query to compare.");
  const comparison = await compareSearch(run.state, run, values, k);
  const paths = await Promise.all(replicas.map((id) => traceSearch(run, id, query, k)));
  return { queryIndex: chosenIndex, query, comparison, paths: paths.filter((path) => path !== undefined) };
}
