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
export function warningsToTrial(warnings: readonly string[]): Trial {
  const sample = groupBy(new Set(warnings), maskTimes).flatMap((repeats) => repeats.slice(0, MAX_LISTED_TIMES + 1));
  return sample.length === 0 ? {} : { warnings: sample.join("\n") };
}

function describeRepetitions(repeats: readonly string[]): string {
  const times = [...new Set(repeats.flatMap((warning) => warning.match(TIME_PATTERN)?.[0] ?? []))];
  const listedTimes = [
    ...times.slice(1, MAX_LISTED_TIMES),
    ...(times.length > MAX_LISTED_TIMES ? ["other times"] : []),
  ];
  return listedTimes.length === 0 ? "" : ` (also at ${formatList(listedTimes)})`;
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
  return groupBy(perSeed, ([firstWarning]) => maskTimes(firstWarning)).map((seeds) => ({
    label,
    text: `${seeds[0][0]}${describeRepetitions(seeds[0])}`,
    ...(seeds.length < trials.length && {
      frequency: `${formatCount(seeds.length)} of ${formatCount(trials.length)} seeds`,
    }),
  }));
}

function nameCases(caseWarnings: readonly CaseWarning[], caseCount: number): string {
  if (caseWarnings.length === caseCount && caseWarnings.every(({ frequency }) => frequency === undefined)) {
    return caseCount === 1 ? "" : "in every case: ";
  }
  const names = caseWarnings
    .slice(0, MAX_NAMED_CASES)
    .map(({ label, frequency }) => (frequency === undefined ? label : `${label} (${frequency})`));
  const omittedCount = caseWarnings.length - names.length;
  return `with ${formatList(omittedCount === 0 ? names : [...names, `${omittedCount} more`])}: `;
}

export function formatCaseWarnings(warnings: readonly CaseWarning[], caseCount: number): readonly string[] {
  const lines = groupBy(warnings, ({ text }) => text).map((group) => `${nameCases(group, caseCount)}${group[0].text}`);
  if (lines.length <= MAX_WARNINGS) return lines;
  const notice = `Only ${MAX_WARNINGS} of ${formatCount(lines.length)} warnings are shown. Compare fewer cases, or run one with sim, to see the others.`;
  return [...lines.slice(0, MAX_WARNINGS), notice];
}
