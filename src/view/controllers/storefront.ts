/**
 * Opens and closes the storefront, a popup that shows a client's search results as a customer would see them. When all
 * panels are visible, the search panel is used instead.
 */

import type { ClientId, ReplicaId } from "../../base/ids.ts";
import { seconds } from "../../base/units.ts";
import { getLoadedDataset, isDatasetInMemory } from "../../data/loadedDatasets.ts";
import { isImportedDataset } from "../../model/protocol/dataset.ts";
import { findBackloggedWrite, isSlow } from "../narration/backlogStories.ts";
import { selectStory } from "../narration/selectStory.ts";
import { createStoryContext } from "../narration/storyContext.ts";
import { currentLeader, isConnected } from "../store/clusterSelectors.ts";
import { isLessonOpen, selectLessonProgress } from "../store/lessonProgress.ts";
import { isPuzzleOpen } from "../store/puzzle.ts";
import { isShardOverview } from "../store/shardSelection.ts";
import type { ViewportRect } from "../store/uiState.ts";
import type { ViewState } from "../store/viewStore.ts";
import { createVectorQuery, embedTextQuery, getExampleQueries } from "./searchQueries.ts";
import type { AppServices } from "./services.ts";

/** True if the layout has space for the storefront. In the shard overview, a lesson or puzzle takes that space. */
export function canShowStorefront(state: ViewState): boolean {
  const hasRoom =
    state.sharded === undefined || (isShardOverview(state) && !isLessonOpen(state) && !isPuzzleOpen(state));
  return !state.showsAll && state.picture === "stage" && state.clients.length > 0 && hasRoom;
}

export function isStorefrontOpen(state: ViewState): boolean {
  const shop = state.watched?.shop;
  return canShowStorefront(state) && state.clients.some(({ clientId }) => clientId === shop);
}

/**
 * True if the storefront may search as soon as it opens. A sharded search is a command, so it must not start a branch
 * or resume a paused run.
 */
export function canAutoSearch({ sharded, playing, virtualNow, travelled }: ViewState): boolean {
  return sharded === undefined || (playing && virtualNow >= travelled.end);
}

/** Shorter lag is ignored, because every replica is briefly behind after each write. */
const MIN_NOTABLE_LAG = seconds(1);

/** Returns the client attached to the replica that the current story is about. */
function findStoryClient(state: ViewState): ClientId | undefined {
  const { about } = selectStory(state);
  return state.clients.find(({ home }) => home === about)?.clientId;
}

/** Returns the client whose replica is missing the most entries. Ties go to a follower's client. */
function findStalestClient({ clients, replicas }: ViewState): ClientId | undefined {
  const leader = currentLeader(replicas)?.replicaId;
  const behind = (home: ReplicaId) => {
    const { lag = 0, lagEntries = 0 } = replicas.find(({ replicaId }) => replicaId === home) ?? {};
    return lag < MIN_NOTABLE_LAG ? 0 : lagEntries;
  };
  const [first] = clients.toSorted(
    (one, other) =>
      behind(other.home) - behind(one.home) || Number(one.home === leader) - Number(other.home === leader),
  );
  return first?.clientId;
}

/**
 * Sets an example query if there is none, so that the storefront is not empty. An imported data set uses its first
 * vector.
 */
export async function setDefaultQuery({ store }: AppServices): Promise<void> {
  const { config, question, ask } = store.getState();
  if (config === undefined || question.vector !== undefined || question.text !== "") return;
  const { dataset } = config.workload;
  if (isImportedDataset(dataset)) {
    const [first] = isDatasetInMemory(dataset) ? getLoadedDataset(dataset).items : [];
    const draft = first?.drafts[0];
    if (first === undefined || draft === undefined) return;
    ask({ ...createVectorQuery({ id: first.id, payload: draft.payload, values: draft.embedding }), isUsual: true });
    return;
  }
  const suggested = getExampleQueries(dataset);
  const words = suggested[1] ?? suggested[0];
  if (words !== undefined) await embedTextQuery(config.workload, words, (usual) => ask({ ...usual, isUsual: true }));
}

/** Opens the storefront of the client `shop`. `pill` is the position of the button that the user pressed. */
export async function openStorefront(services: AppServices, shop: ClientId, pill: ViewportRect): Promise<void> {
  services.store.setState({ watched: { shop, pill } });
  await setDefaultQuery(services);
}

/**
 * Shows the results from the replica `server` in the storefront. Opens the search panel if the storefront does not fit.
 */
export function openStorefrontForReplica({ store }: AppServices, server: ReplicaId): void {
  const state = store.getState();
  if (!canShowStorefront(state)) {
    state.setPanel("search");
    return;
  }
  const beside = state.clients.find(({ clientId, home }) => home === server && isConnected(state.cuts, clientId, home));
  const shop = beside?.clientId ?? state.clients[0]?.clientId;
  // A client soon takes its searches from a slow replica to another one.
  const isAvoided = state.replicas.some((one) => one.replicaId === server && isSlow(one));
  const isOwn = beside !== undefined && state.config?.cluster.readPolicy === "any" && !isAvoided;
  if (shop !== undefined) store.setState({ watched: isOwn ? { shop } : { shop, server } });
}

/**
 * Chooses which replica answers in the open storefront. Undefined selects the replica that the client would normally
 * query.
 */
export function selectAnsweringReplica({ store }: AppServices, server: ReplicaId | undefined): void {
  store.setState(({ watched }) => (watched === undefined ? {} : { watched: { shop: watched.shop, server } }));
}

/** Focuses the search field of the storefront, or of the search panel if the storefront does not fit. */
export async function openSearch(services: AppServices): Promise<void> {
  const { store } = services;
  const state = store.getState();
  const shop = state.watched?.shop ?? findStoryClient(state) ?? findStalestClient(state);
  if (!canShowStorefront(state) || selectLessonProgress(state) !== undefined || shop === undefined)
    return state.focusSearch();
  store.setState(({ watched }) => ({ watched: { ...watched, shop, typed: (watched?.typed ?? 0) + 1 } }));
  if (canAutoSearch(state)) await setDefaultQuery(services);
}

/** Sets the query to the product whose write was acknowledged in event `sequence`. */
export function askForWrite({ store }: AppServices, sequence: number): void {
  const { feed, ask } = store.getState();
  const saved = feed.find((event) => event.sequence === sequence)?.fact;
  if (saved?.kind !== "writeAcknowledged" || saved.operation.kind !== "put") return;
  const { id, payload, embedding } = saved.operation;
  ask(createVectorQuery({ id, payload, values: embedding.values }));
}

/** Opens a replica's results. Unless the user has typed a query, a slow replica is asked for a write in its backlog. */
export async function searchOnReplica(services: AppServices, replicaId: ReplicaId): Promise<void> {
  const state = services.store.getState();
  const { config, question, replicas } = state;
  const replica = replicas.find((one) => one.replicaId === replicaId);
  const isTyped = question.text !== "" && question.isUsual !== true && question.itemId === undefined;
  const write = config && replica && findBackloggedWrite(createStoryContext(state, config), replica);
  if (write !== undefined && !isTyped && !isLessonOpen(state)) askForWrite(services, write);
  if (canShowStorefront(state)) openStorefrontForReplica(services, replicaId);
  else state.select({ kind: "replica", replicaId });
  await openSearch(services);
}

/** Closes the storefront. The query is remembered for next time. */
export function closeStorefront({ store }: AppServices): void {
  store.setState({ watched: undefined });
}
