/**
 * The worker that simulates background runs to compute lesson answers, exercise and puzzle outcomes, the benefit of
 * sharding, the drill's trials and the run hash of an older file.
 */

import { expose } from "comlink";
import type { HashText } from "../base/hash.ts";
import { lazyModule } from "../base/lazyModules.ts";
import type { Micros } from "../base/units.ts";
import { datasetByName } from "../data/datasets/dataset.ts";
import { type LoadedTable, registerLoadedTable } from "../data/datasets/loadedDatasets.ts";
import type { TrialResult, TrialTask } from "../drill/drillTypes.ts";
import { computeExerciseOutcome } from "../model/history/exerciseOutcome.ts";
import { replay } from "../model/history/replay.ts";
import { planScenes } from "../model/history/scenePlan.ts";
import type { RunConfig } from "../model/protocol/config/config.ts";
import type { ExerciseOutcome, ExerciseSampling } from "../model/protocol/lessons/classExercise.ts";
import type { PlannedScene, Scene } from "../model/protocol/lessons/lessonScenes.ts";
import type { PuzzleOutcome, PuzzleRules } from "../model/protocol/lessons/puzzle.ts";
import type { RunInputs, RunMoment } from "../model/protocol/session.ts";
import type { ClusterCapacity, ShardedClusterSize } from "../model/protocol/shards/shardingCapacity.ts";
import { evaluatePuzzle } from "../model/report/puzzleOutcome.ts";
import { measureCapacity } from "../model/shards/measureCapacity.ts";
import "../model/shards/shardedRun.ts";
import { installFastestKernel } from "./kernel.ts";

/** The drill compiles scenarios, which lessons need not wait for. */
const drill = lazyModule(() => import("../drill/runTrial.ts"));

/** The message that starts the worker. Its port is transferred. */
export interface PlanStart {
  readonly service: MessagePort;
  /** Imported vectors, or undefined for a built-in dataset. */
  readonly table: LoadedTable | undefined;
}

export interface PlanApi {
  plan(inputs: RunInputs, scenes: readonly Scene[], endTime: Micros): Promise<readonly PlannedScene[]>;
  measureExercises(runs: readonly RunInputs[], sampling: ExerciseSampling): Promise<readonly ExerciseOutcome[]>;
  judge(inputs: RunInputs, rules: PuzzleRules): Promise<PuzzleOutcome>;
  hashAt(inputs: RunInputs, moment: RunMoment): Promise<HashText>;
  worth(config: RunConfig, size: ShardedClusterSize): Promise<ClusterCapacity>;
  trial(task: TrialTask): Promise<TrialResult>;
}

/** Exposes the API on `service`. Returns a function that closes the port. */
export function servePlanning({ service, table }: PlanStart): () => void {
  if (table !== undefined) registerLoadedTable(table);
  installFastestKernel();
  const api: PlanApi = {
    plan: async (inputs, scenes, endTime) => {
      return planScenes(inputs, datasetByName(inputs.config.workload.dataset), scenes, endTime);
    },
    measureExercises: async (runs, sampling) =>
      runs.map((inputs) => computeExerciseOutcome(inputs, datasetByName(inputs.config.workload.dataset), sampling)),
    judge: async (inputs, rules) => evaluatePuzzle(inputs, datasetByName(inputs.config.workload.dataset), rules),
    hashAt: async (inputs, moment) => replay(inputs, datasetByName(inputs.config.workload.dataset), moment).hash(),
    worth: async (config, size) => measureCapacity(config, datasetByName(config.workload.dataset), size),
    trial: async (task) => (await drill.load()).runTrial(task),
  };
  expose(api, service);
  return () => service.close();
}
