// The diagram of a lesson has the messages that its sentence names, and their times add up to its answer.
import { expect, it } from "vitest";
import { present } from "../../../src/base/assert.ts";
import { nameOf } from "../../../src/base/ids.ts";
import { toMillis, ZERO } from "../../../src/base/units.ts";
import { messageWay } from "../../../src/view/layout/messageWay.ts";
import { answerOf, type CourseStep, spanOfMessages } from "../../../src/view/store/course.ts";
import { lessonNamed, lessonStops } from "../../support/lessonStops.ts";

async function wayAt(name: string, at: number, step: CourseStep) {
  const lesson = lessonNamed(name);
  const { session, stopAt } = await lessonStops(lesson);
  const { course } = await stopAt(at, step);
  expect(spanOfMessages({ lesson, course: { ...course, step: "asking" } })).toBeUndefined();
  const span = present(spanOfMessages({ lesson, course }), "a span");
  const way = present(messageWay(await session.ask("chronicle", { ...span, limit: 5_000 })), "a way");
  const named = (isDecisive: boolean) =>
    way.arrows.flatMap((one) =>
      one.isDecisive === isDecisive ? `${nameOf(one.from)} ${one.shape} ${nameOf(one.to)}` : [],
    );
  return { way, decisive: named(true), others: named(false), answer: answerOf(course)?.value };
}

it("shows the four ways of an order, and the far copy that nobody waits for", async () => {
  const { way, decisive, others, answer } = await wayAt("far-copy", 1, "answered");
  expect(decisive).toEqual(["c1 write r1", "r1 entries r2", "r2 accepted r1", "r1 acknowledgement c1"]);
  expect(others).toEqual(["r1 entries r3", "r3 accepted r1"]);
  expect(toMillis(way.waited ?? ZERO)).toBe(answer);
});

it.each([1, 2])("shows that an order between continents waits for Virginia, in scene %i", async (at) => {
  const { way, decisive, answer } = await wayAt("other-continent", at, "answered");
  expect(decisive.at(-2)).toMatch(/^r[34] accepted r1$/);
  expect(toMillis(way.waited ?? ZERO)).toBe(answer);
});

it("shows the refused vote before the granted one", async () => {
  const { way, decisive } = await wayAt("who-leads", 2, "said");
  expect(decisive).toEqual(["r2 voteRequest r3", "r3 voteRefused r2", "r3 voteRequest r2", "r2 voteGranted r3"]);
  expect(way.waited).toBeUndefined();
});

it("has no way where nothing was sent", () => {
  expect(messageWay({ events: [], messages: [] })).toBeUndefined();
});
