/** All actions of the page, for menus, keyboard shortcuts, the list of shortcuts and tests. */

import { nameOf, replicaIds } from "../../base/ids.ts";
import { killOf, type PersonalCommand } from "../../model/protocol/commands.ts";
import { type ClusterKind, MAX_INTERFACE_REPLICAS } from "../../model/protocol/config.ts";
import { REAL_RATE, SLOW_RATE } from "../layout/timeSpeed.ts";
import { askUsual, searchNow } from "../page/customer.ts";
import { giveCommand, stateNow } from "../page/giveCommand.ts";
import { changeDrag } from "../page/ownRun.ts";
import { endScript, leaveLessons, redoRun, restartRun, startAfresh, undoRun } from "../page/runChanges.ts";
import { backToNow, goToTurnAfter, goToTurnBefore, stepBack } from "../page/travel.ts";
import { replicaToKill } from "../store/clusterShape.ts";
import { afterDragPress, type DRAG_KEYS, type DragPress } from "../store/dragging.ts";
import { isWholePicture, type OpenDialog, type PictureName } from "../store/interfaceState.ts";
import { kindOfRun } from "../store/kindOfRun.ts";
import { isPuzzled } from "../store/puzzle.ts";
import { showsShards } from "../store/shownShard.ts";
import type { ViewState } from "../store/viewStore.ts";
import { machinesOf, machineToKill } from "../store/wholeStore.ts";
import type { AppServices } from "./appContext.ts";
import { closeTopmost } from "./layers.ts";
import { isNarrow } from "./opened.ts";

/** The groups in the list of keyboard shortcuts. */
export type ActionGroup = "Time" | "Break and mend" | "Look" | "Run";

/** An action that the page offers by button, menu or key. */
export interface Action {
  readonly id: string;
  readonly name: string;
  /** Other names of the action in certain kinds of cluster. */
  readonly kindNames?: Readonly<Partial<Record<ClusterKind, string>>>;
  /** Another name while all shards of a store are shown. */
  readonly storeName?: string;
  /** The keyboard shortcut in the spelling of `keyOf`: "Space", "k", "?", "Mod+z". Undefined when there is none. */
  readonly key: string | undefined;
  readonly group: ActionGroup;
  /** The dialog or picture that the action opens, which a store of shards may lack. */
  readonly opens?: OpenDialog["kind"] | PictureName;
  readonly isAllowed: (state: ViewState) => boolean;
  readonly perform: (services: AppServices) => void | Promise<void>;
}

type Ungrouped = Omit<Action, "group">;

function grouped(group: ActionGroup, actions: readonly Ungrouped[]): readonly Action[] {
  return actions.map((action) => ({ ...action, group }));
}

const always = () => true;
const hasConfig = ({ config }: ViewState) => config !== undefined;
const hasRun = (state: ViewState) => hasConfig(state) && state.failure === undefined;

/** An action that opens a dialog. */
function opening(
  id: string,
  name: string,
  key: string | undefined,
  dialog: OpenDialog,
  isAllowed: Action["isAllowed"] = hasConfig,
): Ungrouped {
  return { id, name, key, opens: dialog.kind, isAllowed, perform: ({ store }) => store.getState().openDialog(dialog) };
}

const travelActions: readonly Ungrouped[] = [
  {
    id: "stepBack",
    name: "Step back one event",
    key: ",",
    isAllowed: (state) => hasRun(state) && (state.counters?.eventsProcessed ?? 0) > 0,
    perform: stepBack,
  },
  {
    id: "turnBefore",
    name: "Back to the last turn of the story",
    key: "b",
    isAllowed: (state) => hasRun(state) && state.virtualNow > 0,
    perform: goToTurnBefore,
  },
  {
    id: "turnAfter",
    name: "On to the next turn of the story",
    key: "n",
    isAllowed: hasRun,
    perform: goToTurnAfter,
  },
  {
    id: "jump",
    name: "Go to an instant…",
    key: "j",
    isAllowed: hasRun,
    perform: ({ store }) => store.setState(({ clockFocus }) => ({ clockFocus: clockFocus + 1 })),
  },
  opening("branches", "Branches of this run…", undefined, { kind: "branches" }, hasRun),
  {
    id: "backToNow",
    name: "Back to now",
    key: "e",
    isAllowed: (state) => hasRun(state) && state.virtualNow < state.travelled.end,
    perform: backToNow,
  },
];

