/** Same-thread versions of the services that the app runs in workers. */

import { datasetByName } from "../../src/data/datasets/dataset.ts";
import type { OpenTrialPool, TrialResult, TrialTask } from "../../src/drill/drillTypes.ts";
import { runTrial } from "../../src/drill/runTrial.ts";
import { createCompareApi } from "../../src/host/compareService.ts";
import { WorkerPool } from "../../src/host/workerPool.ts";
import { computeExerciseOutcome } from "../../src/model/history/exerciseOutcome.ts";
import { replay } from "../../src/model/history/replay.ts";
import { planScenes } from "../../src/model/history/scenePlan.ts";
import type { OpenComparison } from "../../src/model/protocol/comparison.ts";
import type { MeasureExercises } from "../../src/model/protocol/lessons/classExercise.ts";
import type { PlanLessons, PlanScenes } from "../../src/model/protocol/lessons/lessonScenes.ts";
import type { JudgePuzzle } from "../../src/model/protocol/lessons/puzzle.ts";
import type { RunInputs, RunMoment } from "../../src/model/protocol/session.ts";
import type { MeasureCapacities } from "../../src/model/protocol/shards/shardingCapacity.ts";
import { evaluatePuzzle } from "../../src/model/report/puzzleOutcome.ts";
import { measureCapacity } from "../../src/model/shards/measureCapacity.ts";
import { readFileInline } from "./readFileInline.ts";
import { createInlineEmbedding } from "./sampleTexts.ts";

export const planInline: PlanScenes = async (inputs, scenes, until) =>
  planScenes(inputs, datasetByName(inputs.config.workload.dataset), scenes, until);

const planManyInline: PlanLessons = (_dataset, work) => work(planInline);

export const measureScalingInline: MeasureCapacities = async (config, sizes, tell) => {
  for (const size of sizes) tell(measureCapacity(config, datasetByName(config.workload.dataset), size));
};

export const measureExercisesInline: MeasureExercises = async (runs, gauging) =>
  runs.map((inputs) => computeExerciseOutcome(inputs, datasetByName(inputs.config.workload.dataset), gauging));

export const judgePuzzleInline: JudgePuzzle = async (inputs, rules) =>
  evaluatePuzzle(inputs, datasetByName(inputs.config.workload.dataset), rules);

/** Yields before each trial, so that a page can render and a test can cancel. */
export const openInlineTrialPool: OpenTrialPool = () =>
  new WorkerPool<TrialTask, TrialResult>(1, () => {
    let isAlive = true;
    return {
      run: async (task) => {
        await new Promise((resolve) => setTimeout(resolve));
        if (!isAlive) throw new Error("The worker was ended.");
        return runTrial(task);
      },
      isAlive: () => isAlive,
      end: () => {
        isAlive = false;
      },
    };
  });

/** Caches unmodified comparisons by request, since most tests ask for the same one. */
const comparisons = new Map<string, ReturnType<typeof createCompareApi>>();

/** Runs a real comparison in this thread, yielding between slices. */
const compareInline: OpenComparison = (order) => {
  const key = JSON.stringify(order);
  const api = comparisons.get(key) ?? createCompareApi(order);
  comparisons.set(key, api);
  const { advance, pictures, points } = api;
  const choose: typeof api.choose = (columns) => {
    comparisons.delete(key);
    return api.choose(columns);
  };
  const pause = () => new Promise((resolve) => setTimeout(resolve));
  return { advance: () => pause().then(advance), choose, pictures, points, close: () => undefined };
};

export const inlineServices = {
  openComparison: compareInline,
  openTrialPool: openInlineTrialPool,
  planScenes: planInline,
  planLessons: planManyInline,
  measureCapacities: measureScalingInline,
  measureExercises: measureExercisesInline,
  judgePuzzle: judgePuzzleInline,
  computeHashAt: async (inputs: RunInputs, moment: RunMoment) =>
    replay(inputs, datasetByName(inputs.config.workload.dataset), moment).hash(),
  readFileInWorker: readFileInline,
  embeddingService: createInlineEmbedding(),
};
