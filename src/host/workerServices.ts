/** The clients of the workers that compare runs, plan lessons, run drills and read files. They load with the full UI. */
import { openComparison } from "./compareClient.ts";
import { openTrialPool } from "./drillClient.ts";
import { embeddingService, readFileInWorker } from "./fileReaderClient.ts";
import {
  computeHashInWorker,
  judgePuzzleInWorker,
  measureExercisesInWorker,
  measureShardingInWorker,
  planInWorker,
  planManyInWorker,
} from "./planClient.ts";

export const workerServices = {
  openComparison,
  openTrialPool,
  planScenes: planInWorker,
  planLessons: planManyInWorker,
  measureCapacities: measureShardingInWorker,
  measureExercises: measureExercisesInWorker,
  judgePuzzle: judgePuzzleInWorker,
  computeHashAt: computeHashInWorker,
  readFileInWorker,
  embeddingService,
};
