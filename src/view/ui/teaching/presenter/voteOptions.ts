/**
 * Turns any question into a few options that a class can vote on. Numbers become ranges, and curves become preset
 * shapes.
 */
import { deepEqual } from "../../../../base/equality.ts";
import { nameOf, type ReplicaId } from "../../../../base/ids.ts";
import { formatGuess, isCorrectGuess, meanCurveDistance } from "../../../../data/scenarios/lessons/lessonAnswers.ts";
import type { Guess, Measure, SceneAnswer, SceneQuestion } from "../../../../model/protocol/lessons/lessonScenes.ts";
import { curvePath, curveUnit } from "../lessons/drawnCurve.ts";

/** One option in a vote. `isRight` checks it against the run's answer. */
export interface VoteOption {
  /** The digit key that chooses this answer. */
  readonly digit: number;
  readonly say: string;
  /** An SVG path from `curvePath`, or empty if the option is not a curve. */
  readonly curve: string;
  /**
   * A representative guess. For a range, this is the tempting value if the range contains it, and otherwise the
   * midpoint.
   */
  readonly guess: Guess;
  readonly isRight: (truth: SceneAnswer) => boolean;
}

type QuestionOf<Kind> = Extract<SceneQuestion, { kind: Kind }>;

/** In order of preference. More than five ranges could not be read from the back row. */
const BUCKET_COUNTS = [4, 5, 3];

/** The significant digits of range widths that are easy to say aloud. */
const ROUND_WIDTH_DIGITS = new Set(["1", "2", "5", "25"]);

/** Measures whose values can have fractions. All others are counts. */
const FRACTIONAL_MEASURES: ReadonlySet<Measure["of"]> = new Set(["writeTime", "lag", "lagAtEnd", "indexReadyAfter"]);

/** Width of the ranges on a scale. It depends only on the scale, so that it gives no hint at the answer. */
function chooseBucketWidth(span: number, isInteger: boolean): number {
  const widths = BUCKET_COUNTS.map((bands) => Number((span / bands).toPrecision(6))).filter(
    (width) => !isInteger || Number.isInteger(width),
  );
  const digitsOf = (width: number) => String(width).replace(".", "");
  const roundWidth = widths.find((width) => ROUND_WIDTH_DIGITS.has(digitsOf(width).replace(/^0+|0+$/g, "")));
  return roundWidth ?? widths[0] ?? Math.ceil(span / 4);
}

function buildRangeOptions({
  scale: { low, high },
  unit,
  measure,
  tempting,
}: QuestionOf<"number">): readonly VoteOption[] {
  const isInteger = !FRACTIONAL_MEASURES.has(measure.of);
  const width = chooseBucketWidth(high - low, isInteger);
  const bands = Math.max(2, Math.ceil((high - low) / width));
  const edge = (index: number) => Number((low + index * width).toPrecision(6));
  return Array.from({ length: bands }, (_, index) => {
    const [from, to] = [edge(index), edge(index + 1)];
    const isLast = index === bands - 1;
    const upperBound = isInteger ? to - 1 : to;
    const rangeText = upperBound === from ? `${from} ${unit}` : `${from} to ${upperBound} ${unit}`;
    const say = index === 0 ? `under ${to} ${unit}` : isLast ? `${from} ${unit} or more` : rangeText;
    // The first and the last range are open, because the answer of a run may be outside the scale.
    const contains = ({ value }: SceneAnswer) => (index === 0 || value >= from) && (isLast || value < to);
    const guess = tempting >= from && (isLast || tempting < to) ? tempting : (from + to) / 2;
    return { digit: index + 1, say, curve: "", guess, isRight: contains };
  });
}

function asksForExactCount({ scale, measure, near }: QuestionOf<"number">): boolean {
  return !FRACTIONAL_MEASURES.has(measure.of) && near < 1 && scale.low === 0 && Number.isInteger(scale.high);
}

