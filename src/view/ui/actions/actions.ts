/** The registry of user actions, shared by the menus, the command palette and the keyboard shortcuts. */

import { nameOf, replicaIds } from "../../../base/ids.ts";
import { createKillCommand } from "../../../model/protocol/commands.ts";
import { type ClusterKind, MAX_INTERFACE_REPLICAS } from "../../../model/protocol/config.ts";
import { updateWhatIf } from "../../controllers/closePreview.ts";
import { dispatchCommand, getLatestState } from "../../controllers/dispatchCommand.ts";
import {
  endScript,
  leaveLessons,
  redoRun,
  restartRun,
  startDefaultRun,
  undoRun,
} from "../../controllers/runLifecycle.ts";
import { seekToLatest, seekToNextKeyEvent, seekToPreviousKeyEvent, stepBack } from "../../controllers/seek.ts";
import { openSearch, setDefaultQuery } from "../../controllers/storefront.ts";
import { REAL_RATE, SLOW_RATE } from "../../layout/playbackSpeeds.ts";
import { selectClusterKind } from "../../store/clusterKind.ts";
import { pickReplicaToKill } from "../../store/clusterSelectors.ts";
import { isPuzzleOpen } from "../../store/puzzle.ts";
import { pickMachineToKill, summarizeMachines } from "../../store/shardedSelectors.ts";
import { isShardOverview } from "../../store/shardSelection.ts";
import { isStandaloneView, type MainViewName, type OpenDialog, type PanelName } from "../../store/uiState.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { applyWhatIfKey, type WHAT_IF_SHORTCUTS, type WhatIfKeyAction } from "../../store/whatIfState.ts";
import { isViewportCramped } from "../browser/panelPreferences.ts";
import type { AppServices } from "../hooks/appContext.ts";
import { closeTopmostLayer } from "./dismissibleLayers.ts";

/** The groups in the list of keyboard shortcuts. */
export type ActionGroup = "Time" | "Faults" | "View" | "Run";

/** An action that the page offers by button, menu or key. */
export interface Action {
  readonly id: string;
  readonly name: string;
  /** Overrides `name` for particular kinds of cluster. */
  readonly kindNames?: Readonly<Partial<Record<ClusterKind, string>>>;
  /** Overrides `name` in the overview of a sharded cluster. */
  readonly shardOverviewName?: string;
  /** The keyboard shortcut, such as "Space", "k", "?" or "Mod+z". */
  readonly key: string | undefined;
  readonly group: ActionGroup;
  /** The dialog or view that the action opens. Some are unavailable in a sharded cluster. */
  readonly opens?: OpenDialog["kind"] | MainViewName;
  readonly isAllowed: (state: ViewState) => boolean;
  readonly perform: (services: AppServices) => void | Promise<void>;
}

type Ungrouped = Omit<Action, "group">;

function withGroup(group: ActionGroup, actions: readonly Ungrouped[]): readonly Action[] {
  return actions.map((action) => ({ ...action, group }));
}

const always = () => true;
const hasConfig = ({ config }: ViewState) => config !== undefined;
const hasRun = (state: ViewState) => hasConfig(state) && state.failure === undefined;

function createDialogAction(
  id: string,
  name: string,
  key: string | undefined,
  dialog: OpenDialog,
  isAllowed: Action["isAllowed"] = hasConfig,
): Ungrouped {
  return { id, name, key, opens: dialog.kind, isAllowed, perform: ({ store }) => store.getState().openDialog(dialog) };
}

function createPanelAction(id: PanelName, name: string): Ungrouped {
  const isAllowed = (state: ViewState) => hasConfig(state) && !isShardOverview(state);
  return { id, name, key: undefined, isAllowed, perform: ({ store }) => store.getState().setPanel(id) };
}

