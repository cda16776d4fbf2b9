/** The tables of the teaching guide. */
import { capitalize } from "../../src/base/formatText.ts";
import { formatMarkdownTable as formatTable } from "../../src/data/formats/markdown.ts";
import { catalogParts } from "../../src/data/lessons/catalog.ts";
import { suggestedLectures } from "../../src/data/lessons/suggestedLectures.ts";
import { loadCatalogRows } from "../../src/view/ui/teaching/catalog/catalogRows.ts";
import { scheduleLecture } from "../../src/view/ui/teaching/lessons/lectureSchedule.ts";

export function renderLectures(): string {
  return formatTable(
    ["Lecture", "Lessons", "Minutes", "Students should know about", "Name"],
    suggestedLectures.map((lecture) => {
      const schedule = scheduleLecture(lecture);
      const numbers = schedule.map(({ number }) => number).join(", ");
      return [
        lecture.title,
        numbers,
        `${schedule.at(-1)?.endMinute}`,
        capitalize(lecture.prerequisites ?? ""),
        `\`${lecture.name}\``,
      ];
    }),
  );
}

export function renderCatalog(): string {
  const rows = loadCatalogRows();
  return catalogParts
    .map((part) => {
      const table = formatTable(
        ["Entry", "Topic", "Length", "Name"],
        rows
          .filter((row) => row.part === part)
          .map(({ kind, number, title, length = "", name }) => [
            kind === "cornerCase" ? "Corner case" : `${capitalize(kind)} ${number}`,
            title,
            length,
            `\`${name}\``,
          ]),
      );
      return `### Part ${part.number}: ${part.title}\n\n${table}`;
    })
    .join("\n\n");
}
