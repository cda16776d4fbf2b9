/** Computes a drill's table, and then its suggestions and the searches for a lost write. The command and the library share it. */
import { LRUCache } from "lru-cache";
import type { FailureId } from "../../data/databases/failures.ts";
import type { DrillColumn, DrillTable, LossSearch, TrialResult, TrialRunner } from "../../drill/drillTypes.ts";
import type { ColumnSuggestions } from "../../drill/explanationText.ts";
import { findShortestLoss } from "../../drill/lossSearch.ts";
import { formatSearchProgress } from "../../drill/lossSearchText.ts";
import { runDrill } from "../../drill/runDrill.ts";
import { isBadCell } from "../../drill/suggestions/compareCells.ts";
import { findSuggestions } from "../../drill/suggestions/findSuggestions.ts";
import { findRemedy, findRemedyColumn } from "../../drill/suggestions/remedy.ts";
import type { SuggestionSearch } from "../../drill/suggestions/suggestionTypes.ts";
import { findWorstFailure } from "../../drill/worstFailure.ts";

/** Enough for every change of one cluster with dozens of seeds. A result takes a few kB. */
const MAX_REMEMBERED_TRIALS = 20_000;

export interface SearchChoices {
  readonly findLoss: boolean;
  /** Implies `findLoss`. */
  readonly diskLoss: boolean;
  readonly suggest: boolean;
  /** Without `suggest`, tries changes for the worst failure of a single, small cluster. */
  readonly remedy?: boolean;
}

export interface DrillOutcome {
  readonly table: DrillTable;
  /** One for each column, or empty if no search was requested. */
  readonly searches: readonly LossSearch[];
  /** One for each column, or empty if no changes were tried. */
  readonly suggestions: readonly ColumnSuggestions[];
  /** True if `suggestions` has only the best change for the worst failure. */
  readonly isRemedyOnly?: boolean;
}

/** The suggestions for different failures need many of the same trials. */
function rememberResults(runner: TrialRunner): TrialRunner {
  const results = new LRUCache<string, TrialResult>({ max: MAX_REMEMBERED_TRIALS });
  return {
    run: async (task, signal) => {
      const key = JSON.stringify(task);
      const result = results.get(key) ?? (await runner.run(task, signal));
      results.set(key, result);
      return result;
    },
  };
}

async function suggestForColumn(
  column: DrillColumn,
  seeds: number,
  runner: TrialRunner,
  report: (text: string) => void,
): Promise<ColumnSuggestions> {
  const searchesByFailure = new Map<FailureId, SuggestionSearch>();
  for (const { id } of column.cells.filter((cell) => isBadCell(column, cell.id))) {
    report(`trying changes for ${id}`);
    searchesByFailure.set(id, await findSuggestions(column, id, seeds, runner));
  }
  return searchesByFailure;
}

export async function executeDrill(
  plan: DrillTable,
  { findLoss, diskLoss, suggest, remedy }: SearchChoices,
  workers: TrialRunner,
  onProgress?: (text: string) => void,
): Promise<DrillOutcome> {
  const runner = suggest || remedy ? rememberResults(workers) : workers;
  const table = await runDrill(plan, runner, ({ finishedRuns, totalRuns }) =>
    onProgress?.(`${finishedRuns} of ${totalRuns} runs`),
  );
  const searches: LossSearch[] = [];
  const suggestions: ColumnSuggestions[] = [];
  for (const [index, column] of table.columns.entries()) {
    const report = (text: string): void => onProgress?.(`cluster ${index + 1}/${table.columns.length}: ${text}`);
    const reportSearch = (search: LossSearch): void => {
      if (search.status === "searching") report(formatSearchProgress(search.level));
    };
    const worstFailure = findWorstFailure(column);
    if (suggest) suggestions.push(await suggestForColumn(column, table.seeds, runner, report));
    else if (remedy && worstFailure !== undefined && column === findRemedyColumn(table)) {
      let runs = 0;
      const countingRunner: TrialRunner = {
        run: async (task, signal) => {
          const result = await runner.run(task, signal);
          runs += 1;
          onProgress?.(`the worst failure is ${worstFailure}; trying changes, ${runs} runs so far`);
          return result;
        },
      };
      suggestions.push(new Map([[worstFailure, await findRemedy(column, worstFailure, table.seeds, countingRunner)]]));
    }
    if (findLoss || diskLoss) searches.push(await findShortestLoss(column, diskLoss, runner, reportSearch));
  }
  return { table, searches, suggestions, isRemedyOnly: !suggest && suggestions.length > 0 };
}
