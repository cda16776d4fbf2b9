/** Measures index recall by comparing each replica's results for fixed queries with an exact search. */

import type { ReplicaId } from "../base/ids.ts";
import type { CatalogueItem } from "../model/client/workload.ts";
import type { ClusterView } from "../model/cluster/observer.ts";
import type { ReplicaRecord } from "../model/cluster/world.ts";
import { pickProbeQueries } from "../model/observers/search/recallProbe.ts";
import type { Embedding } from "../model/protocol/item.ts";
import { isStandIn } from "../model/protocol/leaderless/standIns.ts";
import type { DivergentQuery, IndexReport } from "../model/protocol/search/indexReports.ts";
import type { AnyHostedRun } from "./hostedShardedRun.ts";
import type { IndexEvaluation, IndexQueries } from "./replicaIndex.ts";

/** The `k` of each test query. */
const NEIGHBOURS = 10;

/** A replica's last results. `cacheKey` is the cache key. */
interface CachedEvaluation {
  readonly cacheKey: string;
  readonly evaluation: IndexEvaluation;
}

const cache = new WeakMap<AnyHostedRun, Map<ReplicaId, CachedEvaluation>>();

/** Returns a key that changes whenever the replica's search results could change. */
function buildCacheKey({ config }: ClusterView, { incarnation, status }: ReplicaRecord): string {
  const { searchableIndex, digest } = status.refresh ?? { searchableIndex: status.lastApplied, digest: status.digest };
  const { searchIndex } = config.cluster;
  const isRebuilding = status.indexRebuild !== undefined;
  return JSON.stringify([incarnation, searchableIndex, digest, isRebuilding, searchIndex]);
}

/** True while the replica has inputs to process. One may be a new setting, which the cache key already has. */
function mayLackSetting({ queue }: ClusterView, { id, status }: ReplicaRecord): boolean {
  return status.inboxDepth > 0 || queue.unordered().some(({ kind, to }) => kind === "replica" && to === id);
}

/** Evaluates one replica's index, using the cached result if it is still valid. */
async function evaluateReplica(
  run: AnyHostedRun,
  replica: ReplicaRecord,
  question: IndexQueries,
): Promise<IndexEvaluation> {
  const runCache = cache.get(run) ?? new Map<ReplicaId, CachedEvaluation>();
  cache.set(run, runCache);
  const cacheKey = buildCacheKey(run.state, replica);
  const cached = runCache.get(replica.id);
  if (cached?.cacheKey === cacheKey) return cached.evaluation;
  const evaluation = await run.query(replica.id, "examine", question, run.isExact);
  if (!mayLackSetting(run.state, replica)) runCache.set(replica.id, { cacheKey, evaluation });
  return evaluation;
}

/** The largest group of running replicas with equal searchable items; of several such groups, the first. */
function findLargestConvergedGroup(replicas: readonly ReplicaRecord[]): readonly ReplicaRecord[] {
  const groups = new Map<string, ReplicaRecord[]>();
  for (const replica of replicas) {
    const { low, high } = (replica.status.refresh ?? replica.status).digest;
    const key = `${high}:${low}`;
    groups.set(key, [...(groups.get(key) ?? []), replica]);
  }
  return [...groups.values()].reduce((largest, group) => (group.length > largest.length ? group : largest), []);
}

/** Finds the queries for which the replicas return different results. */
function findDisagreements(
  answers: readonly IndexEvaluation["answers"][],
  questions: readonly Embedding[],
  catalogue: readonly CatalogueItem[],
): readonly DivergentQuery[] {
  return questions.flatMap((question, index) => {
    if (new Set(answers.map((replicaAnswers) => replicaAnswers[index]?.join("\n"))).size < 2) return [];
    const item = catalogue.find(({ drafts }) => drafts[0]?.embedding === question);
    const draft = item?.drafts[0];
    return item === undefined || draft === undefined
      ? []
      : [{ id: item.id, payload: draft.payload, vector: question.values }];
  });
}

/** Measures the search index of every running replica at the current time. */
export async function buildIndexReport(run: AnyHostedRun): Promise<IndexReport> {
  const { state } = run;
  const { catalogue } = state.workload;
  const questions = pickProbeQueries(catalogue);
  const queries = questions.map(({ values }) => values);
  const replicas = state.replicas.filter(({ id }) => !isStandIn(state.config.cluster, id));
  const liveReplicas = replicas.filter((replica) => replica.alive);
  const evaluations = new Map<ReplicaId, IndexEvaluation>();
  const question = { queries, k: NEIGHBOURS };
  const evaluate = async (replica: ReplicaRecord) =>
    evaluations.set(replica.id, await evaluateReplica(run, replica, question));
  await Promise.all(liveReplicas.map(evaluate));
  const converged = findLargestConvergedGroup(liveReplicas);
  const answers = converged.map(({ id }) => evaluations.get(id)?.answers ?? []);
  return {
    at: state.now,
    k: NEIGHBOURS,
    queries: queries.length,
    replicas: replicas.map(({ id, alive: isAlive }) => ({
      replicaId: id,
      alive: isAlive,
      index: evaluations.get(id)?.standing,
      recall: evaluations.get(id)?.recall,
    })),
    converged:
      converged.length < 2
        ? undefined
        : {
            replicas: converged.map(({ id }) => id),
            differingQueries: findDisagreements(answers, questions, catalogue),
          },
  };
}
