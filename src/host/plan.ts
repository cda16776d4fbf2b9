/** The thread that computes extra runs: for the answers to a lesson's questions, for the presses of a turn, for the goal of a puzzle, and to measure what shards gain. */

import { expose } from "comlink";
import type { Micros } from "../base/units.ts";
import { datasetByName } from "../data/dataset.ts";
import { type LoadedTable, provideData } from "../data/loaded.ts";
import { planScenes } from "../model/history/scenePlan.ts";
import { turnOutcome } from "../model/history/turnOutcome.ts";
import type { RunConfig } from "../model/protocol/config.ts";
import type { PuzzleOutcome, PuzzleRules } from "../model/protocol/puzzle.ts";
import type { PlannedScene, Scene } from "../model/protocol/scene.ts";
import type { RunInputs } from "../model/protocol/session.ts";
import type { TurnGauging, TurnOutcome } from "../model/protocol/turn.ts";
import type { StoreSize, StoreWorth } from "../model/protocol/worth.ts";
import { puzzleOutcome } from "../model/report/puzzleOutcome.ts";
import { storeWorth } from "../model/shards/worth.ts";
import "../model/shards/storeRun.ts";
import { installFastestKernel } from "./kernel.ts";

/** The page's first message to the thread. The port in it is transferred. */
export interface PlanStart {
  /** Port at which the thread answers the page: a {@link PlanApi}. */
  readonly service: MessagePort;
  /** The loaded vectors that the runs need; undefined for a built-in data set. */
  readonly table: LoadedTable | undefined;
}

export interface PlanApi {
  plan(inputs: RunInputs, scenes: readonly Scene[], until: Micros): Promise<readonly PlannedScene[]>;
  turns(runs: readonly RunInputs[], gauging: TurnGauging): Promise<readonly TurnOutcome[]>;
  judge(inputs: RunInputs, rules: PuzzleRules): Promise<PuzzleOutcome>;
  worth(config: RunConfig, size: StoreSize): Promise<StoreWorth>;
}

/** Starts to answer the page at the port `service`. Returns a function that ends the thread's work. */
export function bootPlan({ service, table }: PlanStart): () => void {
  if (table !== undefined) provideData(table);
  installFastestKernel();
  const api: PlanApi = {
    plan: async (inputs, scenes, until) => {
      return planScenes(inputs, datasetByName(inputs.config.workload.dataset), scenes, until);
    },
    turns: async (runs, gauging) =>
      runs.map((inputs) => turnOutcome(inputs, datasetByName(inputs.config.workload.dataset), gauging)),
    judge: async (inputs, rules) => puzzleOutcome(inputs, datasetByName(inputs.config.workload.dataset), rules),
    worth: async (config, size) => storeWorth(config, datasetByName(config.workload.dataset), size),
  };
  expose(api, service);
  return () => service.close();
}
