/** Computes a drill's table, and then the searches for a lost write. The command and the library share it. */
import type { DrillTable, LossSearch, TrialRunner } from "../../data/drill/drillTypes.ts";
import { findShortestLoss } from "../../data/drill/lossSearch.ts";
import { formatSearchProgress } from "../../data/drill/lossSearchText.ts";
import { runDrill } from "../../data/drill/runDrill.ts";

export interface SearchChoices {
  readonly findLoss: boolean;
  /** Implies `findLoss`. */
  readonly diskLoss: boolean;
}

export interface DrillOutcome {
  readonly table: DrillTable;
  /** One for each column, or empty if no search was requested. */
  readonly searches: readonly LossSearch[];
}

export async function executeDrill(
  plan: DrillTable,
  { findLoss, diskLoss }: SearchChoices,
  runner: TrialRunner,
  onProgress?: (text: string) => void,
): Promise<DrillOutcome> {
  const table = await runDrill(plan, runner, ({ finishedRuns, totalRuns }) =>
    onProgress?.(`${finishedRuns} of ${totalRuns} runs`),
  );
  const searches: LossSearch[] = [];
  if (!findLoss && !diskLoss) return { table, searches };
  for (const [at, column] of table.columns.entries()) {
    const report = (search: LossSearch): void => {
      if (search.status === "searching")
        onProgress?.(`cluster ${at + 1}/${table.columns.length}: ${formatSearchProgress(search.level)}`);
    };
    searches.push(await findShortestLoss(column, diskLoss, runner, report));
  }
  return { table, searches };
}
