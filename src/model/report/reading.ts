/** Reads in a report the number that a requirement is about. */
import type { Report } from "../protocol/report.ts";
import type { Requirement } from "../protocol/requirement.ts";

/** The figure at a path such as `replicas.A.r1.lagSeconds`, where names may have dots; a list counts by its length. */
function figureAt(report: Report, path: string): number | undefined {
  let value: unknown = report;
  for (let rest = path; rest !== ""; ) {
    if (typeof value !== "object" || value === null) return undefined;
    const key = Object.keys(value).find((name) => `${rest}.`.startsWith(`${name}.`));
    if (key === undefined) return undefined;
    value = Reflect.get(value, key);
    rest = rest.slice(key.length + 1);
  }
  if (Array.isArray(value)) return value.length;
  return typeof value === "number" ? value : undefined;
}

/** The figure of a limit, or how often a verdict broke; undefined if the report has no such number. */
export function readingFor(report: Report, requirement: Requirement): number | undefined {
  return "verdict" in requirement ? report.verdicts[requirement.verdict]?.count : figureAt(report, requirement.figure);
}
