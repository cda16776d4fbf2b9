/** The text for the present step of a chapter: the sentence of a scene, its question, or the run's answer. */
import {
  afterWords,
  answerWords,
  isExplained,
  isRight,
  reasonOf,
  sayFaults,
  sayWords,
  temptingWords,
} from "../../../data/scenarios/answers.ts";
import {
  answerOf,
  asks,
  type CoursePlay,
  type CourseStep,
  goalOf,
  playOf,
  sceneOf,
  sceneQuestion,
  toldPlay,
} from "../../store/course.ts";
import { useView } from "../appContext.ts";

/** A title, and a second sentence in smaller type. */
interface Words {
  readonly title: string;
  readonly more: string;
}

/** The text for an answer: after a wrong guess the fact that contradicts it, otherwise the explanation. */
function outcomeWords(play: CoursePlay): Words {
  const [question, truth] = [sceneQuestion(play), answerOf(play)];
  if (question === undefined || truth === undefined || Number.isNaN(truth.value))
    return { title: "In this run there is no answer.", more: question?.words ?? "" };
  const reason = reasonOf(question, truth, play.guesses[play.at]);
  if (reason !== undefined && reason.fact !== "") return { title: reason.fact, more: reason.cost };
  if (!isExplained(question, truth))
    return { title: `In this run the answer is: ${answerWords(question, truth)}.`, more: "" };
  // Some lessons have only a general explanation for the most common wrong guess.
  const guess = play.guesses[play.at];
  const isMissed = question.wrong === undefined && guess !== undefined && !isRight(question, truth, guess);
  return { title: afterWords(question, truth), more: isMissed ? temptingWords(question) : "" };
}

/** The sentence of the scene at position `at`, with its numbers; empty where the run does not bear it out. */
export function sentenceAt({ chapter, plan }: CoursePlay, at: number): string {
  const scene = chapter.scenes[at];
  return scene === undefined || sayFaults(scene, plan[at]).length > 0 ? "" : sayWords(scene, plan[at]);
}

/** The lesson's own text for this step; empty when the author has not written one yet. */
function writtenWords(play: CoursePlay): Words {
  const [scene, question] = [sceneOf(play), sceneQuestion(play)];
  if (play.step === "over") return { title: play.chapter.facts.takeHome, more: "" };
  if (scene === undefined) return { title: "", more: "" };
  // The sentence of a scene is only true at its stop, so it is hidden on the way there.
  if (play.step === "coming")
    return { title: play.at === 0 ? play.chapter.facts.question : "The run goes on.", more: "" };
  if (goalOf(play) === undefined)
    return { title: "What comes next in this lesson does not happen in this run.", more: "" };
  const say = sentenceAt(play, play.at);
  if (question !== undefined && !asks(play))
    return { title: say, more: "Its question is left out: the outcome never comes in this run." };
  if (question === undefined || play.step === "said") return { title: say, more: "" };
  if (play.step === "asking") return { title: question.words, more: say };
  return play.step === "watching" ? { title: question.words, more: "Watch." } : outcomeWords(play);
}

/** Texts for the steps of a lesson whose author has not written any yet. */
const UNWRITTEN: Readonly<Record<CourseStep, string>> = {
  coming: "The run goes on.",
  said: "The run stops here.",
  asking: "What comes next?",
  watching: "Watch.",
  answered: "This is what has come of it.",
  over: "This is the end of the lesson.",
};

/** The text for the present step. It tells an answer only after a person has guessed or skipped the question. */
export function stepWords(play: CoursePlay): Words {
  const { title, more } = writtenWords(play);
  if (title !== "") return { title, more };
  // A lesson can be played before all its texts are written.
  return more === "" || play.step === "over" ? { title: UNWRITTEN[play.step], more } : { title: more, more: "" };
}

/** Number of characters above which a title gets smaller type. */
const LONG = 56;

/** A sentence on the person's guess, once the run has answered; otherwise empty. */
function guessVerdict(play: CoursePlay): string {
  const [question, truth, guess] = [sceneQuestion(play), answerOf(play), play.guesses[play.at]];
  if (play.step !== "answered" || question === undefined || truth === undefined || guess === undefined) return "";
  if (Number.isNaN(truth.value)) return "";
  return isRight(question, truth, guess) ? "Your guess was right." : "Your guess was wrong.";
}

/** A title with a second sentence. Screen readers announce every change, after the `verdict` on a guess. */
export function CourseText({ title, more, verdict = "" }: Words & { readonly verdict?: string }) {
  return (
    <div className="rows" role="status">
      {verdict === "" ? null : <p className="only-read">{verdict}</p>}
      <h2 className="course-title bold balanced" data-long={title.length > LONG ? "" : undefined}>
        {title}
      </h2>
      {more === "" ? null : <p className="large quiet balanced">{more}</p>}
    </div>
  );
}

/** The text for the present step of the open chapter. */
export default function CourseWords() {
  const play = useView(playOf);
  const isAwaited = useView(({ awaitsPicture }) => awaitsPicture);
  if (play === undefined) return null;
  const told = toldPlay(play, isAwaited);
  return <CourseText {...stepWords(told)} verdict={guessVerdict(told)} />;
}
