/** Answers for which a class raises hands: for a number, ranges of its scale, and for a curve, drawn shapes. */
import { nameOf, type ReplicaId } from "../../../base/ids.ts";
import { curveGap, guessWords, isRight } from "../../../data/scenarios/answers.ts";
import type { Guess, Measure, SceneAnswer, SceneQuestion } from "../../../model/protocol/scene.ts";
import { curvePath, curveUnit } from "../course/curve.ts";

/** An answer for which a class raises hands. `isRight` compares it with the run's answer, after that is known. */
export interface Countable {
  /** The digit key that chooses this answer. */
  readonly digit: number;
  readonly say: string;
  /** SVG path of the curve, in the units of `course/curve.ts`; empty for answers without a curve. */
  readonly curve: string;
  /** The guess that stands for this answer: of a range of numbers, the tempting one or the middle. */
  readonly guess: Guess;
  readonly isRight: (truth: SceneAnswer) => boolean;
}

type QuestionOf<Kind> = Extract<SceneQuestion, { kind: Kind }>;

/** Possible numbers of ranges, the best first. More than five could not be read from the last row. */
const BANDS = [4, 5, 3];

/** Digits of range widths that are easy to say, without zeros and the decimal point. */
const EASY = new Set(["1", "2", "5", "25"]);

/** Measures whose values can have fractions. All others are counts. */
const WITH_PARTS: ReadonlySet<Measure["of"]> = new Set(["writeTime", "lag", "lagAtEnd"]);

/** Width of the ranges on a scale. It depends only on the scale, so that it gives no hint at the answer. */
function bandWidth(span: number, isWhole: boolean): number {
  const widths = BANDS.map((bands) => Number((span / bands).toPrecision(6))).filter(
    (width) => !isWhole || Number.isInteger(width),
  );
  const digitsOf = (width: number) => String(width).replace(".", "");
  const easy = widths.find((width) => EASY.has(digitsOf(width).replace(/^0+|0+$/g, "")));
  return easy ?? widths[0] ?? Math.ceil(span / 4);
}

function bandsOf({ scale: { low, high }, unit, measure, tempting }: QuestionOf<"number">): readonly Countable[] {
  const isWhole = !WITH_PARTS.has(measure.of);
  const width = bandWidth(high - low, isWhole);
  const bands = Math.max(2, Math.ceil((high - low) / width));
  const edge = (at: number) => Number((low + at * width).toPrecision(6));
  return Array.from({ length: bands }, (_, at) => {
    const [from, to] = [edge(at), edge(at + 1)];
    const isLast = at === bands - 1;
    const most = isWhole ? to - 1 : to;
    const between = most === from ? `${from} ${unit}` : `${from} to ${most} ${unit}`;
    const say = at === 0 ? `under ${to} ${unit}` : isLast ? `${from} ${unit} or more` : between;
    // The first and the last range are open, because the answer of a run may be outside the scale.
    const holds = ({ value }: SceneAnswer) => (at === 0 || value >= from) && (isLast || value < to);
    const guess = tempting >= from && (isLast || tempting < to) ? tempting : (from + to) / 2;
    return { digit: at + 1, say, curve: "", guess, isRight: holds };
  });
}

/** Curves that many people expect, as shares of the field's height at regular intervals. */
const SHAPES: readonly (readonly number[])[] = [
  [0, 0.125, 0.25, 0.375, 0.5, 0.625, 0.75, 0, 0],
  [0, 0.125, 0.25, 0.375, 0.5, 0.625, 0.75, 0.875, 1],
  [0, 0.5, 0.5, 0.5, 0.5, 0.5, 0.5, 0.5, 0.5],
];

/** The description of a curve for screen readers. */
function curveWords(values: readonly number[], unit: string): string {
  const [most, last] = [Math.max(...values), values.at(-1) ?? 0].map((value) => Number(value.toFixed(1)));
  return `up to ${most} ${unit}, ${last} ${unit} at the end`;
}

/** The curve that most people draw, and others. The right answer is the one that is closest to the curve of the run. */
function curvesOf(question: QuestionOf<"draw">): readonly Countable[] {
  const { tempting, highest, near } = question;
  const others = SHAPES.map((shape) => shape.map((part) => part * highest)).filter(
    (shape) => curveGap(shape, tempting) > near,
  );
  const all = [tempting, ...others];
  return all.map((values, at) => ({
    digit: at + 1,
    say: curveWords(values, curveUnit(question)),
    curve: curvePath(values, highest),
    guess: values,
    isRight: ({ curve }) => all.every((other) => curveGap(values, curve) <= curveGap(other, curve)),
  }));
}

/** The answers to `question`, in the order in which their hands are counted. */
export function countableOf(
  question: SceneQuestion,
  replicas: readonly { readonly replicaId: ReplicaId }[],
): readonly Countable[] {
  const named = (digit: number, say: string, guess: number): Countable => ({
    digit,
    say,
    curve: "",
    guess,
    isRight: (truth) => isRight(question, truth, guess),
  });
  switch (question.kind) {
    case "choose":
      return question.choices.map((_, at) => named(at + 1, guessWords(question, at), at));
    case "pick":
      return [...replicas.map(({ replicaId: id }) => named(id, nameOf(id), id)), named(0, "nobody", 0)];
    case "number":
      return bandsOf(question);
    case "draw":
      return curvesOf(question);
  }
}
