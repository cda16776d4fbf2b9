/** Opens the first chapter, the next chapter, or another run for the question of a chapter. */
import { chapterNames } from "../../../data/course/course.ts";
import { nextScene, playOf } from "../../store/course.ts";
import type { Lesson } from "../../store/interfaceState.ts";
import type { AppServices } from "../appContext.ts";
import { chapterLesson, nameAfter } from "./chapters.ts";
import { startChapter } from "./playing.ts";

/** The name of the next chapter, after the open lesson; undefined after the last. A free run has the name of its lesson. */
export function nextName({ lesson }: { readonly lesson: Lesson | undefined }): string | undefined {
  return nameAfter(lesson?.name);
}

/** Opens the chapter `name`; without a name, the list of lessons. */
function openNamed(services: AppServices, name: string | undefined): void {
  const { openDialog, notify } = services.store.getState();
  const chapter = name === undefined ? undefined : chapterLesson(name);
  if (chapter === undefined) openDialog({ kind: "lessons" });
  else if ("problem" in chapter) notify(chapter.problem);
  else void startChapter(services, chapter);
}

/** Opens the first chapter of the course. */
export function startFirst(services: AppServices): void {
  openNamed(services, chapterNames[0]);
}

/** Opens the next chapter; after the last one, the list of lessons. */
export function goOnwards(services: AppServices): void {
  openNamed(services, nextName(services.store.getState()));
}

/** Asks the present question about another run. After the answer, the chapter continues with its next scene. */
export async function askAnother(services: AppServices): Promise<void> {
  const state = services.store.getState();
  const [{ lesson }, play] = [state, playOf(state)];
  const name = play?.chapter.facts.another;
  if (lesson === undefined || play === undefined || name === undefined) return;
  const other = chapterLesson(name);
  if ("problem" in other) return state.notify(other.problem);
  await startChapter(services, { ...other, within: { lesson, left: nextScene(play) } });
}
