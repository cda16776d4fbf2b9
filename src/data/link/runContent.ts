/** Types for everything that a share link or autosave restores: the run, its branches and the UI state. */

import type { Micros } from "../../base/units.ts";
import type { RequiredDataset } from "../../model/protocol/dataset.ts";
import type { Guess } from "../../model/protocol/lessons/lessonScenes.ts";
import type { Puzzle } from "../../model/protocol/lessons/puzzle.ts";
import type { RunInputs, RunMoment } from "../../model/protocol/session.ts";
import type { ModeSwitch } from "../../model/protocol/writes/modeCounts.ts";
import type { LessonDefinition } from "../scenarios/lessons/lessonFile.ts";
import type { SavedSelection } from "./savedSelection.ts";

/** A branch other than the open one. */
export interface SavedBranch {
  readonly name: string;
  readonly inputs: RunInputs;
  /** The simulated time at which the user left the branch. */
  readonly at: Micros;
  /** How far the branch had been simulated, if that is later than `at`. */
  readonly end?: Micros | undefined;
  readonly modeSwitch?: ModeSwitch | undefined;
}

/** A whole run as a link, file or autosave holds it. */
export interface RunContent {
  readonly inputs: RunInputs;
  readonly moment: RunMoment;
  /** True if the run was read from a document of an older model, which also computed `moment`. */
  readonly isFromOlderModel?: boolean | undefined;
  /** Autosaves only: the furthest time that the run had reached, if the user had rewound. */
  readonly furthestAt?: Micros | undefined;
  /** Virtual seconds per real second. */
  readonly speed: number;
  readonly isPlaying: boolean;
  /** The built-in scenario that the run began with. */
  readonly lesson: string | undefined;
  readonly panel: string | undefined;
  /** The open view. Undefined for the cluster. */
  readonly view: string | undefined;
  readonly selected?: SavedSelection | undefined;
  /** The k of the user's searches. Defaults to the k of the simulated clients. */
  readonly neighbours?: number | undefined;
  readonly branch: string | undefined;
  readonly modeSwitch?: ModeSwitch | undefined;
  readonly branches: readonly SavedBranch[];
  /** The scenes and questions of a lesson. Absent for a plain run. */
  readonly lessonDefinition?: LessonDefinition | undefined;
  /** The run's puzzle. Commands that are not marked as scripted count as the player's moves. */
  readonly puzzle?: Puzzle | undefined;
  /** The point at which the lesson was left. Absent: it starts from the beginning. */
  readonly scene?: SavedLessonProgress | undefined;
  /** The lesson that the user left to open this run, and where to resume it. */
  readonly parentLesson?: { readonly lesson: string; readonly scene: SavedLessonProgress } | undefined;
}

/** The run of `inputs` paused at `at`, without branches, and with nothing open on the page. */
export function createPausedRunContent(inputs: RunInputs, at: Micros, speed = 1): RunContent {
  return {
    inputs,
    moment: { at, eventCount: undefined, hash: undefined },
    speed,
    isPlaying: false,
    lesson: undefined,
    panel: undefined,
    view: undefined,
    branch: undefined,
    branches: [],
  };
}

export interface SavedLessonProgress {
  /** Position of the scene in the lesson, from 0. */
  readonly at: number;
  /**
   * Progress in the scene. `stop`: the run is on its way to the scene, or waits there. `answered`: the question has its
   * answer. `over`: the lesson has ended. `free`: it has ended, and its run is used to try things.
   */
  readonly step: (typeof SAVED_SCENE_STEPS)[number];
  /** The user's guess for each scene, if any. */
  readonly guesses: readonly (Guess | undefined)[];
}

export const SAVED_SCENE_STEPS = ["stop", "answered", "over", "free"] as const;

/**
 * Why a link or autosave cannot be opened. `none`: the URL contains no run. `senseless`: it decodes, but describes an
 * invalid run. `data`: the user must first open the run's vector file.
 */
export type LinkErrorKind = "none" | "newer" | "truncated" | "damaged" | "oversized" | "senseless" | "data";

export type LinkResult =
  | { readonly ok: true; readonly content: RunContent }
  /** With the fault "data", the link is valid and `missingDataset` names the vector file that the user must open. */
  | {
      readonly ok: false;
      readonly fault: LinkErrorKind;
      readonly problem: string;
      readonly missingDataset?: RequiredDataset;
    };
