/** The key `require` of a scenario: verdicts and limits that count even if the cluster does not promise them. */

import * as z from "zod/mini";
import { toMillis, toSeconds } from "../../base/units.ts";
import type { Requirement, Unit } from "../../model/protocol/requirement.ts";
import { VERDICT_NAMES } from "../../model/protocol/verdict.ts";
import { manyOf, oneOf, recordOf } from "./checks.ts";
import { durationOf, durationTextProblem } from "./duration.ts";
import { figureIn, type Named, unitOf } from "./figures.ts";
import { nearestWord } from "./nearestWord.ts";
import { firstWrong, type Path, problemAt, type ScenarioProblem, VALUE } from "./problem.ts";

const bound = z.optional(
  z.union([z.number(), z.string()], { error: 'must be a number, or a duration such as "100ms"' }),
);

const limit = recordOf({ most: bound, least: bound }, 'must be a limit, as in { "most": 1 }');

/** The problem of an entry that is neither a verdict nor an object. */
function entryProblem(input: unknown): string {
  if (typeof input !== "string")
    return 'must be the name of a verdict or a limit, as in { "writes.lost": { "most": 0 } }';
  if (unitOf(input) !== undefined) return `is a figure and needs a limit, as in { ${VALUE}: { "most": 1 } }`;
  return `is no verdict: ${VALUE}; the nearest is "${nearestWord(input, VERDICT_NAMES)}"`;
}

/** The list of requirements: names of verdicts, and objects with limits for figures by their path in the report. */
export const requirements = manyOf(
  z.union([oneOf(VERDICT_NAMES), z.record(z.string(), limit)], { error: ({ input }) => entryProblem(input) }),
);

export type RequirementsFile = z.infer<typeof requirements>;
type LimitFile = z.infer<typeof limit>;
type Bound = LimitFile["most"];

const EXAMPLES: Readonly<Record<Unit, string>> = {
  ms: 'must be a number of milliseconds, or a duration such as "100ms"',
  s: 'must be a number of seconds, or a duration such as "2s"',
  share: "must be a number from 0 to 1",
  count: "must be a number",
};

function boundProblem(unit: Unit, value: Bound): string | undefined {
  if (value === undefined) return undefined;
  if (typeof value === "string") return unit === "ms" || unit === "s" ? durationTextProblem(value) : EXAMPLES[unit];
  return Number.isFinite(value) && value >= 0 && (unit !== "share" || value <= 1) ? undefined : EXAMPLES[unit];
}

function limitProblem(path: Path, figure: string, given: LimitFile, named: Named): ScenarioProblem | undefined {
  const unit = figureIn(figure, named);
  if (typeof unit !== "string") return problemAt(path, ...unit);
  for (const key of ["most", "least"] as const) {
    const message = boundProblem(unit, given[key]);
    if (message !== undefined) return problemAt([...path, key], message, given[key]);
  }
  const { most, least } = limitOf(unit, given);
  if (most === undefined && least === undefined) {
    return problemAt(path, `needs "most" or "least"; its value is ${VALUE}`, given);
  }
  if ((least ?? 0) <= (most ?? Number.POSITIVE_INFINITY)) return undefined;
  return problemAt([...path, "least"], 'must not be above "most"', given.least);
}

/** The first problem in a scenario's requirements, for a run with these names. Verdicts in `expect` must break. */
export function requirementsProblem(
  given: RequirementsFile,
  { expect, ...named }: Named & { readonly expect: readonly string[] },
  key = "require",
): ScenarioProblem | undefined {
  return firstWrong(given, (one, at) => {
    const path = [key, at];
    if (typeof one !== "string") {
      const limits = Object.entries(one);
      return firstWrong(limits, ([figure, limit]) => limitProblem([...path, figure], figure, limit, named));
    }
    if (!expect.includes(one)) return undefined;
    return problemAt(path, `must break by "expect", and cannot hold too: ${VALUE}`, one);
  });
}

function limitOf(unit: Unit, { most, least }: LimitFile): { readonly most?: number; readonly least?: number } {
  const inUnit = (value: number | string) => {
    if (typeof value === "number") return value;
    return unit === "ms" ? toMillis(durationOf(value)) : toSeconds(durationOf(value));
  };
  return {
    ...(most === undefined ? {} : { most: inUnit(most) }),
    ...(least === undefined ? {} : { least: inUnit(least) }),
  };
}

/** The checked requirements of a file, one for each verdict and each limited figure. */
export function requirementsOf(given: RequirementsFile): readonly Requirement[] {
  return given.flatMap((one): readonly Requirement[] => {
    if (typeof one === "string") return [{ verdict: one }];
    return Object.entries(one).flatMap(([figure, limits]) => {
      const unit = unitOf(figure);
      return unit === undefined ? [] : [{ figure, unit, ...limitOf(unit, limits) }];
    });
  });
}

/** Requirements as a file lists them. */
export function requirementsFile(all: readonly Requirement[]): RequirementsFile {
  return all.map((one) => ("verdict" in one ? one.verdict : { [one.figure]: { most: one.most, least: one.least } }));
}
