/** Opens the search panel, sets the query and sends searches. */

import { deepEqual } from "../../../base/equality.ts";
import type { ClientId, ReplicaId } from "../../../base/ids.ts";
import { seconds } from "../../../base/units.ts";
import { getLoadedDataset, isDatasetInMemory } from "../../../data/datasets/loadedDatasets.ts";
import { searchTextField } from "../../../model/protocol/commands.ts";
import { isImportedDataset } from "../../../model/protocol/dataset.ts";
import type { UserSearch } from "../../../model/protocol/requests/receipt.ts";
import { findBackloggedWrite, isSlow } from "../../narration/replication/backlogStories.ts";
import { selectStory } from "../../narration/selectStory.ts";
import { createStoryContext } from "../../narration/storyContext.ts";
import { currentLeader, isConnected } from "../../store/clusterSelectors.ts";
import { isLessonOpen } from "../../store/lessons/lessonProgress.ts";
import { searchCommandToQuery } from "../../store/lessons/lessonSearches.ts";
import { predictRead } from "../../store/search/readPrediction.ts";
import { areResultsWithheld, isSearchOpen, selectSearchingClient } from "../../store/search/searchPanel.ts";
import type { SearchPanelState } from "../../store/search/searchPanelState.ts";
import type { SearchQuery } from "../../store/search/searchState.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { tryCommand } from "../dispatchCommand.ts";
import { intention } from "../intentions/intention.ts";
import type { AppServices } from "../services.ts";
import {
  createVectorQuery,
  embedImportedText,
  embedTextQuery,
  getExampleQueries,
  selectDataset,
  toTextQuery,
} from "./searchQueries.ts";

type Services = Pick<AppServices, "store">;

/** Shorter lag is ignored, because every replica is briefly behind after each write. */
const MIN_NOTABLE_LAG = seconds(1);

/** Returns the client attached to the replica that the current story is about. */
function findStoryClient(state: ViewState): ClientId | undefined {
  const { subjectId } = selectStory(state);
  return state.clients.find(({ homeReplica }) => homeReplica === subjectId)?.clientId;
}

/** Returns the client whose replica is missing the most entries. Ties go to a follower's client. */
function findStalestClient({ clients, replicas }: ViewState): ClientId | undefined {
  const leader = currentLeader(replicas)?.replicaId;
  const lagOf = (home: ReplicaId) => {
    const { lag = 0, lagEntries = 0 } = replicas.find(({ replicaId }) => replicaId === home) ?? {};
    return lag < MIN_NOTABLE_LAG ? 0 : lagEntries;
  };
  const [first] = clients.toSorted(
    (a, b) =>
      lagOf(b.homeReplica) - lagOf(a.homeReplica) ||
      Number(a.homeReplica === leader) - Number(b.homeReplica === leader),
  );
  return first?.clientId;
}

/** Embedding can take seconds. The result is dropped if the user has moved on to another query or dataset. */
export async function setTextQuery(
  services: Pick<AppServices, "store" | "embeddingService">,
  text: string,
): Promise<void> {
  const { store } = services;
  const workload = store.getState().config?.workload;
  if (workload === undefined) return;
  const { dataset } = workload;
  store.getState().awaitEmbedding(text);
  const finish = (query: SearchQuery): void => {
    const state = store.getState();
    if (state.search.pendingText !== text) return;
    if (deepEqual(selectDataset(state), dataset)) state.chooseQuery(query);
    else state.awaitEmbedding(undefined);
  };
  if (!isImportedDataset(dataset) || text.trim() === "") await embedTextQuery(workload, text, finish);
  else finish(toTextQuery(text, await embedImportedText(services, dataset, text)));
}

/**
 * Sets an example query if there is none, so that the panel is not empty. An imported data set uses its first
 * vector.
 */
export async function setDefaultQuery(services: Services): Promise<void> {
  const { store } = services;
  const { config, query } = store.getState();
  if (config === undefined || query.vector !== undefined || query.text !== "") return;
  // The map would draw the results, which may answer a lesson's question.
  if (areResultsWithheld(store.getState())) return;
  const { dataset } = config.workload;
  const setExample = (example: SearchQuery): void => store.getState().chooseQuery({ ...example, isExample: true });
  if (isImportedDataset(dataset)) {
    const [first] = isDatasetInMemory(dataset) ? getLoadedDataset(dataset).items : [];
    const draft = first?.drafts[0];
    if (first === undefined || draft === undefined) return;
    setExample(createVectorQuery({ id: first.id, payload: draft.payload, values: draft.embedding }));
    return;
  }
  const examples = getExampleQueries(dataset);
  const text = examples[1] ?? examples[0];
  if (text !== undefined) await embedTextQuery(config.workload, text, setExample);
}

