// Random faults are seeded, expire by themselves and repeat until the user stops them.
import { describe, expect, it } from "vitest";
import { replicaId } from "../../../src/base/ids.ts";
import { millis, seconds, ZERO } from "../../../src/base/units.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import { validateCommand } from "../../../src/model/cluster/validateCommand.ts";
import { buildFrame } from "../../../src/model/observers/buildFrame.ts";
import { monitorOf } from "../../../src/model/observers/monitor.ts";
import type { Command, RandomFaultPlan } from "../../../src/model/protocol/commands.ts";
import { defaultRun } from "../../../src/model/protocol/config/defaults.ts";
import { withMonitor } from "../../support/withMonitor.ts";

const crashes: RandomFaultPlan = { fault: { kind: "crash" }, every: seconds(1), lasts: millis(400) };

function fiveReplicas(seed = 7): InlineRun {
  const config = defaultRun(seed);
  const run = withMonitor(
    new InlineRun(
      { ...config, cluster: { ...config.cluster, replicaCount: 5, writeQuorum: 3 } },
      datasetByName("products"),
    ),
  );
  run.runUntil(seconds(2));
  return run;
}

function injectedCommands(run: InlineRun): readonly Command[] {
  return monitorOf(run.state).outbox.events.flatMap(({ fact }) =>
    fact.kind === "commandDone" && fact.by === "gameDay" ? [fact.command] : [],
  );
}

const playback = {
  runId: 1,
  isPlaying: true,
  playbackRate: 1,
  actualRate: 1,
  runError: undefined,
  extent: { end: ZERO, lastSequence: 0, branch: 0 },
};

describe("random faults", () => {
  it("start immediately, repeat at each interval and expire on time", () => {
    const run = fiveReplicas();
    run.command({ kind: "setGameDay", plan: crashes });
    run.runUntil(seconds(6.9));
    const kinds = injectedCommands(run).map(({ kind }) => kind);
    expect(kinds).toEqual(Array.from({ length: 5 }, () => ["crash", "restart"]).flat());
    expect(run.state.replicas.every(({ alive }) => alive)).toBe(true);
  });

  it("choose their targets from the seed", () => {
    const drawn = (seed: number) => {
      const run = fiveReplicas(seed);
      run.command({ kind: "setGameDay", plan: crashes });
      run.runUntil(seconds(14));
      return injectedCommands(run).flatMap((command) => (command.kind === "crash" ? [command.replicaId] : []));
    };
    expect(drawn(7)).toEqual(drawn(7));
    expect(drawn(7)).not.toEqual(drawn(8));
    expect(new Set(drawn(7)).size).toBeGreaterThan(2);
  });

  it("are recorded as a single command", () => {
    const run = fiveReplicas();
    run.command({ kind: "setGameDay", plan: crashes });
    run.runUntil(seconds(9));
    expect(run.state.commands).toHaveLength(1);
  });

  it("stop on request, and the active fault still expires", () => {
    const run = fiveReplicas();
    run.command({ kind: "setGameDay", plan: crashes });
    run.runUntil(seconds(3.1));
    expect(buildFrame(run.state, playback).randomFaults).toEqual({ plan: crashes, nextAt: seconds(4), faultCount: 2 });
    run.command({ kind: "setGameDay", plan: undefined });
    expect(run.state.replicas.filter(({ alive }) => !alive)).toHaveLength(1);
    run.runUntil(seconds(8));
    expect(run.state.replicas.every(({ alive }) => alive)).toBe(true);
    expect(buildFrame(run.state, playback).randomFaults).toBeUndefined();
  });

  it("skip the recovery if the user has already ended the fault", () => {
    const run = fiveReplicas();
    run.command({ kind: "setGameDay", plan: { ...crashes, every: seconds(60) } });
    run.runUntil(seconds(2.1));
    const down = run.state.replicas.find(({ alive }) => !alive);
    if (down === undefined) throw new Error("Nobody is down.");
    run.command({ kind: "restart", replicaId: down.id });
    run.runUntil(seconds(4));
    const ignored = monitorOf(run.state).outbox.events.filter(({ fact }) => fact.kind === "commandIgnored");
    expect(ignored).toEqual([]);
  });

  it("count as one event when single-stepping", () => {
    const run = fiveReplicas();
    run.command({ kind: "setGameDay", plan: crashes });
    run.step();
    expect(injectedCommands(run).map(({ kind }) => kind)).toEqual(["crash"]);
  });

  it.each([
    { ...crashes, every: millis(1) },
    { ...crashes, lasts: millis(0) },
    { ...crashes, fault: { kind: "slow", factor: 0 } },
  ] satisfies readonly RandomFaultPlan[])("reject an invalid plan: %j", (plan) => {
    expect(validateCommand(fiveReplicas().state, { kind: "setGameDay", plan })).toBeDefined();
  });
});

describe("a pause for a time", () => {
  it("expires without recording another command", () => {
    const run = fiveReplicas();
    run.command({ kind: "pause", replicaId: replicaId(2), lasts: millis(700) });
    run.runUntil(seconds(2.69));
    expect(run.state.replicas[1]?.conditions.paused).toBe(true);
    run.runUntil(seconds(2.71));
    expect(run.state.replicas[1]?.conditions.paused).toBe(false);
    const ended = monitorOf(run.state).outbox.events.find(
      ({ fact }) => fact.kind === "commandDone" && fact.by === "time",
    );
    expect(ended?.at).toBe(seconds(2.7));
    expect(run.state.commands).toHaveLength(1);
  });
});

describe("the costs of work and disks", () => {
  it("are set on every replica", () => {
    const run = fiveReplicas();
    run.command({ kind: "setCosts", processingCost: millis(1), diskSync: millis(5) });
    run.runUntil(seconds(3));
    expect([...run.replicas.values()].map(({ config }) => [config.processingCost, config.diskSync])).toEqual(
      Array.from({ length: 5 }, () => [1_000, 5_000]),
    );
  });

  it("are refused below zero and above ten seconds", () => {
    const { state } = fiveReplicas();
    const problem = (processingCost: number) =>
      validateCommand(state, { kind: "setCosts", processingCost: seconds(processingCost), diskSync: seconds(0) });
    expect(problem(-1)?.field).toBe("processingCost");
    expect(problem(11)?.field).toBe("processingCost");
    expect(problem(1)).toBeUndefined();
  });
});
