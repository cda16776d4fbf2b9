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

function summarizeScene({ ask }: Scene, plannedScene: PlannedScene | undefined): string {
  if (ask === undefined) return "says";
  return plannedScene?.answer === undefined ? "question" : `answer: ${formatSceneAnswer(ask, plannedScene.answer)}`;
}

/** The scenes of a lesson in their order, with buttons to move and delete them. */
export function SceneList({ lesson, plan, onChange }: SceneListProps) {
  const list = useRef<HTMLOListElement>(null);
  const remove = (index: number) => {
    // A deleted scene takes its button with it, so the list gets the focus.
    list.current?.focus();
    onChange(withoutScene(lesson, index));
  };
  return (
    <ol className="stack" aria-label="Scenes" ref={list} tabIndex={-1}>
      {lesson.scenes.map((scene, index) => {
        const number = index + 1;
        const plannedScene = plan?.[index];
        return (
          <li key={number} className={`row gap-0 ${index === lesson.place ? "box" : "frame"}`}>
            <button
              type="button"
              className="grow min-w-0 stack gap-0 pad-y-1 pad-x-2"
              aria-current={index === lesson.place ? "true" : undefined}
              onClick={() => onChange({ ...lesson, place: index })}
            >
              <span className="small muted">
                {number}. {plannedScene?.at === undefined ? "…" : formatClock(plannedScene.at)},{" "}
                {summarizeScene(scene, plannedScene)}
              </span>
              <span className="truncate">{scene.say === "" ? "no sentence yet" : scene.say}</span>
            </button>
            <IconButton
              name={`Move scene ${number} earlier`}
              Icon={ArrowUp}
              size={16}
              {...ariaButtonProps(index > 0, () => onChange(withSceneMoved(lesson, index, -1)))}
            />
            <IconButton
              name={`Move scene ${number} later`}
              Icon={ArrowDown}
              size={16}
              {...ariaButtonProps(number < lesson.scenes.length, () => onChange(withSceneMoved(lesson, index, 1)))}
            />
            <DeleteButton itemName={`scene ${number}`} onDelete={() => remove(index)} />
          </li>
        );
      })}
    </ol>
  );
}
