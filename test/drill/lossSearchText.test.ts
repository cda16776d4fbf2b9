import { expect, it } from "vitest";
import { describeCancelledSearch, describeLossSearch, formatSearchProgress } from "../../src/drill/lossSearchText.ts";

it.each([
  {
    sequences: 0,
    level: { steps: 0, triedCount: 0, total: 1, allowedCount: 1 },
    running: "Starting with a run without faults…",
    cancelled: "Cancelled before the first sequence.",
    terminal: "starting the search for a lost write",
  },
  {
    sequences: 2,
    level: { steps: 1, triedCount: 2, total: 5, allowedCount: 5 },
    running: "Trying 1 step: 2 of 5 sequences",
    cancelled: "Cancelled after 2 of 5 sequences of 1 step.",
    terminal: "looking for a loss in 1 step (2 of 5)",
  },
  {
    sequences: 5,
    level: { steps: 2, triedCount: 0, total: 29, allowedCount: 29 },
    running: "No loss in 5 sequences of 1 step. Trying 2 steps: 0 of 29 sequences",
    cancelled: "No loss in 5 sequences of 1 step. Cancelled after 0 of 29 sequences of 2 steps.",
    terminal: "no loss found in 1 step, trying 2 (0 of 29)",
  },
  {
    sequences: 241,
    level: { steps: 3, triedCount: 41, total: 2_500, allowedCount: 1_800 },
    running:
      "No loss in 200 sequences of up to 2 steps. Trying 3 steps: 41 of 2,500 sequences (the search stops at 1,800)",
    cancelled: "No loss in 200 sequences of up to 2 steps. Cancelled after 41 of 2,500 sequences of 3 steps.",
    terminal: "no loss found in up to 2 steps, trying 3 (41 of 2,500)",
  },
])("says what is ruled out at $level.steps steps", ({ sequences, level, running, cancelled, terminal }) => {
  const search = { status: "searching", sequences, includesDiskLoss: false, level } as const;
  expect(describeLossSearch(search)).toBe(running);
  expect(describeCancelledSearch(search)).toBe(cancelled);
  expect(formatSearchProgress(level)).toBe(terminal);
});

it("rules out no length if the limit falls within the first level", () => {
  const level = { steps: 1, triedCount: 3, total: 5, allowedCount: 3 };
  expect(describeLossSearch({ status: "limited", sequences: 3, includesDiskLoss: true, level })).toBe(
    "Nothing found in 3 of 5 sequences of 1 step, with disk loss. The search stopped at its limit of 3 sequences",
  );
});