const seekActions: readonly Ungrouped[] = [
  {
    id: "stepBack",
    name: "Step back one event",
    key: ",",
    isAllowed: (state) => hasRun(state) && (state.counters?.eventsProcessed ?? 0) > 0,
    perform: stepBack,
  },
  {
    id: "turnBefore",
    name: "Previous key event",
    key: "b",
    isAllowed: (state) => hasRun(state) && state.virtualNow > 0,
    perform: seekToPreviousKeyEvent,
  },
  {
    id: "turnAfter",
    name: "Next key event",
    key: "n",
    isAllowed: hasRun,
    perform: seekToNextKeyEvent,
  },
  {
    id: "jump",
    name: "Go to time…",
    key: "j",
    isAllowed: hasRun,
    perform: ({ store }) => store.setState(({ clockFocus }) => ({ clockFocus: clockFocus + 1 })),
  },
  createDialogAction("branches", "Branches of this run…", undefined, { kind: "branches" }, hasRun),
  {
    id: "backToNow",
    name: "Back to now",
    key: "e",
    isAllowed: (state) => hasRun(state) && state.virtualNow < state.travelled.end,
    perform: seekToLatest,
  },
];

const timeActions: readonly Ungrouped[] = [
  {
    id: "playPause",
    name: "Play or pause",
    key: "Space",
    isAllowed: hasRun,
    perform: (services) => (getLatestState(services).playing ? services.session.pause() : services.session.play()),
  },
  {
    id: "step",
    name: "Step forward one event",
    key: ".",
    isAllowed: hasRun,
    perform: ({ session }) => session.step(),
  },
  ...seekActions,
  {
    id: "slowReal",
    name: "Switch between slow motion and real time",
    key: "w",
    isAllowed: hasRun,
    perform: (services) =>
      services.session.setPlaybackRate(getLatestState(services).playbackRate === SLOW_RATE ? REAL_RATE : SLOW_RATE),
  },
];

function isAnyUp({ sharded }: ViewState): boolean {
  return sharded?.shards.some(({ copies }) => copies.some(({ alive }) => alive)) === true;
}

const faultActions: readonly Ungrouped[] = [
  {
    id: "killLeader",
    name: "Kill the leader",
    kindNames: { leaderless: "Kill the last write’s coordinator" },
    shardOverviewName: "Kill a machine",
    key: "k",
    isAllowed: (state) =>
      hasRun(state) && (isShardOverview(state) ? isAnyUp(state) : pickReplicaToKill(state) !== undefined),
    perform: async (services) => {
      const state = getLatestState(services);
      const target = isShardOverview(state) ? pickMachineToKill(state) : pickReplicaToKill(state)?.replicaId;
      if (target !== undefined)
        await dispatchCommand(services, createKillCommand(target), { resume: "whenPresenting" });
    },
  },
  createDialogAction("partition", "Partition the network…", "p", { kind: "partition" }, hasRun),
  {
    id: "heal",
    name: "Heal the network",
    key: "h",
    isAllowed: (state) => hasRun(state) && state.cuts.length > 0,
    perform: async (services) => {
      await dispatchCommand(services, { kind: "heal" }, { resume: "whenPresenting" });
    },
  },
  createDialogAction("gameDay", "Inject random faults…", "g", { kind: "gameDay" }, hasRun),
  {
    id: "rushHour",
    name: "Rush hour (retry storm)",
    key: undefined,
    isAllowed: hasConfig,
    perform: async (services) => (await import("../../controllers/rushHour.ts")).openRushHour(services),
  },
  {
    id: "badImport",
    name: "A bad import (backups)",
    key: undefined,
    isAllowed: hasConfig,
    perform: async (services) => (await import("../../controllers/badImport.ts")).openBadImport(services),
  },
];

