// The editor offers only questions that suit the run, each with one right choice and a wrong tempting answer.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { clientId, replicaId } from "../../../../src/base/ids.ts";
import { seconds } from "../../../../src/base/units.ts";
import { datasetByName } from "../../../../src/data/datasets/dataset.ts";
import { findQuestionProblems, trueChoices } from "../../../../src/data/scenarios/lessons/lessonAnswers.ts";
import {
  answerKindsOf,
  filterMeaningfulQuestions,
  isSameMeasure,
  listQuestionTemplates,
  measuringScene,
  suggestedAnswerKind,
  suggestedQuestion,
} from "../../../../src/data/scenarios/lessons/questionTemplates.ts";
import { planScenes } from "../../../../src/model/history/scenePlan.ts";
import type { TimedCommand } from "../../../../src/model/protocol/commands.ts";
import { defaultRun } from "../../../../src/model/protocol/config/defaults.ts";
import type { Measure, Scene } from "../../../../src/model/protocol/lessons/lessonScenes.ts";

const config = defaultRun(47);
const askables = listQuestionTemplates(config);

/** Plans the scenes in the default run with `commands`, up to 9 s. */
function planned(commands: readonly TimedCommand[], scenes: readonly Scene[]) {
  const dataset = datasetByName(config.workload.dataset);
  return planScenes({ config, commands }, dataset, scenes, seconds(9));
}

/** What can be asked between 5 s and 9 s of that run. */
function offered(commands: readonly TimedCommand[], from = seconds(5)) {
  const plan = planned(
    commands,
    askables.map(({ measure }) => measuringScene(from, seconds(9), measure)),
  );
  return filterMeaningfulQuestions(
    askables,
    plan.map(({ answer }) => answer),
  );
}

const has = (found: ReturnType<typeof offered>, wanted: Measure) =>
  found.some(({ template }) => isSameMeasure(template.measure, wanted));

describe("the questions that are offered", () => {
  const crash = { at: seconds(6), command: { kind: "crash", replicaId: replicaId(1) } } as const;
  const found = offered([crash]);

  it("are valid as suggested, for every kind of answer", () => {
    expect(found.length).toBeGreaterThan(10);
    const proposed = found.flatMap((answered) => {
      const question = suggestedQuestion(answered, seconds(9));
      const { measure, unit } = answered.template;
      return answerKindsOf(measure).map((kind) => ({
        ...question,
        ...suggestedAnswerKind(kind, unit, answered.answer.value),
      }));
    });
    const scenes = proposed.map((ask) => ({ ...measuringScene(seconds(5), seconds(9), ask.measure), ask }));
    for (const [at, { answer }] of planned([crash], scenes).entries()) {
      const ask = assertDefined(proposed[at], "the question");
      expect(findQuestionProblems(ask, answer), `${ask.words}, ${ask.kind}`).toEqual([]);
    }
  });

  it("ask about lost writes only if some were acknowledged, and about lag only if there is any", () => {
    expect(has(found, { of: "lost" })).toBe(true);
    expect(has(found, { of: "lag", replica: replicaId(1) })).toBe(true);
    const nobodyWrites = offered([], seconds(8.999));
    expect(has(nobodyWrites, { of: "lost" })).toBe(false);
    expect(has(nobodyWrites, { of: "copies" })).toBe(false);
    expect(has(nobodyWrites, { of: "answers", client: clientId(1) })).toBe(false);
    expect(has(nobodyWrites, { of: "leader" })).toBe(true);
  });
});

it("has exactly one true choice for every number, at the edges too", () => {
  for (const unit of ["s", "ms", "writes", "replicas"]) {
    const kind = suggestedAnswerKind("choose", unit, 0);
    if (kind.kind !== "choose") throw new Error("These are no choices.");
    const times = [0, 0.099999, 0.1, 1, 1.000001, 9.999, 10, 100, 100.001, 5_000];
    for (const value of unit === "s" || unit === "ms" ? times : [0, 1, 2, 3, 5, 6, 20, 21, 900]) {
      const answer = { reveal: seconds(1), value, curve: [], provided: [] };
      expect(trueChoices(kind.choices, answer), `${value} ${unit}`).toHaveLength(1);
    }
  }
});

describe("in a leaderless cluster", () => {
  it("no question speaks of a leader", () => {
    const leaderless = listQuestionTemplates({ ...config, cluster: { ...config.cluster, mode: "leaderless" } });
    expect(leaderless.filter(({ name, text }) => /lead/i.test(name + text))).toEqual([]);
    expect(leaderless).toHaveLength(askables.length - 1);
  });
});
