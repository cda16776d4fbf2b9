// Machines join and leave under load. Only the necessary replicas move, and no acknowledged write is lost.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { replicaId, slotOf } from "../../../src/base/ids.ts";
import { addTime, millis, NEVER, seconds } from "../../../src/base/units.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { attachMonitor, MINIMAL_MONITORING, monitorOf } from "../../../src/model/observers/monitor.ts";
import type { Command } from "../../../src/model/protocol/commands.ts";
import { DEFAULT_CLUSTER, DEFAULT_NETWORK } from "../../../src/model/protocol/config/defaults.ts";
import type { MoveEvent } from "../../../src/model/protocol/shards/shards.ts";
import { leaderMachinesOf } from "../../../src/model/shards/machineTargets.ts";
import { listPendingMoves } from "../../../src/model/shards/rebalancing.ts";
import { ShardedRun } from "../../../src/model/shards/shardedRun.ts";
import { caseCount } from "../../support/cases.ts";
import { assertValidLifecycles, changeMachinesAtRandom, healAndAwaitMoves } from "../../support/machineChanges.ts";
import { countTimedOutWrites } from "../../support/requestCounts.ts";
import { shardedTestConfig } from "../../support/shardedClusters.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

const MODES = ["quorum", "asynchronous", "synchronous", "leaderless"] as const;

function watched(...parts: Parameters<typeof shardedTestConfig>): {
  readonly run: ShardedRun;
  readonly news: MoveEvent[];
} {
  const run = new ShardedRun(shardedTestConfig(...parts), tinyDataset);
  for (const { state } of run.clusters) attachMonitor(state, MINIMAL_MONITORING);
  assertValidLifecycles(run);
  const news: MoveEvent[] = [];
  run.sharded.onMove = (one) => news.push(one);
  return { run, news };
}

describe("a machine that joins", () => {
  it("receives 2 of 18 replicas without any write timing out", () => {
    const { run, news } = watched(1);
    run.runUntil(seconds(2));
    run.command({ kind: "addMachine" });
    run.runUntil(seconds(4));
    expect(news.map(({ stage, to }) => [stage, to])).toEqual([
      ["begun", 7],
      ["begun", 7],
      ["arrived", 7],
      ["arrived", 7],
    ]);
    expect(run.sharded.state.table.flat().filter((machine) => machine === 7)).toHaveLength(2);
    for (const { state } of run.clusters) {
      expect(state.replicas.every(({ alive }) => alive)).toBe(true);
      expect(countTimedOutWrites(state)).toBe(0);
    }
  });
});

describe("a machine that joins during a partition", () => {
  const m = replicaId;
  const halves = [
    [m(1), m(2), m(3)],
    [m(4), m(5), m(6)],
  ];

  it("joins the larger side (the last machine's on a tie) and receives replicas from there", () => {
    const { run, news } = watched(1);
    run.runUntil(seconds(1));
    run.command({ kind: "partition", groups: halves });
    run.runUntil(seconds(2));
    run.command({ kind: "addMachine" });
    expect(run.sharded.state.network.groups.at(-1)).toEqual([4, 5, 6, 7]);
    run.runUntil(seconds(4));
    // Only shard D has all its replicas on that side.
    expect(news.filter(({ stage }) => stage === "arrived")).toMatchObject([{ shard: 3, to: 7 }]);
    run.command({ kind: "heal" });
    run.runUntil(seconds(8));
    expect(run.sharded.state.table.flat().filter((machine) => machine === 7)).toHaveLength(2);
  });

  it("joins the unlisted side if the partition lists only one", () => {
    const { run } = watched(1);
    run.command({ kind: "partition", groups: [[m(1), m(2), m(3), m(4)]] });
    run.command({ kind: "addMachine" });
    expect(run.sharded.state.network.groups).toEqual([[1, 2, 3, 4]]);
  });
});

describe("a machine that leaves", () => {
  it("transfers its leaderships and is removed once its last replica has moved", () => {
    const { run } = watched(1);
    run.runUntil(seconds(2));
    run.command({ kind: "removeMachine", machine: replicaId(1) });
    run.runUntil(seconds(4));
    const { machines, table } = run.sharded.state;
    expect(machines.map(({ id }) => id)).toEqual([2, 3, 4, 5, 6]);
    expect(table.flat()).not.toContain(1);
    // Nobody had to wait for an election.
    for (const { state } of run.clusters) expect(countTimedOutWrites(state)).toBe(0);
  });
});

