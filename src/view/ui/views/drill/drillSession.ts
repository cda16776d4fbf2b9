/** The page's drill: its table and searches, and the work on them. It outlives the view, so returning computes nothing. */
import { createStore } from "zustand/vanilla";
import type { LinkedCluster } from "../../../../drill/drillLink.ts";
import { MAX_DRILL_CLUSTERS, planDrill } from "../../../../drill/drillPlan.ts";
import type { DrillCluster, DrillColumn, DrillTable, LossSearch } from "../../../../drill/drillTypes.ts";
import { createLossSearch, findShortestLoss } from "../../../../drill/lossSearch.ts";
import { runDrill } from "../../../../drill/runDrill.ts";
import { isBadCell } from "../../../../drill/suggestions/compareCells.ts";
import { findSuggestions, NO_SUGGESTIONS_YET } from "../../../../drill/suggestions/findSuggestions.ts";
import { findRemedy, findRemedyColumn } from "../../../../drill/suggestions/remedy.ts";
import type { SuggestionSearch } from "../../../../drill/suggestions/suggestionTypes.ts";
import { findWorstFailure } from "../../../../drill/worstFailure.ts";
import { createTrialStorage } from "../../../storage/trialStorage.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";
import { CachedTrials } from "./cachedTrials.ts";
import { followSelection, validateSelection } from "./cellSelection.ts";
import { type Computation, Computations } from "./computations.ts";
import { type DrillState, type SelectedCell, searchKey, suggestionKey } from "./drillState.ts";
import { trackShownDrill } from "./trackShownDrill.ts";

/** The id of a computation. A search for a lost write has its `searchKey` instead, and one for changes its purpose. */
const TABLE_ID = "table";

/** Changes are tried for the selected cell and, as the remedy, for the worst cell. */
const PURPOSES = ["selection", "remedy"] as const;
export type SuggestionPurpose = (typeof PURPOSES)[number];

interface SuggestionTarget {
  readonly key: string;
  readonly compute: Computation<SuggestionSearch>["compute"];
}

/** Undefined while there is no cell for which changes are worth trying. */
function findTarget(purpose: SuggestionPurpose, { table, selected }: DrillState): SuggestionTarget | undefined {
  if (table === undefined) return undefined;
  const { columns, seeds } = table.value;
  if (purpose === "remedy") {
    // The cell that the user has asked about gets all the workers.
    const column = table.status === "complete" && selected === undefined ? findRemedyColumn(table.value) : undefined;
    const worst = column && findWorstFailure(column);
    if (column === undefined || worst === undefined) return undefined;
    return { key: suggestionKey(column, purpose), compute: (...work) => findRemedy(column, worst, seeds, ...work) };
  }
  const column = selected && columns[selected.column];
  if (selected === undefined || column === undefined || !isBadCell(column, selected.failure)) return undefined;
  const { failure } = selected;
  return {
    key: suggestionKey(column, failure),
    compute: (...work) => findSuggestions(column, failure, seeds, ...work),
  };
}

export class DrillSession {
  readonly store = createStore<DrillState>(() => ({
    table: undefined,
    searches: new Map(),
    suggestions: new Map(),
    selected: undefined,
  }));
  /** The id of the button whose run the user is watching. It gets the focus when the table returns. */
  watchedId: string | undefined;
  readonly #computations: Computations;
  /** The key of each purpose's latest target. */
  readonly #targetKeys = new Map<SuggestionPurpose, string | undefined>();

