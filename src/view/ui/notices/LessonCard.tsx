/** The title of the scenario that is being played, and its description on request. */
import { ChevronDown, ChevronUp, X } from "lucide-react";
import { useState } from "react";
import { leaveLessons } from "../../page/runChanges.ts";
import { useServices, useView } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";
import { IconButton } from "../controls/IconButton.tsx";

/** The card with the title of the scenario that is played; empty without one, or after the person has hidden it. */
export function LessonCard() {
  const services = useServices();
  const lesson = useView((state) => (state.hidesLesson ? undefined : state.lesson));
  const [isOpen, setOpen] = useState(false);
  if (lesson === undefined) return null;
  const hide = () => services.store.setState({ hidesLesson: true });
  return (
    <aside className="card lesson rows gap-0 one-column box pad-y-1 pad-x-2" aria-label="Lesson">
      <div className="row apart">
        <button
          type="button"
          className="row strong grow narrow target"
          aria-expanded={isOpen}
          aria-controls="lesson-about"
          onClick={() => setOpen(!isOpen)}
        >
          <span className={isOpen ? undefined : "one-line"}>{lesson.title}</span>
          {isOpen ? <ChevronDown size={16} aria-hidden="true" /> : <ChevronUp size={16} aria-hidden="true" />}
        </button>
        <div className="lesson-buttons row">
          <Button onClick={() => void leaveLessons(services)}>Back to your cluster</Button>
          <IconButton className="fixed" name="Put this note away" Icon={X} size={16} onClick={hide} />
        </div>
      </div>
      {isOpen ? (
        <p className="lesson-about quiet scroller pad-x-1" id="lesson-about">
          {lesson.about}
        </p>
      ) : null}
    </aside>
  );
}
