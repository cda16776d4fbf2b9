/** The actions that change what the page shows. */

import { assertDefined } from "../../../../base/assert.ts";
import { nameOf, type ReplicaId, replicaIds, slotOf } from "../../../../base/ids.ts";
import { MAX_UI_REPLICAS } from "../../../../model/protocol/config/config.ts";
import { openSearch } from "../../../controllers/search/search.ts";
import type { PanelName } from "../../../store/layout/layoutState.ts";
import { getCompareBlockedReason } from "../../../store/lessons/lessonProgress.ts";
import { WHAT_IF_SHORTCUTS } from "../../../store/lessons/whatIfState.ts";
import { pickMachineToKill, summarizeMachines } from "../../../store/shards/shardedSelectors.ts";
import { isShardOverview } from "../../../store/shards/shardSelection.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { always, hasConfig, hasRun, isAnyMachineUp, opensDialog } from "./actionParts.ts";
import type { Action, ActionId, ActionRecord, ActionRecords } from "./actionTypes.ts";
import { closeTopmostLayer } from "./dismissibleLayers.ts";
import { togglePresentation } from "./fullscreen.ts";
import { UNAVAILABLE } from "./unavailableReasons.ts";

type ActionBehaviour = Omit<ActionRecord, "name" | "group" | "help">;

/** The actions that open a side panel, in the order of the menus. */
export const PANEL_ACTION_IDS: readonly ActionId[] = ["search", "write", "events", "settings"];

function opensPanel(panel: PanelName): ActionBehaviour {
  return {
    isAllowed: (state) => hasConfig(state) && !isShardOverview(state),
    notAllowedReason: UNAVAILABLE.shardOverview,
    whenPresenting: "unavailable",
    perform: ({ store }) => store.getState().openPanel(panel),
  };
}

/** Steps the selected what-if value up or down. */
function stepsWhatIf(key: keyof typeof WHAT_IF_SHORTCUTS): ActionBehaviour {
  return {
    key,
    isAllowed: ({ whatIf }) => whatIf !== undefined,
    isKeyListed: ({ whatIf }) => (whatIf?.chosen.length ?? 0) > 0,
    keepsPreview: true,
    perform: ({ store }) => store.getState().pressWhatIfKey(WHAT_IF_SHORTCUTS[key]),
  };
}

