/** The judgement of a report by the expectations and requirements of its scenario. */
import type { Report } from "../model/protocol/report.ts";
import type { Requirement } from "../model/protocol/requirement.ts";
import type { VerdictName } from "../model/protocol/verdict.ts";
import { readingFor } from "../model/report/reading.ts";

const UNITS = { ms: " ms", s: " s", share: "", count: "" } as const;

/** One line about a requirement that is not met; undefined if it is met. A figure that the run lacks meets no limit. */
export function missedBy(report: Report, requirement: Requirement): string | undefined {
  if ("verdict" in requirement) {
    const { verdict: name } = requirement;
    const verdict = report.verdicts[name];
    if (verdict === undefined) return `${name} is required, and this cluster is not judged by it`;
    return verdict.holds ? undefined : `${name} is required and broke: ${verdict.message}`;
  }
  const { figure, unit, most = Number.POSITIVE_INFINITY, least = Number.NEGATIVE_INFINITY } = requirement;
  const value = readingFor(report, requirement);
  const inWords = (limit: number) => `${limit}${UNITS[unit]}`;
  if (value === undefined) return `${figure} has a limit, and this run has no such figure`;
  if (value > most) return `${figure} is ${inWords(value)}, and must be at most ${inWords(most)}`;
  return value < least ? `${figure} is ${inWords(value)}, and must be at least ${inWords(least)}` : undefined;
}

/**
 * The exit code of `sim` for a run, and the reasons for it. 0: all is well. 1: a promise broke, or an expected break
 * did not happen. 3: only a requirement is not met.
 */
export interface Judgement {
  readonly exitCode: 0 | 1 | 3;
  readonly reasons: readonly string[];
}

/** Judges a run. Promised verdicts must hold, verdicts in `expect` must break, and requirements must be met. */
export function judge(report: Report, expect: readonly VerdictName[], require: readonly Requirement[] = []): Judgement {
  const reasons: string[] = [];
  for (const [name, { holds, brokenPromise, message }] of Object.entries(report.verdicts)) {
    const expected = expect.some((wanted) => wanted === name);
    if (expected && holds) reasons.push(`${name} was expected to break and held`);
    if (!expected && brokenPromise) reasons.push(`${name} was promised and broke: ${message}`);
  }
  const missed = require.flatMap((requirement) => missedBy(report, requirement) ?? []);
  const exitCode = reasons.length > 0 ? 1 : missed.length > 0 ? 3 : 0;
  return { exitCode, reasons: [...reasons, ...missed] };
}
