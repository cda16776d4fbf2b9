/**
 * Illustrates the answer to a question about a search: the window of the client's shop opens and shows the products
 * that the client got. After a second, marks show which of them are wrong.
 */
import { useEffect } from "react";
import type { ClientId } from "../../../base/ids.ts";
import { type CoursePlay, playOf } from "../../store/course.ts";
import { NO_QUESTION, type TypedQuestion } from "../../store/interfaceState.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { useServices, useView } from "../appContext.ts";
import { isFramed } from "../framed.ts";
import { useMedia } from "../useMedia.ts";
import { CRAMPED, LARGE } from "../windows.ts";
import { isOnMap, typedSearch } from "./scenePicture.ts";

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
}

/** The question that the present step is about, and the part of the run in which its search takes place. */
function toldIn({ chapter, plan, at, step }: CoursePlay) {
  const [own, before] = [plan[at], plan[at - 1]];
  if (step === "answered") return { ask: chapter.scenes[at]?.ask, from: own?.at, to: own?.answer?.reveal };
  if (step !== "said") return undefined;
  const ask = chapter.scenes.findLast((scene, place) => place < at && scene.ask !== undefined)?.ask;
  return { ask, from: before?.answer?.reveal ?? before?.at, to: own?.at };
}

/** The search that the present step is about; undefined if it is about something else, or its question is open. */
export function searchIn(state: Pick<ViewState, "lesson">, play: CoursePlay): ShownSearch | undefined {
  const { ask, from, to } = toldIn(play) ?? {};
  if (ask === undefined || from === undefined || to === undefined || !("client" in ask.measure)) return undefined;
  const { measure } = ask;
  const shop = measure.client;
  const found = searchesOf(state, shop).find(({ at }) => at >= from && at <= to)?.command;
  return found && { shop, question: typedSearch(found), k: found.k };
}

/** Opens the window of the shop with the answer, until the next step. Returns true while it is open. */
export function useReveal(): boolean {
  const { store } = useServices();
  const [isLarge, isCramped] = [useMedia(LARGE), useMedia(CRAMPED)];
  // A presentation has no column of words beside the shop.
  const hasRoom = useView(({ presents }) => isLarge && (presents || !isCramped)) && !isFramed();
  const place = useView((state) => {
    const play = playOf(state);
    // The map shows the products itself.
    if (play === undefined || isOnMap(state) || searchIn(state, play) === undefined) return undefined;
    return `${state.runId} ${play.at}`;
  });
  const isShown = hasRoom && place !== undefined;
  useEffect(() => {
    const play = playOf(store.getState());
    const found = play && searchIn(store.getState(), play);
    if (!isShown || place === undefined || found === undefined) return undefined;
    store.setState({ watched: { shop: found.shop, isBare: true } });
    store.getState().ask(found.question);
    const timer = setTimeout(
      () => store.setState(({ watched }) => (watched === undefined ? {} : { watched: { ...watched, isBare: false } })),
      UNMARKED,
    );
    return () => {
      clearTimeout(timer);
      store.setState({ watched: undefined });
      store.getState().ask(NO_QUESTION);
    };
  }, [store, isShown, place]);
  return isShown;
}
