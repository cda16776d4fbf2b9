/**
 * Illustrates the answer to a question about a search: the window of the client's shop opens and shows the products
 * that the client got. After a second, marks show which of them are wrong.
 */
import { useEffect } from "react";
import type { ClientId } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import { type CoursePlay, isOnMap, playOf } from "../../store/course.ts";
import { spanOfPreview } from "../../store/dragging.ts";
import { NO_QUESTION, type TypedQuestion, type WatchedShop } from "../../store/interfaceState.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { useServices, useView } from "../appContext.ts";
import { useAwaitedPicture } from "../awaitedPicture.ts";
import { isFramed } from "../framed.ts";
import { useMedia } from "../useMedia.ts";
import { CRAMPED, LARGE } from "../windows.ts";
import { typedSearch } from "./scenePicture.ts";

/** Real milliseconds for which the products are shown without marks. */
const UNMARKED = 1_000;

/** The searches in the lesson's run that `client` sends. */
function searchesOf({ lesson }: Pick<ViewState, "lesson">, client: ClientId) {
  return (lesson?.inputs.commands ?? []).flatMap(({ at, command }) =>
    command.kind === "search" && command.client === client ? [{ at, command }] : [],
  );
}

/** A search of a shop, as its window shows it. */
export interface ShownSearch {
  readonly shop: ClientId;
  readonly question: TypedQuestion;
  /** Number of products for which the search asks. */
  readonly k: number;
  readonly sought: WatchedShop["sought"];
}

/** The measure of a search that the present step is about, and the part of the run in which that search takes place. */
function toldIn({ chapter: { scenes }, plan, at, step }: CoursePlay) {
  const [own, before] = [plan[at], plan[at - 1]];
  if (step === "answered") return { measure: scenes[at]?.ask?.measure, from: own?.at, to: own?.answer?.reveal };
  if (step !== "said") return undefined;
  const provided = scenes[at]?.provided?.find(({ measure }) => "client" in measure)?.measure;
  const asked = scenes.findLast((scene, place) => place < at && scene.ask !== undefined)?.ask?.measure;
  // The search of a changed run is given with the change, one microsecond before its first scene.
  const since = before?.answer?.reveal ?? (before?.at && before.at - 1);
  return { measure: provided ?? asked, from: typeof provided?.from === "number" ? provided.from : since, to: own?.at };
}

/** The note on a product that a shop saved and does not find, if nobody has changed it since. */
export const UNCHANGED_NOTE = "not found";

/** The product `id` as `shop` last saved it before `until`, with a note on what another shop has made of it since. */
function soughtBy({ lesson }: Pick<ViewState, "lesson">, shop: ClientId, id: string, until: Micros) {
  const writes = (lesson?.inputs.commands ?? []).flatMap(({ at, command }) =>
    command.kind === "write" && command.draft.id === id && at <= until ? [command] : [],
  );
  const [own, last] = [writes.findLast(({ client }) => client === shop)?.draft, writes.at(-1)?.draft];
  if (own?.kind !== "put" || last?.kind !== "put") return undefined;
  const { payload } = own;
  return { id, payload, note: last.payload.name === payload.name ? UNCHANGED_NOTE : `now “${last.payload.name}”` };
}

/** The search that the present step is about; undefined if it is about something else, or its question is open. */
export function searchIn(state: Pick<ViewState, "lesson">, play: CoursePlay): ShownSearch | undefined {
  const { measure, from, to } = toldIn(play) ?? {};
  if (measure === undefined || from === undefined || to === undefined || !("client" in measure)) return undefined;
  const shop = measure.client;
  const found = searchesOf(state, shop).find(({ at }) => at >= from && at <= to)?.command;
  const sought = measure.of === "place" ? soughtBy(state, shop, measure.id, to) : undefined;
  return found && { shop, question: typedSearch(found), k: found.k, sought };
}

/** Shows the marks in the window of a shop, a moment after its products. */
function useMarks(place: string | undefined): void {
  const { store } = useServices();
  const isAwaited = useView(({ awaitsPicture }) => awaitsPicture);
  useEffect(() => {
    if (place === undefined || isAwaited) return undefined;
    const timer = setTimeout(
      () => store.setState(({ watched }) => (watched === undefined ? {} : { watched: { ...watched, isBare: false } })),
      UNMARKED,
    );
    return () => clearTimeout(timer);
  }, [store, place, isAwaited]);
}

/** Opens the window of the shop with the answer, until the next step. Returns true while it is open. */
export function useReveal(): boolean {
  const { store } = useServices();
  const [isLarge, isCramped] = [useMedia(LARGE), useMedia(CRAMPED)];
  // A presentation has no column of words beside the shop.
  const hasRoom = useView(({ presents }) => isLarge && (presents || !isCramped)) && !isFramed();
  const place = useView((state) => {
    const play = playOf(state);
    // The map shows the products itself, and the messages of a dragged number need the room.
    if (isOnMap(state) || spanOfPreview(state) !== undefined) return undefined;
    if (!hasRoom || play === undefined || searchIn(state, play) === undefined) return undefined;
    return `${state.runId} ${play.at}`;
  });
  useEffect(() => {
    const { searchK, ask } = store.getState();
    const play = playOf(store.getState());
    const found = play && searchIn(store.getState(), play);
    if (place === undefined || found === undefined) return undefined;
    store.setState({ watched: { shop: found.shop, sought: found.sought, isBare: true }, searchK: found.k });
    ask(found.question);
    return () => {
      store.setState({ watched: undefined, searchK });
      ask(NO_QUESTION);
    };
  }, [store, place]);
  useAwaitedPicture(place);
  useMarks(place);
  return place !== undefined;
}
