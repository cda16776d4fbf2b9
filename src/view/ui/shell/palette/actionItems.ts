/** Turns the action registry and the replica, machine, zone and controller menus into palette items. */

import type { Frame } from "../../../../model/protocol/frame.ts";
import type { ReplicaPair } from "../../../../model/protocol/search/searchComparison.ts";
import { machineName } from "../../../../model/protocol/shards/shards.ts";
import { buildClusterMembershipItems } from "../../../controllers/membership/membershipMenu.ts";
import { displayName } from "../../../names/shownNames.ts";
import { canRemoveMachine } from "../../../narration/shards/rebalancePlan.ts";
import { selectSupports } from "../../../store/featureSupport.ts";
import { isAwaitingGuess, isLessonOpen } from "../../../store/lessons/lessonProgress.ts";
import { showsSlides } from "../../../store/lessons/lessonText.ts";
import { summarizeMachines } from "../../../store/shards/shardedSelectors.ts";
import { isShardOverview } from "../../../store/shards/shardSelection.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { VIEW_NAMES, VIEWS } from "../../../store/views.ts";
import { getUnavailableReason } from "../../shared/actions/actionAvailability.ts";
import { actionById } from "../../shared/actions/actions.ts";
import { ACTION_IDS, type Action } from "../../shared/actions/actionTypes.ts";
import { getViewAction, openView } from "../../shared/actions/mainViewActions.ts";
import { formatShortcut, getActionName, performAction } from "../../shared/actions/performAction.ts";
import { UNAVAILABLE } from "../../shared/actions/unavailableReasons.ts";
import { buildMachineMenu, buildZoneMenu, rollingRestartWarning } from "../../views/cluster/shards/machineMenus.ts";
import { buildControllerMenu } from "../../views/cluster/stage/controllerMenu.ts";
import type { MenuEntry, MenuGroup } from "../../views/cluster/stage/menuEntry.ts";
import { buildRegionMenu } from "../../views/cluster/stage/regionMenu.ts";
import { buildReplicaMenu } from "../../views/cluster/stage/replicaMenu.ts";
import { timeOutEntry } from "../../views/cluster/stage/timeOutEntry.ts";
import { MENU_ENTRY_HELP } from "./menuEntryHelp.ts";
import type { PaletteItem } from "./paletteItem.ts";

function buildRegisteredItems(action: Action, state: ViewState): readonly PaletteItem[] {
  if (action.help === undefined) return [];
  return [
    {
      title: getActionName(action, state),
      ...action.help,
      badge: action.key === undefined || showsSlides(state) ? undefined : formatShortcut(action.key),
      unavailableReason: getUnavailableReason(action, state),
      perform: (services) => performAction(action, services),
    },
  ];
}

/** Unlike a view's key, its item never closes it. */
export function buildViewItems(state: ViewState): readonly PaletteItem[] {
  return VIEW_NAMES.flatMap((name) =>
    buildRegisteredItems(getViewAction(name), state).map(
      (item): PaletteItem => ({
        ...item,
        perform: (services) => openView(services, VIEWS[name].view),
      }),
    ),
  );
}

export function buildSearchPairItem(state: ViewState): PaletteItem {
  const [first, second] = state.replicas.map(({ replicaId }) => replicaId);
  const pair: ReplicaPair | undefined = first && second && !isShardOverview(state) ? [first, second] : undefined;
  return {
    title: "One search on two replicas",
    description: "Draw the path and the results of each search",
    synonyms: ["compare replicas", "side by side", "HNSW", "index", "disagree"],
    unavailableReason:
      pair === undefined
        ? "This needs two replicas. With shards, open a shard first."
        : isLessonOpen(state)
          ? "Leave the lesson first."
          : undefined,
    perform: ({ store }) => pair && store.getState().openMapPair(pair),
  };
}

/** Submenus whose entries make sense without the submenu's name. */
const UNNAMED_SUBMENUS = ["more", "network", "process", "membership"];

