/** The form of an experiment: cases, each tried with many seeds. Trials give plain data, so any process can run one. */
import type { Options } from "../help.ts";

/** The measures of one trial by name. A list has all values of a measure, for quantiles over many trials. */
export type Trial = Readonly<Record<string, number | readonly number[]>>;

/** One combination of settings, with a function that summarises its trials. */
export interface ReportedCase {
  readonly label: string;
  /** Name and value of each setting, for the columns of a table. If undefined, the label is the only column. */
  readonly settings?: readonly (readonly [string, string | number])[];
  /** Returns the summary of many trials: its columns by name. */
  summarise(trials: readonly Trial[]): object;
}

export interface Case extends ReportedCase {
  trial(seed: number): Trial;
}

export interface ExperimentReport<One extends ReportedCase = ReportedCase> {
  readonly cases: readonly One[];
  /** Returns one sentence that compares the trials of all cases. */
  readonly conclude?: (trials: readonly (readonly Trial[])[]) => string;
}

/** An experiment ready to run. */
export interface OpenedExperiment extends ExperimentReport<Case> {
  /** A hash of the files that the trials depend on; undefined if they need no files. */
  readonly inputs?: string;
  readonly warnings?: readonly string[];
}

/** The experiment's own flags, as given on the command line. A repeated flag has one line for each value. */
export type Flags = Readonly<Record<string, string | undefined>>;

export interface Experiment {
  readonly name: string;
  readonly about: string;
  /** Placeholder for the argument after the experiment's name; undefined if it takes no argument. */
  readonly subject?: string;
  readonly flags: Options;
  /** Number of trials of each case, unless the command line says otherwise. */
  readonly trials: number;
  /** Throws an `InputError` for a wrong flag or file. */
  readonly open: (flags: Flags, subject: string | undefined) => OpenedExperiment | Promise<OpenedExperiment>;
  /** Returns the report without reading the experiment's files; undefined if `open` reads no files either. */
  readonly tell?: (flags: Flags, subject: string | undefined) => ExperimentReport;
}

/** The values of the measure `name` in all trials that have it. */
export function measuredValues(trials: readonly Trial[], name: string): readonly number[] {
  return trials.flatMap((trial) => {
    const value = trial[name];
    return typeof value === "number" ? [value] : [];
  });
}

/** The largest of `values`, but at least 0. */
export function mostOf(values: readonly number[]): number {
  return values.reduce((most, value) => Math.max(most, value), 0);
}

/** The mean of `values`; 0 if the list is empty. */
export function meanOf(values: readonly number[]): number {
  return values.length === 0 ? 0 : values.reduce((sum, value) => sum + value, 0) / values.length;
}