const runActions: readonly Ungrouped[] = [
  createDialogAction("lessons", "Lessons…", "l", { kind: "lessons" }),
  createDialogAction("addScene", "Add a scene…", "a", { kind: "ownLesson", first: "addScene" }, hasRun),
  createDialogAction(
    "ownLesson",
    "Edit my lesson…",
    undefined,
    { kind: "ownLesson", first: "takeRun" },
    ({ ownLesson }) => ownLesson !== undefined,
  ),
  createDialogAction("compare", "Compare modes…", "m", { kind: "compare" }, hasRun),
  createDialogAction("databases", "Equivalent database settings…", undefined, { kind: "databases" }),
  createDialogAction("worth", "Measure the benefit of sharding…", undefined, { kind: "worth" }),
  createDialogAction("share", "Share…", "s", { kind: "share" }),
  createDialogAction("runs", "Save or open…", "o", { kind: "runs" }),
  createDialogAction("load", "Import vectors…", undefined, { kind: "load" }),
  {
    id: "restartRun",
    name: "Restart run",
    key: "r",
    isAllowed: hasConfig,
    perform: restartRun,
  },
  {
    id: "startAfresh",
    name: "Reset cluster",
    key: undefined,
    isAllowed: hasConfig,
    perform: startDefaultRun,
  },
  {
    id: "endScript",
    name: "Stop scripted events",
    key: undefined,
    isAllowed: (state) => hasRun(state) && state.travelled.scriptEnd !== undefined && !isPuzzleOpen(state),
    perform: endScript,
  },
  {
    id: "leaveLessons",
    name: "Leave lesson",
    key: undefined,
    isAllowed: ({ lesson }) => lesson !== undefined,
    perform: leaveLessons,
  },
  createDialogAction("seed", "Change seed…", undefined, { kind: "seed" }),
  {
    id: "undo",
    name: "Undo",
    key: "Mod+z",
    isAllowed: ({ undoRuns }) => undoRuns.length > 0,
    perform: undoRun,
  },
  {
    id: "redo",
    name: "Redo",
    key: "Mod+Shift+z",
    isAllowed: ({ redoRuns }) => redoRuns.length > 0,
    perform: redoRun,
  },
];

const selectActions: readonly Ungrouped[] = replicaIds(MAX_INTERFACE_REPLICAS).map((replicaId) => ({
  id: `select-${nameOf(replicaId)}`,
  name: `Select ${nameOf(replicaId)}`,
  key: String(replicaId),
  isAllowed: (state) =>
    isShardOverview(state)
      ? state.sharded?.machines.some(({ id }) => id === replicaId) === true
      : state.replicas.some((replica) => replica.replicaId === replicaId),
  perform: ({ store }) => {
    if (isShardOverview(store.getState())) {
      document.querySelector<HTMLElement>(`.shards-machine[data-machine="${replicaId}"]`)?.focus();
      return;
    }
    store.getState().select({ kind: "replica", replicaId });
    // The replica gets the focus, so that Enter opens its menu.
    document.querySelector<HTMLElement>(`.stage-replica[data-replica="${replicaId}"]`)?.focus({ preventScroll: true });
  },
}));

/** Returns a handler that switches between the given view and the stage. */
function toggleView(shown: MainViewName): Action["perform"] {
  return ({ store }) => {
    const { picture, showPicture } = store.getState();
    showPicture(picture === shown ? "stage" : shown);
  };
}

/** Creates an action that steps the selected what-if value up or down. */
function createWhatIfAction(id: WhatIfKeyAction, name: string, key: keyof typeof WHAT_IF_SHORTCUTS): Ungrouped {
  return {
    id,
    name,
    key,
    isAllowed: ({ dragging }) => dragging !== undefined,
    perform: (services) => updateWhatIf(services, (dragging) => applyWhatIfKey(dragging, id)),
  };
}

