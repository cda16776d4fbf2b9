/** Choices that a person has made on the page, such as selection, panel and theme. They do not belong to the run. */

import type { Address, ClientId, ReplicaId } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";
import type { WhyQuestion } from "../../model/protocol/chronicle.ts";
import type { LoadedData, WantedData } from "../../model/protocol/dataset.ts";
import type { Item, ItemPayload } from "../../model/protocol/item.ts";
import type { Puzzle } from "../../model/protocol/puzzle.ts";
import type { SearchComparison } from "../../model/protocol/searchComparison.ts";
import type { SearchPath } from "../../model/protocol/searchIndex.ts";
import type { RunInputs } from "../../model/protocol/session.ts";
import type { MachineId, MergedAnswer } from "../../model/protocol/shards.ts";
import type { VerdictName } from "../../model/protocol/verdict.ts";
import { type Branch, type BranchName, FIRST_BRANCH } from "./branch.ts";
import type { Chapter, CoursePlay } from "./course.ts";
import type { Dragging } from "./dragging.ts";
import type { OwnLesson } from "./ownLesson.ts";
import type { Presenting } from "./presenting.ts";

/** The selected element on the stage. A link has a direction. */
export type Selection =
  | { readonly kind: "replica"; readonly replicaId: ReplicaId }
  | { readonly kind: "message"; readonly flight: number; readonly from: Address; readonly to: Address }
  | { readonly kind: "link"; readonly from: Address; readonly to: Address }
  | { readonly kind: "client"; readonly clientId: ClientId };

/** A change of a store's machines that a person is considering, but has not made. */
export type Supposed =
  | { readonly what: "dies" | "leaves"; readonly machine: MachineId }
  | { readonly what: "joins" }
  | { readonly what: "dark"; readonly zone: string };

export type PanelName = "search" | "shop" | "write" | "events" | "settings";

/** The main picture. `map` shows the items that replicas hold, `rules` compares the rules for conflicts. */
export type PictureName = "stage" | "spacetime" | "both" | "map" | "rules";

/** True for pictures that replace the stage and cannot show why an event happened. */
export function isWholePicture(picture: PictureName): boolean {
  return picture === "map" || picture === "rules";
}

