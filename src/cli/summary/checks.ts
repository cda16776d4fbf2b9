/** The part of a summary that says which guarantees held and which requirements were met, in one run or several. */
import { groupBy } from "../../base/groupBy.ts";
import type { Scenario } from "../../data/scenarios/scenario.ts";
import type { Requirement } from "../../model/protocol/guarantees/requirement.ts";
import type { Report, VerdictReport } from "../../model/protocol/report.ts";
import { mergeUntested } from "../../model/report/untestedProperties.ts";
import { describeLimits, describeUnmetRequirement, explainMissingViolation } from "../evaluateReport.ts";
import type { LabelledText } from "../textLayout.ts";
import { describeSeeds } from "./manySeeds.ts";
import { formatQuantity } from "./quantities.ts";

type VerdictTest = (verdict: VerdictReport) => boolean;

const isViolation: VerdictTest = ({ brokenPromise }) => brokenPromise;
const isAnomaly: VerdictTest = ({ holds, brokenPromise }) => !holds && !brokenPromise;

function runsWhere(reports: readonly Report[], name: string, test: VerdictTest): readonly Report[] {
  return reports.filter(({ verdicts }) => verdicts[name] !== undefined && test(verdicts[name]));
}

/** Names the runs in which something failed, and the seed that the details come from. Empty for a single run. */
function describeRuns(failed: readonly Report[], reports: readonly Report[]): string {
  if (reports.length === 1) return "";
  return ` ${describeSeeds(failed, reports)}${failed.length > 1 ? `, for example seed ${failed[0]?.seed}` : ""}`;
}

/** A property that failed, the runs in which it failed, and its verdict in the first of those runs. */
interface Failure {
  readonly label: string;
  readonly failed: readonly Report[];
  readonly firstViolation: VerdictReport;
}

function findFailures(reports: readonly Report[], expected: readonly string[], test: VerdictTest): readonly Failure[] {
  return Object.keys(reports[0]?.verdicts ?? {}).flatMap((name) => {
    const failed = runsWhere(reports, name, test);
    const firstViolation = failed[0]?.verdicts[name];
    return firstViolation === undefined
      ? []
      : { label: expected.includes(name) ? `${name} (expected)` : name, failed, firstViolation };
  });
}

function describeTime({ at }: VerdictReport): string {
  return at === null ? "" : ` at ${formatQuantity.s(at)}`;
}

/** One sentence for each setting or fault that allowed anomalies. */
function describeAnomalies(anomalies: readonly Failure[], runs: number): readonly string[] {
  return [...new Set(anomalies.map(({ firstViolation }) => firstViolation.withdrawnBy))].map((cause) => {
    const names = anomalies
      .filter(({ firstViolation }) => firstViolation.withdrawnBy === cause)
      .map(
        ({ label, failed, firstViolation }) =>
          label + (runs === 1 ? describeTime(firstViolation) : ` in ${failed.length} of ${runs} runs`),
      );
    return `Did not hold: ${names.join(", ")}. Not guaranteed here (${cause}).`;
  });
}

/** Groups the properties that never failed, so that luck or a lack of cases is not mistaken for a guarantee. */
function describeIntact(reports: readonly Report[]): readonly string[] {
  const holdsInEveryRun = (name: string, test: VerdictTest): boolean =>
    runsWhere(reports, name, test).length === reports.length;
  const intact = Object.keys(reports[0]?.verdicts ?? {}).filter((name) => holdsInEveryRun(name, ({ holds }) => holds));
  const whyUntested = (name: string): string | undefined =>
    mergeUntested(
      reports.flatMap(({ verdicts }) => verdicts[name] ?? []),
      (run) => (reports.length === 1 ? undefined : `seed ${reports[run]?.seed}`),
    )?.reason;
  const testedNames = intact.filter((name) => whyUntested(name) === undefined);
  const guaranteedNames = testedNames.filter((name) => holdsInEveryRun(name, ({ promised }) => promised));
  const labelUntested = (name: string): string => `Untested (${whyUntested(name)})`;
  const untestedGroups = groupBy(
    intact.filter((name) => !testedNames.includes(name)),
    labelUntested,
  );
  return Object.entries({
    Held: guaranteedNames,
    "Held, but not guaranteed": testedNames.filter((name) => !guaranteedNames.includes(name)),
    ...Object.fromEntries(untestedGroups.map((names) => [labelUntested(names[0]), names])),
  }).flatMap(([label, names]) => (names.length === 0 ? [] : `${label}: ${names.join(", ")}`));
}

function describeMissingFailures(reports: readonly Report[], expected: readonly string[]): readonly string[] {
  return expected.flatMap((name) => {
    const runsWithoutViolation = reports.filter((report) => explainMissingViolation(report, name) !== undefined);
    if (runsWithoutViolation[0] === undefined) return [];
    const seedsText = reports.length === 1 ? "" : ` ${describeSeeds(runsWithoutViolation, reports)}`;
    return `UNEXPECTED: the scenario expects ${name} to be violated, but ${explainMissingViolation(runsWithoutViolation[0], name)}${seedsText}.`;
  });
}

function describeRequirement(reports: readonly Report[], requirement: Requirement): string {
  const failed = reports.filter((report) => describeUnmetRequirement(report, requirement) !== undefined);
  if (failed[0] !== undefined)
    return `NOT MET${describeRuns(failed, reports)}: ${describeUnmetRequirement(failed[0], requirement)}`;
  if ("verdict" in requirement) return `Met: ${requirement.verdict}`;
  return `Met: ${requirement.figure} is ${describeLimits(requirement)}`;
}

/** Guarantees, anomalies that the settings allow, and the scenario's own requirements. */
export function summarizeChecks(reports: readonly Report[], { expect, require }: Scenario): readonly LabelledText[] {
  const violations = findFailures(reports, expect, isViolation).map(
    ({ label, failed, firstViolation }) =>
      `VIOLATED: ${label}${describeRuns(failed, reports)}${describeTime(firstViolation)}: ${firstViolation.message}`,
  );
  return [
    ["Guarantees", [...violations, ...describeMissingFailures(reports, expect), ...describeIntact(reports)]],
    ["Anomalies", describeAnomalies(findFailures(reports, expect, isAnomaly), reports.length)],
    ["Requirements", require.map((requirement) => describeRequirement(reports, requirement))],
  ];
}
