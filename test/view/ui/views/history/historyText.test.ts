// The labels of the history diagram, whose verdict claims no more than was checked.
import { expect, it } from "vitest";
import { clientId } from "../../../../../src/base/ids.ts";
import { millis, ZERO } from "../../../../../src/base/units.ts";
import { selectExcerpt } from "../../../../../src/model/checkers/historyExcerpt.ts";
import { MAX_RECORDED_OPERATIONS } from "../../../../../src/model/protocol/guarantees/itemHistory.ts";
import { layOutHistory } from "../../../../../src/view/layout/guarantees/historyBars.ts";
import { applyDots, centreDots } from "../../../../../src/view/layout/guarantees/historyDots.ts";
import { describeSequence, labelDetails } from "../../../../../src/view/ui/views/history/historyText.ts";

it.each([
  [MAX_RECORDED_OPERATIONS - 1, "the history so far is linearizable"],
  [MAX_RECORDED_OPERATIONS, "the recorded part is linearizable"],
])("after %i operations, says that %s", (total, verdict) => {
  const excerpt = selectExcerpt(
    [{ id: 0, client: clientId(1), kind: "read", value: 0, outcome: "ok", startedAt: ZERO, endedAt: ZERO }],
    0,
  );
  const steps = applyDots(centreDots(layOutHistory(excerpt.operations).bars), 0);
  expect(describeSequence({ ...excerpt, id: "p-082", values: [undefined], total }, steps)).toContain(verdict);
});

it.each([
  [199, ""],
  [800, " in 800 ms"],
])("labels an operation of %i ms with “%s”", (duration, label) => {
  expect(
    labelDetails({
      id: 0,
      client: clientId(1),
      kind: "write",
      value: 0,
      outcome: "ok",
      startedAt: ZERO,
      endedAt: millis(duration),
    }),
  ).toBe(label);
});
