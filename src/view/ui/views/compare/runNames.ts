/** Titles of the compared runs. */
import type { ComparedRun, ComparisonRequest, PerColumn } from "../../../../model/protocol/comparison.ts";
import { columnTitles } from "./columns.ts";

/** A compared run with the title of its column. */
export interface NamedRun {
  readonly title: string;
  readonly run: ComparedRun;
}

/** A column with its title. Its run is undefined while it is being computed. */
export interface NamedColumn {
  readonly title: string;
  readonly run: ComparedRun | undefined;
}

/** The columns of a comparison with their titles, which describe their settings or are names of branches. */
export function namedColumns(request: ComparisonRequest, runs: PerColumn<ComparedRun>): readonly NamedColumn[] {
  const titles = request.kind === "settings" ? columnTitles(request.columns) : request.runs.map(({ name }) => name);
  return titles.map((title, position) => ({ title, run: runs[position] }));
}

export function completedRuns(columns: readonly NamedColumn[]): readonly NamedRun[] {
  return columns.flatMap(({ title, run }) => (run === undefined ? [] : [{ title, run }]));
}
