import type { HashText } from "../../base/hash.ts";
import type { Micros } from "../../base/units.ts";
import type { WantedData } from "../../model/protocol/dataset.ts";
import type { Puzzle } from "../../model/protocol/puzzle.ts";
import type { Guess } from "../../model/protocol/scene.ts";
import type { RunInputs } from "../../model/protocol/session.ts";
import type { LessonPart } from "../scenarios/scenesFile.ts";

/** An exact point of a run: an instant, and the number of events that have happened by then. */
export interface RunPlace {
  readonly at: Micros;
  /** Number of events of replicas and clients before this point; undefined for the point before all events at `at`. */
  readonly events: number | undefined;
  /** The run hash at this point, which is compared after the run was replayed. */
  readonly hash: HashText | undefined;
}

/** A branch of the run that is kept beside the open one. */
export interface KeptBranch {
  readonly name: string;
  readonly inputs: RunInputs;
  /** The instant at which the branch was left. */
  readonly at: Micros;
}

/** A whole run as a link, file or autosave holds it. */
export interface RunContent {
  readonly inputs: RunInputs;
  readonly place: RunPlace;
  /** Only in autosaves: the latest instant that the run had reached, when a person was looking at an earlier one. */
  readonly reached?: Micros | undefined;
  /** Virtual seconds per real second. */
  readonly speed: number;
  readonly playing: boolean;
  /** The built-in scenario that the run began with. */
  readonly lesson: string | undefined;
  readonly panel: string | undefined;
  /** The picture that was open: servers and links (also when absent), the space-time diagram, or both. */
  readonly picture: string | undefined;
  /** Number of neighbours that a person's searches ask for. Absent: as many as those of the clients. */
  readonly neighbours?: number | undefined;
  readonly branch: string | undefined;
  readonly branches: readonly KeptBranch[];
  /** The scenes and questions of a lesson. Absent for a plain run. */
  readonly chapter?: LessonPart | undefined;
  /** The puzzle of the run, whose moves are the commands without a mark of the script. */
  readonly puzzle?: Puzzle | undefined;
  /** The point at which the lesson was left. Absent: it starts from the beginning. */
  readonly scene?: KeptScene | undefined;
  /** The chapter of the course that the person left for this run, and the point where it continues. */
  readonly within?: { readonly lesson: string; readonly scene: KeptScene } | undefined;
}

/** The run of `inputs` paused at `at`, without branches, and with nothing open on the page. */
export function plainContent(inputs: RunInputs, at: Micros, speed = 1): RunContent {
  return {
    inputs,
    place: { at, events: undefined, hash: undefined },
    speed,
    playing: false,
    lesson: undefined,
    panel: undefined,
    picture: undefined,
    branch: undefined,
    branches: [],
  };
}

/** The point at which a lesson was left. */
export interface KeptScene {
  /** Position of the scene in the lesson, from 0. */
  readonly at: number;
  /**
   * Progress in the scene. `stop`: the run is on its way to the scene, or waits there. `answered`: the question has its
   * answer. `over`: the lesson has ended. `free`: it has ended, and its run is used to try things.
   */
  readonly step: (typeof KEPT_STEPS)[number];
  /** A person's guess in each scene; undefined where there was none. */
  readonly guesses: readonly (Guess | undefined)[];
}

export const KEPT_STEPS = ["stop", "answered", "over", "free"] as const;

/**
 * The reason why a link or autosave cannot be opened. `none`: the address holds no run. `senseless`: the text can be
 * read, but it describes a run that this page cannot show. `data`: the run needs a file of vectors, which a person has
 * to open first.
 */
export type LinkFault = "none" | "newer" | "truncated" | "damaged" | "oversized" | "senseless" | "data";

export type LinkResult =
  | { readonly ok: true; readonly content: RunContent }
  /** With the fault "data" the link is fine, but a person has to open this file of vectors first. */
  | { readonly ok: false; readonly fault: LinkFault; readonly problem: string; readonly wanted?: WantedData };