const timeActions: readonly Ungrouped[] = [
  {
    id: "playPause",
    name: "Play or pause",
    key: "Space",
    isAllowed: hasRun,
    perform: (services) => (stateNow(services).playing ? services.session.pause() : services.session.play()),
  },
  {
    id: "step",
    name: "Step one event",
    key: ".",
    isAllowed: hasRun,
    perform: ({ session }) => session.step(),
  },
  ...travelActions,
  {
    id: "slowReal",
    name: "Switch between slow (1/20) and real speed",
    key: "w",
    isAllowed: hasRun,
    perform: (services) =>
      services.session.setPlaybackRate(stateNow(services).playbackRate === SLOW_RATE ? REAL_RATE : SLOW_RATE),
  },
];

function isAnyUp({ store }: ViewState): boolean {
  return store?.shards.some(({ copies }) => copies.some(({ alive }) => alive)) === true;
}

/**
 * Gives a command. While a class watches, the run then plays, since the effect takes time, and a notice about the time
 * before is gone.
 */
async function giveToClass(services: AppServices, command: PersonalCommand): Promise<void> {
  const { presents, leaveNotice } = services.store.getState();
  if (presents) leaveNotice();
  const isTaken = await giveCommand(services, command);
  if (isTaken && presents && !isPuzzled(stateNow(services)) && !stateNow(services).playing)
    await services.session.play();
}

const faultActions: readonly Ungrouped[] = [
  {
    id: "killLeader",
    name: "Kill the leader",
    kindNames: { leaderless: "Kill the replica that took the last write" },
    storeName: "Kill a machine",
    key: "k",
    isAllowed: (state) => hasRun(state) && (showsShards(state) ? isAnyUp(state) : replicaToKill(state) !== undefined),
    perform: async (services) => {
      const state = stateNow(services);
      const struck = showsShards(state) ? machineToKill(state) : replicaToKill(state)?.replicaId;
      if (struck !== undefined) await giveToClass(services, killOf(struck));
    },
  },
  opening("partition", "Cut the network…", "p", { kind: "partition" }, hasRun),
  {
    id: "heal",
    name: "Heal the network",
    key: "h",
    isAllowed: (state) => hasRun(state) && state.cuts.length > 0,
    perform: (services) => giveToClass(services, { kind: "heal" }),
  },
  opening("gameDay", "Game day: repeated faults…", "g", { kind: "gameDay" }, hasRun),
];

const runActions: readonly Ungrouped[] = [
  opening("lessons", "Lessons…", "l", { kind: "lessons" }),
  opening("addScene", "Add a scene here…", "a", { kind: "ownLesson", first: "addScene" }, hasRun),
  opening(
    "ownLesson",
    "My lesson…",
    undefined,
    { kind: "ownLesson", first: "takeRun" },
    ({ ownLesson }) => ownLesson !== undefined,
  ),
  opening("compare", "Compare the modes from here…", "m", { kind: "compare" }, hasRun),
  opening("databases", "These settings in your database…", undefined, { kind: "databases" }),
  opening("worth", "What is sharding worth?", undefined, { kind: "worth" }),
  opening("share", "Share this moment…", "s", { kind: "share" }),
  opening("runs", "Runs: save, open, continue…", "o", { kind: "runs" }),
  opening("load", "Load your own vectors…", undefined, { kind: "load" }),
  {
    id: "restartRun",
    name: "Restart the same run",
    key: "r",
    isAllowed: hasConfig,
    perform: restartRun,
  },
  {
    id: "startAfresh",
    name: "Start afresh: three servers",
    key: undefined,
    isAllowed: hasConfig,
    perform: startAfresh,
  },
  {
    id: "endScript",
    name: "Go on without the story",
    key: undefined,
    isAllowed: (state) => hasRun(state) && state.travelled.scriptEnd !== undefined && !isPuzzled(state),
    perform: endScript,
  },
  {
    id: "leaveLessons",
    name: "Back to your own cluster",
    key: undefined,
    isAllowed: ({ lesson }) => lesson !== undefined,
    perform: leaveLessons,
  },
  opening("seed", "Another seed…", undefined, { kind: "seed" }),
  {
    id: "undo",
    name: "Undo the last thing done",
    key: "Mod+z",
    isAllowed: ({ undoRuns }) => undoRuns.length > 0,
    perform: undoRun,
  },
  {
    id: "redo",
    name: "Redo it",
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
    showsShards(state)
      ? state.store?.machines.some(({ id }) => id === replicaId) === true
      : state.replicas.some((replica) => replica.replicaId === replicaId),
  perform: ({ store }) => {
    if (showsShards(store.getState())) {
      document.querySelector<HTMLElement>(`.shards-machine[data-machine="${replicaId}"]`)?.focus();
      return;
    }
    store.getState().select({ kind: "replica", replicaId });
    // The replica gets the focus, so that Enter opens its menu.
    document.querySelector<HTMLElement>(`.stage-replica[data-replica="${replicaId}"]`)?.focus({ preventScroll: true });
  },
}));

