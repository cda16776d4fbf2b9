/** Shows the correct answer beside the user's guess, with links to further experiments. */
import { Check } from "lucide-react";
import { capitalize } from "../../../../base/formatText.ts";
import {
  explainWrongGuess,
  formatGuess,
  formatSceneAnswer,
  isCorrectGuess,
  trueChoices,
} from "../../../../data/scenarios/lessons/lessonAnswers.ts";
import type { Guess, SceneAnswer, SceneQuestion } from "../../../../model/protocol/lessons/lessonScenes.ts";
import { selectLessonProgress } from "../../../store/lessons/lessonProgress.ts";
import { LinkButton } from "../../shared/controls/LinkButton.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { CurveOutcome } from "./CurveAnswer.tsx";
import { askAboutAnotherRun } from "./lessonNavigation.ts";
import { MODE_CONDITION_PHRASES, replayQuestionInMode } from "./replayInMode.ts";
import { tryGuess } from "./sandbox.ts";

interface OutcomeProps {
  readonly question: SceneQuestion;
  readonly truth: SceneAnswer;
  readonly guess: Guess | undefined;
}

interface Answer {
  readonly label: string;
  readonly isCorrect: boolean;
  readonly isUserGuess: boolean;
}

/** All choices of the question, or only the right answer and the guess for questions without choices. */
function listAnswers({ question, truth, guess }: OutcomeProps): readonly Answer[] {
  if (question.kind === "choose") {
    const right = trueChoices(question.choices, truth);
    return question.choices.map((choice, index) => ({
      label: choice.say,
      isCorrect: right.includes(choice),
      isUserGuess: guess === index,
    }));
  }
  const isGuessCorrect = guess !== undefined && isCorrectGuess(question, truth, guess);
  const value = formatSceneAnswer(question, truth);
  // A formatted duration already includes its unit.
  const valueText = question.kind === "number" && !/[a-z]/.test(value) ? `${value} ${question.unit}` : value;
  const right = {
    label: question.measure.of === "kept" ? `${valueText} left` : valueText,
    isCorrect: true,
    isUserGuess: false,
  };
  if (guess === undefined) return [right];
  // A close numeric guess counts as right, but gets its own row beside the exact value.
  if (isGuessCorrect && (question.kind !== "number" || guess === truth.value)) return [{ ...right, isUserGuess: true }];
  return [right, { label: formatGuess(question, guess), isCorrect: isGuessCorrect, isUserGuess: true }];
}

function Results(props: OutcomeProps) {
  return (
    <ul className="lesson-results flex wrap" aria-label="Answers">
      {listAnswers(props).map(({ label, isCorrect, isUserGuess }) => (
        <li
          key={`${label} ${isUserGuess}`}
          className="row gap-1 box large pad-y-1 pad-x-3"
          data-right={isCorrect ? "" : undefined}
          data-yours={isUserGuess ? "" : undefined}
        >
          {isUserGuess ? `Your guess: ${label}` : label}
          {isCorrect ? <Check size={18} aria-label="right" /> : null}
        </li>
      ))}
    </ul>
  );
}

/** The right answer and the guess. For a curve, their largest difference is also described. */
export function QuestionOutcome(props: OutcomeProps) {
  const { question, truth, guess } = props;
  if (question.kind !== "draw") return <Results {...props} />;
  return <CurveOutcome question={question} truth={truth} sketch={typeof guess === "object" ? guess : undefined} />;
}

/** A link that plays the same question in another mode of replication. */
export function OtherModeLink({ question: { again: mode } }: Pick<OutcomeProps, "question">) {
  const services = useServices();
  const currentMode = useViewState(({ config }) => config?.cluster.mode);
  if (mode === undefined || currentMode === mode || currentMode === undefined) return null;
  return (
    <LinkButton onPress={() => replayQuestionInMode(services, mode)}>Replay {MODE_CONDITION_PHRASES[mode]}</LinkButton>
  );
}

/** Links to try a wrong guess, to get another question, and to see the answer in another mode of replication. */
export function FollowUpLinks({ question, truth, guess }: OutcomeProps) {
  const services = useServices();
  const hasOtherMode = useViewState((state) => selectLessonProgress(state)?.lesson.metadata.another !== undefined);
  const isMissed = guess !== undefined && !isCorrectGuess(question, truth, guess);
  const trial = explainWrongGuess(question, truth, guess)?.trial;
  return (
    <ul className="lesson-links">
      {trial === undefined ? null : (
        <li>
          <LinkButton onPress={() => tryGuess(services, trial)}>
            {trial.say === "" ? "Try your guess" : capitalize(trial.say)}
          </LinkButton>{" "}
          (plays the run)
        </li>
      )}
      {isMissed && hasOtherMode ? (
        <li>
          <LinkButton onPress={() => askAboutAnotherRun(services)}>Try a similar question</LinkButton>
        </li>
      ) : null}
      {question.again === undefined ? null : (
        <li>
          <OtherModeLink question={question} />
        </li>
      )}
    </ul>
  );
}