export const VIEW_ACTIONS = {
  protocolMarks: {
    name: "Protocol marks",
    key: "i",
    group: "View",
    help: {
      description: "Show or hide commit positions, election timers and the legend",
      synonyms: ["details", "show everything", "advanced", "legend"],
    },
    isAllowed: always,
    keepsPreview: true,
    whenPresenting: "unavailable",
    perform: ({ store }) => store.getState().toggleProtocolMarks(),
  },
  timeline: {
    name: "Timeline",
    group: "View",
    help: { description: "Expand or collapse the charts, speeds and branches", synonyms: ["lanes", "run hash"] },
    isAllowed: always,
    keepsPreview: true,
    whenPresenting: "unavailable",
    perform: ({ store }) => store.getState().toggleTimeline(),
  },
  present: {
    name: "Present",
    key: "f",
    group: "View",
    help: { description: "Show this run to a class", synonyms: ["lecture", "projector", "class session"] },
    isAllowed: always,
    whenPresenting: "unavailable",
    perform: togglePresentation,
  },
  search: {
    name: "Search products",
    nameWithNoun: ({ plural }) => `Search ${plural}`,
    key: "/",
    group: "View",
    help: { description: "See what a client would find", synonyms: ["query", "read", "shop"] },
    isAllowed: always,
    whenPresenting: "keepsKey",
    perform: (services) => openSearch(services),
  },
  answers: {
    name: "Compare replicas’ results",
    key: "u",
    group: "View",
    help: { description: "Run the same search on every replica", synonyms: ["stale", "recall"] },
    isAllowed: hasRun,
    unavailableReason: (state) =>
      isShardOverview(state) ? "Each shard has its own replicas. Open a shard to compare them." : undefined,
    perform: (services) => openSearch(services, "options"),
  },
  suppose: {
    name: "Preview a machine failure",
    key: "x",
    group: "View",
    help: { description: "See which shards would stop", synonyms: ["what if", "blast radius"] },
    isAllowed: (state) => isShardOverview(state) && isAnyMachineUp(state),
    notAllowedReason: "This needs the shard overview and a running machine.",
    blockedReason: getCompareBlockedReason,
    whenPresenting: "keepsKey",
    isKeyListed: isShardOverview,
    perform: ({ store }) => {
      const { previewedChange, ...state } = store.getState();
      const before = previewedChange?.kind === "dies" ? previewedChange.machine : undefined;
      // A machine that has died since it was marked counts as not marked, so another one is marked.
      const isOpen =
        state.sharded !== undefined && summarizeMachines(state.sharded).some(({ id, isUp }) => isUp && id === before);
      const machine = isOpen ? undefined : pickMachineToKill(state);
      store.getState().previewChange(machine && { kind: "dies", machine });
    },
  },
  theme: {
    name: "Switch between light and dark themes",
    key: "t",
    group: "View",
    help: { description: "Change the page’s colours", synonyms: ["dark mode", "appearance"] },
    isAllowed: always,
    keepsPreview: true,
    whenPresenting: "keepsKey",
    keepsPage: true,
    perform: ({ store }) => store.getState().toggleTheme(),
  },
  kind: {
    name: "Replication mode…",
    key: "c",
    group: "View",
    help: {
      description: "Asynchronous, quorum, synchronous, leaderless or sharded",
      synonyms: ["CAP", "write quorum", "read quorum", "sharding", "consistency"],
    },
    isAllowed: hasConfig,
    whenPresenting: "unavailable",
    perform: () => {
      const button = document.querySelector<HTMLButtonElement>(".bar-cluster");
      // The button buffers keys that are pressed while its popup is still loading.
      button?.focus();
      button?.click();
    },
  },
  less: {
    name: "Decrease the number in the question",
    group: "View",
    help: undefined,
    ...stepsWhatIf("<"),
  },
  more: {
    name: "Increase the number in the question",
    group: "View",
    help: undefined,
    ...stepsWhatIf(">"),
  },
  settings: {
    name: "Settings…",
    group: "View",
    help: {
      description: "Network, elections, reads and safety rules",
      synonyms: ["options", "preferences", "configuration"],
    },
    ...opensPanel("settings"),
  },
  write: {
    name: "Write panel",
    group: "View",
    help: {
      description: "Write or read one item, and follow it",
      synonyms: ["retry", "idempotent", "insert", "update", "delete", "price"],
    },
    isAllowed: hasConfig,
    whenPresenting: "unavailable",
    perform: ({ store }) => store.getState().openWritePanel(),
  },
  traffic: {
    name: "Turn other traffic off or on",
    group: "Run",
    help: { description: "Stop or resume the background requests", synonyms: ["workload", "quiet", "silence"] },
    isAllowed: hasRun,
    isIntention: true,
    perform: async (services) => (await import("../../../controllers/config/otherTraffic.ts")).toggleTraffic(services),
  },
  events: {
    name: "Events panel",
    group: "View",
    help: { description: "List what has happened in this run", synonyms: ["feed", "history"] },
    ...opensPanel("events"),
  },
  guarantees: {
    name: "Counts and guarantees…",
    group: "View",
    help: {
      description: "See which guarantees apply and whether they held",
      synonyms: ["invariants", "safety", "violations"],
    },
    isAllowed: hasConfig,
    ...opensDialog({ kind: "verdicts" }),
  },
  palette: {
    name: "Commands…",
    key: "Mod+k",
    group: "View",
    help: undefined,
    isAllowed: always,
    keepsPage: true,
    ...opensDialog({ kind: "palette" }),
  },
  keys: {
    name: "Keyboard shortcuts",
    key: "?",
    group: "View",
    help: { description: "List every shortcut", synonyms: ["help", "hotkeys", "single-key"] },
    isAllowed: always,
    keepsPage: true,
    ...opensDialog({ kind: "keys" }),
  },
  glossary: {
    name: "Glossary",
    group: "View",
    help: { description: "Look up a term", synonyms: ["help", "definitions"] },
    isAllowed: always,
    keepsPage: true,
    ...opensDialog({ kind: "glossary" }),
  },
  about: {
    name: "About",
    group: "View",
    help: { description: "What Replicascope is", synonyms: ["help", "licence"] },
    isAllowed: always,
    keepsPage: true,
    ...opensDialog({ kind: "about" }),
  },
  escape: {
    name: "Close or deselect",
    key: "Escape",
    group: "View",
    help: undefined,
    isAllowed: always,
    keepsPreview: true,
    keepsPage: true,
    perform: closeTopmostLayer,
  },
} satisfies ActionRecords;

/** A number key selects the replica with that number or, in an opened shard, the replica on the machine with it. */
function findNumberedReplica({ sharded, replicas }: ViewState, number: ReplicaId): ReplicaId | undefined {
  const copies = sharded?.shards[sharded.selectedShard]?.replicas;
  return replicas.find(({ replicaId }) => (copies ? copies[slotOf(replicaId)]?.machine : replicaId) === number)
    ?.replicaId;
}

export const SELECT_ACTIONS: readonly Action[] = replicaIds(MAX_UI_REPLICAS).map((replicaId) => ({
  id: `select-r${replicaId}`,
  name: `Select ${nameOf(replicaId)}`,
  key: String(replicaId),
  group: "View",
  help: undefined,
  // The list of shortcuts has one row for all of these keys.
  isKeyListed: () => false,
  isAllowed: (state) =>
    isShardOverview(state)
      ? state.sharded?.machines.some(({ id }) => id === replicaId) === true
      : findNumberedReplica(state, replicaId) !== undefined,
  perform: ({ store }) => {
    if (isShardOverview(store.getState())) {
      document.querySelector<HTMLElement>(`.shards-machine[data-machine="${replicaId}"]`)?.focus();
      return;
    }
    const target = assertDefined(findNumberedReplica(store.getState(), replicaId), "the replica");
    store.getState().select({ kind: "replica", replicaId: target });
    // The replica gets the focus, so that Enter opens its menu.
    document.querySelector<HTMLElement>(`.stage-replica[data-replica="${target}"]`)?.focus({ preventScroll: true });
  },
}));
