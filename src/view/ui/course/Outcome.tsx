/** The right answer to a question beside the person's guess, and links to further experiments. */
import { Check } from "lucide-react";
import { answerWords, guessWords, isRight, reasonOf, trueChoices } from "../../../data/scenarios/answers.ts";
import type { Guess, SceneAnswer, SceneQuestion } from "../../../model/protocol/scene.ts";
import { playOf } from "../../store/course.ts";
import { useServices, useView } from "../appContext.ts";
import { LinkButton } from "../controls/LinkButton.tsx";
import { CurveOutcome } from "./DrawAnswer.tsx";
import { askAnother } from "./onwards.ts";
import { MODE_WORDS, seeInMode } from "./otherMode.ts";
import { tryGuess } from "./whatIf.ts";

interface OutcomeProps {
  readonly question: SceneQuestion;
  readonly truth: SceneAnswer;
  readonly guess: Guess | undefined;
}

/** A row in the list of answers. */
interface Answer {
  readonly say: string;
  readonly isRight: boolean;
  readonly isYours: boolean;
}

/** All choices of the question, or only the right answer and the guess for questions without choices. */
function answersOf({ question, truth, guess }: OutcomeProps): readonly Answer[] {
  if (question.kind === "choose") {
    const right = trueChoices(question.choices, truth);
    return question.choices.map((choice, at) => ({
      say: choice.say,
      isRight: right.includes(choice),
      isYours: guess === at,
    }));
  }
  const holds = guess !== undefined && isRight(question, truth, guess);
  const value = answerWords(question, truth);
  // The words for a time already contain its unit.
  const said = question.kind === "number" && !/[a-z]/.test(value) ? `${value} ${question.unit}` : value;
  const right = { say: question.measure.of === "kept" ? `${said} left` : said, isRight: true, isYours: false };
  if (guess === undefined) return [right];
  // A number that is near enough is right, and still not the run's.
  if (holds && (question.kind !== "number" || guess === truth.value)) return [{ ...right, isYours: true }];
  return [right, { say: guessWords(question, guess), isRight: holds, isYours: true }];
}

function Results(props: OutcomeProps) {
  return (
    <ul className="course-results line wrap" aria-label="Answers">
      {answersOf(props).map(({ say, isRight: holds, isYours }) => (
        <li
          key={`${say} ${isYours}`}
          className="row gap-1 box large pad-y-1 pad-x-3"
          data-right={holds ? "" : undefined}
          data-yours={isYours ? "" : undefined}
        >
          {isYours ? `${say}, your guess` : say}
          {holds ? <Check size={18} aria-label="right" /> : null}
        </li>
      ))}
    </ul>
  );
}

/** The right answer and the guess. For a curve, their largest difference is also described. */
export function Outcome(props: OutcomeProps) {
  const { question, truth, guess } = props;
  if (question.kind !== "draw") return <Results {...props} />;
  return <CurveOutcome question={question} truth={truth} drawn={typeof guess === "object" ? guess : undefined} />;
}

/** A link that plays the same question in another mode of replication. */
export function InOtherMode({ question: { again: mode } }: Pick<OutcomeProps, "question">) {
  const services = useServices();
  const own = useView(({ config }) => config?.cluster.mode);
  if (mode === undefined || own === mode || own === undefined) return null;
  return <LinkButton onPress={() => seeInMode(services, mode)}>see it {MODE_WORDS[mode]}</LinkButton>;
}

/** Links to try a wrong guess, to get another question, and to see the answer in another mode of replication. */
export function Besides({ question, truth, guess }: OutcomeProps) {
  const services = useServices();
  const hasAnother = useView((state) => playOf(state)?.chapter.facts.another !== undefined);
  const isMissed = guess !== undefined && !isRight(question, truth, guess);
  const trial = reasonOf(question, truth, guess)?.trial;
  return (
    <ul className="rows">
      {trial === undefined ? null : (
        <li>
          <LinkButton onPress={() => tryGuess(services, trial)}>
            {trial.say === "" ? "try that guess" : trial.say}
          </LinkButton>
        </li>
      )}
      {isMissed && hasAnother ? (
        <li>
          <LinkButton onPress={() => askAnother(services)}>ask me about another run</LinkButton>
        </li>
      ) : null}
      {question.again === undefined ? null : (
        <li>
          <InOtherMode question={question} />
        </li>
      )}
    </ul>
  );
}
