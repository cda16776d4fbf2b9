// The ranking of suggestions, with scripted outages and losses in place of simulated ones.
import { expect, it } from "vitest";
import { assert, assertDefined } from "../../src/base/assert.ts";
import { deepEqual } from "../../src/base/equality.ts";
import type { FailureId } from "../../src/data/databases/failures.ts";
import { planColumn } from "../../src/drill/drillPlan.ts";
import type { TrialResult, TrialTask } from "../../src/drill/drillTypes.ts";
import { listExplanations } from "../../src/drill/explanationText.ts";
import { runTrial } from "../../src/drill/runTrial.ts";
import { findSuggestions } from "../../src/drill/suggestions/findSuggestions.ts";
import { listChanges } from "../../src/drill/suggestions/listChanges.ts";
import { createReversingRunner } from "../support/drills.ts";

const column = planColumn({ name: "Ours", setup: { cluster: { preset: "patroni-sync" } } });
const changes = listChanges(column);
const { testedSetup, faultLength } = column;
const template = runTrial({
  kind: "failure",
  setup: testedSetup,
  failure: "leader-crash",
  seed: 1,
  faultLength,
});

const ORIGINAL_OUTAGE_SECONDS = 100;
const [TTL, LOOP, RETRY] = ["Lower ttl to 20", "Lower loop_wait to 5", "Lower retry_timeout to 5"];
const [ONE_MORE, TWO_MORE, ASYNC] = ["Add a replica", "Add two replicas", "Turn off synchronous_mode"];

/** By the title of a change. */
type Script = Readonly<Record<string, readonly [outageSeconds: number, losesIn?: FailureId]>>;

async function search(script: Script, workers = 1, failure: FailureId = "leader-crash") {
  const priced = new Set<string>();
  const play = (task: TrialTask): TrialResult => {
    if (task.kind === "stall") return { kind: "stall", seconds: null };
    assert(task.kind === "failure" && template.kind === "failure", "only failures and stalls are run");
    const title = changes.find(({ plan }) => deepEqual(plan.testedSetup, task.setup))?.title;
    if (title !== undefined && task.failure !== failure) priced.add(title);
    const [writeOutageSeconds, losesIn] = script[title ?? ""] ?? [ORIGINAL_OUTAGE_SECONDS];
    const lostWrites = task.failure === losesIn && task.seed === 2 ? 20 : 0;
    return {
      ...template,
      risks: title === ASYNC ? ["failover"] : [],
      figures: { ...template.figures, writeOutageSeconds, lostWrites },
    };
  };
  const found = await findSuggestions(column, failure, 2, createReversingRunner(workers, play));
  return { found, titles: found.suggestions.map(({ change }) => change.title), priced: [...priced] };
}

it.each([1, 7])("drops a change that loses writes elsewhere, and prices one more, with %i workers", async (workers) => {
  const script: Script = { [TTL]: [5, "disk-loss"], [LOOP]: [20], [RETRY]: [40], [ONE_MORE]: [60], [TWO_MORE]: [80] };
  expect(await search(script, workers)).toMatchObject({
    titles: [LOOP, RETRY, ONE_MORE],
    priced: [TTL, LOOP, RETRY, ONE_MORE],
  });
});

it("chooses the member of a family that loses nothing", async () => {
  expect((await search({ [ONE_MORE]: [5, "disk-loss"], [TWO_MORE]: [80] })).titles).toEqual([TWO_MORE]);
});

it("puts a lost guarantee between no loss and a loss", async () => {
  expect((await search({ [TTL]: [5, "disk-loss"], [ASYNC]: [5], [LOOP]: [80] })).titles).toEqual([LOOP, ASYNC, TTL]);
});

it("lists a change that loses writes last among the changes for all failures", async () => {
  const risky = await search({ [LOOP]: [5, "disk-loss"] });
  const safe = await search({ [RETRY]: [80] }, 1, "leader-pause");
  const sections = listExplanations(
    column,
    new Map([
      ["leader-crash", risky.found],
      ["leader-pause", safe.found],
    ]),
  );
  expect(assertDefined(sections.at(-1), "the changes").items.map(({ title }) => title)).toEqual([RETRY, LOOP]);
});
