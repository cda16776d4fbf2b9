/** The printed page of what to learn. The screen never shows it, because it has the answers of the lessons. */
import "./studySheet.css";
import { useMemo } from "react";
import { createPortal } from "react-dom";
import { fifthPart, fourthPart, secondPart, thirdPart } from "../../../data/course/course.ts";
import { textbookFormulas, textbookTerms } from "../../../data/course/textbookTerms.ts";
import { allChapters, type ChapterLesson } from "../course/chapters.ts";
import { useRootMark } from "../rootMark.ts";

function Part({ title, lessons }: { readonly title: string; readonly lessons: readonly ChapterLesson[] }) {
  return (
    <tbody>
      <tr>
        <th colSpan={4} scope="rowgroup">
          {title}
        </th>
      </tr>
      {lessons.map(({ name, chapter: { facts } }) => (
        <tr key={name}>
          <td>{facts.chapter}</td>
          <th scope="row">{textbookTerms[name]}</th>
          <td colSpan={textbookFormulas[name] === undefined ? 2 : 1}>{facts.takeHome}</td>
          {textbookFormulas[name] === undefined ? null : <td className="study-formula">{textbookFormulas[name]}</td>}
        </tr>
      ))}
    </tbody>
  );
}

/** The page that a browser prints while this component is shown: each lesson's term, take-home and formula. */
export function StudySheet() {
  const chapters = useMemo(allChapters, []);
  const among = (names: readonly string[]) => chapters.filter(({ name }) => names.includes(name));
  const later = among([...secondPart, ...thirdPart, ...fourthPart, ...fifthPart]);
  useRootMark("printsSheet", "");
  return createPortal(
    <article className="study-sheet">
      <h1>Replication: what to learn</h1>
      <p>From the lessons of Replicascope. N servers keep a copy. A save waits for W of them, and a search asks R.</p>
      <table>
        <Part title="With a leader" lessons={chapters.filter((lesson) => !later.includes(lesson))} />
        <Part title="Without a leader, and across continents" lessons={among(secondPart)} />
        <Part title="Many shards on several machines" lessons={among(thirdPart)} />
        <Part title="Servers come and go" lessons={among(fourthPart)} />
        <Part title="Your turn" lessons={among(fifthPart)} />
      </table>
    </article>,
    document.body,
  );
}
