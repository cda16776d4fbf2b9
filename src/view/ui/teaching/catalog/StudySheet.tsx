/** A printable summary of all lessons. It never appears on screen, because it gives away their answers. */
import type { LoadedLesson } from "../../../store/lessons/lessonState.ts";
import "./studySheet.css";
import { useMemo } from "react";
import { createPortal } from "react-dom";
import { type CatalogPart, catalogParts } from "../../../../data/lessons/catalog.ts";
import { useRootAttribute } from "../../shared/hooks/useRootAttribute.ts";
import { loadBuiltInLessons } from "../lessons/builtInLessons.ts";

/** Formulas by lesson name. The sheet's introduction defines N, W and R. */
const FORMULAS: Readonly<Record<string, string>> = {
  "one-write": "W > N / 2",
  "one-more-replica": "N ≥ 2f + 1",
  "forty-orders": "A write survives W − 1 lost disks.",
  "write-meets-read": "W + R > N",
  "seventh-machine": "With M machines, that is 1 / M.",
  "hash-ring": "On average, 1 / M moves. With modulo, (M − 1) / M.",
};

function PartSummary({ part, lessons }: { readonly part: CatalogPart; readonly lessons: readonly LoadedLesson[] }) {
  return (
    <section>
      <h2>
        Part {part.number}: {part.title}
      </h2>
      {part.entries
        .filter(({ kind }) => kind === "lesson")
        .map(({ name, number, title }) => (
          <p key={name}>
            {number} <b className="study-title">{title.endsWith("?") ? title : `${title}.`}</b>{" "}
            {lessons.find((scenario) => scenario.name === name)?.lesson.metadata.takeHome}{" "}
            <b className="nowrap">{FORMULAS[name]}</b>
          </p>
        ))}
    </section>
  );
}

/** While this is mounted, printing the page prints each lesson's title, takeaway and formula. */
export function StudySheet() {
  const lessons = useMemo(loadBuiltInLessons, []);
  useRootAttribute("printsSheet", "");
  return createPortal(
    <article className="study-sheet">
      <h1>Replication: revision sheet</h1>
      <p>From the Replicascope lessons. N is the number of replicas, W the write quorum and R the read quorum.</p>
      <div className="study-parts">
        {catalogParts.map((part) => (
          <PartSummary key={part.number} part={part} lessons={lessons} />
        ))}
      </div>
    </article>,
    document.body,
  );
}
