/** The text for the current step of a lesson: the scene's sentence, its question, or the answer. */
import {
  explainTemptingAnswer,
  explainWrongGuess,
  explanationHolds,
  findSceneTextProblems,
  formatAnswerExplanation,
  formatSceneAnswer,
  formatSceneText,
  isCorrectGuess,
} from "../../../../data/scenarios/lessons/lessonAnswers.ts";
import {
  getCurrentScene,
  getNarratedProgress,
  getSceneAnswer,
  getSceneQuestion,
  getStopTime,
  hasAnswerableQuestion,
  type LessonPhase,
  type LessonProgress,
  selectLessonProgress,
} from "../../../store/lessons/lessonProgress.ts";
import { useViewState } from "../../shared/hooks/appContext.ts";
import { UnbrokenText } from "./UnbrokenText.tsx";

/** A title, and a second sentence in smaller type. */
interface StepText {
  /** The situation that a question is about. It is shown before the question. */
  readonly premise?: string | undefined;
  readonly title: string;
  readonly detail: string;
  /** Why the user's guess was wrong. It is shown below the explanation. */
  readonly correction?: string | undefined;
}

/** The explanation of an answer and, after a wrong guess, the fact that contradicts the guess. */
function describeOutcome(progress: LessonProgress): StepText {
  const [question, truth] = [getSceneQuestion(progress), getSceneAnswer(progress)];
  if (question === undefined || truth === undefined || Number.isNaN(truth.value))
    return { title: "The question has no answer in this run.", detail: question?.words ?? "" };
  if (!explanationHolds(question, truth))
    return { title: `In this run the answer is: ${formatSceneAnswer(question, truth)}.`, detail: "" };
  const guess = progress.guesses[progress.sceneIndex];
  const reason = explainWrongGuess(question, truth, guess);
  // Some lessons have only a general explanation for the most common wrong guess.
  const isMissed = question.wrong === undefined && guess !== undefined && !isCorrectGuess(question, truth, guess);
  return {
    title: formatAnswerExplanation(question, truth),
    detail: isMissed ? explainTemptingAnswer(question) : "",
    correction: reason && `${reason.fact} ${reason.cost}`.trim(),
  };
}

/** Returns the sentence of scene `sceneIndex` with its values filled in, or an empty string if it is false for this run. */
export function getSceneSentence({ lesson, plan }: LessonProgress, sceneIndex: number): string {
  const scene = lesson.scenes[sceneIndex];
  return scene === undefined || findSceneTextProblems(scene, plan[sceneIndex]).length > 0
    ? ""
    : formatSceneText(scene, plan[sceneIndex]);
}

/** The lesson's own text for this step; empty when the author has not written one yet. */
function getAuthoredText(progress: LessonProgress): StepText {
  const [scene, question] = [getCurrentScene(progress), getSceneQuestion(progress)];
  if (progress.step === "over") return { title: progress.lesson.metadata.takeHome, detail: "" };
  if (scene === undefined) return { title: "", detail: "" };
  // A scene's sentence is true only once the run has reached the scene.
  if (progress.step === "coming")
    return { title: progress.sceneIndex === 0 ? progress.lesson.metadata.question : "The run continues.", detail: "" };
  if (getStopTime(progress) === undefined)
    return { title: "The lesson’s next event does not happen in this run.", detail: "" };
  const sentence = getSceneSentence(progress, progress.sceneIndex);
  if (question !== undefined && !hasAnswerableQuestion(progress))
    return { title: sentence, detail: "The question is skipped because it has no answer in this run." };
  if (question === undefined || progress.step === "said") return { title: sentence, detail: "" };
  if (progress.step === "asking") return { premise: sentence, title: question.words, detail: "" };
  return progress.step === "watching"
    ? { premise: sentence, title: question.words, detail: "Watch." }
    : describeOutcome(progress);
}

/** Texts for the steps of a lesson whose author has not written any yet. */
const FALLBACK_TITLES: Readonly<Record<LessonPhase, string>> = {
  coming: "The run continues.",
  said: "The run pauses here.",
  asking: "What happens next?",
  watching: "Watch.",
  answered: "Here is the result.",
  over: "This is the end of the lesson.",
};

/** Returns the text for the current step. The answer appears only after the user has guessed or skipped. */
export function describeLessonStep(progress: LessonProgress): StepText {
  const text = getAuthoredText(progress);
  if (text.title !== "") return text;
  // A lesson can be played before all its texts are written.
  return { title: text.premise || text.detail || FALLBACK_TITLES[progress.step], detail: "" };
}

/** Longer titles use a smaller font. */
const LONG_TITLE_CHARS = 56;
/** So does a question that is longer than this together with its premise, to leave space for the answers. */
const LONG_QUESTION_CHARS = 130;

/** Says whether the guess was right. Empty before the reveal. */
function describeGuessResult(progress: LessonProgress): string {
  const [question, truth, guess] = [
    getSceneQuestion(progress),
    getSceneAnswer(progress),
    progress.guesses[progress.sceneIndex],
  ];
  if (progress.step !== "answered" || question === undefined || truth === undefined || guess === undefined) return "";
  if (Number.isNaN(truth.value)) return "";
  return isCorrectGuess(question, truth, guess) ? "Your guess was right." : "Your guess was wrong.";
}

/** A title with a second sentence. Screen readers announce every change, after the `verdict` on a guess. */
export function LessonHeading({
  premise = "",
  title,
  detail,
  correction = "",
  verdict = "",
}: StepText & { readonly verdict?: string }) {
  const isLongText = title.length > LONG_TITLE_CHARS || premise.length + title.length > LONG_QUESTION_CHARS;
  return (
    <div className="stack" role="status">
      {verdict === "" ? null : <p className="sr-only">{verdict}</p>}
      {premise === "" ? null : (
        <p className="lesson-premise large text-main">
          <UnbrokenText text={premise} />
        </p>
      )}
      <h2 className="lesson-title bold balanced" data-long={isLongText ? "" : undefined}>
        <UnbrokenText text={title} />
      </h2>
      {detail === "" ? null : <p className="large muted balanced">{detail}</p>}
      {correction === "" ? null : (
        <p className="lesson-correction">
          <UnbrokenText text={correction} />
        </p>
      )}
    </div>
  );
}

export default function LessonNarration() {
  const progress = useViewState(selectLessonProgress);
  const isAwaited = useViewState(({ isAwaitingView }) => isAwaitingView);
  if (progress === undefined) return null;
  const narratedProgress = getNarratedProgress(progress, isAwaited);
  return <LessonHeading {...describeLessonStep(narratedProgress)} verdict={describeGuessResult(narratedProgress)} />;
}