const viewActions: readonly Ungrouped[] = [
  {
    id: "showAll",
    name: "Details",
    key: "i",
    isAllowed: always,
    perform: ({ store }) => {
      const { showsAll, showAll } = store.getState();
      showAll(!showsAll, isViewportCramped());
    },
  },
  {
    id: "present",
    name: "Present",
    key: "f",
    isAllowed: always,
    perform: ({ store }) => store.setState({ presents: true }),
  },
  {
    id: "search",
    name: "Search products",
    key: "/",
    isAllowed: always,
    perform: openSearch,
  },
  {
    id: "answers",
    name: "Compare replicas’ results…",
    key: "u",
    isAllowed: hasRun,
    perform: async (services) => {
      await setDefaultQuery(services);
      services.store.getState().openDialog({ kind: "answers" });
    },
  },
  {
    id: "spacetime",
    name: "Space-time diagram",
    key: "d",
    opens: "spacetime",
    isAllowed: always,
    perform: ({ store }) => {
      const { picture, showPicture } = store.getState();
      showPicture(picture === "stage" || isStandaloneView(picture) ? "both" : "stage");
    },
  },
  {
    id: "map",
    name: "Embedding map",
    key: "v",
    isAllowed: always,
    perform: toggleView("map"),
  },
  {
    id: "rules",
    name: "Conflict resolution",
    key: "q",
    isAllowed: (state) => selectClusterKind(state) === "leaderless",
    perform: toggleView("rules"),
  },
  { id: "history", name: "History of a product", key: undefined, isAllowed: hasRun, perform: toggleView("history") },
  {
    id: "suppose",
    name: "Preview a machine failure",
    key: "x",
    isAllowed: (state) => isShardOverview(state) && isAnyUp(state),
    perform: ({ store }) => {
      const { supposed, ...state } = store.getState();
      const before = supposed?.what === "dies" ? supposed.machine : undefined;
      // A machine that has died since it was marked counts as not marked, so another one is marked.
      const isOpen =
        state.sharded !== undefined && summarizeMachines(state.sharded).some(({ id, isUp }) => isUp && id === before);
      const machine = isOpen ? undefined : pickMachineToKill(state);
      store.setState({ supposed: machine && { what: "dies", machine } });
    },
  },
  {
    id: "theme",
    name: "Switch between light and dark themes",
    key: "t",
    isAllowed: always,
    perform: ({ store }) => store.setState({ theme: store.getState().appliedTheme === "light" ? "dark" : "light" }),
  },
  {
    id: "kind",
    name: "Replication mode…",
    key: "c",
    isAllowed: hasConfig,
    perform: () => {
      const button = document.querySelector<HTMLButtonElement>(".mode-open");
      // The button buffers keys that are pressed while its popup is still loading.
      button?.focus();
      button?.click();
    },
  },
  createWhatIfAction("less", "Decrease the number in the question", "<"),
  createWhatIfAction("more", "Increase the number in the question", ">"),
  createPanelAction("settings", "Settings…"),
  createPanelAction("write", "Write panel"),
  createPanelAction("events", "Events panel"),
  createDialogAction("guarantees", "Guarantees…", undefined, { kind: "verdicts" }),
  createDialogAction("palette", "Commands…", "Mod+k", { kind: "palette" }, always),
  createDialogAction("keys", "Keyboard shortcuts", "?", { kind: "keys" }, always),
  createDialogAction("glossary", "Glossary", undefined, { kind: "glossary" }, always),
  createDialogAction("about", "About", undefined, { kind: "about" }, always),
  {
    id: "escape",
    name: "Close or deselect",
    key: "Escape",
    isAllowed: always,
    perform: closeTopmostLayer,
  },
];

/** All actions with a keyboard shortcut or an entry in the menu. */
export const ACTIONS: readonly Action[] = [
  ...withGroup("Time", timeActions),
  ...withGroup("Faults", faultActions),
  ...withGroup("Run", runActions),
  ...withGroup("View", [...viewActions, ...selectActions]),
];

/** Looks up an action by its id, such as "playPause". */
export function actionById(id: string): Action | undefined {
  return ACTIONS.find((action) => action.id === id);
}
