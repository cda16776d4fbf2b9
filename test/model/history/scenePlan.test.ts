// When a lesson's scenes pause, and which time span their questions measure. A span that never occurs has no value.
import { expect, it } from "vitest";
import { clientId, replicaId } from "../../../src/base/ids.ts";
import { micros, seconds } from "../../../src/base/units.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { measuringScene } from "../../../src/data/scenarios/lessons/questionTemplates.ts";
import { planScenes } from "../../../src/model/history/scenePlan.ts";
import type { TimedCommand } from "../../../src/model/protocol/commands.ts";
import { defaultRun } from "../../../src/model/protocol/config/defaults.ts";
import type { Scene } from "../../../src/model/protocol/lessons/lessonScenes.ts";
import { isLongSuite } from "../../support/cases.ts";

const config = defaultRun(47);
const dataset = datasetByName(config.workload.dataset);

/** Plans scenes for the default run, by default with r1 crashing at 6 s. */
function plan(
  scenes: readonly Scene[],
  commands: readonly TimedCommand[] = [{ at: seconds(6), command: { kind: "crash", replicaId: replicaId(1) } }],
) {
  return planScenes({ config, commands }, dataset, scenes, seconds(12));
}

it("has no answer if the reveal precedes the question", () => {
  const [before, same] = plan([
    measuringScene(seconds(5), seconds(4), { of: "saved" }),
    measuringScene(seconds(5), seconds(5), { of: "saved" }),
  ]);
  expect(before).toEqual({ at: seconds(5), answer: undefined });
  expect(same?.answer?.value).toBe(0);
});

it("has no number where the time that a measure covers never comes", () => {
  const never = { next: "broken" } as const;
  const values = plan([
    measuringScene(seconds(2), seconds(5), { of: "saved" }),
    measuringScene(seconds(2), seconds(5), { of: "saved", from: never }),
    measuringScene(seconds(2), seconds(5), { of: "saved", to: never }),
    measuringScene(seconds(2), seconds(5), { of: "saved", from: seconds(4), to: seconds(3) }),
  ]).map(({ answer }) => answer?.value);
  expect(values).toEqual([expect.any(Number), Number.NaN, Number.NaN, Number.NaN]);
  expect(values[0]).toBeGreaterThan(0);
});

it("pauses immediately after the awaited event", () => {
  const scenes = plan([
    measuringScene(seconds(5), { next: "turn" }, { of: "leader" }),
    measuringScene(seconds(6), { next: "leader" }, { of: "leader" }),
    { ...measuringScene(seconds(1), seconds(12), { of: "answers", client: clientId(1) }), at: { next: "leader" } },
  ]);
  // The scenes await the crash, the next leader, and a further leader that never appears.
  expect(scenes[0]?.answer).toMatchObject({ reveal: micros(seconds(6) + 1), value: 0 });
  expect(scenes[1]?.answer?.value).toBeGreaterThan(1);
  expect(scenes[2]).toEqual({ at: undefined, answer: undefined });
});

it.runIf(isLongSuite)("finds a lag of three seconds in four minutes", () => {
  const r2 = replicaId(2);
  const commands = [
    { at: seconds(101), command: { kind: "isolate", replicaId: r2 } },
    { at: seconds(104), command: { kind: "heal" } },
  ] as const;
  const [lag, queue] = plan(
    [
      measuringScene(seconds(2), seconds(242), { of: "lag", replica: r2 }),
      measuringScene(seconds(2), seconds(242), { of: "queue", replica: r2 }),
    ],
    commands,
  ).map(({ answer }) => answer?.value);
  expect(lag).toBeGreaterThan(2.5);
  expect(lag).toBeLessThan(3.2);
  expect(queue).toBeGreaterThan(10);
});
