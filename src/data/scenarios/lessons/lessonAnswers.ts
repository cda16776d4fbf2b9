/** Grades guesses against the answers measured in a run, and fills measured values into lesson text. */
import type {
  Choice,
  Guess,
  GuessReason,
  Measure,
  NumberRange,
  PlannedScene,
  Scene,
  SceneAnswer,
  SceneQuestion,
  SentenceCondition,
} from "../../../model/protocol/lessons/lessonScenes.ts";

export function isInRange(value: number, { low, high }: NumberRange): boolean {
  return value >= low && value <= high;
}

/** The value of a measure in words, with its unit: "r2", "12 ms", "0.4 s", or "none" for NaN. */
export function formatMeasureValue({ of }: Measure, value: number): string {
  if (Number.isNaN(value)) return "none";
  if (of === "leader") return value === 0 ? "nobody" : `r${value}`;
  if (of === "writeTime" || of === "searchTime" || of === "pause") return `${Math.round(value)} ms`;
  if (of === "price") return value === 0 ? "no price" : `€${value.toFixed(2)}`;
  if (of === "linearizable") return value === 1 ? "linearizable" : "not linearizable";
  // Round down, so that imperfect recall never shows as 100.
  if (of === "recall") return String(Math.floor(value));
  if (of === "lag" || of === "lagAtEnd" || of === "indexReadyAfter") return `${value.toFixed(1)} s`;
  return String(value);
}

/** The choices that are true of a run's answer. A correct question has exactly one. */
export function trueChoices(choices: readonly Choice[], { value }: SceneAnswer): readonly Choice[] {
  return choices.filter(({ is }) => isInRange(value, is));
}

/** The differences of two curves over the same time, each with its values at equal intervals. */
function curveGaps(curve: readonly number[], otherCurve: readonly number[]) {
  const points = Math.max(curve.length, otherCurve.length);
  return Array.from({ length: points }, (_, point) => {
    const share = points === 1 ? 0 : point / (points - 1);
    return { share, by: curveAt(curve, share) - curveAt(otherCurve, share) };
  });
}

/** Mean distance between two curves, in the unit of their values. */
export function meanCurveDistance(curve: readonly number[], otherCurve: readonly number[]): number {
  const gaps = curveGaps(curve, otherCurve);
  return gaps.reduce((sum, { by }) => sum + Math.abs(by), 0) / Math.max(1, gaps.length);
}

/** The position at which two curves differ most, from 0 to 1, and how much higher `curve` is there. */
export function widestGap(curve: readonly number[], otherCurve: readonly number[]) {
  const noGap = { share: 0, by: 0 };
  return curveGaps(curve, otherCurve).reduce(
    (widest, gap) => (Math.abs(gap.by) > Math.abs(widest.by) ? gap : widest),
    noGap,
  );
}

/** The value of a curve at a position between 0 (beginning) and 1 (end). */
export function curveAt(values: readonly number[], fraction: number): number {
  const position = fraction * (values.length - 1);
  const lowerValue = values[Math.floor(position)] ?? 0;
  const upperValue = values[Math.ceil(position)] ?? lowerValue;
  return lowerValue + (upperValue - lowerValue) * (position - Math.floor(position));
}

/** True when the guess is the run's answer, or close enough to it. */
export function isCorrectGuess(question: SceneQuestion, answer: SceneAnswer, guess: Guess): boolean {
  if (question.kind === "draw")
    return typeof guess !== "number" && meanCurveDistance(guess, answer.curve) <= question.near;
  if (typeof guess !== "number") return false;
  if (question.kind === "pick") return guess === answer.value;
  if (question.kind === "number") return Math.abs(guess - answer.value) <= question.near;
  const choice = question.choices[guess];
  return choice !== undefined && isInRange(answer.value, choice.is);
}

/** A guess in the words of its question; empty for a drawn curve. */
export function formatGuess(question: SceneQuestion, guess: Guess): string {
  if (typeof guess !== "number") return "";
  if (question.kind === "choose") return question.choices[guess]?.say ?? "";
  if (question.kind === "pick") return guess === 0 ? "nobody" : `r${guess}`;
  // Twelve digits hide the rounding errors of binary fractions.
  return question.kind === "number" ? `${Number(guess.toPrecision(12))} ${question.unit}` : "";
}

/** True when two runs give the same answer to a question, give or take the error that a correct guess may have. */
export function isSameAnswer(question: SceneQuestion, answer: SceneAnswer, otherAnswer: SceneAnswer): boolean {
  if (question.kind === "number") return Math.abs(answer.value - otherAnswer.value) <= question.near;
  if (question.kind === "draw") return meanCurveDistance(answer.curve, otherAnswer.curve) <= question.near;
  return formatSceneAnswer(question, answer) === formatSceneAnswer(question, otherAnswer);
}

