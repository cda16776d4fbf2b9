/** Builds and evaluates a replica's search index in the replica's own thread. Nothing here affects the run. */
import type { AnyReplica } from "../model/cluster/replicaRuntime.ts";
import type { SearchIndexConfig } from "../model/protocol/config/config.ts";
import type { Embedding } from "../model/protocol/item.ts";
import type { IndexProgress, IndexSize, SearchPath } from "../model/protocol/search/indexReports.ts";
import {
  advanceIndex,
  measureIndexSize,
  searchExactly,
  searchedStoreOf,
  searchPath,
  searchStore,
} from "../model/replica/searchIndex.ts";
import { createEmbedding } from "../model/vector/embedding.ts";
import type { RealClock } from "./realClock.ts";

const INSERTIONS_PER_CLOCK_CHECK = 16;

/** A request to build the current index or, if `upcomingIndex` is set, the one that an upcoming command will enable. */
export interface IndexBuildRequest {
  /** Wall-clock budget in milliseconds. */
  readonly budget: number;
  readonly upcomingIndex: SearchIndexConfig | undefined;
}

/** One replica's search results and their recall. */
export interface IndexEvaluation {
  readonly standing: IndexSize | undefined;
  /** The item IDs found for each query, nearest first. */
  readonly answers: readonly (readonly string[])[];
  /** Share of the exact nearest items that were found, from 0 to 1; undefined if the replica has no items. */
  readonly recall: number | undefined;
}

/** Query vectors, and the number of neighbours to find for each. */
export interface IndexQueries {
  readonly queries: readonly Float32Array[];
  readonly k: number;
}

/** Builds the index of a replica for `budget` milliseconds of real time, and returns its progress. */
export function buildIndex(
  state: AnyReplica,
  { budget, upcomingIndex }: IndexBuildRequest,
  clock: RealClock,
): IndexProgress {
  const deadline = clock.now() + budget;
  for (;;) {
    const progress = advanceIndex(state, INSERTIONS_PER_CLOCK_CHECK, upcomingIndex);
    if (progress.done === progress.total || clock.now() >= deadline) return progress;
  }
}

/** Exact results, cached under the key `content` because the index changes more often than the items do. */
interface ExactResults {
  readonly content: string;
  readonly answers: readonly ReadonlySet<string>[];
}

const exactCache = new WeakMap<AnyReplica, ExactResults>();

function exactAnswers(state: AnyReplica, queries: readonly Embedding[], k: number): ExactResults["answers"] {
  const { high, low } = searchedStoreOf(state).digest;
  const content = [k, high, low, ...queries.flatMap(({ digestHigh, digestLow }) => [digestHigh, digestLow])].join(" ");
  const cached = exactCache.get(state);
  if (cached?.content === content) return cached.answers;
  const answers = queries.map((query) => new Set(searchExactly(state, query, k).map(({ item }) => item.id)));
  exactCache.set(state, { content, answers });
  return answers;
}

/** Runs the queries and measures recall against exact search. `searchesExactly` bypasses the index. */
export function evaluateIndex(
  state: AnyReplica,
  { queries, k }: IndexQueries,
  searchesExactly: boolean,
): IndexEvaluation {
  const search = searchesExactly ? searchExactly : searchStore;
  const answers: (readonly string[])[] = [];
  let [foundCount, soughtCount] = [0, 0];
  const embeddings = queries.map(createEmbedding);
  const exactResults = exactAnswers(state, embeddings, k);
  for (const [index, query] of embeddings.entries()) {
    const ids = search(state, query, k).map(({ item }) => item.id);
    const expectedIds = exactResults[index] ?? new Set();
    answers.push(ids);
    foundCount += ids.filter((id) => expectedIds.has(id)).length;
    soughtCount += expectedIds.size;
  }
  const indexSize = searchesExactly ? undefined : measureIndexSize(state);
  return { standing: indexSize, answers, recall: soughtCount === 0 ? undefined : foundCount / soughtCount };
}

/** Returns the path that the first query takes through the index. */
export function traceSearchPath(state: AnyReplica, { queries: [query], k }: IndexQueries): SearchPath | undefined {
  return query === undefined ? undefined : searchPath(state, createEmbedding(query), k);
}
