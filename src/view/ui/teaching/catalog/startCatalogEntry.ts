import type { CatalogEntry } from "../../../../data/lessons/catalog.ts";
import { loadBuiltInScenario } from "../../../../data/scenarios/loadBuiltIn.ts";
import { builtInToLoadedScenario } from "../../../controllers/lessons/builtInScenario.ts";
import { startLesson } from "../../../controllers/runLifecycle.ts";
import type { LoadedScenario } from "../../../store/lessons/lessonState.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";
import { followLecture } from "../lessons/followedLecture.ts";
import { openLessonByName } from "../lessons/lessonNavigation.ts";
import { loadBuiltInPuzzle } from "../puzzle/puzzleLoading.ts";

function loadScenario(name: string): LoadedScenario | undefined {
  const scenario = loadBuiltInScenario(name);
  return scenario.ok ? builtInToLoadedScenario(scenario.value) : undefined;
}

/** Opens an entry in a run of its own and, if `isPresenting` is true, presents it to a class. */
export function startCatalogEntry(
  services: AppServices,
  { kind, name, title }: CatalogEntry,
  isPresenting = false,
): void {
  const presentIfAsked = () => isPresenting && services.store.getState().startPresenting();
  if (kind === "lesson") {
    followLecture(services, undefined);
    void openLessonByName(services, name);
    presentIfAsked();
    return;
  }
  const scenario = kind === "puzzle" ? loadBuiltInPuzzle(name) : loadScenario(name);
  if (scenario === undefined) services.store.getState().notify(`“${title}” could not be loaded. Reload the page.`);
  // A puzzle has its own projector mode, and opening one ends a presentation that has already begun.
  else void startLesson(services, scenario).then(presentIfAsked);
}
