/**
 * An experiment consists of cases, each run with many seeds. A trial depends only on its case and seed and returns
 * plain data, so any process can run it.
 */
import type { CliOptions } from "../help.ts";

/**
 * One run's metrics by name. An array holds a distribution, so that quantiles can be pooled across trials. A string
 * holds warnings, one on each line.
 */
export type Trial = Readonly<Record<string, number | readonly number[] | string>>;

/** One combination of settings, with a function that summarises its trials. */
export interface ReportedCase {
  readonly label: string;
  /** Name and value of each setting, for the columns of a table. If undefined, the label is the only column. */
  readonly settings?: readonly (readonly [string, string | number])[];
  /** Returns the summary of many trials: its columns by name. */
  summarise(trials: readonly Trial[]): object;
}

export interface ExperimentCase extends ReportedCase {
  trial(seed: number): Trial;
}

/** Results for users to read. Each row starts with its label, followed by one cell for each case or statistic. */
export interface ResultTable {
  readonly header: readonly (readonly string[])[];
  readonly rows: readonly (readonly string[])[];
  readonly notes: readonly string[];
  readonly conclusion: string;
  /** A list below the conclusion. */
  readonly findings: readonly string[];
}

export interface ExperimentReporter<Case extends ReportedCase = ReportedCase> {
  readonly cases: readonly Case[];
  /** Fields that CSV puts last, so that they never displace a field that only some cases have. */
  readonly trailingFields?: readonly string[];
  /** Returns a paragraph that compares the trials of all cases. */
  readonly conclude?: (trials: readonly (readonly Trial[])[]) => string;
  readonly tabulate?: (trials: readonly (readonly Trial[])[]) => ResultTable;
  /** Replaces the text output in a terminal only, because scripts may parse the text that is piped. */
  readonly tabulateForTerminal?: (trials: readonly (readonly Trial[])[]) => ResultTable;
  /** Returns warnings about what happened in the trials, such as actions that were ignored. */
  readonly listRunWarnings?: (trials: readonly (readonly Trial[])[]) => readonly string[];
}

export interface PreparedExperiment extends ExperimentReporter<ExperimentCase> {
  /** A hash of the files that the trials depend on; undefined if they need no files. */
  readonly inputs?: string;
  readonly warnings?: readonly string[];
}

/** The experiment's own flags, as given on the command line. A repeated flag has one line for each value. */
export type ExperimentFlags = Readonly<Record<string, string | undefined>>;

export interface Experiment {
  readonly name: string;
  readonly description: string;
  /** Further paragraphs for the experiment's help page. */
  readonly details?: string;
  /** The arguments that follow the name in the help page's example. */
  readonly example: string;
  /** Placeholder for the argument after the experiment's name; undefined if it takes no argument. */
  readonly subject?: string;
  readonly flags: CliOptions;
  /** Number of trials of each case, unless the command line says otherwise. */
  readonly trialCount: number;
  /** Throws an `InputError` for a wrong flag or file. */
  readonly open: (
    flags: ExperimentFlags,
    subject: string | undefined,
  ) => PreparedExperiment | Promise<PreparedExperiment>;
  /** Builds the reporter without reading input files, for `--merge`. Not needed if `open` reads none. */
  readonly createReporter?: (flags: ExperimentFlags, subject: string | undefined) => ExperimentReporter;
}

export function collectMetric(trials: readonly Trial[], name: string): readonly number[] {
  return trials.flatMap((trial) => {
    const value = trial[name];
    return typeof value === "number" ? [value] : [];
  });
}

/** The largest of `values`, but at least 0. */
export function maxOrZero(values: readonly number[]): number {
  return values.reduce((largest, value) => Math.max(largest, value), 0);
}

/** The mean of `values`; 0 if the list is empty. */
export function meanOrZero(values: readonly number[]): number {
  return values.length === 0 ? 0 : values.reduce((sum, value) => sum + value, 0) / values.length;
}
