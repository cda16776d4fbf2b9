// What hands go up for: exactly one answer is right, whatever the run says, and never the one that most people give.
import fc from "fast-check";
import { expect, it } from "vitest";
import { ZERO } from "../../../../src/base/units.ts";
import type { SceneAnswer, SceneQuestion } from "../../../../src/model/protocol/scene.ts";
import { allChapters } from "../../../../src/view/ui/course/chapters.ts";
import { countableOf } from "../../../../src/view/ui/present/countable.ts";
import { everyCase } from "../../../support/cases.ts";
import { planHere } from "../../../support/planHere.ts";

type NumberQuestion = Extract<SceneQuestion, { kind: "number" }>;

const asked = allChapters().flatMap(({ name, inputs, chapter }) => {
  const kinds = chapter.scenes.map(({ ask }) => ask?.kind);
  return kinds.includes("number") || kinds.includes("draw") ? [{ name, inputs, chapter }] : [];
});

const valued = (value: number, curve: readonly number[] = []): SceneAnswer => ({
  reveal: ZERO,
  value,
  curve,
  provided: [],
});

const rightOf = (question: SceneQuestion, truth: SceneAnswer) =>
  countableOf(question, [])
    .filter(({ isRight }) => isRight(truth))
    .map(({ digit }) => digit);

/** A store of shards takes longest, and its answers are counted like those of a group. */
const tried = asked.filter(({ inputs }) => everyCase || inputs.config.shards === undefined);

it.each(tried)("$name: the run makes another answer right than the tempting one", async ({ inputs, chapter }) => {
  const plan = await planHere(inputs, chapter.scenes, chapter.until);
  for (const [at, { ask }] of chapter.scenes.entries()) {
    const truth = plan[at]?.answer;
    if (ask?.kind !== "number" && ask?.kind !== "draw") continue;
    if (truth === undefined) throw new Error("The run should answer.");
    const tempting = ask.kind === "number" ? valued(ask.tempting) : valued(0, ask.tempting);
    const right = rightOf(ask, truth);
    expect(right).toHaveLength(1);
    expect(rightOf(ask, tempting)).toHaveLength(1);
    expect(rightOf(ask, tempting)).not.toEqual(right);
  }
});

const example = asked
  .flatMap(({ chapter }) => chapter.scenes)
  .flatMap(({ ask }) => (ask?.kind === "number" ? [ask] : []))[0];

it("cuts every scale into bands that have each number once", () => {
  if (example === undefined) throw new Error("There should be a question with a number.");
  const ends = fc.tuple(fc.integer({ min: 0, max: 500 }), fc.integer({ min: 1, max: 5_000 }));
  const of = fc.constantFrom("writeTime" as const, "saved" as const);
  fc.assert(
    fc.property(ends, of, fc.integer({ min: 0, max: 6_000 }), ([low, span], measure, value) => {
      const question: NumberQuestion = { ...example, scale: { low, high: low + span }, measure: { of: measure } };
      expect(rightOf(question, valued(value))).toHaveLength(1);
      const all = countableOf(question, []);
      expect(all.length).toBeGreaterThanOrEqual(2);
      expect(all.length).toBeLessThanOrEqual(5);
    }),
  );
});

it("calls a band of one number by that number", () => {
  if (example === undefined) throw new Error("There should be a question with a number.");
  const said = (high: number) =>
    countableOf({ ...example, scale: { low: 0, high }, unit: "writes", measure: { of: "saved" } }, []).map(
      ({ say }) => say,
    );
  expect(said(4)).toEqual(["under 1 writes", "1 writes", "2 writes", "3 writes or more"]);
  expect(said(1)).toEqual(["under 1 writes", "1 writes or more"]);
});
