/** Scores every version of one item against a query, without affecting the run. */
import { embedUserVector } from "../model/client/userVectors.ts";
import { modelInUse } from "../model/client/workload.ts";
import type { ClusterState } from "../model/cluster/state.ts";
import { type GroundTruth, isNewerThanTruth, itemIn, itemsIn } from "../model/observers/groundTruth.ts";
import { monitorOf } from "../model/observers/monitor.ts";
import { trySearchableMirrorOf } from "../model/observers/replication/replicaMirror.ts";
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

function isSameVector(one: Embedding, other: Embedding): boolean {
  return one.digestLow === other.digestLow && one.digestHigh === other.digestHigh;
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
  const usual = embedWithModel(
    embedUserVector(state, query),
    modelInUse(state.workload, state.config.workload.clients),
  );
  if (score === undefined || createScorer(usual)(item) === score) return usual;
  const other = embedWithModel(embedUserVector(state, query), modelOf(usual) === 1 ? 2 : 1);
  return createScorer(other)(item) === score ? other : usual;
}

function judgeVector(truth: GroundTruth, item: Item, model: EmbeddingModel): VectorStatus {
  const latest = truth.truth.get(item.id)?.item;
  if (latest !== undefined && modelOf(item.embedding) !== model) return "otherModel";
  if (latest !== undefined && isSameVector(item.embedding, itemIn(latest, model).embedding)) return "current";
  if (isNewerThanTruth(truth, item)) return "unacknowledged";
  if (latest === undefined) return "deleted";
  // The conflict rule "mean" gives the average of concurrent writes the version of the last one.
  return compareVersions(item.version, latest.version) === 0 ? "averaged" : "stale";
}

function findContrast(others: readonly Item[], scoreOf: Scorer, ceiling: number): Item | undefined {
  const byUnrelatedness = (item: Item) => ({ item, score: -Math.abs(scoreOf(item)) });
  let best: Item | undefined;
  for (const item of others) {
    if (scoreOf(item) >= ceiling) continue;
    if (best === undefined || isBetter(byUnrelatedness(item), byUnrelatedness(best))) best = item;
  }
  return best;
}

function knowsItem(state: ClusterState, id: string): boolean {
  const { truth } = monitorOf(state).truth;
  return truth.has(id) || state.members.some((member) => trySearchableMirrorOf(member)?.items.has(id));
}

export function findResultVectors(run: AnyHostedRun, question: ResultQuestion): ResultVectors {
  const { id } = question.item;
  const home = run.clusters.findIndex(({ state }) => knowsItem(state, id));
  const { state } = run.clusters[home] ?? run;
  const { truth } = monitorOf(state);
  const query = embedQuery(state, question);
  const model = modelOf(query);
  const scoreOf = getScorer(query);
  const judge = (item: Item): ScoredVector => ({ item, score: scoreOf(item), status: judgeVector(truth, item, model) });
  const rankAmong = (items: readonly Item[]): RankedVector | undefined => {
    const found = items.find((item) => item.id === id);
    if (found === undefined) return undefined;
    const own = judge(found);
    return { ...own, rank: 1 + items.filter((item) => isBetter({ item, score: scoreOf(item) }, own)).length };
  };
  const acknowledged = [...itemsIn(truth, model)];
  const asked = judge(question.item);
  const latest = rankAmong(acknowledged);
  const copies = state.members.flatMap((member) => {
    const mirror = trySearchableMirrorOf(member);
    return mirror === undefined ? [] : { replicaId: member.id, held: rankAmong([...mirror.items.values()]) };
  });
  const others = acknowledged.filter((item) => item.id !== id);
  const contrast = findContrast(others, scoreOf, Math.max(asked.score, latest?.score ?? -1));
  const shard = home < 0 ? run.shard : home;
  return { query: query.values, shard, asked, latest, copies, contrast: contrast && judge(contrast) };
}
