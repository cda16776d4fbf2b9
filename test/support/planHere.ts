/** Works out in the calling thread what the page has other threads for. */

import { datasetByName } from "../../src/data/dataset.ts";
import { planScenes } from "../../src/model/history/scenePlan.ts";
import { turnOutcome } from "../../src/model/history/turnOutcome.ts";
import type { JudgePuzzle } from "../../src/model/protocol/puzzle.ts";
import type { PlanMany, PlanScenes } from "../../src/model/protocol/scene.ts";
import type { MeasureTurns } from "../../src/model/protocol/turn.ts";
import type { MeasureStores } from "../../src/model/protocol/worth.ts";
import { puzzleOutcome } from "../../src/model/report/puzzleOutcome.ts";
import { storeWorth } from "../../src/model/shards/worth.ts";
import { readHere } from "./readHere.ts";

export const planHere: PlanScenes = async (inputs, scenes, until) =>
  planScenes(inputs, datasetByName(inputs.config.workload.dataset), scenes, until);

const planManyHere: PlanMany = (_dataset, work) => work(planHere);

export const measureHere: MeasureStores = async (config, sizes, tell) => {
  for (const size of sizes) tell(storeWorth(config, datasetByName(config.workload.dataset), size));
};

export const turnsHere: MeasureTurns = async (runs, gauging) =>
  runs.map((inputs) => turnOutcome(inputs, datasetByName(inputs.config.workload.dataset), gauging));

export const judgeHere: JudgePuzzle = async (inputs, rules) =>
  puzzleOutcome(inputs, datasetByName(inputs.config.workload.dataset), rules);

/** The services of a page that other threads do, all in this one. */
export const servicesHere = {
  planScenes: planHere,
  planMany: planManyHere,
  measureStores: measureHere,
  measureTurns: turnsHere,
  judgePuzzle: judgeHere,
  readElsewhere: readHere,
};
