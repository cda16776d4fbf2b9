/** Reduces the warnings of many runs to one line each, which names the cases that it concerns. */
import { formatCount, formatList } from "../../base/formatText.ts";
import { groupBy } from "../../base/groupBy.ts";
import type { Trial } from "./experiment.ts";

const MAX_WARNINGS = 20;
const MAX_NAMED_CASES = 6;
/** A repeating action can be ignored thousands of times. */
const MAX_LISTED_TIMES = 4;

const TIME_PATTERN = /\d+(?:\.\d+)? s\b/g;

function maskTimes(warning: string): string {
  return warning.replace(TIME_PATTERN, "");
}

/** The warnings of one run as a field of its trial. One surplus repetition is kept, to show that there were more. */
export function packWarnings(warnings: readonly string[]): Trial {
  const kept = groupBy(new Set(warnings), maskTimes).flatMap((alike) => alike.slice(0, MAX_LISTED_TIMES + 1));
  return kept.length === 0 ? {} : { warnings: kept.join("\n") };
}

function describeRepetitions(alike: readonly string[]): string {
  const times = [...new Set(alike.flatMap((warning) => warning.match(TIME_PATTERN)?.[0] ?? []))];
  const listed = [...times.slice(1, MAX_LISTED_TIMES), ...(times.length > MAX_LISTED_TIMES ? ["other times"] : [])];
  return listed.length === 0 ? "" : ` (also at ${formatList(listed)})`;
}

export interface CaseWarning {
  readonly label: string;
  readonly text: string;
  /** Set if only some runs of the case gave the warning, as in "2 of 20 seeds". */
  readonly frequency?: string;
}

/** The warnings of one case's runs. Of those that differ only in their times, the first affected seed is quoted. */
export function collectCaseWarnings(label: string, trials: readonly Trial[]): readonly CaseWarning[] {
  const perSeed = trials.flatMap(({ warnings }) =>
    typeof warnings === "string" ? groupBy(warnings.split("\n"), maskTimes) : [],
  );
  return groupBy(perSeed, ([first]) => maskTimes(first)).map((seeds) => ({
    label,
    text: `${seeds[0][0]}${describeRepetitions(seeds[0])}`,
    ...(seeds.length < trials.length && {
      frequency: `${formatCount(seeds.length)} of ${formatCount(trials.length)} seeds`,
    }),
  }));
}

function nameCases(affected: readonly CaseWarning[], caseCount: number): string {
  if (affected.length === caseCount && affected.every(({ frequency }) => frequency === undefined)) {
    return caseCount === 1 ? "" : "in every case: ";
  }
  const names = affected
    .slice(0, MAX_NAMED_CASES)
    .map(({ label, frequency }) => (frequency === undefined ? label : `${label} (${frequency})`));
  const omitted = affected.length - names.length;
  return `with ${formatList(omitted === 0 ? names : [...names, `${omitted} more`])}: `;
}

export function formatCaseWarnings(warnings: readonly CaseWarning[], caseCount: number): readonly string[] {
  const lines = groupBy(warnings, ({ text }) => text).map((same) => `${nameCases(same, caseCount)}${same[0].text}`);
  if (lines.length <= MAX_WARNINGS) return lines;
  const notice = `Only ${MAX_WARNINGS} of ${formatCount(lines.length)} warnings are shown. Compare fewer cases, or run one with sim, to see the others.`;
  return [...lines.slice(0, MAX_WARNINGS), notice];
}
