/** Scores every version of one item against a query, without affecting the run. */
import { embedUserVector } from "../model/client/userVectors.ts";
import { modelInUse } from "../model/client/workload.ts";
import type { ClusterState } from "../model/cluster/state.ts";
import { type GroundTruth, isNewerThanTruth, itemIn, itemsIn } from "../model/observers/groundTruth.ts";
import { monitorOf } from "../model/observers/monitor.ts";
import { findSearchableMirror } from "../model/observers/replication/replicaMirror.ts";
import { compareVersions, type Embedding, type Item } from "../model/protocol/item.ts";
import type {
  RankedVector,
  ResultQuestion,
  ResultVectors,
  ScoredVector,
  VectorStatus,
} from "../model/protocol/search/resultVectors.ts";
import { paddedLength, scalarKernel } from "../model/vector/dotProductKernel.ts";
import { type EmbeddingModel, embedWithModel, modelOf } from "../model/vector/embeddingModels.ts";
import { isBetter } from "../model/vector/topK.ts";
import type { AnyHostedRun } from "./hostedShardedRun.ts";
import { normaliseQuery } from "./searchComparison.ts";

type Scorer = (item: Item) => number;

function isSameVector(embedding: Embedding, otherEmbedding: Embedding): boolean {
  return embedding.digestLow === otherEmbedding.digestLow && embedding.digestHigh === otherEmbedding.digestHigh;
}

/** Scores each embedding once, however many replicas hold it. */
function createScorer({ values }: Embedding): Scorer {
  const kernel = scalarKernel();
  const stride = paddedLength(values.length);
  const memory = kernel.memory(2 * stride + 1);
  const scores = new WeakMap<Embedding, number>();
  memory.set(values);
  return ({ embedding }) => {
    if (!scores.has(embedding)) {
      memory.set(embedding.values, stride);
      kernel.score(0, stride, stride, 1, 2 * stride);
      scores.set(embedding, memory[2 * stride] ?? 0);
    }
    return scores.get(embedding) ?? 0;
  };
}

/** The page repeats its query while the run plays, and a rank needs the score of every item. */
let cached: { readonly query: Embedding; readonly scorer: Scorer } | undefined;

function getScorer(query: Embedding): Scorer {
  if (cached === undefined || !isSameVector(cached.query, query)) cached = { query, scorer: createScorer(query) };
  return cached.scorer;
}

function embedQuery(state: ClusterState, { query, item, score }: ResultQuestion): Embedding {
  // Throws if the query is invalid.
  normaliseQuery(state, query, 1);
  const queryEmbedding = embedWithModel(
    embedUserVector(state, query),
    modelInUse(state.workload, state.config.workload.clients),
  );
  if (score === undefined || createScorer(queryEmbedding)(item) === score) return queryEmbedding;
  const otherEmbedding = embedWithModel(embedUserVector(state, query), modelOf(queryEmbedding) === 1 ? 2 : 1);
  return createScorer(otherEmbedding)(item) === score ? otherEmbedding : queryEmbedding;
}

function judgeVector(truth: GroundTruth, item: Item, model: EmbeddingModel): VectorStatus {
  const latestItem = truth.latestById.get(item.id)?.item;
  if (latestItem !== undefined && modelOf(item.embedding) !== model) return "otherModel";
  if (latestItem !== undefined && isSameVector(item.embedding, itemIn(latestItem, model).embedding)) return "current";
  if (isNewerThanTruth(truth, item)) return "unacknowledged";
  if (latestItem === undefined) return "deleted";
  // The conflict rule "mean" gives the average of concurrent writes the version of the last one.
  return compareVersions(item.version, latestItem.version) === 0 ? "averaged" : "stale";
}

function findContrast(otherItems: readonly Item[], scoreOf: Scorer, ceiling: number): Item | undefined {
  const byUnrelatedness = (item: Item) => ({ item, score: -Math.abs(scoreOf(item)) });
  let bestItem: Item | undefined;
  for (const item of otherItems) {
    if (scoreOf(item) >= ceiling) continue;
    if (bestItem === undefined || isBetter(byUnrelatedness(item), byUnrelatedness(bestItem))) bestItem = item;
  }
  return bestItem;
}

function knowsItem(state: ClusterState, id: string): boolean {
  const { latestById } = monitorOf(state).truth;
  return latestById.has(id) || state.replicas.some((replica) => findSearchableMirror(replica)?.items.has(id));
}

export function findResultVectors(run: AnyHostedRun, question: ResultQuestion): ResultVectors {
  const { id } = question.item;
  const homeShard = run.clusters.findIndex(({ state }) => knowsItem(state, id));
  const { state } = run.clusters[homeShard] ?? run;
  const { truth } = monitorOf(state);
  const query = embedQuery(state, question);
  const model = modelOf(query);
  const scoreOf = getScorer(query);
  const judge = (item: Item): ScoredVector => ({ item, score: scoreOf(item), status: judgeVector(truth, item, model) });
  const rankAmong = (items: readonly Item[]): RankedVector | undefined => {
    const storedItem = items.find((item) => item.id === id);
    if (storedItem === undefined) return undefined;
    const storedVector = judge(storedItem);
    return {
      ...storedVector,
      rank: 1 + items.filter((item) => isBetter({ item, score: scoreOf(item) }, storedVector)).length,
    };
  };
  const acknowledged = [...itemsIn(truth, model)];
  const resultVector = judge(question.item);
  const latestRank = rankAmong(acknowledged);
  const copies = state.replicas.flatMap((replica) => {
    const mirror = findSearchableMirror(replica);
    return mirror === undefined ? [] : { replicaId: replica.id, vector: rankAmong([...mirror.items.values()]) };
  });
  const otherItems = acknowledged.filter((item) => item.id !== id);
  const contrast = findContrast(otherItems, scoreOf, Math.max(resultVector.score, latestRank?.score ?? -1));
  const shard = homeShard < 0 ? run.shard : homeShard;
  return {
    query: query.values,
    shard,
    queryVector: resultVector,
    latest: latestRank,
    copies,
    contrast: contrast && judge(contrast),
  };
}