/** The run's answer to a question in words: the choice that is true, or else the value. */
export function formatSceneAnswer(question: SceneQuestion, answer: SceneAnswer): string {
  const [correctChoice] = question.kind === "choose" ? trueChoices(question.choices, answer) : [];
  return correctChoice?.say ?? formatMeasureValue(question.measure, answer.value);
}

/** The conditions of a sentence, each with its number in one run. */
function evaluateConditions(conditions: readonly SentenceCondition[] = [], values: readonly number[] = []) {
  return conditions.map(({ name, measure, is }, index) => {
    const value = values[index] ?? Number.NaN;
    return { name, words: formatMeasureValue(measure, value), holds: isInRange(value, is) };
  });
}

function fillPlaceholders(text: string, numbers: readonly { readonly name: string; readonly words: string }[]): string {
  return text.replaceAll(
    /\{([^{}]*)\}/g,
    (braces, name) => numbers.find((entry) => entry.name === name)?.words ?? braces,
  );
}

/** One sentence for the author about each condition that is false. */
function unmet(conditions: ReturnType<typeof evaluateConditions>): readonly string[] {
  return conditions.flatMap(({ name, words, holds }) =>
    holds ? [] : [`“${name}” is ${words}, outside the range given in "provided"`],
  );
}

/** The sentence of a scene, with the numbers of the run. */
export function formatSceneText({ say, provided }: Scene, plannedScene: PlannedScene | undefined): string {
  return fillPlaceholders(say, evaluateConditions(provided, plannedScene?.provided));
}

/** The reasons why the sentence of a scene is false in one run, in words for the author; empty if it is true. */
export function findSceneTextProblems({ provided }: Scene, plannedScene: PlannedScene | undefined): readonly string[] {
  return unmet(evaluateConditions(provided, plannedScene?.provided));
}

function withNumbers(text: string, question: SceneQuestion, answer: SceneAnswer): string {
  const answerPlaceholder = { name: "answer", words: formatSceneAnswer(question, answer) };
  return fillPlaceholders(text, [answerPlaceholder, ...evaluateConditions(question.provided, answer.provided)]);
}

/** The sentence that follows the answer, with the numbers of the run. */
export function formatAnswerExplanation(question: SceneQuestion, answer: SceneAnswer): string {
  return withNumbers(question.after, question, answer);
}

/** The lesson's explanation why a guess is wrong; undefined for a right guess, or when none fits this run. */
export function explainWrongGuess(
  question: SceneQuestion,
  answer: SceneAnswer,
  guess: Guess | undefined,
): GuessReason | undefined {
  if (guess === undefined || !explanationHolds(question, answer) || isCorrectGuess(question, answer, guess))
    return undefined;
  const coversGuess = ({ guesses }: GuessReason) => typeof guess !== "number" || isInRange(guess, guesses);
  const reason = question.wrong?.find(coversGuess);
  if (reason === undefined) return undefined;
  return {
    ...reason,
    fact: withNumbers(reason.fact, question, answer),
    cost: withNumbers(reason.cost, question, answer),
  };
}

/** The reason why many users give the tempting wrong answer; empty when the lesson names none. */
export function explainTemptingAnswer(question: SceneQuestion): string {
  const { tempting, because } = question;
  if (because === "") return "";
  const guessText = formatGuess(question, tempting);
  return guessText === ""
    ? `Why students get this wrong: ${because}`
    : `Why students choose “${guessText}”: ${because}`;
}

/** True if the explanation's conditions hold. They may not if the user has changed the run. */
export function explanationHolds(question: SceneQuestion, answer: SceneAnswer): boolean {
  if (Number.isNaN(answer.value)) return false;
  if (question.kind === "choose" && trueChoices(question.choices, answer).length !== 1) return false;
  return evaluateConditions(question.provided, answer.provided).every(({ holds }) => holds);
}

/** The problems of a lesson's question in one run, in words for the author; empty if there are none. */
export function findQuestionProblems(question: SceneQuestion, answer: SceneAnswer | undefined): readonly string[] {
  if (answer === undefined) return ["the outcome never occurs, or occurs before the question is asked"];
  if (Number.isNaN(answer.value)) return ["there is nothing to measure in the question's time range"];
  const faults: string[] = [];
  if (question.kind === "choose") {
    const right = trueChoices(question.choices, answer).length;
    if (right !== 1) faults.push(`${right} choices match ${formatMeasureValue(question.measure, answer.value)}`);
  }
  if (isCorrectGuess(question, answer, question.tempting)) faults.push("the tempting answer is right");
  return [...faults, ...unmet(evaluateConditions(question.provided, answer.provided))];
}
