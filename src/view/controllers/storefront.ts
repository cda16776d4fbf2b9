/** Opens the search panel, and chooses the client, the replica and the query that it starts with. */

import type { ClientId, ReplicaId } from "../../base/ids.ts";
import { seconds } from "../../base/units.ts";
import { getLoadedDataset, isDatasetInMemory } from "../../data/loadedDatasets.ts";
import { isImportedDataset } from "../../model/protocol/dataset.ts";
import { findBackloggedWrite, isSlow } from "../narration/replication/backlogStories.ts";
import { selectStory } from "../narration/selectStory.ts";
import { createStoryContext } from "../narration/storyContext.ts";
import { currentLeader, isConnected } from "../store/clusterSelectors.ts";
import { isLessonOpen } from "../store/lessons/lessonProgress.ts";
import { predictRead } from "../store/search/readPrediction.ts";
import { areResultsWithheld, isSearchOpen, withSearchSource } from "../store/search/searchPanel.ts";
import type { StorefrontState } from "../store/uiState.ts";
import type { ViewState } from "../store/viewStore.ts";
import { createVectorQuery, embedTextQuery, getExampleQueries } from "./searchQueries.ts";
import type { AppServices } from "./services.ts";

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
 * Sets an example query if there is none, so that the panel is not empty. An imported data set uses its first
 * vector.
 */
export async function setDefaultQuery({ store }: AppServices): Promise<void> {
  const { config, question, ask } = store.getState();
  if (config === undefined || question.vector !== undefined || question.text !== "") return;
  // The map would draw the results, which may answer a lesson's question.
  if (areResultsWithheld(store.getState())) return;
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

function showResults({ store }: AppServices, source: StorefrontState): void {
  store.setState((state) => ({
    panel: "search",
    sheetOpen: true,
    showsRanks: false,
    ...withSearchSource(state, source),
  }));
}

/** Previews the search of the client `shop`. */
export async function openStorefront(services: AppServices, shop: ClientId): Promise<void> {
  showResults(services, { shop });
  await setDefaultQuery(services);
}

/** Previews the search of the client that reads from the replica `server`, or else that replica's own data. */
export function openStorefrontForReplica(services: AppServices, server: ReplicaId): void {
  const state = services.store.getState();
  const beside = state.clients.find(({ clientId, home }) => home === server && isConnected(state.cuts, clientId, home));
  const shop = beside?.clientId ?? state.clients[0]?.clientId;
  // A client soon takes its searches from a slow replica to another one.
  const isAvoided = state.replicas.some((one) => one.replicaId === server && isSlow(one));
  const { latest } = services.frames;
  const isAnswering = beside && latest && predictRead(latest, beside.clientId).replicaId === server;
  const isOwn = isAnswering && state.config?.cluster.readPolicy === "any" && !isAvoided && state.sharded === undefined;
  showResults(services, isOwn ? { shop } : { shop, server });
}

/** Previews the replica's own data. Undefined previews the answer that the client would get. */
export function selectAnsweringReplica({ store }: AppServices, server: ReplicaId | undefined): void {
  store.setState(({ watched }) => ({ watched: { ...watched, server, sent: undefined } }));
}

/** A closed panel opens on the client that is most likely to see a failure, unless a lesson has chosen one. */
function showSearchPanel(services: AppServices): void {
  const state = services.store.getState();
  if (isSearchOpen(state)) state.setPanel("search");
  else if (state.watched?.lesson !== undefined) showResults(services, state.watched);
  else showResults(services, { shop: findStoryClient(state) ?? findStalestClient(state) });
}

export async function openSearch(services: AppServices): Promise<void> {
  showSearchPanel(services);
  services.store.getState().focusSearch();
  await setDefaultQuery(services);
}

/** Opens the table of every replica's ranks. */
export async function openRanks(services: AppServices): Promise<void> {
  showSearchPanel(services);
  services.store.setState({ showsRanks: true });
  await setDefaultQuery(services);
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
  openStorefrontForReplica(services, replicaId);
  await openSearch(services);
}
