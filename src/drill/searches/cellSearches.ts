/** Ranks what happened to the searches of a run or of a cell. */
import type { CellSearches } from "../drillTypes.ts";
import type { SearchVerdict } from "./searchTypes.ts";

export type SearchFinding =
  | "staysWrong"
  | "neverResumes"
  | "neverAgrees"
  | "wrongUntilRepair"
  | "failsUntilRepair"
  | "wrong"
  | "fails"
  | "differs"
  | "realDiffer";

export interface RankedFinding {
  readonly finding: SearchFinding;
  /** A higher grade is worse. Within a grade, the greater weight is worse. */
  readonly grade: number;
  readonly seconds: number;
  /** The seconds, but fewer if only isolated clients were affected. */
  readonly weight: number;
}

/** One scale for the findings on writes and on searches. Only a lost write is worse than all of these. */
export const GRADES = {
  difference: 1,
  /** Its warning is always shown, so it need not displace what the run itself found. */
  realDiffer: 1.5,
  temporary: 2,
  isolatedUntilRepair: 2.5,
  mostMissing: 3,
  untilRepair: 4,
  /** Worse than an outage of the same length, because no error reveals it. */
  wrongUntilRepair: 4.5,
  neverAgrees: 5,
  neverResumes: 6,
  staysWrong: 7,
} as const;

export const MOST_MISSING_SHARE = 0.5;
/** Keeps the wrong answers of isolated clients from hiding a similar outage of everybody else. */
const ISOLATED_SHARE = 0.5;

/** Sorts the worst first. */
export function compareFindings(a: RankedFinding, b: RankedFinding): number {
  return b.grade - a.grade || b.weight - a.weight;
}

type Figures = Omit<CellSearches, "worst">;

/** The figures of one run in the form of a cell's figures. */
export function toRanges({
  outageSeconds,
  wrongSeconds,
  wrongUntilRepair,
  agreementSeconds,
  onlyRealDiffer = false,
  recovery,
  onlyIsolated,
  worstAnswer: { missing, expected },
}: SearchVerdict & Pick<Figures, "wrongUntilRepair">): Figures {
  const toRange = (value: number | null): Figures["wrongSeconds"] => {
    const max = value ?? Number.POSITIVE_INFINITY;
    return { min: max, max };
  };
  return {
    outageSeconds: toRange(recovery === "never" ? null : outageSeconds),
    wrongSeconds: toRange(wrongSeconds),
    wrongUntilRepair,
    agreementSeconds: toRange(agreementSeconds),
    onlyRealDiffer,
    recovery,
    onlyIsolated,
    missingShare: missing / Math.max(1, expected),
  };
}

function gradeWrongAnswers(untilRepair: Figures["wrongUntilRepair"], missingShare: number): number {
  if (untilRepair === "any") return GRADES.wrongUntilRepair;
  if (missingShare > MOST_MISSING_SHARE) return GRADES.mostMissing;
  return untilRepair === "isolated" ? GRADES.isolatedUntilRepair : GRADES.temporary;
}

/** At most one finding for each figure, the worst first. */
export function listFindings({
  outageSeconds,
  wrongSeconds,
  wrongUntilRepair,
  agreementSeconds,
  onlyRealDiffer,
  recovery,
  missingShare,
  onlyIsolated,
}: Figures): readonly RankedFinding[] {
  const rank = (
    seconds: number,
    endless: "staysWrong" | "neverResumes" | "neverAgrees" | "realDiffer",
    finding: SearchFinding,
    grade: number,
  ): readonly RankedFinding[] => {
    if (!Number.isFinite(seconds)) return [{ finding: endless, grade: GRADES[endless], seconds: 0, weight: 0 }];
    const weight = finding === "wrong" && onlyIsolated ? ISOLATED_SHARE * seconds : seconds;
    return seconds === 0 ? [] : [{ finding, grade, seconds, weight }];
  };
  return [
    ...rank(
      wrongSeconds.max,
      "staysWrong",
      wrongUntilRepair ? "wrongUntilRepair" : "wrong",
      gradeWrongAnswers(wrongUntilRepair, missingShare),
    ),
    ...(recovery === "afterRepair"
      ? rank(outageSeconds.max, "neverResumes", "failsUntilRepair", GRADES.untilRepair)
      : rank(outageSeconds.max, "neverResumes", "fails", GRADES.temporary)),
    ...rank(agreementSeconds.max, onlyRealDiffer ? "realDiffer" : "neverAgrees", "differs", GRADES.difference),
  ].sort(compareFindings);
}
