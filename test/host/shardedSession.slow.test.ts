// Checks that a hosted sharded cluster has the same run hash as a single-threaded replay.
import { describe, expect, it, onTestFinished } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { replicaId } from "../../src/base/ids.ts";
import { millis, seconds } from "../../src/base/units.ts";
import { PortHost } from "../../src/host/portHost.ts";
import { HostedSession } from "../../src/host/session.ts";
import type { ShardHostFactory } from "../../src/host/shardHosts.ts";
import { replay } from "../../src/model/history/replay.ts";
import { DEFAULT_CLUSTER } from "../../src/model/protocol/config/defaults.ts";
import type { RunInputs } from "../../src/model/protocol/session.ts";
import { describeTimelineMark } from "../../src/view/narration/shards/shardedEventText.ts";
import { aggregateShards } from "../../src/view/store/shards/shardTotals.ts";
import { caseCount } from "../support/cases.ts";
import { InlineHost } from "../support/inlineHost.ts";
import { healingConfig, runSelfHealingFuzz } from "../support/selfHealingFuzzer.ts";
import { shardedTestConfig } from "../support/shardedClusters.ts";
import { tinyDataset } from "../support/tinyDataset.ts";
import { ChannelProvider } from "./channelProvider.ts";

const cluster = { ...DEFAULT_CLUSTER, processingCost: millis(1) };
const config = shardedTestConfig(6, { count: 3, machines: 4 }, { cluster, workload: { writesPerSecond: 20 } });
const inputs = { config, commands: [] };

const places: readonly (readonly [string, ShardHostFactory])[] = [
  ["in the calling thread", () => new InlineHost()],
  ["behind ports", () => new PortHost(new ChannelProvider())],
];

