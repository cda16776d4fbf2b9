import { expect, it } from "vitest";
import { seconds } from "../../../../../src/base/units.ts";
import type { MemberSpan } from "../../../../../src/drill/searches/searchTypes.ts";
import { buildMemberChart } from "../../../../../src/view/ui/views/drill/memberChart.ts";

const FAULT_SECONDS = 47;
const RUN = {
  faultAt: seconds(FAULT_SECONDS),
  repairAt: seconds(FAULT_SECONDS + 10),
  endsAt: seconds(FAULT_SECONDS + 310),
  wrongSeconds: null,
};

/** The times count from the fault. */
function span(member: string, state: MemberSpan["state"], from: number, to?: number, missing = 236): MemberSpan {
  return {
    member,
    state,
    from: seconds(FAULT_SECONDS + from),
    to: to === undefined ? null : seconds(FAULT_SECONDS + to),
    ...(state === "wrong" && { worstAnswer: { missing, deleted: 0, outdated: 0, expected: 243 } }),
  };
}

it("counts from the fault, and leaves out most of a wait in which nothing changes", () => {
  const spans = [span("r1", "down", 0, 10), span("r1", "wrong", 10), span("r2", "correct", 0)];
  const { rows, ticks, omittedText } = buildMemberChart({ ...RUN, spans }, "replica");
  expect(ticks.map(({ text }) => text)).toEqual(["0 s", "10 s", "20 s"]);
  expect(rows[0]?.description).toBe("Down from 0 s to 10 s. Lacks up to 236 of 243 items from 10 s on.");
  expect(rows[0]?.parts.map(({ tone }) => tone)).toEqual(["down", "staysWrong"]);
  expect(omittedText).toBeUndefined();
});

it("explains each narrow state once, and each member's worst answer", () => {
  const spans = ["r1", "r2"].flatMap((member) => [
    span(member, "down", 0, 10),
    span(member, "wrong", 10, 12, 1),
    span(member, "correct", 12, 280),
    span(member, "wrong", 280, 282),
    span(member, "correct", 282),
  ]);
  const { rows, axis } = buildMemberChart({ ...RUN, spans, wrongSeconds: 4 }, "replica");
  expect(axis.to).toBe(RUN.endsAt);
  expect(rows.map(({ parts }) => parts.map(({ textPosition }) => textPosition))).toEqual([
    ["below", undefined, "inside", "below", undefined],
    [undefined, undefined, "inside", "below", undefined],
  ]);
});

it.each([
  [1, "44 more machines gave no wrong answers."],
  [8, "2 of 44 more machines also gave wrong answers."],
  [50, "44 more machines also gave wrong answers."],
])("shows the worst of 50 machines if %i are wrong", (wrong, sentence) => {
  const spans = Array.from({ length: 50 }, (_, at) =>
    span(`m${at + 1}`, at < 50 - wrong ? "correct" : "wrong", 0, undefined, at + 1),
  );
  const { rows, omittedText } = buildMemberChart({ ...RUN, spans }, "machine");
  expect(rows.at(-1)?.title).toBe("m50");
  expect(omittedText).toBe(sentence);
});
