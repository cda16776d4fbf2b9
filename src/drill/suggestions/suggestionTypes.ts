/** The changes that the drill tries for a bad cell, and what it finds. All of them are plain data. */
import type { Caveat } from "../../data/databases/settings/settingTable.ts";
import type { SweptSetting } from "../../data/scenarios/config/applySettings.ts";
import type { DrillColumn, StallTask } from "../drillTypes.ts";

/** One idea, which may need several assignments to be valid. */
export interface ProposedChange {
  /** An instruction, such as "Lower ttl to 20". */
  readonly title: string;
  /** What else has to change with it, such as "with loop_wait 5". */
  readonly detail?: string | undefined;
  readonly settings: readonly SweptSetting[];
  /** A price that no run can show, such as another machine. */
  readonly cost?: string | undefined;
  /** The warning that the simulation only approximates the new value, if the change is offered all the same. */
  readonly approximation?: string | undefined;
  /** Of the changes in one family, only one is suggested. */
  readonly family?: string;
}

export interface Change extends ProposedChange {
  /** The changed cluster, before any run. */
  readonly plan: DrillColumn;
  /** The options and settings of the original that set the same thing under another name, and are therefore removed. */
  readonly replaces: readonly string[];
  readonly caveats: readonly Caveat[];
}

/** The shortest stall that deposes the leader, in seconds; null if none does. */
export interface StallPrice {
  readonly target: StallTask["target"];
  readonly before: number | null;
  readonly after: number | null;
}

/** The three columns have the same cells and the same seeds. */
export interface Suggestion {
  readonly change: Change;
  readonly original: DrillColumn;
  /** The changed cluster with the original's fault length and grace. Gains and prices are judged here. */
  readonly judgedColumn: DrillColumn;
  /** The changed cluster's own drill, whose figures are shown. */
  readonly ownColumn: DrillColumn;
  /** Undefined for as long as the columns have only the selected cell, so that the price is unknown. */
  readonly stalls?: readonly StallPrice[];
}

export interface SuggestionSearch {
  /** The best first. A suggestion without `stalls` is provisional. */
  readonly suggestions: readonly Suggestion[];
  /** Every change that is tried. "helps" includes those that better changes have displaced. */
  readonly tried: readonly { readonly title: string; readonly verdict: "pending" | "helps" | "noGain" }[];
}
