// Two prices of one product conflict although their vectors are equal.
import { expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { seconds } from "../../../../src/base/units.ts";
import type { InlineRun } from "../../../../src/model/cluster/inlineRun.ts";
import { itemIdOf } from "../../../../src/model/leaderless/versionStore.ts";
import { conflictsIn } from "../../../../src/model/observers/leaderless/conflictOutcomes.ts";
import { monitorOf } from "../../../../src/model/observers/monitor.ts";
import type { PartitionConflict } from "../../../../src/model/protocol/leaderless/conflict.ts";
import { describePriceOutcome } from "../../../../src/view/narration/leaderless/conflictRuleText.ts";
import { explainConflict, formatConflictHeadline } from "../../../../src/view/narration/leaderless/conflictText.ts";
import { addConflictMarks } from "../../../../src/view/store/leaderless/conflictMarks.ts";
import { EMPTY_LANES } from "../../../../src/view/store/timeline/timeSeries.ts";
import { PRICED_PRODUCT, runPriceConflict } from "../../../support/priceConflict.ts";

function heal(run: InlineRun): PartitionConflict {
  run.command({ kind: "heal" });
  run.runFor(seconds(2));
  return assertDefined(monitorOf(run.state).conflict, "a conflict");
}

it.each([
  ["lastWrite", [9900], "The last write wins, so €10 is discarded.", "€99 wins, and €10 is discarded."],
  ["siblings", [1000, 9900], "Both are kept.", "A read returns both €10 and €99."],
  ["mean", [9900], "Customers see the later price, €99.", "€99 wins, because only vectors are averaged."],
  ["newestModel", [9900], "Customers see the later price, €99.", "€99 wins, and €10 is hidden."],
] as const)("names the price that remains under %s, and counts no lost write", (conflictRule, cents, story, column) => {
  const run = runPriceConflict({ conflictRule });
  const shown = assertDefined(conflictsIn(run.state).selected, "a conflict");
  const outcome = assertDefined(
    shown.outcomes.find(({ rule }) => rule === conflictRule),
    "an outcome",
  );
  expect(describePriceOutcome(shown, outcome, ["€10", "€99"])).toBe(column);
  expect(outcome.isMixed).toBe(false);
  const conflict = heal(run);
  expect(formatConflictHeadline(conflict)).toBe("One product has two conflicting prices.");
  expect(explainConflict(conflict, run.state.config.cluster)).toBe(`r1 wrote €10, and r3 wrote €99. ${story}`);
  for (const { store } of run.replicas.values()) {
    const kept = [...store.items.values()].filter(({ id }) => itemIdOf(id) === PRICED_PRODUCT.id);
    expect(kept.map(({ payload }) => payload.kind === "product" && payload.priceCents).sort()).toEqual(cents);
  }
  expect(monitorOf(run.state).lostWrites).toBe(0);
});

it("marks both prices on the timeline", () => {
  const run = runPriceConflict();
  const { marks } = addConflictMarks(EMPTY_LANES, heal(run), monitorOf(run.state).outbox.events);
  expect(marks.map(({ label }) => label)).toEqual(["€10", "€99"]);
  expect(marks[1]?.description).toBe(
    "r3 accepted €99 from c3, and the other side wrote €10. If the last write wins, €10 is discarded",
  );
});

it("prefers the user's conflict to the workload's", () => {
  const run = runPriceConflict({}, 150);
  const { items, selected } = conflictsIn(run.state);
  expect(items.length).toBeGreaterThan(1);
  expect(selected?.id).toBe(PRICED_PRODUCT.id);
  expect(heal(run).id).toBe(PRICED_PRODUCT.id);
});
