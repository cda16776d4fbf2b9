// A replay can stop immediately after one event, in exactly the state of the original run.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { addTime, type Micros, micros, seconds } from "../../../src/base/units.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import forgottenVote from "../../../src/data/scenarios/builtIn/forgotten-vote.json" with { type: "json" };
import splitBrain from "../../../src/data/scenarios/builtIn/split-brain.json" with { type: "json" };
import twoAm from "../../../src/data/scenarios/builtIn/two-am.json" with { type: "json" };
import { checkScenario, compileScenario } from "../../../src/data/scenarios/scenario.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import { Replay, replay } from "../../../src/model/history/replay.ts";
import { monitorOf } from "../../../src/model/observers/monitor.ts";
import type { Verdict } from "../../../src/model/protocol/guarantees/verdict.ts";
import type { RunInputs } from "../../../src/model/protocol/session.ts";
import { caseCount } from "../../support/cases.ts";
import { withMonitor } from "../../support/withMonitor.ts";

function inputsOf(file: unknown): { readonly inputs: RunInputs; readonly until: Micros } {
  const checked = checkScenario(file);
  const made = checked.ok ? compileScenario(checked.value) : checked;
  if (!made.ok) throw new Error(made.problem);
  const { config, commands, until } = made.value;
  return { inputs: { config, commands }, until };
}

/** Runs to the end, recording the hash after every event and at the first violation of each guarantee. */
function live({ inputs, until }: ReturnType<typeof inputsOf>) {
  const hashes: string[] = [];
  const broken = new Map<string, { readonly hash: string; readonly count: number }>();
  const run = withMonitor(
    new InlineRun(inputs.config, datasetByName(inputs.config.workload.dataset), "event", (at) => {
      const hash = at.hash();
      for (const { name, count } of monitorOf(at.state).listVerdicts(at.state)) {
        if (count > 0 && !broken.has(name)) broken.set(name, { hash, count });
      }
      hashes.push(hash);
    }),
  );
  for (const { at, command } of inputs.commands) {
    run.runUntil(at);
    run.command(command);
  }
  run.runUntil(until);
  return { hashes, broken, verdicts: monitorOf(run.state).listVerdicts(run.state), state: run.state };
}

function momentOf({ at, sequence }: Verdict) {
  return { at: assertDefined(at, "when it broke"), sequence: assertDefined(sequence, "the fact that told of it") };
}

const BREAKING = [
  ["forgotten-vote", forgottenVote],
  ["two-am", twoAm],
  ["split-brain", splitBrain],
] as const;

describe.each(BREAKING.slice(0, caseCount(3, 1)))("the first violation of each guarantee in %s", (_name, file) => {
  const scenario = inputsOf(file);
  const { inputs } = scenario;
  const dataset = datasetByName(inputs.config.workload.dataset);
  const told = live(scenario);
  const broken = told.verdicts.filter(({ count }) => count > 0);

  it("exists", () => {
    expect(broken.length).toBeGreaterThan(0);
  });

  it("is reached with the original hash and violation count", () => {
    for (const verdict of broken) {
      const run = replay(inputs, dataset, { shard: 0, ...momentOf(verdict) });
      const first = told.broken.get(verdict.name);
      expect(run.hash()).toBe(first?.hash);
      expect(told.hashes).toContain(run.hash());
      expect(run.state.now).toBe(verdict.at);
      const now = monitorOf(run.state)
        .listVerdicts(run.state)
        .find(({ name }) => name === verdict.name);
      expect(now).toMatchObject({ at: verdict.at, sequence: verdict.sequence, count: first?.count });
    }
  });

  it("is followed by the same history", () => {
    const straight = replay(inputs, dataset, scenario.until).hash();
    for (const verdict of broken) {
      const run = replay(inputs, dataset, { shard: 0, ...momentOf(verdict) });
      for (const timed of inputs.commands.slice(run.state.commands.length)) {
        run.runUntil(timed.at);
        run.applyCommand(timed);
      }
      run.runUntil(scenario.until);
      expect(run.hash()).toBe(straight);
    }
  });
});

describe("a replay in slices", () => {
  const { inputs, until } = inputsOf(twoAm);
  const dataset = datasetByName("products");

  it("ends in the same state as an uninterrupted replay", () => {
    const way = new Replay(inputs, dataset, until);
    let rests = 0;
    while (!way.advance(() => true)) rests += 1;
    expect(rests).toBeGreaterThan(1_000);
    expect(way.run.hash()).toBe(replay(inputs, dataset, until).hash());
    expect(way.run.state.now).toBe(until);
  });

  it("stops just after the target time if the event never occurs", () => {
    const at = seconds(3);
    const run = replay(inputs, dataset, { shard: 0, at, sequence: Number.MAX_SAFE_INTEGER });
    expect(run.state.now).toBe(addTime(at, micros(1)));
  });
});