  constructor({ openTrialPool }: Pick<AppServices, "openTrialPool">) {
    this.#computations = new Computations(new CachedTrials(openTrialPool, createTrialStorage()));
    for (const purpose of PURPOSES) this.store.subscribe(() => this.#followTarget(purpose));
  }

  /** Replaces the columns. Clusters that stay keep their results and searches. */
  setClusters(clusters: readonly DrillCluster[]): void {
    const plan = planDrill(clusters.map(({ name, setup }) => ({ name, setup })));
    const keys = plan.columns.map(searchKey);
    this.#runTable(plan, plan);
    for (const key of this.store.getState().searches.keys()) if (!keys.includes(key)) this.#dropSearch(key);
    const keptKeys = plan.columns.flatMap((column) => [
      suggestionKey(column, "remedy"),
      ...column.cells.map(({ id }) => suggestionKey(column, id)),
    ]);
    this.store.setState(({ suggestions }) => ({
      suggestions: new Map([...suggestions].filter(([key]) => keptKeys.includes(key))),
    }));
  }

  /** Calls `fillColumn` with the index of a new column or, in a full table, of the column that the user gives up. */
  requestColumn(fillColumn: (index: number) => void): void {
    const count = this.store.getState().table?.value.columns.length ?? 0;
    if (count < MAX_DRILL_CLUSTERS) fillColumn(count);
    else this.store.setState({ fillColumn });
  }

  openLinked(clusters: readonly LinkedCluster[]): void {
    this.select(undefined);
    this.setClusters(clusters);
    for (const [index, column] of (this.store.getState().table?.value.columns ?? []).entries()) {
      const { search, selected } = clusters[index] ?? {};
      if (selected !== undefined) this.select({ column: index, failure: selected });
      if (search !== undefined) this.search(column, search.includesDiskLoss);
    }
  }

  /** A cell that the table lacks, or whose failure does not apply, clears the selection. */
  select(cell: SelectedCell | undefined): void {
    this.store.setState(({ table }) => ({ selected: validateSelection(cell, table?.value.columns ?? []) }));
  }

  cancelTable(): void {
    this.#computations.cancel(TABLE_ID);
  }

  continueTable(): void {
    const table = this.store.getState().table?.value;
    if (table !== undefined)
      this.#runTable(planDrill(table.columns.map(({ name, setup }) => ({ name, setup }))), table);
  }

  search(column: DrillColumn, includesDiskLoss: boolean): void {
    const key = searchKey(column);
    this.#computations.start<LossSearch>(key, {
      initial: createLossSearch(includesDiskLoss),
      compute: (runner, onProgress) => findShortestLoss(column, includesDiskLoss, runner, onProgress),
      publish: (work) => this.store.setState(({ searches }) => ({ searches: new Map(searches).set(key, work) })),
    });
  }

  cancelSearch(column: DrillColumn): void {
    this.#computations.cancel(searchKey(column));
  }

  /** Tries changes. That starts by itself, so this is for continuing. */
  suggest(purpose: SuggestionPurpose = "selection"): void {
    const target = findTarget(purpose, this.store.getState());
    if (target === undefined) return;
    const { key, compute } = target;
    this.#computations.start(purpose, {
      initial: this.store.getState().suggestions.get(key)?.value ?? NO_SUGGESTIONS_YET,
      compute,
      publish: (work) => this.store.setState((state) => ({ suggestions: new Map(state.suggestions).set(key, work) })),
    });
  }

  cancelSuggestions(purpose: SuggestionPurpose = "selection"): void {
    this.#computations.cancel(purpose);
  }

  /** Ends the workers while the table is hidden, because they would take every core from the stage. */
  suspend(): void {
    this.#computations.suspend();
  }

  /** Continues what `suspend` has stopped. The finished runs come from the cache. */
  resume(): void {
    this.#computations.resume();
  }

  /** A cell turns out to be bad, or the worst, only when results arrive. */
  #followTarget(purpose: SuggestionPurpose): void {
    const state = this.store.getState();
    const key = findTarget(purpose, state)?.key;
    if (key === this.#targetKeys.get(purpose)) return;
    this.#targetKeys.set(purpose, key);
    // A search that replaces another keeps its workers.
    if (key !== undefined && state.suggestions.get(key)?.status !== "complete") this.suggest(purpose);
    else this.cancelSuggestions(purpose);
  }

  #dropSearch(key: string): void {
    this.#computations.cancel(key);
    this.store.setState(({ searches }) => ({ searches: new Map([...searches].filter(([id]) => id !== key)) }));
  }

  #runTable(plan: DrillTable, initial: DrillTable): void {
    this.#computations.start(TABLE_ID, {
      initial,
      compute: (runner, onProgress) => runDrill(plan, runner, onProgress),
      publish: (table) =>
        this.store.setState(({ table: before, selected }) => ({
          table,
          selected: followSelection(selected, before?.value.columns ?? [], table.value.columns),
        })),
    });
  }
}

const sessions = new WeakMap<AppServices["store"], DrillSession>();

/** Returns the page's single session, creating it on the first call. */
export function getDrillSession(services: AppServices): DrillSession {
  let session = sessions.get(services.store);
  if (session === undefined) {
    session = new DrillSession(services);
    sessions.set(services.store, session);
    trackShownDrill(services.store, session.store);
  }
  return session;
}