/** Returns the effect of an action that shows a picture, or the stage again if that picture is shown already. */
function showingOr(shown: "map" | "rules"): Action["perform"] {
  return ({ store }) => {
    const { picture, showPicture } = store.getState();
    showPicture(picture === shown ? "stage" : shown);
  };
}

/** An action that moves the marked number of a sentence by one value. */
function moving(id: DragPress, name: string, key: keyof typeof DRAG_KEYS): Ungrouped {
  return {
    id,
    name,
    key,
    isAllowed: ({ dragging }) => dragging !== undefined,
    perform: (services) => changeDrag(services, (dragging) => afterDragPress(dragging, id)),
  };
}

const lookActions: readonly Ungrouped[] = [
  {
    id: "showAll",
    name: "Show everything, or only what the run has to tell",
    key: "i",
    isAllowed: always,
    perform: ({ store }) => {
      const { showsAll, showAll } = store.getState();
      showAll(!showsAll, isNarrow());
    },
  },
  {
    id: "present",
    name: "Present to a class",
    key: "f",
    isAllowed: always,
    perform: ({ store }) => store.setState({ presents: true }),
  },
  {
    id: "search",
    name: "Search",
    key: "/",
    isAllowed: always,
    perform: searchNow,
  },
  {
    id: "answers",
    name: "Every server’s answer to the search…",
    key: "u",
    isAllowed: hasRun,
    perform: async (services) => {
      await askUsual(services);
      services.store.getState().openDialog({ kind: "answers" });
    },
  },
  {
    id: "spacetime",
    name: "Show or hide the space-time diagram",
    key: "d",
    opens: "spacetime",
    isAllowed: always,
    perform: ({ store }) => {
      const { picture, showPicture } = store.getState();
      showPicture(picture === "stage" || isWholePicture(picture) ? "both" : "stage");
    },
  },
  {
    id: "map",
    name: "Show or hide the map of the embeddings",
    key: "v",
    isAllowed: always,
    perform: showingOr("map"),
  },
  {
    id: "rules",
    name: "Which text stays after a cut",
    key: "q",
    isAllowed: (state) => kindOfRun(state) === "leaderless",
    perform: showingOr("rules"),
  },
  {
    id: "suppose",
    name: "What stops if a machine dies",
    key: "x",
    isAllowed: (state) => showsShards(state) && isAnyUp(state),
    perform: ({ store }) => {
      const { supposed, ...state } = store.getState();
      const before = supposed?.what === "dies" ? supposed.machine : undefined;
      // A machine that has died since it was marked counts as not marked, so another one is marked.
      const isOpen = state.store !== undefined && machinesOf(state.store).some(({ id, isUp }) => isUp && id === before);
      const machine = isOpen ? undefined : machineToKill(state);
      store.setState({ supposed: machine && { what: "dies", machine } });
    },
  },
  {
    id: "theme",
    name: "Switch between light and dark",
    key: "t",
    isAllowed: always,
    perform: ({ store }) => store.setState({ theme: store.getState().appliedTheme === "light" ? "dark" : "light" }),
  },
  {
    id: "kind",
    name: "Choose the kind of store",
    key: "c",
    isAllowed: hasConfig,
    perform: () => {
      const button = document.querySelector<HTMLButtonElement>(".kind-open");
      // The button passes on keys that are pressed before the list has been loaded.
      button?.focus();
      button?.click();
    },
  },
  moving("less", "Make the number in the question smaller", "<"),
  moving("more", "Make it larger", ">"),
  opening("keys", "Show the keys", "?", { kind: "keys" }, always),
  {
    id: "escape",
    name: "Close, or select nothing",
    key: "Escape",
    isAllowed: always,
    perform: closeTopmost,
  },
];

/** All actions with a keyboard shortcut or an entry in the menu. */
export const ACTIONS: readonly Action[] = [
  ...grouped("Time", timeActions),
  ...grouped("Break and mend", faultActions),
  ...grouped("Run", runActions),
  ...grouped("Look", [...lookActions, ...selectActions]),
];

/** The action of the page with this id, such as "playPause". */
export function actionById(id: string): Action | undefined {
  return ACTIONS.find((action) => action.id === id);
}
