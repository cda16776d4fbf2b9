// Tests that a lesson's sequence diagram shows the messages it describes, and that their times add up to its answer.
import { expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { nameOf } from "../../../../src/base/ids.ts";
import { addTime, millis, toMillis, ZERO } from "../../../../src/base/units.ts";
import { extractMessageSequence, measurePath } from "../../../../src/view/narration/messageDiagram/messageSequence.ts";
import { toSequenceContent } from "../../../../src/view/narration/messageDiagram/sequenceContent.ts";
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
  const cluster = scenario.inputs.config.cluster;
  const content = toSequenceContent(way, { cluster });
  const shapeOf = (id: number) => way.messages.find((message) => message.id === id)?.shape;
  const named = (isMinor: boolean) =>
    content.arrows.flatMap((arrow) =>
      arrow.isMinor === isMinor ? `${nameOf(arrow.from)} ${shapeOf(arrow.id)} ${nameOf(arrow.to)}` : [],
    );
  const answer = getSceneAnswer(lessonProgress)?.value;
  return { way, cluster, content, decisive: named(false), others: named(true), answer };
}

it("shows a write's four critical hops, and the distant replica that it does not wait for", async () => {
  const { way, decisive, others, answer } = await sequenceAt("far-copy", 1, "answered");
  expect(decisive).toEqual(["c1 write r1", "r1 entries r2", "r2 accepted r1", "r1 acknowledgement c1"]);
  expect(others).toEqual(["r1 entries r3", "r3 accepted r1"]);
  expect(toMillis(measurePath(way.writePath) ?? ZERO)).toBe(answer);
});

it.each([1, 2])("shows that a cross-continent write waits for Virginia in scene %i", async (at) => {
  const { way, decisive, answer } = await sequenceAt("other-continent", at, "answered");
  expect(decisive.at(-2)).toMatch(/^r[34] accepted r1$/);
  expect(toMillis(measurePath(way.writePath) ?? ZERO)).toBe(answer);
});

it.each([
  ["far-copy", 1],
  ["other-continent", 2],
])("labels the critical path of %s with latencies that add up to the client's bar", async (name, at) => {
  const { content, answer } = await sequenceAt(name, at, "answered");
  const total = content.arrows.reduce((sum, { label }) => sum + (label === "" ? 0 : Number.parseInt(label, 10)), 0);
  expect(total).toBe(Math.round(Number(answer)));
  const bars = content.operations.map(({ firstStep = -1, lastStep = -1 }) =>
    [firstStep, lastStep].map((index) => toMillis(assertDefined(content.steps[index], "a step").at)),
  );
  expect(bars).toEqual([[0, answer]]);
});

it("ends at the time that all what-if values share, with later messages still in flight", async () => {
  const { way, cluster } = await sequenceAt("far-copy", 1, "answered");
  const endAt = addTime(assertDefined(way.messages[0], "the write").sentAt, millis(60));
  const { now, arrows } = toSequenceContent({ ...way, endAt }, { cluster });
  expect(now).toBe(millis(60));
  expect(arrows.filter(({ fate }) => fate === "inFlight").map(({ to }) => nameOf(to))).toEqual(["r3"]);
});

it("shows the refused vote before the granted one", async () => {
  const { way, decisive } = await sequenceAt("who-leads", 2, "said");
  expect(decisive).toEqual(["r2 voteRequest r3", "r3 voteRefused r2", "r3 voteRequest r2", "r2 voteGranted r3"]);
  expect(measurePath(way.writePath)).toBeUndefined();
});

it("returns undefined if no message was sent", () => {
  expect(extractMessageSequence({ events: [], messages: [] })).toBeUndefined();
});
