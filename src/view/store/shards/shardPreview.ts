/** Predicts the merged answer that a client would get now. Each shard answers as an unsharded cluster would. */

import type { ClientId, ReplicaId } from "../../../base/ids.ts";
import type { ReplicaFrame } from "../../../model/protocol/replication/replicaFrame.ts";
import type { JudgedNeighbour } from "../../../model/protocol/search/searchComparison.ts";
import { mergeNeighbours, mergeOutcomes } from "../../../model/protocol/shards/mergeRules.ts";
import type { MergedItems, ShardComparison, ShardedComparison } from "../../../model/protocol/shards/shardSearch.ts";
import type { JudgedInShard, MergedAnswer, MissedNeighbour } from "../../../model/protocol/shards/shards.ts";
import { displayName, withListedNames } from "../../names/shownNames.ts";
import { isConnected } from "../clusterSelectors.ts";
import { getAnswerViaReplica } from "../search/clientResults.ts";
import { type MarkedResult, markResults } from "../search/markedResults.ts";
import { predictRead, type ReadPrediction } from "../search/readPrediction.ts";
import { isLossMark, type LossMark } from "../search/searchTable.ts";

/** A machine that the client cannot use. */
export interface MachineFault {
  readonly name: string;
  readonly state: "down" | "unreachable" | "paused";
}

type AnswerPart = MergedAnswer["parts"][number];

export interface PreviewPart extends AnswerPart {
  readonly faults: readonly MachineFault[];
  /** Why the shard gives no answer, although the client reaches one of its replicas. */
  readonly reason: string | undefined;
  /** True for a silent shard that will answer once a replica has newer data. */
  readonly isWaiting: boolean;
}

/** A merged answer that takes no time. */
export interface ShardPreview extends MergedAnswer {
  readonly parts: readonly PreviewPart[];
  readonly items: MergedItems;
  /** The items that are wrong or missing because their latest write is lost or at risk. */
  readonly lossMarks?: ReadonlyMap<string, LossMark>;
}

interface ShardAnswer {
  readonly shard: number;
  /** Undefined if the search does not query the shard. */
  readonly part?: PreviewPart;
  readonly neighbours: readonly JudgedNeighbour[];
  readonly results: readonly MarkedResult[];
}

function predictShardRead({ facts, targets }: ShardComparison, client: ClientId): ReadPrediction {
  const predictAt = (readReplica: ReplicaId): ReadPrediction =>
    predictRead({ ...facts, clients: facts.clients.map((entry) => ({ ...entry, readReplica })) }, client);
  const attempts = targets.map(predictAt);
  const answered = attempts.filter(({ replicaId }) => replicaId !== undefined);
  return answered.find(({ waits }) => waits !== "yes") ?? answered[0] ?? attempts[0] ?? predictRead(facts, client);
}

function findFault(
  { facts }: ShardComparison,
  client: ClientId,
  { replicaId, alive, status }: ReplicaFrame,
): MachineFault | undefined {
  const name = displayName(replicaId);
  if (!alive) return { name, state: "down" };
  if (!isConnected(facts.disconnectedLinks, client, replicaId)) return { name, state: "unreachable" };
  return status.conditions.paused ? { name, state: "paused" } : undefined;
}

function previewShard(shardSearch: ShardComparison, { client, at }: ShardedComparison): ShardAnswer {
  const { shard, exclusion, facts, comparison } = shardSearch;
  if (exclusion === "notAsked") return { shard, neighbours: [], results: [] };
  const { replicaId, reason, waits } = predictShardRead(shardSearch, client);
  const isAnswered = exclusion === undefined && replicaId !== undefined && waits !== "yes";
  const answer = isAnswered ? getAnswerViaReplica(comparison, facts, replicaId) : undefined;
  const replicas = facts.replicas.filter(({ membership }) => membership !== "left");
  const faults = replicas.flatMap((replica) => findFault(shardSearch, client, replica) ?? []);
  const part: PreviewPart = {
    shard,
    outcome: exclusion ?? (answer ? "answered" : "silent"),
    endedAt: at,
    queriedReplicas: isAnswered ? [{ replica: replicaId, at }] : [],
    faults,
    reason: answer === undefined && faults.length < replicas.length ? reason : undefined,
    isWaiting: waits === "yes",
  };
  return {
    shard,
    part,
    neighbours: answer?.neighbours ?? [],
    results: answer ? markResults(comparison, answer).products : [],
  };
}

function judgeFound(answer: ShardAnswer | undefined, id: string): Pick<JudgedInShard, "fault" | "latestPayload"> {
  const { mark, current: now } = answer?.results.find(({ item }) => item.id === id) ?? {};
  if (mark === undefined || mark === "unconfirmed") return {};
  return now === undefined ? { fault: "ghost" } : { fault: "outdated", latestPayload: now };
}

/** Undefined if the item was merely displaced, by a newer write or by a wrong item. */
function explainAbsence(answer: ShardAnswer | undefined, id: string): MissedNeighbour["why"] | undefined {
  if (answer?.part === undefined) return "notAsked";
  if (answer.part.outcome !== "answered") return answer.part.outcome;
  const mark = answer.results.find(({ item, isInAnswer }) => item.id === id && !isInAnswer)?.mark;
  if (isLossMark(mark) || mark === "missing") return "missing";
  return mark === "unsearchable" || mark === "skipped" ? mark : undefined;
}

export function buildShardPreview(shardedSearch: ShardedComparison): ShardPreview {
  const { at, client, k, partialAnswers, shards } = shardedSearch;
  const answers = shards.map((part) => withListedNames(part.names, () => previewShard(part, shardedSearch)));
  const parts = answers.flatMap(({ part }) => part ?? []);
  const afterWaiting = parts.map((part): AnswerPart => (part.isWaiting ? { ...part, outcome: "answered" } : part));
  const outcome = mergeOutcomes(afterWaiting, partialAnswers);
  const trueNearest = mergeNeighbours(
    shards.map(({ shard, comparison }) => ({ shard, neighbours: comparison.trueNearest })),
    k,
  );
  const search = { searchNumber: 0, client, startedAt: at, endedAt: at, outcome, parts };
  if (outcome === "none") return { ...search, neighbours: [], items: { returned: [], trueNearest } };
  const merged = mergeNeighbours(answers, k);
  return {
    ...search,
    neighbours: merged.map(({ item: _, ...hit }) => ({ ...hit, ...judgeFound(answers[hit.shard], hit.id) })),
    missing: trueNearest.flatMap(({ id, shard }) => {
      const why = merged.some((hit) => hit.id === id) ? undefined : explainAbsence(answers[shard], id);
      return why === undefined ? [] : { id, shard, why };
    }),
    lossMarks: new Map(
      answers.flatMap(({ results }) =>
        results.flatMap(({ mark, item }) => (isLossMark(mark) ? [[item.id, mark] as const] : [])),
      ),
    ),
    trueNearest: trueNearest.map(({ id, shard }) => ({ id, shard })),
    items: { returned: merged.map(({ item }) => item), trueNearest },
  };
}
