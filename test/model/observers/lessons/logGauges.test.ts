// The measures of a replica's log, and the clusters in which a lesson may use them.
import { expect, it } from "vitest";
import { replicaId } from "../../../../src/base/ids.ts";
import { millis } from "../../../../src/base/units.ts";
import { datasetByName } from "../../../../src/data/datasets/dataset.ts";
import logRepair from "../../../../src/data/lessons/log-repair.json" with { type: "json" };
import { planScenes } from "../../../../src/model/history/scenePlan.ts";
import { LOG_MEASURES } from "../../../../src/model/protocol/lessons/lessonScenes.ts";
import { readScenario } from "../../../support/scenarioText.ts";

/** Takes every measure in the lesson on log repair, in which r2 returns at 3,350 ms. */
function measureLog(replica: number, from: number, to: number, extraActions: readonly object[] = []) {
  const made = readScenario(JSON.stringify({ ...logRepair, actions: [...logRepair.actions, ...extraActions] }));
  if (!made.ok) throw new Error(made.problem);
  const provided = LOG_MEASURES.map((of) => ({
    name: of,
    measure: { of, replica: replicaId(replica), from: millis(from) },
    is: { low: 0, high: 0 },
  }));
  const scene = { at: millis(to), say: "", speed: 1, notes: "", provided };
  const [planned] = planScenes({ ...made.value }, datasetByName("products"), [scene], millis(to));
  return Object.fromEntries(LOG_MEASURES.map((of, at) => [of, planned?.provided?.[at]]));
}

it("measures only the given replica and period", () => {
  expect(measureLog(2, 0, 3_340)).toMatchObject({ rejections: 0, nextIndex: 10, commitIndex: 4, lastIndex: 7 });
  expect(measureLog(2, 0, 4_000)).toMatchObject({ rejections: 2, truncated: 3, undone: 0, nextIndex: 11 });
  expect(measureLog(2, 3_500, 4_000)).toMatchObject({ rejections: 0, truncated: 0 });
  expect(measureLog(3, 0, 4_000)).toMatchObject({ truncated: 0, nextIndex: Number.NaN });
});

it("counts repeated rejections of one position once", () => {
  const loseReplies = { at: "3351ms", do: "cut", from: "r2", to: "r3" };
  expect(measureLog(2, 0, 4_000, [loseReplies])).toMatchObject({ rejections: 1, nextIndex: 10 });
});

const REJECTIONS = { provided: { count: { measure: { of: "rejections", replica: "r1" }, is: 0 } } };

it.each([
  ["picture: A sharded", { shards: { count: 2 } }, { picture: "logs" }],
  ["picture: A leaderless", { cluster: { mode: "leaderless" } }, { picture: "logs" }],
  ["measure.of: A leaderless", { cluster: { mode: "leaderless" } }, REJECTIONS],
])("refuses a scene about logs (%s cluster)", (words, options, scene) => {
  const lesson = { question: "Why?", minutes: 1, takeHome: "Because.", tryThis: "Try it." };
  const file = {
    format: logRepair.format,
    version: 1,
    lesson,
    scenes: [{ at: "1s", say: "Look.", ...scene }],
    ...options,
  };
  expect(readScenario(JSON.stringify(file))).toMatchObject({ ok: false, problem: expect.stringContaining(words) });
});