describe("a leader that has to move", () => {
  const m = replicaId;
  const leaderOfFirst = ({ sharded }: ShardedRun) => leaderMachinesOf(sharded)[0];

  it("hands over to one that it reaches, and its shard continues writing", () => {
    const { run } = watched(1);
    run.runUntil(seconds(2));
    expect(leaderOfFirst(run)).toBe(1);
    run.command({ kind: "isolate", replicaId: m(2) });
    run.command({ kind: "removeMachine", machine: m(1) });
    run.runUntil(seconds(3));
    expect(leaderOfFirst(run)).toBe(3);
    run.command({ kind: "heal" });
    run.runUntil(seconds(6));
    expect(run.sharded.state.machines.map(({ id }) => id)).toEqual([2, 3, 4, 5, 6]);
  });

  it("asks another one where the first does not take over", () => {
    const { run } = watched(1, {}, { workload: { writesPerSecond: 60 } });
    run.runUntil(seconds(2));
    const quality = { ...run.state.config.network.quality, loss: 1 };
    // m2 hears its leader, which never learns that it has caught up.
    run.command({ kind: "setLink", from: m(2), to: m(1), quality });
    run.runUntil(seconds(3));
    run.command({ kind: "removeMachine", machine: m(1) });
    run.runUntil(seconds(5));
    expect(leaderOfFirst(run)).toBe(3);
  });
});

describe("a replica move", () => {
  const silent = { workload: { writesPerSecond: 0, readsPerSecond: 0, searchesPerSecond: 0 } };

  it("resumes at the current time after an idle period", () => {
    const { run, news } = watched(1, {}, silent);
    run.runUntil(seconds(1));
    run.command({ kind: "addMachine" });
    run.runUntil(seconds(1.01));
    const all = run.sharded.state.machines.map(({ id }) => id);
    for (const replicaId of all) run.command({ kind: "pause", replicaId });
    run.runUntil(seconds(3));
    expect(run.sharded.nextMoveAt).toBe(NEVER);
    for (const replicaId of all) run.command({ kind: "resume", replicaId });
    expect(run.sharded.nextMoveAt).toBe(seconds(3));
    run.runUntil(seconds(5));
    const arrivals = news.filter(({ stage }) => stage === "arrived");
    expect(arrivals).toHaveLength(2);
    expect(arrivals.every(({ at }) => at > seconds(3))).toBe(true);
  });

  it("is polled with backoff while blocked, and promptly after a command", () => {
    const { run, news } = watched(1, {}, silent);
    run.runUntil(seconds(1));
    run.command({ kind: "addMachine" });
    run.command({ kind: "isolate", replicaId: replicaId(7) });
    let looks = 0;
    const moveOn = run.sharded.advanceMoves.bind(run.sharded);
    run.sharded.advanceMoves = () => {
      looks += 1;
      return moveOn();
    };
    run.runUntil(seconds(31));
    expect(looks).toBeGreaterThan(20);
    expect(looks).toBeLessThan(200);
    run.command({ kind: "heal" });
    expect(run.sharded.nextMoveAt).toBeLessThanOrEqual(seconds(31.01));
    run.runUntil(seconds(33));
    expect(news.filter(({ stage }) => stage === "arrived")).toHaveLength(2);
  });

  /** Milliseconds needed to send a large replica's disk to another machine. */
  function moveTime(loss: number): number {
    const network = { ...DEFAULT_NETWORK, quality: { ...DEFAULT_NETWORK.quality, loss } };
    const run = new ShardedRun(shardedTestConfig(1, { count: 1, machines: 4 }, { network }), datasetByName("products"));
    run.runUntil(seconds(3));
    run.command({ kind: "removeMachine", machine: replicaId(1) });
    const { state } = run.sharded;
    let waited = 0;
    for (; state.moves[0]?.phase === "copies"; waited += 1) run.runUntil(addTime(run.at, millis(1)));
    run.runUntil(addTime(run.at, seconds(5)));
    expect(state.completedMoves).toHaveLength(1);
    return waited;
  }

  it("sends lost chunks again", () => {
    expect(moveTime(0.1)).toBeGreaterThan(2 * moveTime(0));
  });

  it("keeps the replica stopped even if a script restarts its machine", () => {
    const { run, news } = watched(1);
    run.runUntil(seconds(1));
    run.command({ kind: "addMachine" });
    const stopped = () => run.sharded.state.moves.find(({ phase }) => phase === "stopped");
    while (stopped() === undefined) run.runUntil(addTime(run.at, millis(1)));
    const { shard, replica, from } = assertDefined(stopped(), "a copy that has stopped");
    run.applyCommand({ command: { kind: "restart", replicaId: from }, script: true });
    const isUp = () => run.clusters[shard]?.state.replicas[slotOf(replica)]?.alive;
    expect(isUp()).toBe(false);
    run.runUntil(seconds(4));
    expect(isUp()).toBe(true);
    expect(news.filter(({ stage }) => stage === "arrived")).toHaveLength(2);
  });
});

