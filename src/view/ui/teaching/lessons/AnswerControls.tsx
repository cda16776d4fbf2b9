/** The controls for answering a lesson's question: with a choice, a replica, a number or a curve. */
import { type ReactNode, useState } from "react";
import { nameOf } from "../../../../base/ids.ts";
import { formatGuess } from "../../../../data/scenarios/lessons/lessonAnswers.ts";
import type { SceneQuestion } from "../../../../model/protocol/lessons/lessonScenes.ts";
import { answerLessonQuestion } from "../../../controllers/lessons/lessonPlayback.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { useServices } from "../../shared/hooks/appContext.ts";
import { useReplicaIds } from "../../shared/hooks/useReplicaIds.ts";
import { CurveAnswer } from "./CurveAnswer.tsx";

interface ChoiceButtonProps {
  /** The key that does the same as the button. */
  readonly shortcut: string | number;
  readonly label: ReactNode;
  readonly onChoose: () => void;
}

/** A large button that shows its keyboard shortcut. Used for answers and for sandbox actions. */
export function ChoiceButton({ shortcut, label, onChoose }: ChoiceButtonProps) {
  return (
    <button type="button" className="lesson-choice row strong text-main box large tap-target" onClick={onChoose}>
      <kbd>{shortcut}</kbd>
      <span>{label}</span>
    </button>
  );
}

/** A button for each choice, or for each replica and "nobody". Pressing a replica on the stage gives the same answer. */
function Buttons({ question }: { readonly question: Extract<SceneQuestion, { kind: "choose" | "pick" }> }) {
  const services = useServices();
  const replicas = useReplicaIds().map((id) => ({ digit: id, say: nameOf(id), guess: id }));
  const options =
    question.kind === "choose"
      ? question.choices.map(({ say }, index) => ({ digit: index + 1, say, guess: index }))
      : [...replicas, { digit: 0, say: "nobody", guess: 0 }];
  return (
    <div className="flex wrap" role="group" aria-label={question.words}>
      {options.map(({ digit, say, guess }) => (
        <ChoiceButton key={digit} shortcut={digit} label={say} onChoose={() => answerLessonQuestion(services, guess)} />
      ))}
    </div>
  );
}

function NumberAnswer({ question }: { readonly question: Extract<SceneQuestion, { kind: "number" }> }) {
  const services = useServices();
  const { low, high } = question.scale;
  // Long scales are mostly for counts, so their slider moves in whole numbers.
  const step = high - low >= 10 ? 1 : (high - low) / 100;
  const [value, setValue] = useState(low + step * Math.round((high - low) / 2 / step));
  return (
    <form
      className="stack gap-3"
      onSubmit={(event) => {
        event.preventDefault();
        void answerLessonQuestion(services, value);
      }}
    >
      <div className="row gap-3">
        {/* The button names the unit. Here it would leave no space for the slider on a phone. */}
        {low}
        <input
          className="grow min-w-0 tap-target"
          type="range"
          aria-label={question.words}
          aria-valuetext={formatGuess(question, value)}
          min={low}
          max={high}
          step={step}
          value={value}
          onChange={(event) => setValue(event.target.valueAsNumber)}
          onKeyDown={(event) => {
            if (event.key !== "Enter") return;
            // Ignore key repeat, or holding Enter would submit the slider's initial value.
            event.preventDefault();
            if (!event.repeat) void answerLessonQuestion(services, value);
          }}
        />
        {high}
      </div>
      <Button type="submit" className="large lesson-next self-start" kind="main">
        Guess {formatGuess(question, value)}{" "}
        <span aria-hidden="true">
          <kbd>↵</kbd>
        </span>
      </Button>
    </form>
  );
}

/** The controls for answering `question`: buttons, a slider, or a field for drawing a curve. */
export function AnswerControls({ question }: { readonly question: SceneQuestion }) {
  switch (question.kind) {
    case "choose":
    case "pick":
      return <Buttons question={question} />;
    case "number":
      return <NumberAnswer question={question} />;
    case "draw":
      return <CurveAnswer question={question} />;
  }
}
