/** The page's side of computing extra runs. Each request has a worker, until it is answered or given up. */

import { copyOfTable } from "../data/loaded.ts";
import { type DatasetName, isLoaded } from "../model/protocol/dataset.ts";
import type { JudgePuzzle } from "../model/protocol/puzzle.ts";
import type { GivenUp, PlanMany, PlanScenes } from "../model/protocol/scene.ts";
import type { MeasureTurns } from "../model/protocol/turn.ts";
import type { MeasureStores } from "../model/protocol/worth.ts";
import { FOREVER, Line } from "./line.ts";
import type { PlanApi, PlanStart } from "./plan.ts";
import { runWorker } from "./runWorkers.ts";

/** Starts a worker with the data set, calls `work` with a line to it, and ends the worker after that. */
async function elsewhere<Result>(
  dataset: DatasetName,
  work: (line: Line<PlanApi>) => Promise<Result>,
  givenUp: GivenUp | undefined,
): Promise<Result> {
  const table = isLoaded(dataset) ? copyOfTable(dataset) : undefined;
  const { port1: near, port2: service } = new MessageChannel();
  const start: PlanStart = { service, table };
  const handedOver = table === undefined ? [service] : [service, table.vectors.buffer];
  const worker = runWorker("lesson", { part: "plan", start }, handedOver, (reason) => line.end("broken", reason));
  const end = () => {
    worker.terminate();
    near.close();
  };
  // A lesson over a virtual week takes long to compute.
  const line = new Line<PlanApi>("the answers", near, end, { patience: FOREVER });
  givenUp?.addEventListener("abort", () => line.end("closed", "nobody waits for them any more"));
  try {
    return await work(line);
  } finally {
    line.end("closed", "the answers are there");
  }
}

/** Computes the answers to the questions of a lesson, in a worker. */
export const planElsewhere: PlanScenes = (inputs, scenes, until, givenUp) =>
  elsewhere(
    inputs.config.workload.dataset,
    (line) => line.call((thread) => thread.plan(inputs, scenes, until)),
    givenUp,
  );

/** Plans many runs in one worker. */
export const planManyElsewhere: PlanMany = (dataset, work, givenUp) =>
  elsewhere(
    dataset,
    (line) => work((inputs, scenes, until) => line.call((thread) => thread.plan(inputs, scenes, until))),
    givenUp,
  );

/** Computes the runs of a turn in one worker. */
export const turnsElsewhere: MeasureTurns = async (runs, gauging) => {
  const dataset = runs[0]?.config.workload.dataset;
  if (dataset === undefined) return [];
  return await elsewhere(dataset, (line) => line.call((thread) => thread.turns(runs, gauging)), undefined);
};

/** Judges a run of a puzzle, in a worker. */
export const judgeElsewhere: JudgePuzzle = (inputs, rules, givenUp) =>
  elsewhere(inputs.config.workload.dataset, (line) => line.call((thread) => thread.judge(inputs, rules)), givenUp);

/** Measures stores with different numbers of shards, one after the other, in a worker. */
export const measureElsewhere: MeasureStores = (config, sizes, tell, givenUp) =>
  elsewhere(
    config.workload.dataset,
    async (line) => {
      for (const size of sizes) tell(await line.call((thread) => thread.worth(config, size)));
    },
    givenUp,
  );
