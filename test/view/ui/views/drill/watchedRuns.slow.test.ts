// Replays the drill's runs frame by frame, and checks the headline, the counters, the timeline and the large button.

import { beforeAll, describe, expect, it } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { addTime, type Micros, millis } from "../../../../../src/base/units.ts";
import { PRESET_NAMES } from "../../../../../src/data/databases/databaseEntry.ts";
import { FAILURE_IDS, type FailureId } from "../../../../../src/data/databases/failures.ts";
import { datasetByName } from "../../../../../src/data/datasets/dataset.ts";
import type { ScenarioFile } from "../../../../../src/data/scenarios/schema.ts";
import { listCellTasks } from "../../../../../src/drill/drillPlan.ts";
import { formatOutage } from "../../../../../src/drill/drillText.ts";
import type { ClusterSetup } from "../../../../../src/drill/drillTypes.ts";
import { runSequenceTrial } from "../../../../../src/drill/sequenceTrial.ts";
import { InlineRun } from "../../../../../src/model/cluster/inlineRun.ts";
import { createRun, replay } from "../../../../../src/model/history/replay.ts";
import { MINIMAL_MONITORING } from "../../../../../src/model/observers/monitor.ts";
import { countFailures } from "../../../../../src/model/protocol/requests/requests.ts";
import { ShardedRun } from "../../../../../src/model/shards/shardedRun.ts";
import { withDrillResult } from "../../../../../src/view/narration/drillStory.ts";
import { controllerStories } from "../../../../../src/view/narration/lazyStories.ts";
import { type Story, selectStory } from "../../../../../src/view/narration/selectStory.ts";
import { selectShardedStory } from "../../../../../src/view/narration/shards/shardedStories.ts";
import { createFrameApplier } from "../../../../../src/view/store/applyFrame.ts";
import { type DrillResult, selectDrillResult } from "../../../../../src/view/store/drillResult.ts";
import { selectFailures } from "../../../../../src/view/store/requests/failedRequests.ts";
import { createViewStore, type ViewState } from "../../../../../src/view/store/viewStore.ts";
import { countLostWrites, selectLossFigures } from "../../../../../src/view/store/writes/lostWrites.ts";
import {
  buildOutageBars,
  listOutageLabels,
  selectVisibleOutages,
} from "../../../../../src/view/ui/drawing/timeAxis/outageBars.ts";
import { parseScenarioRun } from "../../../../../src/view/ui/files/scenarios/scenarioFiles.ts";
import {
  createScenarioResult,
  createSearchResult,
  createWriteResult,
} from "../../../../../src/view/ui/views/drill/trialResult.ts";
import { isLongSuite } from "../../../../support/cases.ts";
import { planSetups } from "../../../../support/drills.ts";
import { captureRunFrame } from "../../../../support/narrationChecker.ts";
import { captureShardedFrame } from "../../../../support/shardedClusters.ts";
import { runSharedFailureTrial } from "../../../../support/sharedTrials.ts";

const FRAME_INTERVAL = millis(250);
const CLAIMS_AVAILABILITY = /Writes continue|All shards are available/;

interface Screen {
  readonly state: ViewState;
  readonly story: Story;
}

/** The screen at regular intervals, and at each moment of the large button. */
function watch(file: ScenarioFile, drillResult: DrillResult): readonly Screen[] {
  const scenario = parseScenarioRun(JSON.stringify(file), "Failover drill");
  if ("problem" in scenario) throw new Error(scenario.problem);
  const { inputs } = scenario;
  const dataset = datasetByName(inputs.config.workload.dataset);
  const run = createRun(inputs, dataset, MINIMAL_MONITORING);
  const store = createViewStore();
  store.patchState({ scenario: { ...scenario, drillResult } });
  const apply = createFrameApplier(store);
  const times = new Set<Micros>(drillResult.moments.map(({ at }) => at));
  for (let at = scenario.at; at < drillResult.endsAt; at = addTime(at, FRAME_INTERVAL)) times.add(at);
  return [...times]
    .sort((a, b) => a - b)
    .map((at) => {
      replay(inputs, dataset, at, run);
      const frame =
        run instanceof ShardedRun ? captureShardedFrame(run) : run instanceof InlineRun && captureRunFrame(run);
      if (frame === false) throw new Error("The run is of an unknown kind.");
      apply({ ...frame, frame, branchPoint: undefined });
      const state = store.getState();
      return { state, story: withDrillResult(selectShardedStory(state) ?? selectStory(state), state) };
    });
}

