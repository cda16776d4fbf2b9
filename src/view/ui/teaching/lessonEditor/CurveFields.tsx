import type { PlannedScene, SceneQuestion } from "../../../../model/protocol/lessons/lessonScenes.ts";
import { NumberField } from "../../shared/controls/NumberField.tsx";
import { CurveField, type DrawQuestion } from "../lessons/CurveField.tsx";
import { curveUnit, resampleCurve } from "../lessons/drawnCurve.ts";
import "../lessons/lesson.css";

interface CurveFieldsProps {
  readonly question: DrawQuestion;
  readonly plannedScene: PlannedScene | undefined;
  readonly onAsk: (question: SceneQuestion) => void;
}

const MAX_VALUE = 1_000_000_000;

/** Edits a curve question. The author draws the wrong curve that most students would draw. */
export function CurveFields({ question, plannedScene, onAsk }: CurveFieldsProps) {
  const { highest, near, tempting } = question;
  const unit = curveUnit(question);
  const update = (parts: Partial<DrawQuestion>) => onAsk({ ...question, ...parts });
  const { at, answer } = plannedScene ?? {};
  return (
    <>
      <div className="auto-columns stack gap-3 items-end">
        <NumberField
          range={{ label: "Top of the scale", unit, min: 0.001, max: MAX_VALUE }}
          value={highest}
          onValue={(value) => update({ highest: value, tempting: tempting.map((point) => Math.min(point, value)) })}
        />
        <NumberField
          range={{ label: "Average tolerance", unit, min: 0, max: MAX_VALUE }}
          value={near}
          onValue={(value) => update({ near: value })}
        />
      </div>
      {at === undefined || answer === undefined ? null : (
        <div>
          <p className="small muted">Common wrong curve</p>
          <div className="lesson-field relative">
            <CurveField
              question={{ ...question, words: "Common wrong curve." }}
              from={at}
              to={answer.reveal}
              points={tempting}
              onDraw={(change) => update({ tempting: change(resampleCurve(tempting)) })}
            />
          </div>
        </div>
      )}
    </>
  );
}
