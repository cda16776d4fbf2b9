/** UI state that is independent of the simulation, such as the selection, open panels and theme. */

import type { Address, ClientId, ReplicaId } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";
import type { ImportedDataset, RequiredDataset } from "../../model/protocol/dataset.ts";
import type { VerdictName } from "../../model/protocol/guarantees/verdict.ts";
import type { InspectionTarget } from "../../model/protocol/inspection/inspection.ts";
import type { Puzzle } from "../../model/protocol/lessons/puzzle.ts";
import type { SearchComparison } from "../../model/protocol/search/searchComparison.ts";
import type { RunInputs } from "../../model/protocol/session.ts";
import type { ShardedClusterSize } from "../../model/protocol/shards/shardingCapacity.ts";
import type { MachineId } from "../../model/protocol/shards/shards.ts";
import type { DrillResult } from "./drillResult.ts";
import type { Lecture } from "./lessons/lectureState.ts";
import type { LessonDraft } from "./lessons/lessonDraft.ts";
import type { GuidedLesson, LessonProgress } from "./lessons/lessonProgress.ts";
import type { WhatIfState } from "./lessons/whatIfState.ts";
import { type OpenViews, withViews } from "./openViews.ts";
import { INITIAL_SEARCH, type ResultStory, type SearchState } from "./search/searchState.ts";
import type { ShardPreview } from "./shards/shardPreview.ts";
import { type Branch, type BranchName, FIRST_BRANCH } from "./timeline/branch.ts";
import type { MainViewName } from "./views.ts";

/** The selected element on the stage. A link has a direction. */
export type Selection =
  | InspectionTarget
  | { readonly kind: "link"; readonly from: Address; readonly to: Address }
  | { readonly kind: "region"; readonly name: string }
  | { readonly kind: "controller" }
  | { readonly kind: "client"; readonly clientId: ClientId };

/** A machine or zone change whose effect the user is previewing. `dark` is a zone outage. */
export type HypotheticalChange =
  | { readonly what: "dies" | "leaves"; readonly machine: MachineId }
  | { readonly what: "joins" }
  | { readonly what: "dark"; readonly zone: string };

export const PANEL_NAMES = ["search", "write", "events", "settings"] as const;
export type PanelName = (typeof PANEL_NAMES)[number];

/** The user's theme preference. "system" follows the operating system. */
export type ThemeChoice = "light" | "dark" | "system";
export type AppliedTheme = "light" | "dark";

/** A new run that is waiting for the user's confirmation in a dialog. */
export interface RunProposal {
  /** The requested replica count, which can also be reached through a membership change in the open run. */
  readonly replicaCount?: number | undefined;
  readonly sentence: string;
  readonly inputs: RunInputs;
  readonly at: Micros;
  readonly scenario?: LoadedScenario | undefined;
}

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
  /** Scenes of a lesson with questions; absent for other scenarios. */
  readonly lesson?: GuidedLesson | undefined;
  /** The goal and the rules of a puzzle; absent for other scenarios. */
  readonly puzzle?: Puzzle | undefined;
  /** Present only in a run that was opened from the failover drill. */
  readonly drillResult?: DrillResult | undefined;
  /** The lesson that the user suspended to open this scenario, and the progress to resume from. */
  readonly suspendedLesson?: { readonly scenario: LoadedScenario; readonly progress: LessonProgress } | undefined;
}

/** Set while the run is rewound to just after a guarantee was violated. */
interface ViolationView {
  readonly verdict: VerdictName;
  readonly at: Micros;
  /** A sentence about the event that broke the guarantee. */
  readonly message: string;
  /** The playhead position to return to. */
  readonly from: Micros;
  readonly wasPlaying: boolean;
}

/** A request to open a vector file as a dataset. */
export interface VectorImportRequest {
  /** A loaded dataset whose texts are to be embedded with the model. */
  readonly textsOf?: ImportedDataset;
  /** The file that was dropped or chosen, or its address on this site. */
  readonly from?: File | string;
  /** The vectors that a run needs before it can be opened. */
  readonly wanted?: RequiredVectors;
}