function watchFailure(setup: ClusterSetup, failure: FailureId) {
  const column = assertDefined(planSetups([setup]).columns[0], "a column");
  const cell = assertDefined(
    column.cells.find(({ id }) => id === failure),
    "a cell",
  );
  return listCellTasks(column, cell, 1).map((task) => {
    const trial = runSharedFailureTrial(task);
    const result = createWriteResult(trial, column);
    return { trial, result, screens: watch(trial.scenario, result) };
  });
}

const listDistinct = (texts: readonly (string | undefined)[]) => texts.filter((one, at) => one !== texts[at - 1]);
const listButtons = (screens: readonly Screen[]) => listDistinct(screens.map(({ story }) => story.button?.label));

function listBarLabels({ state }: Screen): readonly string[] {
  const { overall } = buildOutageBars(selectVisibleOutages(state), state.clients.length);
  return overall.map((bar) => listOutageLabels(bar, state.virtualNow)[0]);
}

const PATRONI: ClusterSetup = { cluster: { preset: "patroni", replicas: 3 } };
const SHARDED_REDIS: ClusterSetup = { cluster: { preset: "redis-sentinel" }, shards: { count: 3, machines: 3 } };
const RAFT: ClusterSetup = { cluster: { mode: "async" } };
const LEADERLESS: ClusterSetup = { cluster: { mode: "leaderless" } };

const SETUPS: readonly ClusterSetup[] = isLongSuite
  ? [
      PATRONI,
      RAFT,
      LEADERLESS,
      ...PRESET_NAMES.flatMap((preset) => [
        { cluster: { preset } },
        { cluster: { preset }, shards: { count: 3, machines: 3 } },
      ]),
    ]
  : [PATRONI, SHARDED_REDIS, RAFT, LEADERLESS];
const FAILURES: readonly FailureId[] = isLongSuite ? FAILURE_IDS : ["leader-isolated", "follower-pause"];

beforeAll(() => controllerStories.load());

describe.each(SETUPS.map((setup) => [JSON.stringify(setup), setup] as const))("a watched run of %s", (_, setup) => {
  it.each(FAILURES)("agrees with its clients and its cell: %s", (failure) => {
    for (const { trial, result, screens } of watchFailure(setup, failure)) {
      const { figures, hasOutage, repairAt = 0 } = trial;
      const faultAt = result.moments[0]?.at ?? 0;
      for (const [index, { state, story }] of screens.entries()) {
        const { virtualNow: now, requests, clients } = state;
        const context = `${now}: ${story.headline} ${story.reason}`;
        const isMostFailing = 2 * (requests?.writes.failingClients.length ?? 0) > clients.length;
        const isLeaderIsolated =
          failure === "leader-isolated" &&
          now >= faultAt &&
          now < repairAt &&
          state.config?.cluster.mode !== "leaderless";
        const isIsolatedLeading =
          isLeaderIsolated && (state.sharded !== undefined || state.replicas[0]?.role === "leader");
        if (isMostFailing || isIsolatedLeading) expect(story.headline, context).not.toMatch(CLAIMS_AVAILABILITY);
        if (now < result.endsAt && selectLossFigures(state).atRisk > 0)
          expect(story.headline, context).not.toMatch(/(was|were) lost/);
        expect(story.headline.length, context).toBeLessThanOrEqual(60);
        expect(story.button?.label.length, context).toBeLessThanOrEqual(28);
        expect(story.button?.action.kind, context).toBe(now < result.endsAt ? "seek" : "showDrill");

        // Writes that the next frame counts as lost must not have been green, if they were acknowledged by now.
        const shown = Math.max(countLostWrites(state).total, selectLossFigures(state).atRisk);
        const next = screens[index + 1]?.state ?? state;
        const added = (next.counters?.writesAcknowledged ?? 0) - (state.counters?.writesAcknowledged ?? 0);
        if (now > faultAt + FRAME_INTERVAL && shown === 0)
          expect(countLostWrites(next).total, context).toBeLessThanOrEqual(added);
        if (now < faultAt - FRAME_INTERVAL || failure === "follower-pause" || failure === "controller-down")
          expect(state.stranded, context).toBeUndefined();
      }
      const last = assertDefined(screens.at(-1), "the last screen");
      expect({
        atRisk: selectLossFigures(last.state).atRisk,
        lostWrites: countLostWrites(last.state).total,
        lostAfterTimeout: last.state.requests?.lostAfterTimeout,
        failedWrites: countFailures(selectFailures(last.state, "writes")),
        failedSearches: countFailures(selectFailures(last.state, "searches")),
      }).toEqual({
        atRisk: 0,
        lostWrites: figures.lostWrites,
        lostAfterTimeout: figures.lostAfterTimeout,
        failedWrites: figures.failedWrites,
        failedSearches: figures.failedSearches,
      });
      const lengths = listBarLabels(last).flatMap((label) => /, (\d.*)$/.exec(label)?.[1] ?? []);
      expect(lengths).toEqual(hasOutage ? [`${formatOutage(figures.writeOutageSeconds)} s`] : []);
    }
  });
});

