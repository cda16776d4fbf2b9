/** Captures what is selected in the open view for a link or an autosave, and selects it again. */

import { micros } from "../../../../base/units.ts";
import type { SavedSearch, SavedSelection } from "../../../../data/link/savedSelection.ts";
import { hasController } from "../../../../model/protocol/config/clusterTraits.ts";
import type { ReplicaPair } from "../../../../model/protocol/search/searchComparison.ts";
import type { CompareChoices } from "../../../store/openViews.ts";
import type { RestoredSelection } from "../../../store/selection/selectionActions.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { isStandaloneView, type MainViewName } from "../../../store/views.ts";
import { isEmbedded } from "../../shared/browser/embedUrl.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";
import { captureSearch, restoreSearch } from "./savedSearch.ts";

function captureChoices({ compareChoices, branches }: ViewState): SavedSelection["compare"] {
  if (compareChoices === undefined) return undefined;
  // Branches get new ids when a run is opened, but keep their order.
  const branch = branches.findIndex(({ id }) => id === compareChoices.branch);
  const columns = compareChoices.columns?.map((column) => {
    const { mode, writeQuorum, readQuorum, readPolicy } = column;
    return { mode, writeQuorum, readQuorum, readPolicy, hasController: hasController(column) };
  });
  return { ...compareChoices, branch: branch < 0 ? undefined : branch, columns };
}

function restoreChoices({ compare }: SavedSelection, { config, branches }: ViewState): CompareChoices | undefined {
  if (compare === undefined || config === undefined) return undefined;
  const { stalenessBound, controller } = config.cluster;
  const columns = compare.columns?.map(({ hasController: isControlled, ...settings }) => ({
    ...settings,
    stalenessBound,
    ...(isControlled && controller && { controller }),
  }));
  return { ...compare, branch: branches[compare.branch ?? -1]?.id, columns };
}

/** Released links have a query only with the map. */
function readSearch(view: MainViewName, { search, query, item }: SavedSelection): SavedSearch | undefined {
  if (search !== undefined || view !== "map") return search;
  return query ? { text: query } : item ? { similarTo: item } : undefined;
}

/** A question about a stale search result belongs to that search, which a link does not hold. */
function captureWhy({ why }: ViewState): SavedSelection["why"] {
  if (why === undefined || why.kind === "unapplied") return undefined;
  const { lookback: _, ...subject } = why;
  return subject;
}

function captureFollowing({ layout, chosenItem, chosenClient, clients }: ViewState): SavedSelection {
  const client = clients.findIndex(({ clientId }) => clientId === chosenClient) + 1;
  return layout.isFollowing ? { followed: chosenItem, ...(client > 0 && { client }) } : {};
}

/** Undefined if nothing is selected. */
export function captureSelection(state: ViewState): SavedSelection | undefined {
  const { view, shard, selection, spacetimeSelection } = state;
  const saved: SavedSelection = {
    shard,
    replica: selection?.kind === "replica" ? selection.replicaId : undefined,
    spacetime: spacetimeSelection,
    why: captureWhy(state),
    compare: captureChoices(state),
    search: captureSearch(state),
    ...captureFollowing(state),
    ...(view === "history" && { item: state.chosenItem }),
    ...(view === "map" && {
      replica: state.mapReplica,
      pair: state.mapPair && [...state.mapPair],
    }),
  };
  return Object.values(saved).some((value) => value !== undefined) ? saved : undefined;
}

/** Call this once the store has the run's first frame, which clears every selection, and before `view` opens. */
export async function restoreSelection(
  services: AppServices,
  view: MainViewName,
  saved: SavedSelection,
): Promise<void> {
  const { store } = services;
  const { sharded, replicas } = store.getState();
  const hasShard = saved.shard !== undefined && saved.shard < (sharded?.shards.length ?? 0);
  store.getState().showShard(hasShard ? saved.shard : undefined);
  const search = readSearch(view, saved);
  if (search !== undefined) await restoreSearch(services, search);
  const { spacetime, why, followed, client = 1 } = saved;
  const [replicaId, first, second] = [saved.replica, ...(saved.pair ?? [])].map(
    (id) => replicas.find((replica) => replica.replicaId === id)?.replicaId,
  );
  const mapPair: ReplicaPair | undefined = first && second && first !== second ? [first, second] : undefined;
  const state = store.getState();
  const isFollowing = followed !== undefined && !(isEmbedded() && isStandaloneView(view));
  const selection: RestoredSelection = {
    spacetimeSelection: spacetime && { ...spacetime, at: micros(spacetime.at) },
    why: why && { ...why, at: micros(why.at) },
    compareChoices: restoreChoices(saved, state),
    ...(view === "history" && { chosenItem: saved.item }),
    ...(isFollowing && { chosenItem: followed, chosenClient: state.clients[client - 1]?.clientId }),
    ...(isFollowing && isEmbedded() && { panel: "write" }),
    ...(view === "map"
      ? { mapReplica: replicaId, mapPair }
      : { selection: replicaId && { kind: "replica", replicaId } }),
  };
  state.restoreSelection(selection, isFollowing);
}