/** The vectors with which a run was made, and the function that opens the run with them. */
export interface RequiredVectors {
  /** The source of the run as the subject of a sentence: "This link". */
  readonly by: string;
  readonly data: RequiredDataset;
  /** Opens the run with the vectors that were loaded. */
  readonly goOn: (data: ImportedDataset) => Promise<void>;
}

/** The list of lost writes includes those that are at risk. */
export type WriteListName = "lost" | "failed";

/** The open dialog. There is never more than one. */
export type OpenDialog =
  | { readonly kind: "keys" }
  | { readonly kind: "about" }
  | { readonly kind: "palette" }
  /** `term` is the entry to look up. */
  | { readonly kind: "glossary"; readonly term?: string }
  | { readonly kind: "seed" }
  | { readonly kind: "partition" }
  | { readonly kind: "regions" }
  | { readonly kind: "machine"; readonly replicaId: ReplicaId }
  | { readonly kind: "gameDay" }
  | { readonly kind: "verdicts" }
  | { readonly kind: "writes"; readonly list: WriteListName }
  /** The settings of the cluster in the terms of real databases. */
  | { readonly kind: "databases" }
  /** The cluster form. `size` replaces the open run's numbers of shards and machines. */
  | { readonly kind: "cluster"; readonly size?: ShardedClusterSize }
  /** Measures the benefit of sharding. */
  | { readonly kind: "worth" }
  | { readonly kind: "lessons" }
  /** The lesson editor. `first` is its initial action: add a scene at the playhead, or adopt the changes to the run. */
  | { readonly kind: "ownLesson"; readonly first?: "addScene" | "takeRun" }
  | { readonly kind: "values" }
  | { readonly kind: "branches" }
  | { readonly kind: "share" }
  /** The runs that are stored in this browser. */
  | { readonly kind: "runs" }
  | { readonly kind: "load"; readonly request?: VectorImportRequest }
  | { readonly kind: "newRun"; readonly change: RunProposal };

export interface SearchQuery {
  readonly text: string;
  /** The text to display: what the user typed, or "similar to Trail Runner". */
  readonly label: string;
  /** The reference item of a similarity search. Undefined for a text query. */
  readonly itemId: string | undefined;
  readonly vector: Float32Array | undefined;
  /** The reason why the text has no embedding, shown beside the field. */
  readonly problem: string | undefined;
  /** True for the example query that fills an empty search panel. */
  readonly isExample?: boolean;
}

/** A notification shown over the stage, with an optional button. */
export interface Notice {
  readonly id: number;
  readonly text: string;
  readonly offers: "undo" | "redo" | "endScript" | undefined;
  /** True when the message stays until it is dismissed or replaced. Otherwise it disappears by itself. */
  readonly stays: boolean;
}

/** The story text that is currently on screen. */
export interface ShownStory {
  readonly sentence: string;
  readonly reason: string;
  readonly question?: string | undefined;
  readonly warnsOfLoss?: true | undefined;
}

/** Real time in milliseconds after which a notice disappears. */
export const NOTICE_DURATION_MS = 8_000;

/** A run in the state in which it was left, for undo and redo. */
export interface SavedRun {
  readonly inputs: RunInputs;
  readonly at: Micros;
  readonly branch?: BranchName | undefined;
  /** The other branches of the run, if another run was opened instead of it. */
  readonly siblings?: readonly Branch[] | undefined;
  readonly scenario?: LoadedScenario | undefined;
  /** Playback speed, and whether the run was playing, before a lesson was opened. */
  readonly playback?: { readonly rate: number; readonly playing: boolean } | undefined;
  /** Playback speed that undo restores together with the run, if the later change set another one. */
  readonly rate?: number | undefined;
  /** The view that opens with the run. By default the current view stays. */
  readonly view?: MainViewName | undefined;
}