it("tells the story of Patroni's isolated leader", () => {
  const { screens, result } = assertDefined(watchFailure(PATRONI, "leader-isolated")[0], "a run");
  expect(listButtons(screens)).toMatchInlineSnapshot(`
    [
      "Next: the partition",
      "Next: the timeout ends",
      "Next: writes resume",
      "Next: the network heals",
      "Next: the result",
      "Return to the table",
    ]
  `);
  expect(listDistinct(screens.map(({ story }) => story.headline))).toContain(
    "Only c1 can write, and its writes are at risk.",
  );
  expect(screens.map(({ story }) => story.reason)).toContainEqual(
    expect.stringMatching(/^Current phase of c\d’s \d+ s write outage: \d+ s waiting for the failover timeout/),
  );
  expect(screens.findLast(({ state }) => state.stranded)?.state.stranded?.holders).toEqual([1]);
  expect(screens.at(-1)?.story.reason).toBe(result.cause);
});

it("names the shard whose leader is isolated", () => {
  const { screens } = assertDefined(watchFailure(SHARDED_REDIS, "leader-isolated")[0], "a run");
  expect(screens.map(({ story }) => story.headline)).toContain(
    "Only c1 can write to shard A, and its writes are at risk.",
  );
  // The client stays stuck until the repair, so no earlier moment may announce the end of its wait.
  expect(listButtons(screens).slice(0, 2)).toEqual(["Next: the partition", "Next: the network heals"]);
});

it.each([
  ["weaviate", "leader-crash"],
  ["cassandra", "disk-loss"],
  ["mongodb", "leader-crash"],
] as const)("follows the searches of %s in %s, and announces nothing early", (preset, failure) => {
  const column = assertDefined(planSetups([{ cluster: { preset } }]).columns[0], "a column");
  const cell = assertDefined(
    column.cells.find(({ id }) => id === failure),
    "a cell",
  );
  // Later seeds move the fault within the repair interval.
  const trial = runSharedFailureTrial(assertDefined(listCellTasks(column, cell, 4).at(-1), "a task"));
  const { scenario, faultAt, example, endsAt } = trial.searches;
  const result = createSearchResult(trial, column);
  const screens = watch(scenario, result);
  const listTimes = (text: string): readonly Micros[] =>
    screens
      .filter(({ state, story }) => withDrillResult(story, { ...state, isPlaying: false }).headline.includes(text))
      .map(({ state }) => state.virtualNow);
  expect(screens[0]?.state.virtualNow).toBeGreaterThanOrEqual(faultAt - millis(5_000));
  expect(listTimes("gives a wrong answer")).toEqual(example === undefined ? [] : [example.at]);
  expect(listTimes(result.headline)).toEqual([endsAt]);
  expect(listButtons(screens)).not.toContain("Next: a fault");
});

it("steps through the shortest way to lose a write", () => {
  const setup = assertDefined(planSetups([PATRONI]).columns[0], "a column").testedSetup;
  const steps = [
    { kind: "crash", member: "r2" },
    { kind: "partition", members: ["r1"] },
  ] as const;
  const { scenario } = runSequenceTrial({ kind: "sequence", setup, steps });
  expect(listButtons(watch(scenario, createScenarioResult(scenario, "")))).toEqual([
    "Next: r2 goes down",
    "Next: the partition",
    "Next: the repair",
    "Next: the result",
    "Return to the table",
  ]);
});

it("returns to the ordinary story and timeline once the user has changed the run", () => {
  const { screens } = assertDefined(watchFailure(RAFT, "leader-isolated")[0], "a run");
  const { state } = assertDefined(screens.at(-1), "the last screen");
  const scenario = assertDefined(state.scenario, "the run");
  const changed = { ...state, undoRuns: [{ inputs: scenario.inputs, at: scenario.at, scenario }] };
  expect(withDrillResult(selectStory(changed), changed)).toBe(selectStory(changed));
  expect(selectVisibleOutages(changed)).toBe(changed.outages);
  expect(selectDrillResult(changed)).toBeUndefined();
});

it("blames the only voter in just the run in which that voter fails", () => {
  const setup: ClusterSetup = { cluster: { preset: "weaviate", settings: { nodes: 3, RAFT_BOOTSTRAP_EXPECT: 1 } } };
  const blames = watchFailure(setup, "leader-crash").map(({ screens }) =>
    screens.some(({ story }) => /^Writes are refused: the metadata needs m\d/.test(story.headline)),
  );
  expect(blames).toEqual([false, true]);
});
