// What the drill's outputs say about searches, and the limits on them.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { formatDrillDetails } from "../../src/cli/drill/drillDetails.ts";
import { listExceededLimits } from "../../src/cli/drill/drillLimits.ts";
import { readDrillOptions } from "../../src/cli/drill/drillOptions.ts";
import { InputError } from "../../src/cli/exit.ts";
import { type DrillFailure, type DrillSearches, run } from "../../src/cli/library.ts";
import { formatDrillMarkdown } from "../../src/drill/drillMarkdown.ts";
import { failures, outcome, table } from "./drillSearchesHelpers.ts";

const findFailure = (id: DrillFailure["id"]): DrillFailure =>
  assertDefined(
    failures.find((one) => one.id === id),
    id,
  );

describe("a replica that returns empty and is never refilled", () => {
  const { searches, scenario } = findFailure("disk-loss");

  it("is reported with endless figures, its cause and its missing items", () => {
    const endless = { min: null, max: null };
    expect(searches).toStrictEqual({
      outageSeconds: { min: expect.any(Number), max: expect.any(Number) },
      wrongSeconds: endless,
      wrongUntilRepair: false,
      agreementSeconds: endless,
      recovery: "alone",
      worstAnswer: { missing: expect.any(Number), deleted: 0, outdated: 0, expected: expect.any(Number) },
      onlyIsolated: false,
      graceSeconds: 2,
      causes: expect.objectContaining({ wrong: "emptyDisk", ending: "repairOff" }),
      spans: expect.any(Array),
      scenario: expect.any(Object),
    });
    expect(searches.worstAnswer.missing).toBeGreaterThan(0.9 * searches.worstAnswer.expected);
  });

  it("has spans that count from the fault", () => {
    const spans = searches.spans.filter(({ member }) => member === "r1");
    expect(spans[0]).toMatchObject({ state: "down", fromSeconds: 0 });
    expect(spans.at(-1)).toMatchObject({ state: "wrong", toSeconds: null, worstAnswer: searches.worstAnswer });
    expect(Math.abs((spans.at(-1)?.fromSeconds ?? 0) - 20)).toBeLessThan(2);
  });

  it("has a scenario that includes the wait", () => {
    expect(run(searches.scenario).report.virtualSeconds).toBeGreaterThan(run(scenario).report.virtualSeconds);
  });

  it("shows in the terminal, and in bold in Markdown", () => {
    expect(formatDrillDetails(outcome)).toMatch(
      /^A machine and its disk die +Writes .*\n(?: {40}.*\n)* +Searches .*stay wrong/im,
    );
    expect(formatDrillMarkdown(table)).toMatch(/disk die \| Writes \|.*\n\| +\| Searches \| \*\*.*stay wrong/i);
  });
});

function check(line: string, searches: Partial<DrillSearches>, finished = true): readonly string[] {
  const clean = findFailure("none");
  const failure = { ...clean, finished, searches: { ...clean.searches, ...searches } };
  return listExceededLimits({ clusters: [{ name: "A", failures: [failure] }] }, readDrillOptions(line.split(" ")));
}

describe.each([
  ["--max-search-outage", "outageSeconds", "searches failed for"],
  ["--max-wrong-answers", "wrongSeconds", "answers were wrong for"],
  ["--max-disagreement", "agreementSeconds", "the replicas agreed again after"],
])("%s", (flag, figure, problem) => {
  it("fires only above its limit, for the worst seed", () => {
    const searches = { [figure]: { min: 0, max: 4.5 } };
    expect(check(`${flag} 4s`, searches)).toEqual([`A: none: ${problem} 4.5 s, but ${flag} is 4 s`]);
    expect(check(`${flag} 4500ms`, searches)).toEqual([]);
    expect(check(`${flag} 0s`, {})).toEqual([]);
  });

  it("fires for an endless figure, unless the failure is exempt or only writes have limits", () => {
    const searches = { [figure]: { min: 1, max: null } };
    expect(check(`${flag} 10min`, searches)).toHaveLength(1);
    expect(check(`${flag} 10min --exempt none`, searches)).toEqual([]);
    expect(check("--max-lost 0 --max-outage 0s", searches)).toEqual([]);
  });

  it("fires for an unfinished run", () => {
    expect(check(`${flag} 10min`, {}, false)).toEqual([expect.stringContaining("did not finish")]);
  });

  it.each(["5", "-1s", "never"])("refuses %j", (value) => {
    expect(() => check(`${flag}=${value}`, {})).toThrow(InputError);
    expect(() => check(`${flag}=${value}`, {})).toThrow(flag);
  });
});

it("lets no search outage pass that lasts until the repair", () => {
  expect(check("--max-search-outage 10min", { recovery: "afterRepair" })).toEqual([
    "A: none: searches failed until the fault was repaired, but --max-search-outage is 600 s",
  ]);
});

it("counts wrong answers that only isolated clients get, and says so", () => {
  expect(check("--max-wrong-answers 1s", { wrongSeconds: { min: 9, max: 9 }, onlyIsolated: true }).join()).toContain(
    "answers to isolated clients were wrong for 9 s",
  );
});
