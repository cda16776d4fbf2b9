// The report, lesson measures, trace, warnings and experiments of runs with a controller.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { type Micros, millis, seconds } from "../../src/base/units.ts";
import { runComparisonTrial, summariseComparison } from "../../src/cli/experiments/comparisonMetrics.ts";
import { applySweptSettings, expandCombinations } from "../../src/cli/experiments/parameterSweep.ts";
import { runScenario } from "../../src/cli/headless.ts";
import { parseScenario, run as runFile } from "../../src/cli/library.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { InlineRun } from "../../src/model/cluster/inlineRun.ts";
import { startGauges } from "../../src/model/observers/lessons/lessonGauges.ts";
import { readRequirementValue } from "../../src/model/report/requirementValue.ts";
import {
  buildControllerFile,
  compileWithController as compile,
  runWithController as run,
  type ScenarioParts,
} from "../support/controllerScenarios.ts";
import { withMonitor } from "../support/withMonitor.ts";
import { compileTestScenario } from "./scenarioHelpers.ts";

const crash = (at: string, replica: string, lasts?: string) => ({ at, do: "crash", replica, for: lasts });
const unclean = { controller: { uncleanElection: true }, actions: [crash("1s", "r2", "2s"), crash("2s", "r1")] };
const isolation = [{ at: "1s", do: "isolate", replica: "r1", for: "2s" }];

function start(parts: ScenarioParts) {
  const { config, commands } = compile(parts);
  const inline = withMonitor(new InlineRun(config, datasetByName("colours")));
  const runUntil = (until: Micros): void => {
    for (const timed of commands.slice(inline.state.commands.length).filter(({ at }) => at < until)) {
      inline.runUntil(timed.at);
      inline.applyCommand(timed);
    }
    inline.runUntil(until);
  };
  return { state: inline.state, runUntil };
}

describe("the report", () => {
  it("has no section on a controller that does not exist", () => {
    expect(runScenario(compile({ cluster: { controller: undefined } })).report).not.toHaveProperty("controller");
  });

  it("has the final assignment and the unclean elections, which can be required", () => {
    const require = [{ "controller.uncleanElections": { max: 0 }, "controller.assignment.inSync": { min: 2 } }];
    const { report, controller } = run(unclean);
    expect(controller.assignment).toEqual({ term: 2, leader: "r2", inSync: ["r2"] });
    expect(compile({ require }).require.map((limit) => readRequirementValue(report, limit))).toEqual([1, 1]);
  });

  it("adds up the shards' unclean elections, and takes the worst shard's time", () => {
    const actions = [
      { at: "1s", do: "crash", machine: "m1", for: "1s" },
      { at: "3s", do: "crash", machine: "m2" },
    ];
    const { report, controller } = run({ cluster: { mode: "async" }, shards: { count: 2, machines: 2 }, actions });
    expect(controller).toEqual({ status: "up", uncleanElections: 3, oneInSyncSeconds: 5 });
    expect(report.shards?.A?.controller?.assignment?.inSync).toHaveLength(1);
  });

  it.each<[string, ScenarioParts]>([
    ["an unclean election", unclean],
    ["an isolated leader", { actions: isolation }],
    ["a lease", { controller: { lease: "300ms" }, actions: isolation }],
    ["a late demotion", { cluster: { mode: "async" }, controller: { demoteAfter: "1s" }, actions: isolation }],
    ["a wiped leader", { actions: [{ at: "1s", do: "wipe", replica: "r1" }] }],
    ["an empty set", { actions: [crash("1s", "r2"), { at: "2s", do: "wipe", replica: "r1" }] }],
    ["a restore", { actions: [{ at: "1s", do: "backup" }, crash("1s", "r2"), { at: "3s", do: "restoreBackup" }] }],
  ])("agrees with a sample of every millisecond, for %s", (_, parts) => {
    const sampled = start(parts);
    let [alone, split] = [0, 0];
    for (let time = 1; time <= 5_000; time += 1) {
      sampled.runUntil(millis(time));
      const { controller, replicas } = sampled.state;
      if (assertDefined(controller, "a controller").assignment.inSync.length <= 1) alone += 0.001;
      if (replicas.filter(({ alive, status }) => alive && status.role === "leader").length > 1) split += 0.001;
    }
    const { report, controller } = run(parts);
    expect(controller.oneInSyncSeconds).toBeGreaterThan(0);
    expect(controller.oneInSyncSeconds).toBeCloseTo(alone, 2);
    expect(report.twoLeadersSeconds).toBeCloseTo(split, 2);
  });
});

