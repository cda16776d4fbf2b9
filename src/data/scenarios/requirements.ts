/**
 * A scenario's `require` option: guarantees and metric limits that must hold even if the settings do not ensure them.
 */

import * as z from "zod/mini";
import { toMillis, toSeconds } from "../../base/units.ts";
import type { MetricUnit, Requirement } from "../../model/protocol/guarantees/requirement.ts";
import { VERDICT_NAMES } from "../../model/protocol/guarantees/verdict.ts";
import { durationTextProblem, parseDuration } from "../formats/duration.ts";
import { objectCodec, renamedField } from "./parsing/codecs.ts";
import { listSchema, oneOf } from "./parsing/validators.ts";
import { reportMetricUnit, resolveMetric, type TopologySize } from "./reportMetrics.ts";
import { nearestWord } from "./validation/didYouMean.ts";
import {
  findFirstProblem,
  type JsonPath,
  problemAt,
  type ScenarioProblem,
  VALUE_PLACEHOLDER,
} from "./validation/scenarioProblem.ts";

const boundSchema = z.optional(
  z.union([z.number(), z.string()], { error: 'must be a number, or a duration such as "100ms"' }),
);

const limit = objectCodec(
  { max: renamedField("most", boundSchema), min: renamedField("least", boundSchema) },
  'must be a limit such as { "max": 1 }',
);

/** The error for an entry that is neither a guarantee name nor an object. */
function entryProblem(input: unknown): string {
  if (typeof input !== "string")
    return 'must be the name of a guarantee, or a limit such as { "writes.lost": { "max": 0 } }';
  if (reportMetricUnit(input) !== undefined)
    return `a report figure needs a limit. For example, write { ${VALUE_PLACEHOLDER}: { "max": 1 } }`;
  return `unknown guarantee ${VALUE_PLACEHOLDER}. Did you mean "${nearestWord(input, VERDICT_NAMES)}"?`;
}

/** A list of guarantee names, and of limits keyed by metric path. */
export const requirements = listSchema(
  z.union([oneOf(VERDICT_NAMES), z.record(z.string(), limit.schema)], { error: ({ input }) => entryProblem(input) }),
);

export type RequirementsFile = z.infer<typeof requirements>;
type LimitFile = z.infer<typeof limit.schema>;
type Bound = LimitFile["max"];

const EXAMPLES: Readonly<Record<MetricUnit, string>> = {
  ms: 'must be a number of milliseconds, or a duration such as "100ms"',
  s: 'must be a number of seconds, or a duration such as "2s"',
  share: "must be a number from 0 to 1",
  count: "must be a number",
};

function boundProblem(unit: MetricUnit, value: Bound): string | undefined {
  if (value === undefined) return undefined;
  if (typeof value === "string") return unit === "ms" || unit === "s" ? durationTextProblem(value) : EXAMPLES[unit];
  return Number.isFinite(value) && value >= 0 && (unit !== "share" || value <= 1) ? undefined : EXAMPLES[unit];
}

function limitProblem(
  path: JsonPath,
  figure: string,
  bounds: LimitFile,
  topologySize: TopologySize,
): ScenarioProblem | undefined {
  const unit = resolveMetric(figure, topologySize);
  if (typeof unit !== "string") return problemAt(path, ...unit);
  for (const [key, value] of Object.entries(bounds)) {
    const message = boundProblem(unit, value);
    if (message !== undefined) return problemAt([...path, key], message, value);
  }
  const { most, least } = limitOf(unit, bounds);
  if (most === undefined && least === undefined) {
    return problemAt(path, `the limit ${VALUE_PLACEHOLDER} is empty. Add "max" or "min".`, bounds);
  }
  if ((least ?? 0) <= (most ?? Number.POSITIVE_INFINITY)) return undefined;
  return problemAt(
    [...path, "min"],
    `${VALUE_PLACEHOLDER} is greater than "max". Lower "min" or raise "max".`,
    bounds.min,
  );
}

/** Returns the first problem. A guarantee cannot be both required and listed in `expect`. */
export function validateRequirements(
  list: RequirementsFile,
  { expect, ...topologySize }: TopologySize & { readonly expect: readonly string[] },
  key = "require",
): ScenarioProblem | undefined {
  return findFirstProblem(list, (requirement, index) => {
    const path = [key, index];
    if (typeof requirement !== "string") {
      const limits = Object.entries(requirement);
      return findFirstProblem(limits, ([figure, limit]) =>
        limitProblem([...path, figure], figure, limit, topologySize),
      );
    }
    if (!expect.includes(requirement)) return undefined;
    return problemAt(
      path,
      `${VALUE_PLACEHOLDER} is also in "expect", which lists guarantees that must be violated. Remove it from one list.`,
      requirement,
    );
  });
}

function limitOf(unit: MetricUnit, bounds: LimitFile): { readonly most?: number; readonly least?: number } {
  const { most, least } = limit.read(bounds);
  const toMetricUnit = (value: number | string) => {
    if (typeof value === "number") return value;
    return unit === "ms" ? toMillis(parseDuration(value)) : toSeconds(parseDuration(value));
  };
  return {
    ...(most === undefined ? {} : { most: toMetricUnit(most) }),
    ...(least === undefined ? {} : { least: toMetricUnit(least) }),
  };
}

/** Returns one requirement per guarantee and per limited metric. */
export function decodeRequirements(list: RequirementsFile): readonly Requirement[] {
  return list.flatMap((requirement): readonly Requirement[] => {
    if (typeof requirement === "string") return [{ verdict: requirement }];
    return Object.entries(requirement).flatMap(([figure, limits]) => {
      const unit = reportMetricUnit(figure);
      return unit === undefined ? [] : [{ figure, unit, ...limitOf(unit, limits) }];
    });
  });
}

export function encodeRequirements(list: readonly Requirement[]): RequirementsFile {
  return list.map((requirement) =>
    "verdict" in requirement ? requirement.verdict : { [requirement.figure]: limit.write(requirement) },
  );
}
