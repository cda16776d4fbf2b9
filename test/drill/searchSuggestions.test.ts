// Suggestions for searches: the remedies, their prices, and what counts as neither.

import { describe, expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import type { FailureId } from "../../src/data/databases/failures.ts";
import { planColumn } from "../../src/drill/drillPlan.ts";
import type { CellSearches, ClusterSetup, DrillColumn, Range } from "../../src/drill/drillTypes.ts";
import { runColumn } from "../../src/drill/runDrill.ts";
import { compareCells, findResult, isBadCell } from "../../src/drill/suggestions/compareCells.ts";
import { tryChange } from "../../src/drill/suggestions/findSuggestions.ts";
import { listChanges } from "../../src/drill/suggestions/listChanges.ts";
import { describeGain, describePrice } from "../../src/drill/suggestions/suggestionText.ts";
import { inlineRunner } from "../support/drills.ts";
import { NO_REPAIR } from "./searchSuggestionsHelpers.ts";

function runCell(setup: ClusterSetup, failure: FailureId): Promise<DrillColumn> {
  const plan = planColumn({ name: "Ours", setup });
  return runColumn({ ...plan, cells: plan.cells.filter(({ id }) => id === failure) }, 1, inlineRunner);
}

describe("Weaviate without repair", () => {
  it("gets suggestions for a cell that harms only searches", async () => {
    const cluster = { ...NO_REPAIR.cluster, metadata: { enabled: false } };
    const column = await runCell({ cluster }, "leader-isolated");
    expect(findResult(column, "leader-isolated")).toMatchObject({ hasOutage: false, risks: [] });
    expect(isBadCell(column, "leader-isolated")).toBe(true);
  });
});

it("judges a longer refresh interval with the original grace", async () => {
  const original = planColumn({ name: "Ours", setup: {} });
  const plan = planColumn({ name: "Slow", setup: { cluster: { refreshInterval: "10s" } } });
  const change = { title: "", settings: [], replaces: [], caveats: [], plan };
  const { judgedColumn } = await tryChange(original, change, "leader-crash", 1, inlineRunner);
  expect(findResult(judgedColumn, "leader-crash")?.worst.searches.graceSeconds).toBe(2);
  expect(compareCells(await runCell({}, "leader-crash"), judgedColumn, "leader-crash")).toContainEqual({
    aspect: "wrongUntilRepair",
    gain: -1,
  });
});

describe("with scripted figures", async () => {
  const failure = "leader-pause";
  const template = assertDefined(
    findResult(await runCell({ cluster: { preset: "weaviate" } }, failure), failure),
    "a cell",
  );
  const exactly = (seconds: number): Range => ({ min: seconds, max: seconds });
  const script = (searches: Partial<CellSearches>, cluster: ClusterSetup["cluster"] = {}): DrillColumn => ({
    ...planColumn({ name: "Ours", setup: { cluster: { preset: "weaviate", ...cluster } } }),
    cells: [
      { id: failure, status: "complete", result: { ...template, searches: { ...template.searches, ...searches } } },
    ],
  });
  /** The signs of the differences, in both directions. */
  const compare = (one: DrillColumn, other: DrillColumn): readonly number[] =>
    [...compareCells(one, other, failure), ...compareCells(other, one, failure)].map(({ gain }) => Math.sign(gain));
  const failFor = (seconds: number): Partial<CellSearches> => ({ outageSeconds: exactly(seconds) });
  const errFor = (seconds: number): Partial<CellSearches> => ({
    wrongSeconds: exactly(seconds),
    agreementSeconds: exactly(seconds),
  });

  it("one failed search is noise, but two are not", () => {
    expect(compare(script(failFor(1.5)), script(failFor(0)))).toEqual([]);
    expect(compare(script(failFor(3)), script(failFor(0)))).toEqual([1, -1]);
  });

  it("a lucky repair timer is noise, but a faster one is not", () => {
    expect(compare(script(errFor(28)), script(errFor(0)))).toEqual([]);
    expect(compare(script(errFor(28)), script(errFor(2), { leaderless: { antiEntropyInterval: "5s" } }))).toEqual([
      1, -1,
    ]);
  });

  it("replicas that only move clients away from a silent one are no gain", () => {
    expect(compare(script(failFor(9)), script(failFor(0), { replicas: 5 }))).toEqual([]);
  });

  it("wrong answers that last as long as the fault are worse than any that end, and have no length", () => {
    const untilRepair = (seconds: number, wrongUntilRepair: CellSearches["wrongUntilRepair"] = "any") =>
      script({ wrongSeconds: exactly(seconds), wrongUntilRepair });
    const ending = script({ wrongSeconds: exactly(90), wrongUntilRepair: undefined });
    const change = { ...assertDefined(listChanges(ending)[0], "a change"), cost: undefined };
    const suggest = (original: DrillColumn, ownColumn: DrillColumn) => ({
      change,
      original,
      judgedColumn: ownColumn,
      ownColumn,
      stalls: [],
    });
    expect(compare(untilRepair(9), untilRepair(90))).toEqual([]);
    expect(compare(untilRepair(9), ending)).toEqual([1, -1]);
    expect(describeGain(suggest(untilRepair(9), ending), failure)[0]).toBe(
      "Wrong answers end by themselves after 90 s.",
    );
    expect(describeGain(suggest(untilRepair(9), untilRepair(9, "isolated")), failure)[0]).toMatch(/^Only isolated/);
    expect(describePrice(suggest(ending, untilRepair(9)))).toEqual([
      "Answers are wrong until the fault ends if a replica freezes.",
    ]);
  });

  it("a price names permanent damage, but not the wrong answers that only a longer fault adds", () => {
    const original = script(errFor(9));
    const change = { ...assertDefined(listChanges(original)[0], "a change"), cost: undefined };
    const price = (judgedColumn: DrillColumn, ownColumn: DrillColumn) =>
      describePrice({ change, original, judgedColumn, ownColumn, stalls: [] });
    const damaged = script(errFor(Number.POSITIVE_INFINITY), NO_REPAIR.cluster);
    expect(price(damaged, damaged)).toContain("Answers stay wrong if a replica freezes.");
    expect(price(original, script(errFor(90)))).toEqual([expect.stringContaining("No price appeared")]);
  });
});
