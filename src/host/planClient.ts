/** The main-thread client of `planService.ts`. Each request gets its own worker until it completes or is aborted. */

import { copyOfTable, type LoadedTable } from "../data/datasets/loadedDatasets.ts";
import { type DatasetName, isImportedDataset } from "../model/protocol/dataset.ts";
import type { MeasureExercises } from "../model/protocol/lessons/classExercise.ts";
import type { AbortSignalLike, PlanLessons, PlanScenes } from "../model/protocol/lessons/lessonScenes.ts";
import type { JudgePuzzle } from "../model/protocol/lessons/puzzle.ts";
import type { ComputeHashAt } from "../model/protocol/session.ts";
import type { MeasureCapacities } from "../model/protocol/shards/shardingCapacity.ts";
import type { PlanApi, PlanStart } from "./planService.ts";
import { NO_TIMEOUT, RpcConnection } from "./rpcConnection.ts";
import { launchWorker } from "./workerLauncher.ts";

/** Starts a worker that runs until its connection ends. Errors begin with `subject`. The worker takes `table` over. */
export function connectPlanWorker(name: string, subject: string, table?: LoadedTable): RpcConnection<PlanApi> {
  const { port1: localPort, port2: service } = new MessageChannel();
  const start: PlanStart = { service, table };
  const transferables = table === undefined ? [service] : [service, table.vectors.buffer];
  const worker = launchWorker(name, { part: "plan", start }, transferables, (reason) =>
    connection.end("broken", reason),
  );
  const end = () => {
    worker.terminate();
    localPort.close();
  };
  // No timeout, because a lesson can simulate a whole week.
  const connection = new RpcConnection<PlanApi>(subject, localPort, end, { timeoutMs: NO_TIMEOUT });
  return connection;
}

/** Starts a worker, passes its connection to `work`, and terminates the worker afterwards. */
async function withPlanWorker<Result>(
  dataset: DatasetName,
  work: (connection: RpcConnection<PlanApi>) => Promise<Result>,
  signal: AbortSignalLike | undefined,
): Promise<Result> {
  const table = isImportedDataset(dataset) ? copyOfTable(dataset) : undefined;
  const connection = connectPlanWorker("lesson", "the answers", table);
  signal?.addEventListener("abort", () => connection.end("closed", "nobody waits for them any more"));
  try {
    return await work(connection);
  } finally {
    connection.end("closed", "the answers are there");
  }
}

/** Computes the answers to the questions of a lesson, in a worker. */
export const planInWorker: PlanScenes = (inputs, scenes, endTime, signal) =>
  withPlanWorker(
    inputs.config.workload.dataset,
    (connection) => connection.call((thread) => thread.plan(inputs, scenes, endTime)),
    signal,
  );

export const planManyInWorker: PlanLessons = (dataset, work, signal) =>
  withPlanWorker(
    dataset,
    (connection) =>
      work((inputs, scenes, endTime) => connection.call((thread) => thread.plan(inputs, scenes, endTime))),
    signal,
  );

export const measureExercisesInWorker: MeasureExercises = async (runs, sampling) => {
  const dataset = runs[0]?.config.workload.dataset;
  if (dataset === undefined) return [];
  return await withPlanWorker(
    dataset,
    (connection) => connection.call((thread) => thread.measureExercises(runs, sampling)),
    undefined,
  );
};

export const judgePuzzleInWorker: JudgePuzzle = (inputs, rules, signal) =>
  withPlanWorker(
    inputs.config.workload.dataset,
    (connection) => connection.call((thread) => thread.judge(inputs, rules)),
    signal,
  );

export const computeHashInWorker: ComputeHashAt = (inputs, moment) =>
  withPlanWorker(
    inputs.config.workload.dataset,
    (connection) => connection.call((thread) => thread.hashAt(inputs, moment)),
    undefined,
  );

/** Measures each cluster size in sequence, passing every result to `report`. */
export const measureShardingInWorker: MeasureCapacities = (config, sizes, report, signal) =>
  withPlanWorker(
    config.workload.dataset,
    async (connection) => {
      for (const size of sizes) report(await connection.call((thread) => thread.worth(config, size)));
    },
    signal,
  );
