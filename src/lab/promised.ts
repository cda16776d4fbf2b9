/** The library's types. Programs depend on every name. docs/scenario-format.md has the keys. */

import type { Report } from "../model/protocol/report.ts";

export type * from "../model/protocol/report.ts";
export type { Scenario } from "./scenarioFile.ts";

/** Choices for one run that replace the seed and the end in the scenario. */
export interface RunChoices {
  /** The seed of the run: a whole number from 0 to 4294967295. */
  readonly seed?: number | undefined;
  /** The virtual time at which the run ends, such as `"60s"`. */
  readonly until?: string | undefined;
}

/** A run that has ended. */
export interface Run {
  readonly report: Report;
  /** One sentence for each setting or action that had no effect, and for timeouts that do not fit. */
  readonly warnings: readonly string[];
  /** All events in order. The first access runs the scenario once more to record them. */
  readonly trace: readonly TraceLine[];
  /** The beginning and the end of every client operation. They are recorded together with the trace. */
  readonly history: readonly HistoryLine[];
}

/** One event. The other keys depend on its kind. */
export interface TraceLine {
  /** Instant of the event in virtual microseconds. */
  readonly at: number;
  /** Number of the event, from 1. */
  readonly sequence: number;
  readonly kind: string;
  /** The replica or client that the event belongs to. */
  readonly replica?: string;
  readonly [key: string]: unknown;
}

/** The beginning (`invoke`) or the end of an operation of a client. */
export interface HistoryLine {
  readonly process: string;
  readonly type: "invoke" | "ok" | "fail" | "info";
  readonly f: "put" | "delete" | "get" | "search";
  readonly id: string | null;
  readonly value: string | readonly string[] | null;
  /** Instant in virtual microseconds. */
  readonly time: number;
}