describe("changing machines during faults", () => {
  it("explains why a machine cannot be removed", () => {
    const { run } = watched(1, { machines: 4 });
    const whyNot = (machine: number) =>
      run.sharded.problemOf({ kind: "removeMachine", machine: replicaId(machine) })?.message;
    expect(whyNot(9)).toBe("There is no m9 in this cluster.");
    run.command({ kind: "crash", replicaId: replicaId(2) });
    expect(whyNot(2)).toBe("m2 is down. Restart or wipe it first, so that its replicas can move.");
    run.command({ kind: "removeMachine", machine: replicaId(1) });
    expect(whyNot(1)).toBe("m1 is already being removed.");
    expect(whyNot(3)).toBe("Too few machines would remain: each shard needs 3. Add a machine first.");
  });

  it("can remove a dead, empty machine and assigns no replica to it", () => {
    const { run } = watched(1);
    run.runUntil(seconds(1));
    run.command({ kind: "addMachine" });
    run.command({ kind: "crash", replicaId: replicaId(7) });
    run.command({ kind: "removeMachine", machine: replicaId(1) });
    expect(run.sharded.state.targetTable.flat()).not.toContain(7);
    run.runUntil(seconds(4));
    expect(run.sharded.state.machines.map(({ id }) => id)).toEqual([2, 3, 4, 5, 6, 7]);
    run.command({ kind: "restart", replicaId: replicaId(7) });
    expect(run.sharded.state.targetTable.flat()).toContain(7);
    run.command({ kind: "crash", replicaId: replicaId(7) });
    run.command({ kind: "removeMachine", machine: replicaId(7) });
    expect(run.sharded.state.machines.map(({ id }) => id)).toEqual([2, 3, 4, 5, 6]);
  });

  it("cancels moves to a machine that dies and resumes them when it restarts", () => {
    const { run, news } = watched(2);
    run.runUntil(seconds(1));
    run.command({ kind: "addMachine" });
    run.runUntil(seconds(1.01));
    run.command({ kind: "crash", replicaId: replicaId(7) });
    run.runUntil(seconds(2));
    expect(news.map(({ stage }) => stage)).toEqual(["begun", "begun", "calledOff", "calledOff"]);
    expect(listPendingMoves(run.sharded.state)).toEqual([]);
    run.command({ kind: "restart", replicaId: replicaId(7) });
    run.runUntil(seconds(3));
    expect(run.sharded.state.table.flat().filter((machine) => machine === 7)).toHaveLength(2);
  });
});

describe("machines that join, leave and die at random", () => {
  /** Modes without majority commits can lose writes in any election, so they get only these commands. */
  const isHarmless = (kind: Command["kind"]) => kind === "addMachine" || kind === "removeMachine";

  it("lose no acknowledged write and never host two replicas of one shard", () => {
    let [arrived, calledOff] = [0, 0];
    for (let seed = 1; seed <= caseCount(3_000, 40); seed += 1) {
      const mode = MODES[seed % MODES.length] ?? "quorum";
      const cluster = { ...DEFAULT_CLUSTER, mode, diskSync: millis(seed % 3) };
      const workload = { writesPerSecond: 30, searchesPerSecond: 2 };
      const { run, news } = watched(seed, { count: 2, machines: 4 }, { cluster, workload });
      try {
        changeMachinesAtRandom(
          run,
          seed,
          seconds(1.2),
          mode === "asynchronous" ? isHarmless : (kind) => kind !== "wipe",
        );
        expect(healAndAwaitMoves(run, seconds(20))).toBe(true);
        for (const { state } of run.clusters) expect(monitorOf(state).lostWrites).toBe(0);
      } catch (error) {
        throw new Error(`seed ${seed}, ${mode}: ${JSON.stringify(run.commands)}`, { cause: error });
      }
      arrived += news.filter(({ stage }) => stage === "arrived").length;
      calledOff += news.filter(({ stage }) => stage === "calledOff").length;
    }
    expect(arrived).toBeGreaterThan(caseCount(300, 120));
    expect(calledOff).toBeGreaterThan(caseCount(20, 8));
  });
});
