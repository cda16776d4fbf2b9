// Tests that a lesson's sequence diagram shows the messages it describes, and that their times add up to its answer.
import { expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { nameOf } from "../../../../src/base/ids.ts";
import { toMillis, ZERO } from "../../../../src/base/units.ts";
import { extractMessageSequence } from "../../../../src/view/layout/events/messageSequence.ts";
import {
  getSceneAnswer,
  type LessonPhase,
  selectMessageDiagramSpan,
} from "../../../../src/view/store/lessons/lessonProgress.ts";
import { lessonNamed, lessonStops } from "../../../support/lessonStops.ts";

async function sequenceAt(name: string, at: number, step: LessonPhase) {
  const scenario = lessonNamed(name);
  const { session, stopAt } = await lessonStops(scenario);
  const { lessonProgress } = await stopAt(at, step);
  expect(selectMessageDiagramSpan({ scenario, lessonProgress: { ...lessonProgress, step: "asking" } })).toBeUndefined();
  const span = assertDefined(selectMessageDiagramSpan({ scenario, lessonProgress }), "a span");
  const way = assertDefined(
    extractMessageSequence(await session.query("chronicle", { ...span, limit: 5_000 })),
    "a way",
  );
  const named = (isDecisive: boolean) =>
    way.arrows.flatMap((one) =>
      one.isDecisive === isDecisive ? `${nameOf(one.from)} ${one.shape} ${nameOf(one.to)}` : [],
    );
  return { way, decisive: named(true), others: named(false), answer: getSceneAnswer(lessonProgress)?.value };
}

it("shows a write's four critical hops, and the distant replica that it does not wait for", async () => {
  const { way, decisive, others, answer } = await sequenceAt("far-copy", 1, "answered");
  expect(decisive).toEqual(["c1 write r1", "r1 entries r2", "r2 accepted r1", "r1 acknowledgement c1"]);
  expect(others).toEqual(["r1 entries r3", "r3 accepted r1"]);
  expect(toMillis(way.clientWait ?? ZERO)).toBe(answer);
});

it.each([1, 2])("shows that a cross-continent write waits for Virginia in scene %i", async (at) => {
  const { way, decisive, answer } = await sequenceAt("other-continent", at, "answered");
  expect(decisive.at(-2)).toMatch(/^r[34] accepted r1$/);
  expect(toMillis(way.clientWait ?? ZERO)).toBe(answer);
});

it("shows the refused vote before the granted one", async () => {
  const { way, decisive } = await sequenceAt("who-leads", 2, "said");
  expect(decisive).toEqual(["r2 voteRequest r3", "r3 voteRefused r2", "r3 voteRequest r2", "r2 voteGranted r3"]);
  expect(way.clientWait).toBeUndefined();
});

it("returns undefined if no message was sent", () => {
  expect(extractMessageSequence({ events: [], messages: [] })).toBeUndefined();
});
