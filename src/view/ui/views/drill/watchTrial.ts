/** Opens one of the drill's runs on the stage, or downloads it if the stage cannot show its cluster. */

import type { ScenarioFile } from "../../../../data/scenarios/schema.ts";
import { configOfSetup } from "../../../../drill/clusterSetup.ts";
import type { ClusterSetup, DrillColumn, FailureTrial } from "../../../../drill/drillTypes.ts";
import { isDrillShown } from "../../../controllers/drillNavigation.ts";
import { intention } from "../../../controllers/intentions/intention.ts";
import { replaceRun } from "../../../controllers/runLifecycle.ts";
import type { DrillResult } from "../../../store/drillResult.ts";
import { checkDisplayLimits, loadWordVectorsIfNeeded, parseScenarioRun } from "../../files/scenarios/scenarioFiles.ts";
import { download } from "../../shared/controls/download.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";
import type { CellSide } from "./cellSides.ts";
import { getDrillSession } from "./drillSession.ts";
import { createScenarioResult, createSearchResult, createWriteResult } from "./trialResult.ts";
import { stopAtWrongAnswers } from "./wrongAnswerStop.ts";

export interface WatchRequest {
  /** The id of the pressed button. */
  readonly id: string;
  readonly scenario: ScenarioFile;
  /** The run's figures as a sentence. */
  readonly result: string;
}

export interface CellWatchRequest {
  /** The id of the pressed button, which gets the focus on return. */
  readonly id: string;
  readonly column: DrillColumn;
  readonly trial: FailureTrial;
  readonly side: CellSide;
}

export function fitsStage(setup: ClusterSetup): boolean {
  return checkDisplayLimits({ config: configOfSetup(setup) }) === undefined;
}

const openOnStage = intention(async (turn, text: string, id: string, drillResult: DrillResult): Promise<void> => {
  const { store } = turn;
  const drill = getDrillSession(turn);
  await loadWordVectorsIfNeeded(text);
  const run = parseScenarioRun(text, "Failover drill");
  if ("problem" in run) return turn.refuse(run.problem);
  if (!isDrillShown(store.getState())) return;
  // A double click must not open the run twice.
  if (drill.watchedId === id) return;
  drill.watchedId = id;
  const scenario = { ...run, drillResult };
  if (await replaceRun(turn, { inputs: run.inputs, at: run.at, scenario, view: "stage" }, ""))
    store.getState().drillRunOpened();
  else if (drill.watchedId === id) drill.watchedId = undefined;
});

async function openOrDownload(
  services: AppServices,
  id: string,
  scenario: ScenarioFile,
  result: DrillResult,
): Promise<void> {
  const text = `${JSON.stringify(scenario, undefined, 2)}\n`;
  if (fitsStage(scenario)) {
    stopAtWrongAnswers(services);
    return await openOnStage(services, text, id, result);
  }
  const name = `${id}.json`;
  download(name, new Blob([text], { type: "application/json" }));
  services.store
    .getState()
    .notifyUntilDismissed(
      `This cluster is too large for the stage, so its run was downloaded. Run it with: npx --no-install replicascope sim ${name}`,
    );
}

/** Opens a run that belongs to no cell, such as the shortest way to lose a write. */
export async function watchTrial(services: AppServices, { id, scenario, result }: WatchRequest): Promise<void> {
  await openOrDownload(services, id, scenario, createScenarioResult(scenario, result));
}

/** Opens one run of a cell of the table. */
export async function watchCell(services: AppServices, { id, column, trial, side }: CellWatchRequest): Promise<void> {
  if (side === "writes") await openOrDownload(services, id, trial.scenario, createWriteResult(trial, column));
  else await openOrDownload(services, id, trial.searches.scenario, createSearchResult(trial, column));
}