/** A rectangle in the browser window, in CSS pixels. */
export interface MapPlace {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

/** The shop whose window is open. */
export interface WatchedShop {
  readonly shop: ClientId;
  /** The replica that is asked in place of the one that would answer this shop. */
  readonly server?: ReplicaId | undefined;
  /** Position of the shop's button when it was pressed. */
  readonly pill?: MapPlace | undefined;
  /** True while the answer is shown without any marks, as the customer sees it. */
  readonly isBare?: boolean;
  /** The product that a lesson asks about, as this shop saved it. The window shows a gap if the answer lacks it. */
  readonly sought?: { readonly id: string; readonly payload: ItemPayload; readonly note: string } | undefined;
  /** Counter that increases when the search field of the window should get the focus. */
  readonly typed?: number;
}

/** A search in all shards, which a client made at the instant `at`. */
export interface StoreSearch {
  readonly client: ClientId;
  readonly at: Micros;
  readonly label: string;
  /** The answer; undefined until every shard has answered or was given up. */
  readonly answer?: MergedAnswer;
}

/** The theme that a person chose; "system" follows the operating system. */
export type ThemeChoice = "light" | "dark" | "system";
export type AppliedTheme = "light" | "dark";

/** Another run that a change would start. A dialog shows it for confirmation. */
export interface RunChange {
  /** The number of replicas that was asked for. The open run may get it too, by a change of members. */
  readonly replicaCount?: number | undefined;
  readonly sentence: string;
  readonly inputs: RunInputs;
  readonly at: Micros;
  readonly lesson?: Lesson | undefined;
}

/** A built-in scenario that is being played. */
export interface Lesson {
  readonly name: string;
  readonly title: string;
  readonly about: string;
  readonly inputs: RunInputs;
  /** The instant at which the scenario opens, shortly before something happens. */
  readonly at: Micros;
  /** Playback speed in virtual seconds per real second. */
  readonly speed: number;
  /** Scenes of a lesson with questions; absent for other scenarios. */
  readonly chapter?: Chapter | undefined;
  /** The goal and the rules of a puzzle; absent for other scenarios. */
  readonly puzzle?: Puzzle | undefined;
  /** The lesson that a person left to open this one, and the point where it continues. */
  readonly within?: { readonly lesson: Lesson; readonly left: CoursePlay } | undefined;
}

/** An earlier instant that is shown again: right after the event that broke a guarantee. */
interface LookBack {
  readonly verdict: VerdictName;
  readonly at: Micros;
  /** A sentence about the event that broke the guarantee. */
  readonly message: string;
  /** The instant to which the playhead returns. */
  readonly from: Micros;
  readonly wasPlaying: boolean;
}

/** A request to open a file of vectors as a data set. */
export interface LoadRequest {
  /** The file that was dropped or chosen, or its address on this site. */
  readonly from?: File | string;
  /** The vectors that a run needs before it can be opened. */
  readonly wanted?: WantedVectors;
}

/** The vectors with which a run was made, and the function that opens the run with them. */
export interface WantedVectors {
  /** The source of the run as the subject of a sentence: "This link". */
  readonly by: string;
  readonly data: WantedData;
  /** Opens the run with the vectors that were loaded. */
  readonly goOn: (data: LoadedData) => Promise<void>;
}

/** The open dialog. There is never more than one. */
export type OpenDialog =
  | { readonly kind: "keys" }
  | { readonly kind: "about" }
  | { readonly kind: "seed" }
  | { readonly kind: "partition" }
  | { readonly kind: "regions" }
  | { readonly kind: "machine"; readonly replicaId: ReplicaId }
  | { readonly kind: "gameDay" }
  | { readonly kind: "verdicts" }
  /** The settings of the cluster in the terms of real databases. */
  | { readonly kind: "databases" }
  /** The measured gain from dividing the store into shards. */
  | { readonly kind: "worth" }
  | { readonly kind: "lessons" }
  /** The editor for a person's own lesson. `first` adds a scene at the playhead, or takes over changes of the run. */
  | { readonly kind: "ownLesson"; readonly first?: "addScene" | "takeRun" }
  | { readonly kind: "values" }
  | { readonly kind: "branches" }
  | { readonly kind: "share" }
  /** The runs that are stored in this browser. */
  | { readonly kind: "runs" }
  | { readonly kind: "compare" }
  /** The answers of all replicas in a wide table. */
  | { readonly kind: "answers" }
  | { readonly kind: "load"; readonly request?: LoadRequest }
  | { readonly kind: "newRun"; readonly change: RunChange };

export interface TypedQuestion {
  readonly text: string;
  /** The question for display: the typed text, or "similar to Trail Runner". */
  readonly label: string;
  /** Id of the item to which similar ones are searched; undefined for typed questions. */
  readonly itemId: string | undefined;
  readonly vector: Float32Array | undefined;
  /** The reason why the text has no embedding, shown beside the field. */
  readonly problem: string | undefined;
  /** True for the example question that the page asks by itself in an empty window. */
  readonly isUsual?: boolean;
}

/** One short message over the stage. Its button can restore another run, or end the script of this one. */
export interface Notice {
  readonly id: number;
  readonly text: string;
  readonly offers: "undo" | "redo" | "endScript" | undefined;
  /** True when the message stays until it is dismissed or replaced. Otherwise it disappears by itself. */
  readonly stays: boolean;
}

/** The words of a story as a person reads them. */
export interface ShownStory {
  readonly sentence: string;
  readonly reason: string;
  readonly question?: string | undefined;
}

/** Real time in milliseconds after which a notice disappears. */
export const NOTICE_STAYS = 8_000;

/** A run in the state in which it was left, for undo and redo. */
export interface SavedRun {
  readonly inputs: RunInputs;
  readonly at: Micros;
  readonly branch?: BranchName | undefined;
  /** The other branches of the run, if another run was opened instead of it. */
  readonly siblings?: readonly Branch[] | undefined;
  readonly lesson?: Lesson | undefined;
  /** Playback speed, and whether the run was playing, before a lesson was opened. */
  readonly watched?: { readonly rate: number; readonly playing: boolean } | undefined;
  /** Playback speed that undo restores together with the run, if the later change set another one. */
  readonly rate?: number | undefined;
}

export interface InterfaceState {
  readonly selection: Selection | undefined;
  /** The replica under the pointer or with the focus, whose card shows all details. */
  readonly hovered: ReplicaId | undefined;
  /** The message under the pointer, which the stage and the space-time diagram both highlight. */
  readonly hoveredMessage: number | undefined;
  readonly panel: PanelName;
  readonly picture: PictureName;
  /** The shard that a person has opened on the stage; undefined for all shards. */
  readonly shard: number | undefined;
  /** The last search in all shards that a person started. */
  readonly storeSearch: StoreSearch | undefined;
  /** The search of a shop that the map of all shards shows for some seconds, so that there is time to read it. */
  readonly heldAnswer: MergedAnswer | undefined;
  readonly supposed: Supposed | undefined;
  /** The event about which a person last asked why it happened. The space-time diagram shows the answer. */
  readonly why: WhyQuestion | undefined;
  /** The picture that the space-time diagram replaced for this question. Closing the answer restores it. */
  readonly pictureBefore: PictureName | undefined;
  /** Functions that close the open menus, lists and dialogs, the topmost last. */
  readonly overlays: readonly (() => void)[];
  /** True while the side panel is open. */
  readonly sheetOpen: boolean;
  /** True while the complete time panel at the foot is open, with lanes, speeds and branches. */
  readonly footOpen: boolean;
  /** True when the page shows all controls and figures; otherwise it shows only those that the run needs. */
  readonly showsAll: boolean;
  /** True after a person has closed the suggestions for next steps. The page then only says what happens. */
  readonly endsSteps: boolean;
  /** The story beside the stage, for screen readers and pictures; undefined while the page shows none. */
  readonly shownStory: ShownStory | undefined;
  /** The end of the cut for whose two texts a person has seen who finds them. The story then goes on. */
  readonly seenConflict: Micros | undefined;
  /** True while the page tells returning visitors that it now shows less than in former versions. */
  readonly saysLess: boolean;
  /** True when single letters work as keyboard shortcuts. Otherwise only combinations with Ctrl or Cmd work. */
  readonly singleKeys: boolean;
  readonly theme: ThemeChoice;
  readonly appliedTheme: AppliedTheme;
  readonly dialog: OpenDialog | undefined;
  readonly question: TypedQuestion;
  readonly comparison: SearchComparison | undefined;
  /** Number of results that a person asks for. Undefined: as many as the clients ask for. */
  readonly searchK: number | undefined;
  /** True when the table of answers shows only rows in which some replica is wrong. */
  readonly onlyDifferences: boolean;
  /** The path of the search through a replica's approximate index, while it is displayed. */
  readonly way: SearchPath | undefined;
  /** The item under the pointer or with the focus, in a list or on the map. */
  readonly pointedItem: string | undefined;
  /** The product that the shop panel shows, in the state in which it was chosen. Undefined: the first product. */
  readonly shopItem: Item | undefined;
  /** The replica or client whose shop is shown. Undefined: the first client. */
  readonly shopSource: Address | undefined;
  /** The item that the write panel is changing. */
  readonly writeTarget: string | undefined;
  readonly watched: WatchedShop | undefined;
  /** Counter that increases when the search field should get the focus. */
  readonly searchFocus: number;
  /** True until the settings panel has displayed the selected link and has moved the focus there. */
  readonly wantsLink: boolean;
  /** True when the feed also shows routine events such as acknowledgements and answers. */
  readonly showsRoutine: boolean;
  readonly notice: Notice | undefined;
  /** Id of the run in which a notice has already said that the script continues. */
  readonly scriptToldIn: number | undefined;
  /** The lesson that is being played. `hidesLesson` hides its card. */
  readonly lesson: Lesson | undefined;
  readonly hidesLesson: boolean;
  /** Progress of the chapter that was started last. It counts only while the open lesson belongs to it. */
  readonly course: CoursePlay | undefined;
  /** The numbers that can be dragged now. */
  readonly dragging: Dragging | undefined;
  /** True while the sentence of a lesson waits for its picture, whose code or facts are still on their way. */
  readonly awaitsPicture: boolean;
  /** The lesson that is being opened. Until it is ready, the page shows the previous run. */
  readonly opensLesson: Lesson | undefined;
  /** The lesson that a person is making. It is kept when its dialog closes. */
  readonly ownLesson: OwnLesson | undefined;
  /** True while the page is presented to a class. */
  readonly presents: boolean;
  /** The lecture that was started. It is kept when `presents` ends, so that a mistake loses no counted hands. */
  readonly presenting: Presenting | undefined;
  readonly lookBack: LookBack | undefined;
  /** True when the run was playing as the playhead left the run's latest instant. */
  readonly leftPlaying: boolean;
  /** Counter that increases when the clock should become a field for typing an instant. */
  readonly clockFocus: number;
  /** Branches of this run, without the open one. */
  readonly branches: readonly Branch[];
  readonly currentBranch: BranchName;
  /** The highest id that a branch has had. */
  readonly branchesMade: number;
  readonly undoRuns: readonly SavedRun[];
  readonly redoRuns: readonly SavedRun[];
}

export const NO_QUESTION: TypedQuestion = {
  text: "",
  label: "",
  itemId: undefined,
  vector: undefined,
  problem: undefined,
};

/** The state of the page when it opens, before stored choices are applied. */
export const OPENING_PAGE: InterfaceState = {
  selection: undefined,
  hovered: undefined,
  hoveredMessage: undefined,
  panel: "search",
  picture: "stage",
  shard: undefined,
  storeSearch: undefined,
  heldAnswer: undefined,
  supposed: undefined,
  why: undefined,
  pictureBefore: undefined,
  overlays: [],
  sheetOpen: false,
  footOpen: false,
  showsAll: false,
  endsSteps: false,
  shownStory: undefined,
  seenConflict: undefined,
  saysLess: false,
  singleKeys: true,
  theme: "system",
  appliedTheme: "light",
  dialog: undefined,
  question: NO_QUESTION,
  comparison: undefined,
  searchK: undefined,
  onlyDifferences: false,
  way: undefined,
  pointedItem: undefined,
  shopItem: undefined,
  shopSource: undefined,
  writeTarget: undefined,
  watched: undefined,
  searchFocus: 0,
  wantsLink: false,
  showsRoutine: false,
  notice: undefined,
  scriptToldIn: undefined,
  lesson: undefined,
  hidesLesson: false,
  course: undefined,
  dragging: undefined,
  awaitsPicture: false,
  ownLesson: undefined,
  opensLesson: undefined,
  presents: false,
  presenting: undefined,
  lookBack: undefined,
  leftPlaying: false,
  clockFocus: 0,
  branches: [],
  currentBranch: FIRST_BRANCH,
  branchesMade: FIRST_BRANCH.id,
  undoRuns: [],
  redoRuns: [],
};