/** Returns a title such as "Isolate r2" or "r2: Clock › Correct". */
function formatTitle(path: readonly MenuEntry[], target: string | undefined): string {
  const name = path
    .filter(({ id }) => !UNNAMED_SUBMENUS.includes(id))
    .map((entry) => entry.name)
    .join(" › ");
  if (target === undefined || name.endsWith(` ${target}`)) return name;
  return /^\w+$/.test(name) ? `${name} ${target}` : `${target}: ${name}`;
}

function flattenEntry(entry: MenuEntry, target?: string, parents: readonly MenuEntry[] = []): readonly PaletteItem[] {
  const { id, note, unavailableReason, perform, choices = [] } = entry;
  // Healing affects the whole network, and is already a registered action.
  if (id === "heal") return [];
  const path = [...parents, entry];
  if (perform === undefined) return choices.flatMap((choice) => flattenEntry(choice, target, path));
  const [description = "", synonyms = []] =
    path.map((step) => MENU_ENTRY_HELP[step.id]).findLast((help) => help !== undefined) ?? [];
  return [
    {
      title: formatTitle(path, target),
      description: note ?? description,
      synonyms,
      family: target && id,
      unavailableReason,
      perform,
    },
  ];
}

function flattenMenu(menu: readonly MenuGroup[], target: string): readonly PaletteItem[] {
  return menu.flat().flatMap((entry) => flattenEntry(entry, entry.id === "restartAll" ? undefined : target));
}

function buildMenuItems(state: ViewState, frame: Frame | undefined): readonly PaletteItem[] {
  const { sharded, config, replicas } = state;
  if (sharded === undefined || !isShardOverview(state)) {
    return [
      ...buildClusterMembershipItems(state).flatMap((entry) => flattenEntry(entry)),
      // Only the first match of a family is shown, so an available one goes first.
      ...replicas
        .flatMap((replica) => {
          const extra = selectSupports(state, "timeOut") ? [] : [timeOutEntry(replica, state)];
          return flattenMenu(
            [...buildReplicaMenu(replica.replicaId, state, frame), extra],
            displayName(replica.replicaId),
          );
        })
        .toSorted((a, b) => Number(a.unavailableReason !== undefined) - Number(b.unavailableReason !== undefined)),
    ];
  }
  const warning = rollingRestartWarning(sharded);
  const machines = summarizeMachines(sharded).flatMap((machine) => {
    const canLeave = canRemoveMachine(sharded, config?.cluster, machine.id);
    return flattenMenu(buildMachineMenu(machine, { isHealable: false, canLeave, warning }), machineName(machine.id));
  });
  const zones = (sharded.config.zones ?? []).flatMap(({ name }) =>
    flattenMenu(buildZoneMenu(sharded, name), `zone ${name}`),
  );
  return [...machines, ...zones.map((item) => ({ ...item, family: undefined }))];
}

/** These belong to no family, so that a replica's "Kill" does not hide the controller's. */
function buildControllerItems(state: ViewState): readonly PaletteItem[] {
  if (state.controller === undefined) return [];
  const menu = buildControllerMenu(state.controller, state, []);
  return flattenMenu(menu, "the controller").map((item) => ({ ...item, family: undefined }));
}

function buildRegionItems(state: ViewState): readonly PaletteItem[] {
  const regions = selectSupports(state, "regions") ? (state.config?.cluster.regions ?? []) : [];
  return regions
    .flatMap(({ name }) => flattenMenu(buildRegionMenu(name, state), `region ${name}`))
    .map((item) => ({ ...item, family: undefined }));
}

export function buildActionItems(state: ViewState, frame: Frame | undefined): readonly PaletteItem[] {
  const waitReason = isAwaitingGuess(state) ? "Answer the lesson’s question first." : undefined;
  const unavailable = state.runError === undefined ? waitReason : UNAVAILABLE.noRun;
  const fromMenus = [...buildMenuItems(state, frame), ...buildRegionItems(state), ...buildControllerItems(state)];
  return [
    ...ACTION_IDS.flatMap((id) => buildRegisteredItems(actionById(id), state)),
    ...fromMenus.map((item) => ({ ...item, unavailableReason: unavailable ?? item.unavailableReason })),
  ];
}
