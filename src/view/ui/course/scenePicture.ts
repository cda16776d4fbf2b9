/**
 * Shows the map for the scenes of a lesson that need it. The map shows the last search of the run, but only after the
 * question of the scene has been answered.
 */
import { useEffect, useLayoutEffect } from "react";
import type { Command } from "../../../model/protocol/commands.ts";
import { goalOf, isOnItsWay, isOnMap, playOf, sceneOf, spanOfMessages } from "../../store/course.ts";
import { NO_QUESTION, type TypedQuestion } from "../../store/interfaceState.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { useServices, useView } from "../appContext.ts";
import { useAwaitedPicture } from "../awaitedPicture.ts";
import { isFramed } from "../framed.ts";

/** Number of searches in the run up to now; 0 while the newest search would give away an answer. */
function searchesShown(state: ViewState): number {
  const play = playOf(state);
  if (play === undefined || sceneOf(play)?.picture !== "map" || play.step === "asking" || isOnItsWay(play)) return 0;
  const planned = play.plan[play.at];
  const until = goalOf(play) ?? planned?.answer?.reveal ?? planned?.at ?? 0;
  const commands = state.lesson?.inputs.commands ?? [];
  return commands.filter(({ at, command }) => command.kind === "search" && at <= until).length;
}

/** A search of a lesson in the customer's words. */
export function typedSearch({ values, text = "" }: Extract<Command, { kind: "search" }>): TypedQuestion {
  const label = text === "" ? "what a customer searched for" : text;
  return { text, label, itemId: undefined, vector: values, problem: undefined };
}

/** The search number `count` of a lesson, counted from 1, as a question for the map. */
function questionAt(state: ViewState, count: number): TypedQuestion {
  const searches = (state.lesson?.inputs.commands ?? []).flatMap(({ command }) =>
    command.kind === "search" ? [command] : [],
  );
  const last = searches[count - 1];
  return last === undefined ? NO_QUESTION : typedSearch(last);
}

/** A name for the map or the diagram of a single cluster that the present step has in the place of the stage. */
function ownPicture(state: ViewState): string | undefined {
  if (state.store !== undefined) return undefined;
  if (isOnMap(state)) return "map";
  // A frame on another site has no diagram.
  return isFramed() ? undefined : JSON.stringify(spanOfMessages({ ...state, preview: undefined }));
}

/** Shows the map or the stage, as the present scene requires. */
function useScenePicture(): void {
  const { store } = useServices();
  const isMap = useView(isOnMap);
  const isPlayed = useView((state) => playOf(state) !== undefined);
  const count = useView(searchesShown);
  useEffect(() => {
    // The next chapter may need the stage again. After the last chapter, `usePlainPage` restores the page.
    if (isMap) store.getState().showPicture("map");
    else if (isPlayed) store.getState().showPicture("stage");
  }, [store, isMap, isPlayed]);
  useEffect(() => {
    if (isMap && isPlayed) store.getState().ask(questionAt(store.getState(), count));
  }, [store, isMap, isPlayed, count]);
  useAwaitedPicture(useView(ownPicture));
}

/** Closes all panels and pictures except the stage while the component is shown, and then restores them. A frame has none. */
export function usePlainPage(): void {
  const { store } = useServices();
  useLayoutEffect(() => {
    if (isFramed()) return undefined;
    const { showsAll, sheetOpen, footOpen, picture } = store.getState();
    store.setState({ showsAll: false, sheetOpen: false, footOpen: false, picture: "stage", watched: undefined });
    return () => store.setState({ showsAll, sheetOpen, footOpen, picture });
  }, [store]);
  useScenePicture();
}
