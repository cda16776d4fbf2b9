/** The ids of the user actions, and the record that describes each action. */

import type { ClusterKind } from "../../../../model/protocol/config/config.ts";
import type { Feature } from "../../../../model/protocol/config/featureTable.ts";
import type { ItemNoun } from "../../../store/itemNoun.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import type { ViewName } from "../../../store/views.ts";
import type { AppServices } from "../hooks/appContext.ts";

/** The command palette suggests the first few actions, and lists equally good matches in this order. */
export const ACTION_IDS = [
  "killLeader",
  "partition",
  "heal",
  "gameDay",
  "kind",
  "settings",
  "protocolMarks",
  "timeline",
  "lessons",
  "present",
  "search",
  "answers",
  "write",
  "traffic",
  "events",
  "guarantees",
  "cluster",
  "databases",
  "worth",
  "editLogs",
  "powerOff",
  "powerOn",
  "badImport",
  "rushHour",
  "suppose",
  "load",
  "theme",
  "playPause",
  "slowReal",
  "step",
  "stepBack",
  "nextEvent",
  "previousEvent",
  "turnBefore",
  "turnAfter",
  "skipAhead",
  "jump",
  "backToNow",
  "branches",
  "restartRun",
  "startAfresh",
  "seed",
  "endScript",
  "runs",
  "share",
  "undo",
  "redo",
  "leaveLessons",
  "addScene",
  "ownLesson",
  "keys",
  "glossary",
  "about",
  "palette",
  "less",
  "more",
  "escape",
] as const;

/** The actions that have a record. Those that open a view are generated from the list of views. */
export type RecordId = (typeof ACTION_IDS)[number];

export type ActionId = RecordId | `view-${ViewName}`;

/** The groups in the list of keyboard shortcuts. */
export type ActionGroup = "Time" | "Faults" | "View" | "Run";

/** An action that the page offers by button, menu or key. */
export interface ActionRecord {
  readonly name: string;
  /** Overrides `name` for particular kinds of cluster. */
  readonly kindNames?: Readonly<Partial<Record<ClusterKind, string>>>;
  /** Overrides `name` in the overview of a sharded cluster. */
  readonly shardOverviewName?: string;
  /** Overrides `name` with the word for the open run's items. `name` has the word of the built-in shop. */
  readonly nameWithNoun?: (noun: ItemNoun) => string;
  /** The keyboard shortcut, such as "Space", "k", "?" or "Mod+z". */
  readonly key?: string | undefined;
  readonly group: ActionGroup;
  /** The text for the command palette. Undefined keeps the action out of the palette. */
  readonly help:
    | { readonly description: string; readonly synonyms: readonly string[]; readonly ignoresNumbers?: boolean }
    | undefined;
  /** In a cluster without this feature, the action's controls are disabled and give the feature table's reason. */
  readonly feature?: Feature | undefined;
  /** Any other reason why the action has no meaning in what the page shows. It has the same effect as `feature`. */
  readonly unavailableReason?: (state: ViewState) => string | undefined;
  /** False while there is nothing to act on. The action's controls are then disabled. */
  readonly isAllowed: (state: ViewState) => boolean;
  /** Explains why `isAllowed` is false during a healthy run. */
  readonly notAllowedReason?: string;
  /** Says why a puzzle or a lesson blocks the action. Trying the action shows the reason in a notice. */
  readonly blockedReason?: (state: ViewState) => string | undefined;
  /** Whether the list of shortcuts shows the key now. Defaults to true. */
  readonly isKeyListed?: (state: ViewState) => boolean;
  /** Set if the action changes or moves the run. It then waits for its turn, and is checked only when that has come. */
  readonly isIntention?: true;
  readonly keepsPreview?: boolean;
  /**
   * True if the action leaves Compare and the drill open, or the one view that it leaves open. Any other action closes
   * them first, and its key is ignored there.
   */
  readonly keepsPage?: true | "compare";
  /**
   * A lesson's slides have their own keys, and ignore the action's key unless this is "keepsKey". An action is "unavailable"
   * if it needs the toolbar, side panel or timeline, which the slides hide.
   */
  readonly whenPresenting?: "keepsKey" | "unavailable";
  /** True if the key also works in an iframe, which has no room for what most actions open. */
  readonly keepsKeyWhenEmbedded?: boolean;
  readonly perform: (services: AppServices) => unknown;
}

export type ActionRecords = Partial<Record<RecordId, ActionRecord>>;

export interface Action extends ActionRecord {
  /** The actions that select a replica are generated, and only their keys refer to them. */
  readonly id: ActionId | `select-r${number}`;
}
