import { Pencil, Play } from "lucide-react";
import { useState } from "react";
import { plural } from "../../../../base/formatText.ts";
import { decodeLesson } from "../../../../data/scenarios/lessons/lessonFile.ts";
import { parseScenarioText } from "../../../../data/scenarios/parsing/scenarioText.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { deleteStoredLesson, loadStoredLessons, type StoredLesson } from "../../../storage/lessonStorage.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { DeleteButton } from "../../shared/controls/DeleteButton.tsx";
import { useCloseDialog, useServices } from "../../shared/hooks/appContext.ts";
import { matchesQuery } from "../glossary/rankMatches.ts";
import { editSavedLesson } from "../lessonEditor/lessonDraft.ts";
import { openScenario } from "../lessons/openScenario.ts";

/** Title and description of a saved lesson, or the reason why it cannot be read. */
function describeSavedLesson({ text }: StoredLesson): { readonly title: string; readonly description: string } {
  const parsed = parseScenarioText(text);
  const part = parsed.ok ? decodeLesson(parsed.value) : undefined;
  if (part === undefined) return { title: "Unreadable lesson", description: parsed.ok ? "" : parsed.problem };
  const { title, metadata, scenes } = part;
  const length = `${plural(metadata.minutes, "minute")}, ${plural(scenes.length, "scene")}`;
  return { title: title === "" ? "Untitled" : title, description: `${metadata.question} ${length}`.trim() };
}

/** Lists the user's lessons saved in this browser, with buttons to start, edit or delete them. */
export function UserLessonList({ query }: { readonly query: string }) {
  const services = useServices();
  const close = useCloseDialog();
  const [lessons, setKept] = useState(() => loadStoredLessons());
  const closeAndRun = (work: () => Promise<unknown>) => {
    close();
    void notifyOnError(services, work);
  };
  const remove = (id: string) => {
    deleteStoredLesson(id);
    if (services.store.getState().lessonDraft?.id === id) services.store.getState().closeDraft();
    setKept(loadStoredLessons());
  };
  const matches = lessons
    .map((lesson) => ({ lesson, ...describeSavedLesson(lesson) }))
    .filter(({ title, description }) => matchesQuery({ title, description, synonyms: [] }, query));
  if (query !== "" && matches.length === 0) return null;
  return (
    <section className="stack" aria-labelledby="own-lessons">
      <h3 className="catalog-heading bold" id="own-lessons">
        My lessons
      </h3>
      {lessons.length === 0 ? (
        <p className="note pad-x-1">
          To write a lesson, pause any run and choose Run, then “Add a scene” from the menu.
        </p>
      ) : null}
      <ul className="stack">
        {matches.map(({ lesson, title, description }) => (
          <li key={lesson.id} className="row frame wrap pad-y-2 pad-x-3">
            <div className="grow-wide min-w-0">
              <h4 className="bold balanced">{title}</h4>
              <p className="note">{description}</p>
            </div>
            <Button
              aria-label={`Start: ${title}`}
              onClick={() => closeAndRun(() => openScenario(services, lesson.text, lesson.id))}
            >
              <Play size={16} aria-hidden="true" />
              Start
            </Button>
            <Button aria-label={`Edit: ${title}`} onClick={() => closeAndRun(() => editSavedLesson(services, lesson))}>
              <Pencil size={16} aria-hidden="true" />
              Edit
            </Button>
            <DeleteButton itemName={title} onDelete={() => remove(lesson.id)} />
          </li>
        ))}
      </ul>
    </section>
  );
}
