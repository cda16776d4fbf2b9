// Random faults and operator actions violate no guarantee, and the cluster recovers once the faults have ended.

import { expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { micros, seconds } from "../../../src/base/units.ts";
import { runScenario, runScenarioOverChannels } from "../../../src/cli/headless.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { readControllerFacts } from "../../../src/model/cluster/controllerFacts.ts";
import { committedMembers } from "../../../src/model/cluster/membership.ts";
import { createRun, replay } from "../../../src/model/history/replay.ts";
import { replicasToAcknowledge } from "../../../src/model/protocol/config/effectiveConfig.ts";
import { measureRun, REPORT_MONITORING } from "../../../src/model/report/measureRun.ts";
import { ShardedRun } from "../../../src/model/shards/shardedRun.ts";
import { compileTestScenario } from "../../cli/scenarioHelpers.ts";
import { caseCount } from "../../support/cases.ts";
import {
  CONTROLLER_ACTION_NAMES,
  randomControllerScenario,
  randomLastingOutage,
  randomMemberScenario,
} from "../../support/controllerFuzzer.ts";
import { drawFaultSchedule } from "../../support/faultSpacing.ts";
import { createPicker } from "../../support/seededPicker.ts";
import { PAUSED_LEADER_REMOVED } from "./regressionScenarios.ts";

const seedsUpTo = (count: number) => Array.from({ length: count }, (_, at) => at + 1);

it("uses every action that a cluster with a controller supports", () => {
  const used = seedsUpTo(70).flatMap((seed) => randomControllerScenario(seed).actions.map((action) => action.do));
  expect(CONTROLLER_ACTION_NAMES.filter((name) => !used.includes(name))).toEqual([
    "forceNewCluster",
    "setMembership",
    "setDegrade",
    "setLeaderless",
  ]);
});

/** Runs a scenario, checks its guarantees, and says which shards acknowledged writes in its last four seconds. */
function runChecked(file: object) {
  const { config, commands, until } = compileTestScenario(file);
  const inputs = { config, commands: [] };
  const dataset = datasetByName(config.workload.dataset);
  const run = replay(inputs, dataset, micros(-1), createRun(inputs, dataset, REPORT_MONITORING));
  const reportNow = measureRun(run, "", []);
  for (const command of commands) {
    run.runUntil(command.at);
    run.applyCommand(command);
  }
  run.runUntil(micros(until - seconds(4)));
  const acknowledged = run.clusters.map(({ state }) => state.counters.writesAcknowledged);
  run.runUntil(until);

  const verdicts = Object.entries(reportNow(0).report.verdicts);
  expect(
    verdicts.filter(([, { brokenPromise }]) => brokenPromise).map(([name, { message }]) => `${name}: ${message}`),
  ).toEqual([]);
  const isWriting = run.clusters.map(
    ({ state }, shard) => state.counters.writesAcknowledged > (acknowledged[shard] ?? 0),
  );
  return { run, isWriting };
}

function expectRecovery(file: object): void {
  const { run, isWriting } = runChecked(file);
  for (const [shard, { state }] of run.clusters.entries()) {
    const group = state.controller?.placement?.group;
    if (group !== undefined && group.leader === undefined) {
      const voting = group.members.filter(({ status }) => status === "up");
      const hasRemoved = Reflect.get(file, "actions").some((action: { do: string }) =>
        /^(remove|replace|setMembers)/.test(action.do),
      );
      expect(group.members.filter(({ status }) => status !== "up" && status !== "wiped" && !hasRemoved)).toEqual([]);
      expect(voting.length, "only the loss of a majority's disks or machines stops a controller for good").toBeLessThan(
        group.majoritySize,
      );
      continue;
    }
    const { inSync, members } = assertDefined(state.controller, "a controller").assignment;
    if (readControllerFacts(state)?.eligible.length === 0) {
      expect(inSync, "only the loss of every in-sync disk stops a cluster for good").toEqual([]);
      continue;
    }
    expect(isWriting[shard], "recent writes").toBe(true);
    expect(state.group?.requests ?? [], "unfinished requests").toEqual([]);
    expect(committedMembers(state)).toEqual(members);
    if (state.config.network.quality.loss === 0)
      expect(inSync).toHaveLength(replicasToAcknowledge(state.config.cluster, members.voters.length));
  }
}

it.each(seedsUpTo(caseCount(1_000, 2)))("keeps its guarantees and recovers, seed %i", (seed) => {
  expectRecovery(randomControllerScenario(seed));
});

it.each(seedsUpTo(caseCount(500, 2)))("keeps its guarantees and recovers with members, seed %i", (seed) => {
  expectRecovery(randomMemberScenario(seed));
});

it.each(seedsUpTo(caseCount(300, 2)))("keeps its guarantees while its options change, seed %i", (seed) => {
  const file = randomControllerScenario(seed);
  const pick = createPicker(seed, 903);
  const { slots } = drawFaultSchedule(seed, 16, 230);
  const changes = slots
    .filter((_, step) => step % 3 === 0)
    .map(({ atMs }) => ({
      at: `${atMs + pick(0, 130, 410, 770)}ms`,
      do: "setController",
      uncleanElection: pick<boolean | string>(true, false, "default"),
      dropFollowerAfter: pick("0s", "0s", "0s", "300ms"),
      lease: pick("0s", "400ms", "400ms", "2s"),
      failsafe: pick(true, false, false),
    }));
  runChecked({ ...file, actions: [...file.actions, ...changes] });
});

it("goes on after removing a leader whose lease expired while it was paused", () => {
  expectRecovery(PAUSED_LEADER_REMOVED);
});

it.each(seedsUpTo(caseCount(300, 2)))("fails over if a majority and an eligible replica are left, seed %i", (seed) => {
  const { file, failed, hasMajority, isAlone } = randomLastingOutage(seed);
  const { run, isWriting } = runChecked(file);
  for (const [shard, { state }] of run.clusters.entries()) {
    expect(state.controller?.placement?.group.leader !== undefined).toBe(hasMajority || isAlone);
    const machineOf = (id: number) =>
      run instanceof ShardedRun ? `m${run.sharded.state.table[shard]?.[id - 1]}` : `r${id}`;
    const isLeft = readControllerFacts(state)?.eligible.some((id) => !failed.includes(machineOf(id)));
    if (hasMajority && isLeft) expect(isWriting[shard], "recent writes").toBe(true);
    if (!hasMajority && !isAlone && state.config.cluster.controller?.lease) expect(isWriting[shard]).toBe(false);
  }
});

it.each(seedsUpTo(caseCount(40, 1)))(
  "has the same hash inline and over channels with members, seed %i",
  async (seed) => {
    const scenario = compileTestScenario(randomMemberScenario(seed), seconds(7));
    expect((await runScenarioOverChannels(scenario)).report.runHash).toBe(runScenario(scenario).report.runHash);
  },
);

it.each(seedsUpTo(caseCount(40, 1)))("has the same hash inline and over channels, seed %i", async (seed) => {
  const scenario = compileTestScenario(randomControllerScenario(seed), seconds(7));
  expect((await runScenarioOverChannels(scenario)).report.runHash).toBe(runScenario(scenario).report.runHash);
});
