// Random faults hit the machines and zones of a sharded cluster, and leave nothing behind.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { replicaId } from "../../../src/base/ids.ts";
import { millis, seconds } from "../../../src/base/units.ts";
import { commandsToActions } from "../../../src/data/scenarios/actions/commandsToActions.ts";
import type { Command, RandomFault } from "../../../src/model/protocol/commands.ts";
import type { ShardedRun } from "../../../src/model/shards/shardedRun.ts";
import { convertToUnsharded } from "../../../src/view/store/shards/shardConversion.ts";
import { compileInputs } from "../../support/compileInputs.ts";
import { captureShardedFrame, createMonitoredShardedRun, runAfter } from "../../support/shardedClusters.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

const SHARDS = { count: 3, machines: 6, zones: { a: ["m1", "m2"], b: ["m3", "m4"], c: ["m5", "m6"] } };
const STOP: Command = { kind: "setGameDay", plan: undefined };
const MACHINE_FAULTS: readonly RandomFault[] = [
  { kind: "crash" },
  { kind: "pause" },
  { kind: "slow", factor: 5 },
  { kind: "isolate" },
];

function start(cluster: object = {}): ShardedRun {
  const { config } = compileInputs({ cluster, shards: SHARDS });
  const run = createMonitoredShardedRun({ ...config, shards: assertDefined(config.shards, "shards") }, tinyDataset);
  run.runUntil(seconds(1));
  return run;
}

/** The faults overlap. */
function inject(fault: RandomFault, byZone?: true): Command {
  return { kind: "setGameDay", plan: { fault, every: millis(400), lasts: millis(600), byZone } };
}

function countFaultyReplicas({ shards }: ShardedRun): number {
  return shards.flatMap(({ state: { replicas, network } }) =>
    replicas.filter(
      ({ id, alive, conditions }) =>
        !alive ||
        conditions.paused ||
        conditions.refusesWrites ||
        conditions.slowFactor !== 1 ||
        network.partitions.some(({ groups }) => groups.flat().includes(id)),
    ),
  ).length;
}

describe.each([
  ["Raft", {}],
  ["leaderless", { mode: "leaderless" }],
  ["controller-based", { mode: "sync", controller: {} }],
])("in %s shards", (_, cluster) => {
  it.each<{ fault: RandomFault; byZone?: true }>([
    ...MACHINE_FAULTS.flatMap((fault) => [{ fault }, { fault, byZone: true as const }]),
    { fault: { kind: "refuseWrites" } },
  ])("$fault.kind begins and ends while replicas move (by zone: $byZone)", ({ fault, byZone }) => {
    const run = start(cluster);
    runAfter(run, 0.1, inject(fault, byZone));
    // A zone has one replica of every shard.
    expect(countFaultyReplicas(run)).toBeOneOf(byZone ? [3] : [1, 2]);
    runAfter(run, 2, { kind: "removeMachine", machine: replicaId(1) });
    expect(captureShardedFrame(run).randomFaults?.faultCount).toBe(6);
    runAfter(run, 4, STOP);
    expect(countFaultyReplicas(run)).toBe(0);
    expect(captureShardedFrame(run)).toMatchObject({ randomFaults: undefined, sharded: { disconnectedLinks: [] } });
  });
});

it("leaves the user's own faults in place", () => {
  const run = start();
  runAfter(run, 2, { kind: "isolate", replicaId: replicaId(1) }, inject({ kind: "isolate" }, true));
  runAfter(run, 2, { kind: "crash", replicaId: replicaId(3) }, inject({ kind: "crash" }, true));
  runAfter(run, 1, STOP);
  const { machines, network } = run.sharded.state;
  expect(machines.filter(({ isUp }) => !isUp)).toMatchObject([{ id: 3 }]);
  expect(network.partitions).toMatchObject([{ groups: [[1]] }]);
});

it("keeps byZone in a scenario, and drops it with the shards", () => {
  const action = { at: "1s", do: "randomFaults", fault: "pause", byZone: true };
  const inputs = compileInputs({ shards: SHARDS, actions: [action] });
  expect(commandsToActions(inputs.commands, inputs.config)).toMatchObject([{ byZone: true }]);
  expect(convertToUnsharded(inputs, seconds(2)).commands.map(({ command }) => command)).toEqual([
    { kind: "setGameDay", plan: { fault: { kind: "pause" }, every: seconds(10), lasts: seconds(4) } },
  ]);
  expect(() => compileInputs({ shards: SHARDS, actions: [{ ...action, fault: "refuseWrites" }] })).toThrow(
    "Only a single replica",
  );
});
