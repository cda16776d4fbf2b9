import fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { HistoryOperation } from "../../../src/model/verdict/history.ts";
import { impossibleAnswer } from "../../../src/model/verdict/impossibleAnswer.ts";
import { checkHistory } from "../../../src/model/verdict/wingGongLowe.ts";
import { cases, everyCase } from "../../support/cases.ts";
import { hasOrder, historyArbitrary, initially } from "../../support/histories.ts";

function operation(kind: "get" | "put", value: string, startedAt: number, endedAt: number): HistoryOperation {
  return { process: `c${startedAt}`, kind, id: "lamp", value, startedAt, endedAt };
}

function swap(expected: string, value: string, startedAt: number, endedAt: number): HistoryOperation {
  return { ...operation("put", value, startedAt, endedAt), kind: "cas", expected };
}

/** Writes that are all at work at the same time: too many to try their orders. */
const crowd = Array.from({ length: 30 }, (_, index) => operation("put", `v${index}`, 0, 100));
const limit = 20_000;

/** What is known just after the end of `answer`. */
function upTo(answer: HistoryOperation, operations: readonly HistoryOperation[]): readonly HistoryOperation[] {
  return operations.flatMap((one) => {
    if (one.startedAt > answer.endedAt) return [];
    if (one.endedAt <= answer.endedAt) return [one];
    return one.kind === "get" ? [] : [{ ...one, endedAt: Number.POSITIVE_INFINITY }];
  });
}

describe("an answer that no order can explain", () => {
  it.each([
    ["a read of what nobody wrote", operation("get", "x", 101, 102)],
    ["a compare-and-set that found what nobody wrote", swap("x", "v1", 101, 102)],
    ["a compare-and-set that found what only it could have written", swap("x", "x", 101, 102)],
  ])("is found where a search would not end: %s", (_, answer) => {
    const verdict = { linearizable: false, answer, held: [] };
    expect(checkHistory([...crowd, answer], { limit })).toEqual(verdict);
    const elsewhere = crowd.map((write) => ({ ...write, id: "chair" }));
    expect(checkHistory([...elsewhere, ...crowd, answer], { limit })).toEqual(verdict);
  });

  it("is a read of what has been written over, too", () => {
    const answer = operation("get", "v1", 103, 104);
    const reads = [operation("get", "v2", 101, 102), answer];
    expect(checkHistory([...crowd, ...reads], { limit })).toEqual({ linearizable: false, answer, held: [] });
  });

  it("is none where the value is written at the same time, or may have been there in the beginning", () => {
    const late = operation("put", "x", 102, 110);
    expect(impossibleAnswer([...crowd, late, operation("get", "x", 101, 102)], undefined)).toBeUndefined();
    expect(impossibleAnswer([...crowd, operation("get", "x", 50, 60)], undefined)).toBeUndefined();
    expect(impossibleAnswer([...crowd, operation("get", "x", 50, 60)], "x")).toBeUndefined();
    expect(impossibleAnswer([...crowd, operation("get", "x", 50, 60)], null)).toMatchObject({ value: "x" });
  });

  it.runIf(everyCase)("gives way to an earlier one that a longer search finds", () => {
    // The first read may have found what was there in the beginning, the third what was written: the fourth is too many.
    const answer = operation("get", "v2", 16, 17);
    const reads = [10, 12, 14].map((at) => operation("get", at === 12 ? "v2" : "v1", at, at + 1));
    const operations = [...crowd.slice(0, 14), ...reads, answer, operation("get", "x", 101, 102)];
    expect(impossibleAnswer(operations, undefined)).toMatchObject({ value: "x" });
    expect(checkHistory(operations, { limit: 10_000 })).toMatchObject({ answer: { value: "x" } });
    expect(checkHistory(operations)).toMatchObject({ linearizable: false, answer });
  });

  it("is never one that trying all orders can explain, whatever was there in the beginning", () => {
    const shape = { deletes: true, unknown: true, maxOperations: 7, ids: ["apple"] };
    let broken = 0;
    let found = 0;
    fc.assert(
      fc.property(historyArbitrary(shape), (operations) => {
        const initial = initially("apple");
        if (!hasOrder(operations, initial)) broken += 1;
        const answer = impossibleAnswer(operations, initial);
        if (answer !== undefined) {
          found += 1;
          expect(hasOrder(upTo(answer, operations), initial)).toBe(false);
        }
        const always = impossibleAnswer(operations, undefined);
        if (always === undefined) return;
        for (const value of [initial, null, ...operations.map((one) => one.value)]) {
          expect(hasOrder(upTo(always, operations), value)).toBe(false);
        }
      }),
      { numRuns: cases(3_000, 600), seed: 1 },
    );
    expect(broken).toBeGreaterThan(cases(3_000, 600) / 10);
    expect(found / broken).toBeGreaterThan(0.9);
  });
});
