// Today's model may give a released run another hash, if `renewed.json` says why, but not another outcome.
import { expect, it } from "vitest";
import { runScenario } from "../../src/cli/headless.ts";
import { readLink } from "../../src/data/link/link.ts";
import { parseRunDocument, serializeRunDocument } from "../../src/data/link/runDocument.ts";
import { compileTestScenario } from "../cli/scenarioHelpers.ts";
import { isLongSuite } from "../support/cases.ts";
import outcomes from "./outcomes.json" with { type: "json" };
import renewed from "./renewed.json" with { type: "json" };
import { contentOf, listOutcomes, type Outcome, STORED_RUNS, type StoredRun } from "./storedRuns.ts";

const releasedOutcomes: Record<string, Record<string, readonly Outcome[]>> = outcomes;
const reasons: Record<string, Record<string, string>> = renewed;

const listReleasedOutcomes = ({ source, name }: StoredRun) => releasedOutcomes[source]?.[name] ?? [];
const withoutHash = ({ runHash: _, ...outcome }: Outcome) => outcome;

/** The open run is named as a link, and a side branch after its link. */
function isRenewed({ source, name }: StoredRun, { branch }: Outcome, position: number): boolean {
  return (position === 0 ? `link ${name}` : `link ${name}, branch ${branch}`) in (reasons[source] ?? {});
}

function isAlwaysTested(run: StoredRun): boolean {
  return listReleasedOutcomes(run).some((outcome, position) => position > 0 || isRenewed(run, outcome, position));
}

it.each(STORED_RUNS.filter((run) => isLongSuite || isAlwaysTested(run)))("$source: $name", (run) => {
  const content = contentOf(readLink(run.link));
  const [released, today] = [listReleasedOutcomes(run), listOutcomes(content)];
  expect(today.map(withoutHash)).toEqual(released.map(withoutHash));
  expect(today.map(({ runHash }, position) => runHash !== released[position]?.runHash)).toEqual(
    released.map((outcome, position) => isRenewed(run, outcome, position)),
  );
  if (run.file !== undefined)
    expect(runScenario(compileTestScenario(JSON.parse(run.file))).report.runHash).toBe(today[0]?.runHash);
});

it("keeps every released run whole when it is saved again, under today's model", () => {
  for (const { link } of STORED_RUNS) {
    const { isFromOlderModel, ...content } = contentOf(readLink(link));
    expect(isFromOlderModel).toBe(true);
    expect(contentOf(parseRunDocument(serializeRunDocument(content)))).toEqual(content);
  }
});
