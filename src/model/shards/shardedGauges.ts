/** Measures a sharded cluster for the questions in a lesson. */
import { timeBetween, toMillis } from "../../base/units.ts";
import { liveLeader } from "../cluster/world.ts";
import { combineObservers } from "../observers/combineObservers.ts";
import type { Gauge, GaugeSpan, ObservingGauge } from "../observers/lessons/gauge.ts";
import { createGauge, type GaugeRequest } from "../observers/lessons/lessonGauges.ts";
import { computeModuloPlacements, countMovedReplicas } from "../protocol/shards/placement.ts";
import type { MergedAnswer } from "../protocol/shards/shards.ts";
import { placementRulesOf } from "./failureDetection.ts";
import type { ShardedCluster } from "./shardedCluster.ts";

/** A measurement of a whole sharded cluster, for a question of a lesson. */
interface ShardedGauge extends Gauge {
  readonly onAnswer?: (answer: MergedAnswer) => void;
  /** For each shard, the measurement from which this one is computed; undefined if there are none. */
  readonly parts?: readonly ObservingGauge[];
}

/** A measurement of the searches that were asked within the span. `value` computes the number from their answers. */
function createSearchGauge(
  { from, to }: GaugeSpan,
  value: (answers: readonly MergedAnswer[]) => number | null,
): ShardedGauge {
  const answers: MergedAnswer[] = [];
  return {
    onAnswer: (answer) => {
      if (answer.startedAt >= from && answer.startedAt < to) answers.push(answer);
    },
    read: () => value(answers),
  };
}

function meanRecall(answers: readonly MergedAnswer[]): number | null {
  const recalls = answers.flatMap(({ recall }) => recall ?? []);
  return recalls.length === 0 ? null : (recalls.reduce((sum, recall) => sum + recall, 0) / recalls.length) * 100;
}

function slowest(answers: readonly MergedAnswer[]): number | null {
  if (answers.length === 0) return null;
  return Math.round(Math.max(...answers.map(({ startedAt, endedAt }) => toMillis(timeBetween(startedAt, endedAt)))));
}

/** Counts the replicas that have moved since the gauge was first read. */
function createMoveGauge({ state }: ShardedCluster): ShardedGauge {
  let first: typeof state.table | undefined;
  const now = () => {
    first ??= state.table.map((hosts) => [...hosts]);
    return countMovedReplicas(first, state.table);
  };
  return { now, read: now };
}

/** Counts the replicas that modulo placement would move to get from the initial machines to the current machines. */
function countModuloMoves({ state }: ShardedCluster): number {
  const remainingMachines = state.machines.filter(({ isLeaving }) => !isLeaving).map(({ id }) => id);
  const { before, after } = computeModuloPlacements(placementRulesOf(state), remainingMachines);
  return countMovedReplicas(before, after);
}

function shardedGauge(sharded: ShardedCluster, request: GaugeRequest): ShardedGauge | undefined {
  const { measure, span } = request;
  switch (measure.of) {
    case "whole":
      return createSearchGauge(span, (answers) => answers.filter(({ outcome }) => outcome === "whole").length);
    case "partial":
      return createSearchGauge(span, (answers) => answers.filter(({ outcome }) => outcome !== "whole").length);
    case "slowestSearch":
      return createSearchGauge(span, slowest);
    case "recall":
      return createSearchGauge(span, meanRecall);
    case "unled":
      return { read: () => sharded.clusters.filter((cluster) => liveLeader(cluster) === undefined).length };
    case "stopped": {
      const writeGauges = sharded.clusters.map((cluster) =>
        createGauge(cluster, { measure: { of: "saved" }, span }, undefined),
      );
      return { parts: writeGauges, read: () => writeGauges.filter((shard) => shard.read() === 0).length };
    }
    case "moves":
      return createMoveGauge(sharded);
    case "moduloMoves":
      return { read: () => countModuloMoves(sharded) };
    default:
      return undefined;
  }
}

function sumOverShards(sharded: ShardedCluster, request: GaugeRequest): ShardedGauge {
  const parts = sharded.clusters.map((cluster) => createGauge(cluster, request, undefined));
  return { parts, read: () => parts.reduce((sum, part) => sum + (part.read() ?? 0), 0) };
}

/** Starts a measurement for each element of `requests`. Measures of a single cluster are added up over the shards. */
export function shardedGauges(sharded: ShardedCluster, requests: readonly GaugeRequest[]): readonly Gauge[] {
  const gauges = requests.map((request) => shardedGauge(sharded, request) ?? sumOverShards(sharded, request));
  for (const [shard, cluster] of sharded.clusters.entries()) {
    const parts = gauges.flatMap(({ parts: gaugeParts }) => gaugeParts?.[shard] ?? []);
    cluster.observer = combineObservers(parts.map(({ observer }) => observer));
  }
  sharded.onAnswer = (answer) => {
    for (const gauge of gauges) gauge.onAnswer?.(answer);
  };
  return gauges.map((gauge) => ({
    ...gauge,
    read: () => {
      sharded.settle();
      return gauge.read();
    },
  }));
}
