/** Plans a suggested lecture from the lengths of its lessons. */
import { type CatalogEntry, catalogEntries } from "../../../../data/lessons/catalog.ts";
import type { SuggestedLecture } from "../../../../data/lessons/suggestedLectures.ts";
import { getBuiltInLessonFacts } from "./builtInLessons.ts";

export interface ScheduledLesson extends Pick<CatalogEntry, "name" | "number" | "title"> {
  readonly startMinute: number;
  readonly endMinute: number;
}

export function scheduleLecture({ lessons }: SuggestedLecture): readonly ScheduledLesson[] {
  let endMinute = 0;
  return catalogEntries
    .filter(({ name }) => lessons.includes(name))
    .map(({ name, number, title }) => {
      const startMinute = endMinute;
      endMinute += getBuiltInLessonFacts(name).minutes;
      return { name, number, title, startMinute, endMinute };
    });
}