describe.each(places.slice(0, caseCount(places.length, 1)))("a sharded cluster %s", (_, hostShard) => {
  async function opened(own: RunInputs = inputs): Promise<HostedSession> {
    const session = new HostedSession({ host: new InlineHost(), hostShard, datasetByName: () => tinyDataset });
    onTestFinished(() => session.close());
    await session.pause();
    await session.open(own, seconds(1));
    return session;
  }

  it("distinguishes scripted and user commands on the timeline", async () => {
    const scripted = { at: millis(500), command: { kind: "crash", replicaId: replicaId(1) }, script: true } as const;
    const session = await opened({ ...inputs, commands: [scripted] });
    await session.command({ kind: "crash", replicaId: replicaId(2) });
    const frame = await session.pull();
    const { allShards } = aggregateShards(frame, assertDefined(frame.sharded, "a store"), {
      ...frame,
      allShards: undefined,
    });
    const said = allShards?.marks.map((mark) => describeTimelineMark(mark, { leaderships: [] }));
    expect(said).toEqual([expect.stringMatching(/^The script killed m1/), expect.stringMatching(/^You killed m2/)]);
  });

  it("matches a replay after running, seeking and stepping", async () => {
    const session = await opened();
    await session.runTo(seconds(2));
    expect(await session.command({ kind: "crash", replicaId: replicaId(2) })).toMatchObject({ isAccepted: true });
    expect(await session.command({ kind: "promote", replicaId: replicaId(3) }, 2)).toMatchObject({ isAccepted: true });
    await session.runTo(seconds(3));
    const there = await session.query("hashNow");
    const kept = await session.inputs();
    expect(kept.inputs.commands).toMatchObject([
      { command: { kind: "crash" } },
      { command: { kind: "promote" }, shard: 2 },
    ]);
    expect(there.runHash).toBe(replay(kept.inputs, tinyDataset, seconds(3)).hash());
    await session.step();
    await session.step();
    const stepped = await session.pull();
    await session.seek(seconds(2.5));
    const before = await session.pull();
    expect(before).toMatchObject({ virtualNow: seconds(2.5), sharded: { selectedShard: 0 } });
    expect(before.runHash).toBe(replay(kept.inputs, tinyDataset, seconds(2.5)).hash());
    await session.runTo(seconds(3));
    expect(await session.query("hashNow")).toEqual(there);
    expect(stepped.virtualNow).toBeGreaterThanOrEqual(seconds(3));
  });

  it("matches a replay when commands follow steps and pauses expire", async () => {
    const session = await opened();
    for (let turn = 1; turn < 6; turn += 1) {
      await session.step();
      await session.command({ kind: "pause", replicaId: replicaId((turn % 4) + 1), lasts: millis(171) });
      await session.runTo(seconds(1 + turn * 0.3));
    }
    const { at, runHash } = await session.query("hashNow");
    expect(runHash).toBe(replay((await session.inputs()).inputs, tinyDataset, at).hash());
  });

  it("moves replicas onto a joining machine and off a leaving one", async () => {
    const session = await opened();
    expect(await session.command({ kind: "addMachine" })).toMatchObject({ isAccepted: true });
    await session.step();
    await session.runTo(seconds(1.02));
    expect((await session.pull()).sharded?.moves).toMatchObject([{ to: 5, phase: "copies" }]);
    await session.runTo(seconds(2));
    expect(await session.command({ kind: "removeMachine", machine: replicaId(1) })).toMatchObject({ isAccepted: true });
    expect(await session.command({ kind: "removeMachine", machine: replicaId(2) })).toMatchObject({ isAccepted: true });
    expect(await session.command({ kind: "removeMachine", machine: replicaId(3) })).toMatchObject({
      isAccepted: false,
    });
    for (let steps = 0; steps < 5; steps += 1) await session.step();
    await session.runTo(seconds(4));
    const there = await session.query("hashNow");
    const kept = await session.inputs();
    expect(there.runHash).toBe(replay(kept.inputs, tinyDataset, seconds(4)).hash());
    const { sharded } = await session.pull();
    expect(sharded?.machines.map(({ id }) => id)).toEqual([3, 4, 5]);
    // Seek into the middle of the moves, then run forward again.
    await session.seek(seconds(1.03));
    expect((await session.pull()).runHash).toBe(replay(kept.inputs, tinyDataset, seconds(1.03)).hash());
    await session.runTo(seconds(4));
    expect(await session.query("hashNow")).toEqual(there);
  });

  it("matches a replay while replacing lost replicas, including after steps and seeks", async () => {
    const session = await opened({
      ...inputs,
      config: { ...config, shards: { ...config.shards, healAfter: millis(500) } },
    });
    await session.command({ kind: "crash", replicaId: replicaId(2) });
    await session.runTo(seconds(1.499));
    for (let steps = 0; steps < 20; steps += 1) await session.step();
    await session.runTo(seconds(2.5));
    const there = await session.query("hashNow");
    expect((await session.pull()).sharded?.rebuilt).toHaveLength(2);
    expect(there.runHash).toBe(replay((await session.inputs()).inputs, tinyDataset, seconds(2.5)).hash());
    await session.seek(seconds(1.55));
    await session.runTo(seconds(2.5));
    expect(await session.query("hashNow")).toEqual(there);
  });

  it.each([1, 2, 3, 4, 5, 6, 7, 8, 9, 10].slice(0, caseCount(10, 1)))(
    "heals under random faults, seed %i",
    async (seed) => {
      const run = runSelfHealingFuzz(seed, 12);
      const session = await opened({ ...inputs, config: healingConfig(seed), commands: run.commands });
      await session.runTo(run.at);
      expect((await session.query("hashNow")).runHash).toBe(run.hash());
    },
  );

  it("matches a replay through injected random faults, and marks them on the timeline", async () => {
    const session = await opened();
    const plan = { fault: { kind: "crash" }, every: millis(500), lasts: millis(700) } as const;
    await session.command({ kind: "setGameDay", plan });
    for (let steps = 0; steps < 5; steps += 1) await session.step();
    await session.runTo(seconds(4));
    await session.seek(seconds(2));
    await session.runTo(seconds(3.2));
    const frame = await session.pull();
    expect(frame.runHash).toBe(replay((await session.inputs()).inputs, tinyDataset, seconds(3.2)).hash());
    expect(frame.randomFaults).toMatchObject({ plan, faultCount: 5 });
    const { allShards } = aggregateShards(frame, assertDefined(frame.sharded, "a store"), {
      ...frame,
      allShards: undefined,
    });
    expect(allShards?.marks.slice(0, 2).map((mark) => describeTimelineMark(mark, { leaderships: [] }))).toEqual([
      expect.stringMatching(/^You started random faults: kill a machine/),
      expect.stringMatching(/^Random fault: m\d is killed/),
    ]);
  });

  it("matches a replay through a rolling restart", async () => {
    const session = await opened();
    await session.command({ kind: "restartAll", lasts: millis(100), caughtUp: true, leaderLast: true, handOver: true });
    for (let steps = 0; steps < 5; steps += 1) await session.step();
    await session.runTo(seconds(2.5));
    const { runHash } = await session.query("hashNow");
    expect(runHash).toBe(replay((await session.inputs()).inputs, tinyDataset, seconds(2.5)).hash());
  });

  it("orders hedged reads deterministically across shards", async () => {
    const slow = shardedTestConfig(
      2,
      { count: 4, machines: 4 },
      {
        cluster: { ...cluster, processingCost: millis(4) },
        workload: { searchesPerSecond: 30, askAgainAfter: millis(7) },
      },
    );
    const own = { ...inputs, config: slow };
    const session = await opened(own);
    await session.runTo(seconds(2.5));
    expect((await session.query("hashNow")).runHash).toBe(replay(own, tinyDataset, seconds(2.5)).hash());
  });

  it.each((["leastBusy", "random"] as const).slice(0, caseCount(2, 1)))(
    "routes deterministically with %s when a machine is down",
    async (routing) => {
      const workload = { searchesPerSecond: 30, askAgainAfter: millis(60) };
      const own = {
        ...inputs,
        config: shardedTestConfig(4, { count: 4, machines: 4, routing }, { cluster, workload }),
        commands: [{ at: seconds(1.2), command: { kind: "crash", replicaId: replicaId(2) } as const }],
      };
      const session = await opened(own);
      await session.runTo(seconds(2.5));
      expect((await session.query("hashNow")).runHash).toBe(replay(own, tinyDataset, seconds(2.5)).hash());
    },
  );

  it("completes a step when no events remain", async () => {
    const still = shardedTestConfig(
      1,
      { count: 2, machines: 3 },
      { workload: { writesPerSecond: 0, searchesPerSecond: 0 } },
    );
    const session = await opened({ ...inputs, config: still });
    for (const machine of [1, 2, 3]) await session.command({ kind: "crash", replicaId: replicaId(machine) });
    await session.runTo(seconds(2));
    await session.step();
    expect((await session.pull()).virtualNow).toBeGreaterThan(seconds(2));
  });

  it("shows both the whole cluster and the selected shard", async () => {
    const session = await opened();
    await session.command({ kind: "crash", replicaId: replicaId(2) });
    await session.showShard(1);
    const { sharded, replicas, config: own } = await session.pull();
    expect(
      sharded?.shards.map(({ replicas: copies }) =>
        copies.map(({ machine, alive }) => (alive ? machine : -Number(machine))),
      ),
    ).toEqual([
      [1, -2, 3],
      [-2, 3, 4],
      [3, 4, 1],
    ]);
    expect(replicas.map(({ alive }) => alive)).toEqual([false, true, true]);
    expect(own.shards).toBeUndefined();
    expect(await session.command({ kind: "promote", replicaId: replicaId(3) })).toMatchObject({
      isAccepted: false,
      problem: { field: "shard" },
    });
  });
});