/** Previews the answer that the client would get. */
export async function previewClient(services: Services, clientId: ClientId): Promise<void> {
  services.store.getState().showSearch({ clientId, replicaId: undefined });
  await setDefaultQuery(services);
}

/** Previews the search of the client that reads from the replica, or else that replica's own data. */
export function previewReplica(services: AppServices, replicaId: ReplicaId): void {
  const state = services.store.getState();
  const localClient = state.clients.find(
    ({ clientId, homeReplica }) =>
      homeReplica === replicaId && isConnected(state.disconnectedLinks, clientId, homeReplica),
  );
  const clientId = localClient?.clientId ?? state.clients[0]?.clientId;
  // A client soon takes its searches from a slow replica to another one.
  const isAvoided = state.replicas.some((replica) => replica.replicaId === replicaId && isSlow(replica));
  const { latest } = services.frames;
  const isAnswering = localClient && latest && predictRead(latest, localClient.clientId).replicaId === replicaId;
  const isOwn = isAnswering && state.config?.cluster.readPolicy === "any" && !isAvoided && state.sharded === undefined;
  state.showSearch({ clientId, replicaId: isOwn ? undefined : replicaId });
}

/** A closed panel opens on the client that is most likely to see a failure, unless a lesson has chosen one. */
export async function openSearch(services: Services, page: SearchPanelState["page"] = "results"): Promise<void> {
  const state = services.store.getState();
  if (!isSearchOpen(state) && state.search.lesson === undefined)
    state.chooseSearchSource({ clientId: findStoryClient(state) ?? findStalestClient(state), replicaId: undefined });
  state.showSearch({ page });
  if (page === "results") state.focusSearchField();
  await setDefaultQuery(services);
}

/** Sets the query to the product whose write was acknowledged in event `sequence`. */
export function setQueryToWrite(services: Services, sequence: number): void {
  const { eventFeed } = services.store.getState();
  const ack = eventFeed.find((event) => event.sequence === sequence)?.fact;
  if (ack?.kind !== "writeAcknowledged" || ack.operation.kind !== "put") return;
  const { id, payload, embedding } = ack.operation;
  services.store.getState().chooseQuery(createVectorQuery({ id, payload, values: embedding.values }));
}

/** Opens a replica's results. Unless the user has typed a query, a slow replica is asked for a write in its backlog. */
export async function searchOnReplica(services: AppServices, replicaId: ReplicaId): Promise<void> {
  const state = services.store.getState();
  const { config, query, replicas } = state;
  const replica = replicas.find((candidate) => candidate.replicaId === replicaId);
  const isTyped = query.text !== "" && query.isExample !== true && query.itemId === undefined;
  const write = config && replica && findBackloggedWrite(createStoryContext(state, config), replica);
  if (write !== undefined && !isTyped && !isLessonOpen(state)) setQueryToWrite(services, write);
  previewReplica(services, replicaId);
  await openSearch(services);
}

const sendQuery = intention(async (turn, { vector, text, label }: SearchQuery, client: ClientId | undefined) => {
  const { config, searchK, showShard, searchSent } = turn.store.getState();
  if (vector === undefined || client === undefined || config === undefined) return;
  const k = searchK ?? config.workload.k;
  const outcome = await tryCommand(turn, { kind: "search", client, values: vector, k, ...searchTextField(text) });
  if (outcome === undefined) return;
  if (!outcome.isAccepted) return turn.refuse(outcome.problem.message);
  // One shard has only a part of the answer.
  showShard(undefined);
  searchSent({ clientId: client, at: outcome.at, label });
});

/** Sends the shown query from a simulated client, so that the search is part of the run, takes virtual time and can fail. */
export function sendSearch(services: AppServices): Promise<void> {
  const state = services.store.getState();
  return sendQuery(services, state.query, selectSearchingClient(state));
}

/** Shows a search that was sent earlier, under its own query. */
export async function showSentSearch(services: AppServices, search: UserSearch): Promise<void> {
  const { clientId, startedAt: at, requestId } = search;
  const { searches, query: visible, notify } = services.store.getState();
  const laterCount = searches
    .filter((candidate) => candidate.clientId === clientId && candidate.startedAt === at)
    .indexOf(search);
  const { inputs } = await services.session.inputs();
  const command = inputs.commands
    .flatMap(({ command, at: sentAt }) =>
      sentAt === at && command.kind === "search" && command.client === clientId ? command : [],
    )
    .at(-1 - laterCount);
  if (command === undefined) return notify("The run did not record the query of this search.");
  // The command does not name the item of a search for similar items.
  const isVisible = visible.vector?.every((value, index) => value === command.values[index]);
  const query = isVisible ? visible : searchCommandToQuery(command);
  services.store.getState().chooseQuery(query);
  services.store
    .getState()
    .showSearch({ clientId, replicaId: undefined, sent: { clientId, at, requestId, label: query.label } });
}
