/** The findings on searches in words, for the page, the terminal and Markdown alike. */

import { capitalize, formatCount, formatList, plural } from "../../base/formatText.ts";
import { minTime, timeBetween, toSeconds } from "../../base/units.ts";
import { areSearchesOnlyLate, describeCount, formatRange } from "../cellResult.ts";
import type { CellResult, Range, TrialSearches } from "../drillTypes.ts";
import { FAILURES } from "../failureTable.ts";
import { listFindings, MOST_MISSING_SHARE, type SearchFinding } from "./cellSearches.ts";
import { OUTAGE_REMARKS } from "./searchCauseText.ts";
import type { AnswerFlaws, MemberSpan } from "./searchTypes.ts";

/** "loss" is damage that remains. */
export type SearchTone = "ok" | "outage" | "loss";

export interface SearchText {
  readonly main: string;
  readonly tone: SearchTone;
  readonly note?: string;
}

export interface FindingText {
  readonly label: string;
  readonly value: string;
  readonly remark?: string;
  readonly tone: SearchTone;
}

const ISOLATED_ONLY = "isolated clients only";
const ISOLATED_FIRST = "isolated clients, then all";

function formatNumber(seconds: number): string {
  return seconds < 100 ? String(Number(seconds.toFixed(1))) : formatCount(Math.round(seconds));
}

/** The range must be finite. */
export function formatSearchSeconds(range: Range): string {
  return `${formatRange(range, formatNumber)} s`;
}

function describeFinding(finding: SearchFinding, { searches }: CellResult): string {
  const { outageSeconds, wrongSeconds, agreementSeconds } = searches;
  switch (finding) {
    case "staysWrong":
      return Number.isFinite(wrongSeconds.min) ? "Can stay wrong" : "Stay wrong";
    case "neverResumes":
      return "Do not resume";
    case "neverAgrees":
      return Number.isFinite(agreementSeconds.min) ? "May never agree" : "Never agree";
    case "realDiffer":
      return "May never agree";
    case "failsUntilRepair":
      return `Fail ${FAILURES[searches.worst.failure].untilRepair.toLowerCase()}`;
    case "wrongUntilRepair":
      return `Wrong ${FAILURES[searches.worst.failure].untilRepair.toLowerCase()}`;
    case "wrong":
      return `Wrong for ${formatSearchSeconds(wrongSeconds)}`;
    case "fails":
      return `Fail for ${formatSearchSeconds(outageSeconds)}`;
    case "differs":
      return `Differ for ${formatSearchSeconds(agreementSeconds)}`;
  }
}

function qualifyFinding(finding: SearchFinding, result: CellResult): string | undefined {
  const { onlyIsolated, missingShare, wrongUntilRepair } = result.searches;
  if (finding === "fails" && areSearchesOnlyLate(result)) return "answered late";
  if (finding !== "staysWrong" && finding !== "wrong" && finding !== "wrongUntilRepair") return undefined;
  if (onlyIsolated) return ISOLATED_ONLY;
  if (finding === "wrongUntilRepair" && wrongUntilRepair === "isolated") return ISOLATED_FIRST;
  return missingShare > MOST_MISSING_SHARE ? `${Math.floor(100 * missingShare)}% missing` : undefined;
}

/** The cell's worst finding. */
export function describeSearches(result: CellResult): SearchText {
  const { finding } = listFindings(result.searches)[0] ?? {};
  if (finding === undefined) return { main: result.isFinished ? "Correct" : "Did not finish", tone: "ok" };
  const note = qualifyFinding(finding, result);
  const tone = finding === "staysWrong" || finding === "neverAgrees" ? "loss" : "outage";
  return { main: describeFinding(finding, result), tone, ...(note && { note }) };
}

/** All findings on one line, the worst first. */
export function formatSearches(result: CellResult): string {
  const texts = listFindings(result.searches).map(({ finding }) => {
    const text = describeFinding(finding, result).toLowerCase();
    if (finding === "neverAgrees") return `replicas ${text}`;
    if (finding === "realDiffer") return `real replicas ${text}`;
    if (finding === "differs") return `replicas agree after ${formatSearchSeconds(result.searches.agreementSeconds)}`;
    const qualifier = qualifyFinding(finding, result);
    return qualifier ? `${text} (${qualifier})` : text;
  });
  return capitalize(texts.join("; ")) || describeSearches(result).main;
}

/** Such as "236 of 243 items missing and 2 outdated". */
export function describeFlaws({ missing, deleted, outdated, expected }: AnswerFlaws): string {
  return formatList([
    ...(missing === 0 ? [] : [`${formatCount(missing)} of ${plural(expected, "item")} missing`]),
    ...(outdated === 0 ? [] : [`${missing === 0 ? plural(outdated, "item") : formatCount(outdated)} outdated`]),
    ...(deleted === 0 ? [] : [`${plural(deleted, "deleted item")} returned`]),
  ]);
}

