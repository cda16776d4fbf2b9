import { Pencil, Play } from "lucide-react";
import { useState } from "react";
import { scenarioInText } from "../../../data/scenarios/scenarioText.ts";
import { lessonPartOf } from "../../../data/scenarios/scenesFile.ts";
import { attempt } from "../../page/attempt.ts";
import { dropLesson, type StoredLesson, storedLessons } from "../../storage/lessonStorage.ts";
import { plural } from "../../store/format.ts";
import { useCloseDialog, useServices } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";
import { DeleteButton } from "../controls/DeleteButton.tsx";
import { openScenario } from "../share/files.ts";
import { editStored } from "./editing.ts";

/** Title and description of a saved lesson, or the reason why it cannot be read. */
function headingOf({ text }: StoredLesson): { readonly title: string; readonly about: string } {
  const read = scenarioInText(text);
  const part = read.ok ? lessonPartOf(read.value) : undefined;
  if (part === undefined) return { title: "A lesson that cannot be read", about: read.ok ? "" : read.problem };
  const { title, facts, scenes } = part;
  const length = `${plural(facts.minutes, "minute")}, ${plural(scenes.length, "scene")}`;
  return { title: title === "" ? "Without a title" : title, about: `${facts.question} ${length}`.trim() };
}

/** The lessons that a person has written and that are stored in this browser, to start, edit or delete. */
export default function OwnLessons() {
  const services = useServices();
  const close = useCloseDialog();
  const [kept, setKept] = useState(() => storedLessons());
  const open = (work: () => Promise<unknown>) => {
    close();
    void attempt(services, work);
  };
  const remove = (id: string) => {
    dropLesson(id);
    if (services.store.getState().ownLesson?.id === id) services.store.setState({ ownLesson: undefined });
    setKept(storedLessons());
  };
  return (
    <section className="rows" aria-labelledby="own-lessons">
      <h3 className="large" id="own-lessons">
        Your own
      </h3>
      {kept.length === 0 ? (
        <p className="note">Stop any run where it gets interesting, and choose “Add a scene here” in the menu.</p>
      ) : null}
      <ul className="rows">
        {kept.map((lesson) => {
          const { title, about } = headingOf(lesson);
          return (
            <li key={lesson.id} className="row frame wrap pad-y-2 pad-x-3">
              <div className="spreads narrow">
                <h4 className="bold balanced">{title}</h4>
                <p className="note">{about}</p>
              </div>
              <Button
                aria-label={`Start: ${title}`}
                onClick={() => open(() => openScenario(services, lesson.text, lesson.id))}
              >
                <Play size={16} aria-hidden="true" />
                Start
              </Button>
              <Button aria-label={`Edit: ${title}`} onClick={() => open(() => editStored(services, lesson))}>
                <Pencil size={16} aria-hidden="true" />
                Edit
              </Button>
              <DeleteButton what={title} onDelete={() => remove(lesson.id)} />
            </li>
          );
        })}
      </ul>
    </section>
  );
}
