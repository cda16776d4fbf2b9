/** The window of a shop, which shows a customer's answers. While all panels are shown, the search panel replaces it. */

import type { ClientId, ReplicaId } from "../../base/ids.ts";
import { seconds } from "../../base/units.ts";
import { isInMemory, loadedContent } from "../../data/loaded.ts";
import { isLoaded } from "../../model/protocol/dataset.ts";
import { currentLeader } from "../store/clusterShape.ts";
import { isTaught, playOf } from "../store/course.ts";
import type { MapPlace } from "../store/interfaceState.ts";
import { isPuzzled } from "../store/puzzle.ts";
import { showsShards } from "../store/shownShard.ts";
import type { ViewState } from "../store/viewStore.ts";
import { storyOf } from "../words/story.ts";
import { askInWords, questionLike, suggestionsFor } from "./questions.ts";
import type { AppServices } from "./services.ts";

/** True if the page has room for a shop's window. Beside the picture of all shards, a lesson takes that room. */
export function hasWindows(state: ViewState): boolean {
  const hasRoom = state.store === undefined || (showsShards(state) && !isTaught(state) && !isPuzzled(state));
  return !state.showsAll && state.picture === "stage" && state.clients.length > 0 && hasRoom;
}

export function isShopWindowOpen(state: ViewState): boolean {
  const shop = state.watched?.shop;
  return hasWindows(state) && state.clients.some(({ clientId }) => clientId === shop);
}

/** True if a shop's window may search by itself as it opens: not if that would begin a branch, or end a pause. */
export function asksByItself({ store, playing, virtualNow, travelled }: ViewState): boolean {
  return store === undefined || (playing && virtualNow >= travelled.end);
}

/** Shortest lag in microseconds that counts as being behind, because every replica often is so for a short time. */
const LONG = seconds(1);

/** The shop beside the replica that the page's text is about now; undefined if there is none. */
function shopInStory(state: ViewState): ClientId | undefined {
  const { about } = storyOf(state);
  return state.clients.find(({ home }) => home === about)?.clientId;
}

/** The shop beside the replica that lacks most entries. Among equal ones, it is not the leader's. */
function shopBehind({ clients, replicas }: ViewState): ClientId | undefined {
  const leader = currentLeader(replicas)?.replicaId;
  const behind = (home: ReplicaId) => {
    const { lag = 0, lagEntries = 0 } = replicas.find(({ replicaId }) => replicaId === home) ?? {};
    return lag < LONG ? 0 : lagEntries;
  };
  const [first] = clients.toSorted(
    (one, other) =>
      behind(other.home) - behind(one.home) || Number(one.home === leader) - Number(other.home === leader),
  );
  return first?.clientId;
}

/** Asks an example question if there is no other, so that no window is empty. Loaded data offers its first vector. */
export async function askUsual({ store }: AppServices): Promise<void> {
  const { config, question, ask } = store.getState();
  if (config === undefined || question.vector !== undefined || question.text !== "") return;
  const { dataset } = config.workload;
  if (isLoaded(dataset)) {
    const [first] = isInMemory(dataset) ? loadedContent(dataset).items : [];
    const draft = first?.drafts[0];
    if (first === undefined || draft === undefined) return;
    ask({ ...questionLike({ id: first.id, payload: draft.payload, values: draft.embedding }), isUsual: true });
    return;
  }
  const suggested = suggestionsFor(dataset);
  const words = suggested[1] ?? suggested[0];
  if (words !== undefined) await askInWords(config.workload, words, (usual) => ask({ ...usual, isUsual: true }));
}

/** Opens the window of `shop`. `pill` is the place of the shop's button, which the person pressed. */
export async function openShopWindow(services: AppServices, shop: ClientId, pill: MapPlace): Promise<void> {
  services.store.setState({ watched: { shop, pill } });
  await askUsual(services);
}

/** Opens a shop's window with the answer of the replica `server`, or the search panel if no window has room. */
export function openServerWindow({ store }: AppServices, server: ReplicaId): void {
  const state = store.getState();
  if (!hasWindows(state)) {
    state.setPanel("search");
    return;
  }
  const beside = state.clients.find(({ home }) => home === server);
  const shop = beside?.clientId ?? state.clients[0]?.clientId;
  const isOwn = beside !== undefined && state.config?.cluster.readPolicy === "any";
  if (shop !== undefined) store.setState({ watched: isOwn ? { shop } : { shop, server } });
}

/** Shows the answer of `server` in the open window of a shop. Undefined: that of the replica which the shop asks. */
export function askOther({ store }: AppServices, server: ReplicaId | undefined): void {
  store.setState(({ watched }) => (watched === undefined ? {} : { watched: { shop: watched.shop, server } }));
}

/** Opens a shop's window with the focus in its search field, or the search panel if there is no room for a window. */
export async function searchNow(services: AppServices): Promise<void> {
  const { store } = services;
  const state = store.getState();
  const shop = state.watched?.shop ?? shopInStory(state) ?? shopBehind(state);
  if (!hasWindows(state) || playOf(state) !== undefined || shop === undefined) return state.focusSearch();
  store.setState(({ watched }) => ({ watched: { ...watched, shop, typed: (watched?.typed ?? 0) + 1 } }));
  if (asksByItself(state)) await askUsual(services);
}

/** Closes the window of a shop. The question is kept for the next time that a window opens. */
export function closeWindow({ store }: AppServices): void {
  store.setState({ watched: undefined });
}