function describeOutage({ searches: { outageSeconds, recovery, worst } }: CellResult): Omit<FindingText, "label"> {
  if (outageSeconds.max === 0) return { value: "No", tone: "ok" };
  const cause = worst.searches.causes.outage;
  const value =
    recovery === "alone"
      ? `For ${formatSearchSeconds(outageSeconds)}`
      : recovery === "never"
        ? "Without end"
        : "Until the fault ends";
  return { value, tone: "outage", ...(cause && { remark: OUTAGE_REMARKS[cause] }) };
}

function describeWrongAnswers({
  searches: { wrongSeconds, wrongUntilRepair, onlyIsolated, worst },
}: CellResult): Omit<FindingText, "label"> {
  if (wrongSeconds.max === 0) return { value: "No", tone: "ok" };
  const remark = onlyIsolated ? `for ${ISOLATED_ONLY}` : "without any error";
  if (Number.isFinite(wrongSeconds.max)) {
    const time = formatSearchSeconds(wrongSeconds);
    return {
      value: wrongUntilRepair ? `As long as the fault lasts (${time} in all)` : `For ${time}`,
      remark,
      tone: "outage",
    };
  }
  const { spans, faultAt, endsAt } = worst.searches;
  const wrongSince = spans.reduce(
    (earliest, { state, from, to }) => (state === "wrong" && to === null ? minTime(earliest, from) : earliest),
    endsAt,
  );
  const value = `From ${formatNumber(toSeconds(timeBetween(faultAt, wrongSince)))} s on`;
  return { value, remark: Number.isFinite(wrongSeconds.min) ? "in some runs" : remark, tone: "loss" };
}

function describeAgreement({
  searches: { agreementSeconds, wrongSeconds, onlyRealDiffer },
}: CellResult): Omit<FindingText, "label"> {
  if (onlyRealDiffer) return { value: "Possibly never", remark: "on real servers", tone: "outage" };
  const { min, max } = agreementSeconds;
  if (!Number.isFinite(max))
    return { value: "Never", tone: "loss", ...(Number.isFinite(min) && { remark: "in some runs" }) };
  const caveat = !Number.isFinite(wrongSeconds.max) && { remark: "but on wrong answers" };
  return max === 0
    ? { value: "At once", tone: "ok", ...caveat }
    : { value: `${formatSearchSeconds(agreementSeconds)} after the fault ends`, tone: "outage", ...caveat };
}

export function listSearchFindings(result: CellResult): readonly FindingText[] {
  return [
    { label: "Searches fail", ...describeOutage(result) },
    { label: "Answers are wrong", ...describeWrongAnswers(result) },
    { label: "Replicas agree again", ...describeAgreement(result) },
  ];
}

const SPAN_LABELS: Readonly<Record<MemberSpan["state"], string>> = {
  correct: "Correct answers",
  wrong: "Wrong answers",
  cutOff: "Isolated",
  down: "Down",
  frozen: "Frozen",
  notAnswering: "Takes no searches",
};

export function describeSpan({ state, worstAnswer }: MemberSpan): string {
  if (worstAnswer === undefined) return SPAN_LABELS[state];
  const { missing, deleted, outdated, expected } = worstAnswer;
  return deleted + outdated === 0
    ? `Lacks up to ${formatCount(missing)} of ${plural(expected, "item")}`
    : `Up to ${plural(missing + deleted + outdated, "item")} wrong`;
}

export function listSearchCounts({ failedSearches, partialSearches, staleAnswers }: CellResult): readonly string[] {
  return [
    ...describeCount(failedSearches, "failed search", "failed searches"),
    ...describeCount(partialSearches, "incomplete search", "incomplete searches"),
    ...describeCount(staleAnswers, "stale answer", "stale answers"),
  ];
}

/** Clauses in the present tense on the searches of one run. */
export function listSearchClauses({
  outageSeconds,
  recovery,
  wrongSeconds,
  wrongUntilRepair,
  agreementSeconds,
  onlyRealDiffer,
  onlyIsolated,
}: TrialSearches): readonly string[] {
  const durationText = {
    alone: `for ${formatNumber(outageSeconds)} s`,
    afterRepair: "until the fault ends",
    never: "without end",
  }[recovery];
  const subject = onlyIsolated ? "an isolated replica’s answers" : "some answers";
  return [
    outageSeconds === 0 ? "no search fails" : `searches fail ${durationText}`,
    ...(wrongSeconds === 0
      ? []
      : [
          `${subject} ${wrongSeconds === null ? "stay wrong" : `are wrong for ${wrongUntilRepair ? "as long as the fault lasts" : `${formatNumber(wrongSeconds)} s`}`}`,
        ]),
    ...(agreementSeconds === null && wrongSeconds !== null && !onlyRealDiffer
      ? ["the replicas never agree again"]
      : []),
  ];
}
