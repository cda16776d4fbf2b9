/** The searches in a lesson's script, and how many of them the map may show. */

import type { Command } from "../../../model/protocol/commands.ts";
import type { SearchQuery } from "../search/searchState.ts";
import type { ViewState } from "../viewStore.ts";
import { getCurrentScene, getStopTime, isPlayingToStop, selectLessonProgress } from "./lessonProgress.ts";

type SearchCommand = Extract<Command, { kind: "search" }>;

export function listScriptedSearches({ scenario }: Pick<ViewState, "scenario">): readonly SearchCommand[] {
  return (scenario?.inputs.commands ?? []).flatMap(({ command }) => (command.kind === "search" ? [command] : []));
}

/** Number of searches in the run up to now; 0 while the newest search would give away an answer. */
export function countVisibleSearches(state: ViewState): number {
  const progress = selectLessonProgress(state);
  if (
    progress === undefined ||
    getCurrentScene(progress)?.picture !== "map" ||
    progress.step === "asking" ||
    isPlayingToStop(progress)
  )
    return 0;
  const planned = progress.plan[progress.sceneIndex];
  const until = getStopTime(progress) ?? planned?.answer?.reveal ?? planned?.at ?? 0;
  const commands = state.scenario?.inputs.commands ?? [];
  return commands.filter(({ at, command }) => command.kind === "search" && at <= until).length;
}

/** Converts a scripted search to the query that a user would have typed. */
export function searchCommandToQuery({ values, text = "" }: SearchCommand): SearchQuery {
  const label = text === "" ? "a client’s search" : text;
  return { text, label, itemId: undefined, vector: values, problem: undefined };
}
