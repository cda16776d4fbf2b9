/**
 * The state of a search for a lost write in words, for the page, the terminal and Markdown alike. The search skips
 * many sequences, so the texts count what it tried and never claim that a loss is impossible.
 */
import { formatCount, plural } from "../base/formatText.ts";
import type { LossSearch, SearchLevel } from "./drillTypes.ts";
import { MAX_LOSS_STEPS } from "./lossSearch.ts";

type UnfinishedSearch = Extract<LossSearch, { readonly level: SearchLevel }>;

function formatMaxSteps(steps: number): string {
  return steps === 1 ? "1 step" : `up to ${steps} steps`;
}

function formatTried({ triedCount, total }: SearchLevel): string {
  return `${formatCount(triedCount)} of ${plural(total, "sequence")}`;
}

/** The sequences of the levels that have ended. Undefined until the first one has. */
function describeEndedLevels({ sequences, level }: UnfinishedSearch): string | undefined {
  if (level.steps < 2) return undefined;
  return `${plural(sequences - level.triedCount, "sequence")} of ${formatMaxSteps(level.steps - 1)}`;
}

function prefixEndedLevels(search: UnfinishedSearch, text: string): string {
  const endedLevels = describeEndedLevels(search);
  return endedLevels === undefined ? text : `No loss in ${endedLevels}. ${text}`;
}

function describeProgress(search: UnfinishedSearch): string {
  const { level } = search;
  if (level.steps === 0) return "Starting with a run without faults…";
  const limit = level.allowedCount < level.total ? ` (the search stops at ${formatCount(level.allowedCount)})` : "";
  return prefixEndedLevels(search, `Trying ${plural(level.steps, "step")}: ${formatTried(level)}${limit}`);
}

/** Has no final full stop. */
export function describeLossSearch(search: LossSearch): string {
  const sequences = plural(search.sequences, "sequence");
  const scope = search.includesDiskLoss ? "with disk loss" : "without disk loss";
  switch (search.status) {
    case "searching":
      return describeProgress(search);
    case "exhausted":
      return `Nothing found in ${sequences} of up to ${MAX_LOSS_STEPS} steps, ${scope}`;
    case "limited": {
      const endedLevels = describeEndedLevels(search);
      const lastLevel = `${formatTried(search.level)} of ${plural(search.level.steps, "step")}`;
      const triedText = endedLevels === undefined ? lastLevel : `${endedLevels} or in ${lastLevel}`;
      return `Nothing found in ${triedText}, ${scope}. The search stopped at its limit of ${sequences}`;
    }
    case "found": {
      const { faults, lostWrites, lostAfterTimeout, lostItems } = search.trial;
      const lateNote = lostAfterTimeout === lostWrites ? " (loses only writes acknowledged late)" : "";
      const extent = lostItems > 0 ? ` (also loses ${plural(lostItems, "initial item")})` : lateNote;
      return faults.length === 0
        ? "Writes are lost without any fault"
        : `${plural(faults.length, "step")}: ${faults.join(", then ")}${extent}`;
    }
  }
}

export function describeCancelledSearch(search: UnfinishedSearch): string {
  const { level } = search;
  if (level.steps === 0) return "Cancelled before the first sequence.";
  return prefixEndedLevels(search, `Cancelled after ${formatTried(level)} of ${plural(level.steps, "step")}.`);
}

/** Short enough for one line of a terminal. */
export function formatSearchProgress({ steps, triedCount, total }: SearchLevel): string {
  if (steps === 0) return "starting the search for a lost write";
  const count = `(${formatCount(triedCount)} of ${formatCount(total)})`;
  if (steps === 1) return `looking for a loss in 1 step ${count}`;
  return `no loss found in ${formatMaxSteps(steps - 1)}, trying ${steps} ${count}`;
}
