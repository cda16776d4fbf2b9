/** The open scenario, lesson or puzzle. */

import type { Micros } from "../../../base/units.ts";
import type { InitialView } from "../../../model/protocol/lessons/diagrams.ts";
import type { Puzzle } from "../../../model/protocol/lessons/puzzle.ts";
import type { RunInputs, RunMoment } from "../../../model/protocol/session.ts";
import type { DrillResult } from "../drillResult.ts";
import type { LessonDraft } from "./lessonDraft.ts";
import type { GuidedLesson, LessonProgress } from "./lessonProgress.ts";
import type { WhatIfState } from "./whatIfState.ts";

/** A scenario that is ready to play. It may be a plain scenario, a guided lesson or a puzzle. */
export interface LoadedScenario {
  readonly name: string;
  readonly title: string;
  readonly about: string;
  readonly inputs: RunInputs;
  /** The time at which the scenario opens, shortly before something happens. */
  readonly at: Micros;
  /** Playback speed in virtual seconds per real second. */
  readonly speed: number;
  /** Absent in a lesson or a puzzle, which chooses its own views. */
  readonly initialView?: InitialView | undefined;
  /** Scenes of a lesson with questions; absent for other scenarios. */
  readonly lesson?: GuidedLesson | undefined;
  /** The goal and the rules of a puzzle; absent for other scenarios. */
  readonly puzzle?: Puzzle | undefined;
  /** Where the original run ended, if an older model exported the scenario. */
  readonly olderEnd?: RunMoment | undefined;
  /** Present only in a run that was opened from the failover drill. */
  readonly drillResult?: DrillResult | undefined;
  /** Set if the user has resized the cluster, so that `inputs` differ from the file or lesson. */
  readonly isChanged?: true;
  /** The lesson that the user suspended to open this scenario, and the progress to resume from. */
  readonly suspendedLesson?: { readonly scenario: LoadedScenario; readonly progress: LessonProgress } | undefined;
}

export type LoadedLesson = LoadedScenario & { readonly lesson: GuidedLesson };

export interface LessonState {
  /** The scenario, lesson or puzzle that is being played. */
  readonly scenario: LoadedScenario | undefined;
  readonly isScenarioCardHidden: boolean;
  /** The lesson that is being opened. Until it is ready, the page shows the previous run. */
  readonly loadingScenario: LoadedScenario | undefined;
  /** The progress of the most recently started lesson. Valid only while that lesson is open. */
  readonly lessonProgress: LessonProgress | undefined;
  readonly whatIf: WhatIfState | undefined;
  /** True while a lesson's text waits for its view's code or data to load. */
  readonly isAwaitingView: boolean;
  /** The lesson being edited. It survives closing the editor. */
  readonly lessonDraft: LessonDraft | undefined;
}

export const INITIAL_LESSON_STATE: LessonState = {
  scenario: undefined,
  isScenarioCardHidden: false,
  loadingScenario: undefined,
  lessonProgress: undefined,
  whatIf: undefined,
  isAwaitingView: false,
  lessonDraft: undefined,
};