/** For a question about surviving writes, returns how many the run acknowledged, if the lesson measures that too. */
function findAcknowledgedCount(
  { measure, provided = [] }: QuestionOf<"number">,
  answer: SceneAnswer | undefined,
): number | undefined {
  if (measure.of !== "kept") return undefined;
  const index = provided.findIndex(
    ({ measure: otherMeasure }) =>
      otherMeasure.of === "saved" &&
      otherMeasure.clients === undefined &&
      deepEqual([otherMeasure.from, otherMeasure.to], [measure.from, measure.to]),
  );
  return answer?.provided[index];
}

/** Both ends of an exact count get their own option, because the argument is usually between none and all. */
function buildCountOptions(question: QuestionOf<"number">, answer: SceneAnswer | undefined): readonly VoteOption[] {
  const { unit, tempting } = question;
  const { high } = question.scale;
  const isMaxAllWrites = findAcknowledgedCount(question, answer) === high;
  const lowerBounds = [...new Set([0, 1, Math.ceil(high / 2), high])];
  return lowerBounds.map((from, index) => {
    const to = (lowerBounds[index + 1] ?? Number.POSITIVE_INFINITY) - 1;
    const contains = (value: number): boolean => value >= from && value < to + 1;
    const top = isMaxAllWrites ? "all of them" : `${high} or more`;
    const rangeText = from === to ? String(from) : `${from} to ${to} ${unit}`;
    return {
      digit: index + 1,
      say: from === 0 ? "none" : from === high ? top : rangeText,
      curve: "",
      guess: contains(tempting) ? tempting : (from + Math.min(to, high)) / 2,
      isRight: ({ value }) => contains(value),
    };
  });
}

/** Commonly expected curves, as evenly spaced fractions of the field's height. */
const SHAPES: readonly (readonly number[])[] = [
  [0, 0.125, 0.25, 0.375, 0.5, 0.625, 0.75, 0, 0],
  [0, 0.125, 0.25, 0.375, 0.5, 0.625, 0.75, 0.875, 1],
  [0, 0.5, 0.5, 0.5, 0.5, 0.5, 0.5, 0.5, 0.5],
  [0, 0.125, 0.25, 0.375, 0, 0, 0, 0, 0],
];

const MAX_CURVE_OPTIONS = 4;

/** The description of a curve for screen readers. */
function describeCurve(values: readonly number[], unit: string): string {
  const [peak, last] = [Math.max(...values), values.at(-1) ?? 0].map((value) => Number(value.toFixed(1)));
  return `up to ${peak} ${unit}, ${last} ${unit} at the end`;
}

/** The curve that most users draw, and others. The right answer is the one that is closest to the curve of the run. */
function buildCurveOptions(question: QuestionOf<"draw">): readonly VoteOption[] {
  const { tempting, highest, near } = question;
  const otherCurves = SHAPES.map((shape) => shape.map((part) => part * highest)).filter(
    (shape) => meanCurveDistance(shape, tempting) > near,
  );
  const curves = [tempting, ...otherCurves].slice(0, MAX_CURVE_OPTIONS);
  return curves.map((values, index) => ({
    digit: index + 1,
    say: describeCurve(values, curveUnit(question)),
    curve: curvePath(values, highest),
    guess: values,
    isRight: ({ curve }) =>
      curves.every((candidate) => meanCurveDistance(values, curve) <= meanCurveDistance(candidate, curve)),
  }));
}

/** Returns the options in display order. `answer` supplies only the total that "all of them" stands for. */
export function buildVoteOptions(
  question: SceneQuestion,
  replicas: readonly { readonly replicaId: ReplicaId }[],
  answer?: SceneAnswer,
): readonly VoteOption[] {
  const createOption = (digit: number, say: string, guess: number): VoteOption => ({
    digit,
    say,
    curve: "",
    guess,
    isRight: (truth) => isCorrectGuess(question, truth, guess),
  });
  switch (question.kind) {
    case "choose":
      return question.choices.map((_, index) => createOption(index + 1, formatGuess(question, index), index));
    case "pick":
      return [...replicas.map(({ replicaId: id }) => createOption(id, nameOf(id), id)), createOption(0, "nobody", 0)];
    case "number":
      return asksForExactCount(question) ? buildCountOptions(question, answer) : buildRangeOptions(question);
    case "draw":
      return buildCurveOptions(question);
  }
}
