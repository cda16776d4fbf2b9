import { ArrowDown, ArrowUp } from "lucide-react";
import { useRef } from "react";
import { formatClock } from "../../../../base/formatTime.ts";
import { formatSceneAnswer } from "../../../../data/scenarios/lessons/lessonAnswers.ts";
import type { PlannedScene, Scene } from "../../../../model/protocol/lessons/lessonScenes.ts";
import { type LessonDraft, withoutScene, withSceneMoved } from "../../../store/lessons/lessonDraft.ts";
import { ariaButtonProps } from "../../shared/controls/ariaButtonProps.ts";
import { DeleteButton } from "../../shared/controls/DeleteButton.tsx";
import { IconButton } from "../../shared/controls/IconButton.tsx";

interface SceneListProps {
  readonly lesson: LessonDraft;
  readonly plan: readonly PlannedScene[] | undefined;
  readonly onChange: (lesson: LessonDraft) => void;
}

function summarizeScene({ ask }: Scene, planned: PlannedScene | undefined): string {
  if (ask === undefined) return "says";
  return planned?.answer === undefined ? "question" : `answer: ${formatSceneAnswer(ask, planned.answer)}`;
}

/** The scenes of a lesson in their order, with buttons to move and delete them. */
export function SceneList({ lesson, plan, onChange }: SceneListProps) {
  const list = useRef<HTMLOListElement>(null);
  const remove = (place: number) => {
    // A deleted scene takes its button with it, so the list gets the focus.
    list.current?.focus();
    onChange(withoutScene(lesson, place));
  };
  return (
    <ol className="rows" aria-label="Scenes" ref={list} tabIndex={-1}>
      {lesson.scenes.map((scene, place) => {
        const number = place + 1;
        const planned = plan?.[place];
        return (
          <li key={number} className={`row gap-0 ${place === lesson.place ? "box" : "frame"}`}>
            <button
              type="button"
              className="grow narrow rows gap-0 pad-y-1 pad-x-2"
              aria-current={place === lesson.place ? "true" : undefined}
              onClick={() => onChange({ ...lesson, place })}
            >
              <span className="small quiet">
                {number}. {planned?.at === undefined ? "…" : formatClock(planned.at)}, {summarizeScene(scene, planned)}
              </span>
              <span className="one-line">{scene.say === "" ? "no sentence yet" : scene.say}</span>
            </button>
            <IconButton
              name={`Move scene ${number} earlier`}
              Icon={ArrowUp}
              size={16}
              {...ariaButtonProps(place > 0, () => onChange(withSceneMoved(lesson, place, -1)))}
            />
            <IconButton
              name={`Move scene ${number} later`}
              Icon={ArrowDown}
              size={16}
              {...ariaButtonProps(number < lesson.scenes.length, () => onChange(withSceneMoved(lesson, place, 1)))}
            />
            <DeleteButton what={`scene ${number}`} onDelete={() => remove(place)} />
          </li>
        );
      })}
    </ol>
  );
}