export interface UiState extends OpenViews {
  readonly selection: Selection | undefined;
  /** The replica under the pointer or with the focus, whose card shows all details. */
  readonly hoveredReplica: ReplicaId | undefined;
  /** The message under the pointer, which the stage and the space-time diagram both highlight. */
  readonly hoveredMessage: number | undefined;
  readonly panel: PanelName | "partition" | "inspector";
  /** What the inspector shows while it is the open panel. */
  readonly inspected: InspectionTarget | undefined;
  /** What the side panel returns to when the partition form or the inspector closes. */
  readonly coveredPanel: { readonly panel: PanelName; readonly isPanelOpen: boolean };
  /** The fragment of a link to a drill, until the drill's view has loaded and read it. */
  readonly drillLink: string | undefined;
  /** The run that the drill's latest run replaced, in case it drops out of the limited undo history. */
  readonly runBeforeDrill: SavedRun | undefined;
  /** The shard shown on the stage. Undefined in the overview of all shards. */
  readonly shard: number | undefined;
  /** The preview of `answeredQuery` across all shards, while the search panel or the map shows it. */
  readonly shardPreview: ShardPreview | undefined;
  readonly previewedChange: HypotheticalChange | undefined;
  /** Functions that close the open menus, lists and dialogs, the topmost last. */
  readonly overlays: readonly (() => void)[];
  /** True while the side panel is open. */
  readonly isPanelOpen: boolean;
  /** True while the timeline is expanded to show lanes, speeds and branches. */
  readonly isTimelineOpen: boolean;
  /** True if the drawing includes protocol marks, such as commit positions and election timers. */
  readonly showsProtocolMarks: boolean;
  /** True once the user has dismissed the suggested next steps. The story then only narrates. */
  readonly areSuggestionsDismissed: boolean;
  /** The visible story, for screen readers and exported images. */
  readonly shownStory: ShownStory | undefined;
  /** Set while a result's page shows its vectors. */
  readonly resultStory?: ResultStory | undefined;
  /** The heal time of the last conflict whose outcome the user has viewed. The story then moves on. */
  readonly seenConflictAt: Micros | undefined;
  /** True when single letters work as keyboard shortcuts. Otherwise only combinations with Ctrl or Cmd work. */
  readonly hasSingleKeyShortcuts: boolean;
  readonly theme: ThemeChoice;
  readonly appliedTheme: AppliedTheme;
  readonly dialog: OpenDialog | undefined;
  readonly search: SearchState;
  /** The query of the search panel and the embedding map. */
  readonly query: SearchQuery;
  readonly comparison: SearchComparison | undefined;
  /** The query that `comparison` answers. It differs from `query` until the results of a new query arrive. */
  readonly answeredQuery: SearchQuery;
  /** The number of results that the user wants. Defaults to the workload's k. */
  readonly searchK: number | undefined;
  /** True when the table of answers shows only rows in which some replica is wrong. */
  readonly showsOnlyDifferences: boolean;
  /** The item under the pointer or with the focus, in a list or on the map. */
  readonly pointedItem: string | undefined;
  /** The item of the Write panel and the History view. */
  readonly chosenItem: string | undefined;
  /** True while the stage shows the copies and messages of the chosen item. */
  readonly isFollowing: boolean;
  /** The client of the Write panel. It may be a client of an earlier run. */
  readonly chosenClient: ClientId | undefined;
  /** Counter that increases when the search field should get the focus. The field resets it. */
  readonly searchFocusRequests: number;
  /** True until the settings panel has displayed the selected link and has moved the focus there. */
  readonly shouldFocusLink: boolean;
  /** The label of a field or section that the settings panel has yet to focus. */
  readonly settingToFocus: string | undefined;
  /** True when the feed also shows routine events such as acknowledgements and answers. */
  readonly showsRoutineEvents: boolean;
  readonly notice: Notice | undefined;
  /** Id of the run in which a notice has already said that the script continues. */
  readonly scriptNoticeRunId: number | undefined;
  /** The lesson that is being played. `hidesLesson` hides its card. */
  readonly scenario: LoadedScenario | undefined;
  readonly isScenarioCardHidden: boolean;
  /** The progress of the most recently started lesson. Valid only while that lesson is open. */
  readonly lessonProgress: LessonProgress | undefined;
  /** The name of the suggested lecture that Next lesson follows. Undefined follows the catalog. */
  readonly followedLecture: string | undefined;
  /** The active what-if controls. */
  readonly whatIf: WhatIfState | undefined;
  /** True while a lesson's text waits for its view's code or data to load. */
  readonly isAwaitingView: boolean;
  /** The lesson that is being opened. Until it is ready, the page shows the previous run. */
  readonly loadingScenario: LoadedScenario | undefined;
  /** The lesson being edited. It survives closing the editor. */
  readonly lessonDraft: LessonDraft | undefined;
  /** True while the page is presented to a class. */
  readonly isPresenting: boolean;
  /** The lecture's state. It outlives `presents`, so that leaving presenter mode by accident does not lose votes. */
  readonly lecture: Lecture | undefined;
  readonly shownViolation: ViolationView | undefined;
  /** True if the run was playing when the user rewound from its latest time. */
  readonly wasPlayingBeforeRewind: boolean;
  /** Incremented to turn the clock into a field for entering a time. */
  readonly clockFocusRequests: number;
  /** Branches of this run, without the open one. */
  readonly branches: readonly Branch[];
  readonly currentBranch: BranchName;
  /** The highest id that a branch has had. */
  readonly lastBranchId: number;
  readonly undoRuns: readonly SavedRun[];
  readonly redoRuns: readonly SavedRun[];
}