it("limits lesson measures to their span", () => {
  const measure = (from: number, to: number) => {
    const measured = start(unclean);
    const span = { from: seconds(from), to: seconds(to) };
    const gauges = startGauges(
      measured.state,
      (["inSync", "uncleanElections", "oneInSync"] as const).map((of) => ({ measure: { of }, span })),
    );
    measured.runUntil(span.to);
    return gauges.map((gauge) => gauge.read());
  };
  expect([measure(0, 1), measure(2, 4), measure(4, 5)]).toEqual([
    [2, 0, 0],
    [1, 1, 2],
    [1, 0, 1],
  ]);
});

it("traces the messages that reach the controller", () => {
  const { trace, report } = runFile(parseScenario(JSON.stringify(buildControllerFile(unclean))));
  expect(trace.filter(({ kind }) => kind === "deliver")).toHaveLength(report.messages.delivered);
  expect(trace.filter(({ fact }) => fact?.kind === "leaderAppointed")).toHaveLength(1);
});

describe.each(["addReplica", "restartAll"])("the warning for an unfinished %s", (verb) => {
  it.each([
    ["The controller is down", [{ at: "1s", do: "crashController" }]],
    ["The controller is paused", [{ at: "1s", do: "pauseController" }]],
    ["can reach the controller", [{ at: "1s", do: "partition", groups: [["controller"]] }]],
    ["No in-sync replica is running", unclean.actions],
  ])("says: %s", (cause, faults) => {
    const warnings = run({ actions: [...faults, { at: "4s", do: verb }] }).actionWarnings.join(" ");
    expect(warnings).toContain(cause);
    expect(warnings).not.toMatch(/vote|majorit|quorum/i);
  });
});

describe("experiments", () => {
  const sweep = (flag: string) =>
    expandCombinations([flag], 10).map((settings) => {
      const result = applySweptSettings(
        { format: "replicascope-scenario", version: 1, cluster: { controller: { lease: "300ms" } } },
        settings,
      );
      return result.ok ? result.value.cluster : result.problem;
    });

  it("set and remove the controller and its options", () => {
    expect(sweep("cluster.controller=null,{}")).toStrictEqual([{}, { controller: {} }]);
    expect(sweep("cluster.controller.lease=null,1s")).toStrictEqual([
      { controller: {} },
      { controller: { lease: "1s" } },
    ]);
    expect(() => sweep("cluster.controller.leas=1s")).toThrow('Did you mean "lease"?');
  });

  it("remove an option that a preset supplies", () => {
    const file = { format: "replicascope-scenario", version: 1, cluster: { preset: "patroni" } } as const;
    const result = applySweptSettings(file, [{ key: "cluster.controller.lease", value: null }]);
    if (!result.ok) throw new Error(result.problem);
    const { controller } = compileTestScenario(result.value).config.cluster;
    expect([controller?.failoverAfter, controller?.lease]).toEqual([seconds(30), undefined]);
  });

  it("add up unclean elections, and average the time with one in-sync replica", () => {
    const trials = [unclean, {}].map((parts) => runComparisonTrial(compile(parts)));
    expect(summariseComparison(trials)).toMatchObject({
      uncleanElections: 1,
      oneInSyncSeconds: run(unclean).controller.oneInSyncSeconds / 2,
    });
  });
});