export const EMPTY_QUERY: SearchQuery = {
  text: "",
  label: "",
  itemId: undefined,
  vector: undefined,
  problem: undefined,
};

/** The state of the page when it opens, before stored choices are applied. */
export const INITIAL_UI_STATE: UiState = {
  selection: undefined,
  hoveredReplica: undefined,
  hoveredMessage: undefined,
  panel: "search",
  inspected: undefined,
  coveredPanel: { panel: "search", isPanelOpen: false },
  ...withViews([]),
  drillLink: undefined,
  runBeforeDrill: undefined,
  shard: undefined,
  shardPreview: undefined,
  previewedChange: undefined,
  overlays: [],
  isPanelOpen: false,
  isTimelineOpen: false,
  showsProtocolMarks: false,
  areSuggestionsDismissed: false,
  shownStory: undefined,
  seenConflictAt: undefined,
  hasSingleKeyShortcuts: true,
  theme: "system",
  appliedTheme: "light",
  dialog: undefined,
  search: INITIAL_SEARCH,
  query: EMPTY_QUERY,
  comparison: undefined,
  answeredQuery: EMPTY_QUERY,
  searchK: undefined,
  showsOnlyDifferences: false,
  pointedItem: undefined,
  chosenItem: undefined,
  isFollowing: false,
  chosenClient: undefined,
  searchFocusRequests: 0,
  shouldFocusLink: false,
  settingToFocus: undefined,
  showsRoutineEvents: false,
  notice: undefined,
  scriptNoticeRunId: undefined,
  scenario: undefined,
  isScenarioCardHidden: false,
  lessonProgress: undefined,
  followedLecture: undefined,
  whatIf: undefined,
  isAwaitingView: false,
  lessonDraft: undefined,
  loadingScenario: undefined,
  isPresenting: false,
  lecture: undefined,
  shownViolation: undefined,
  wasPlayingBeforeRewind: false,
  clockFocusRequests: 0,
  branches: [],
  currentBranch: FIRST_BRANCH,
  lastBranchId: FIRST_BRANCH.id,
  undoRuns: [],
  redoRuns: [],
};
