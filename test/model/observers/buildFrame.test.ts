// The frame sent to the UI: write receipts, log strips, doomed entries, lag and queue depth.
import { describe, expect, it } from "vitest";
import { clientId, replicaId } from "../../../src/base/ids.ts";
import { nextChance, randomIntBelow, rngStream, StreamKind } from "../../../src/base/rng.ts";
import { millis, seconds, ZERO } from "../../../src/base/units.ts";
import { buildFrame } from "../../../src/model/observers/buildFrame.ts";
import { lagOf, leadingMember, queueDepthOf } from "../../../src/model/observers/replication/replicationLag.ts";
import { STRIP_LENGTH } from "../../../src/model/observers/replication/visibleLogIndexes.ts";
import type { Frame } from "../../../src/model/protocol/frame.ts";
import type { ReplicaFrame } from "../../../src/model/protocol/replication/replicaFrame.ts";
import { caseCount } from "../../support/cases.ts";
import { aCluster, constant, type TestCluster } from "../../support/testCluster.ts";

const [r1, r2, r3] = [replicaId(1), replicaId(2), replicaId(3)];
const playback = {
  runId: 1,
  isPlaying: true,
  playbackRate: 1,
  actualRate: 1,
  runError: undefined,
  extent: { end: ZERO, lastSequence: 0, branch: 0 },
};

function frameOf(cluster: TestCluster): Frame {
  return buildFrame(cluster.watched.run.state, playback);
}

function replicaOf(frame: Frame, id: number): ReplicaFrame {
  const found = frame.replicas.find(({ replicaId }) => replicaId === id);
  if (found === undefined) throw new Error("a replica of the frame");
  return found;
}

describe("receipts", () => {
  it("follow a write from the leader's disk to a quorum, acknowledgement and all replicas", () => {
    const c = aCluster({ replicas: 3, seed: 1, latency: constant(10) }).withLeader(r1);
    c.watched.command({
      kind: "setLink",
      from: r1,
      to: r3,
      quality: { latency: constant(40), loss: 0, duplication: 0, reordering: 0 },
    });
    c.upsert(r1, "a");
    const copies: string[] = [];
    for (let step = 0; step < 12; step += 1) {
      const [receipt] = frameOf(c).receipts;
      const line = `${receipt?.outcome} ${receipt?.storedOn.length} of 3`;
      if (copies[copies.length - 1] !== line) copies.push(line);
      c.runFor(millis(5));
    }
    expect(copies).toEqual([
      "pending 0 of 3",
      "pending 1 of 3",
      "pending 2 of 3",
      "acknowledged 2 of 3",
      "acknowledged 3 of 3",
    ]);
    expect(frameOf(c).receipts[0]).toMatchObject({ version: { term: 1, logIndex: 2 }, latency: millis(40) });
  });

  it("say who rolled the write back", () => {
    const c = aCluster({ replicas: 3, seed: 20, cluster: { mode: "asynchronous" } }).withLeader(r1);
    c.isolate([r1]);
    c.upsert(r1, "a");
    c.runFor(seconds(2));
    c.heal();
    c.runFor(seconds(1));
    expect(frameOf(c).receipts[0]).toMatchObject({ outcome: "lost", storedOn: [], rolledBack: [r1] });
  });
});

describe("strips and doomed entries", () => {
  it("show the same indices of every replica, and mark acknowledged entries that the leader does not have", () => {
    const c = aCluster({ replicas: 3, seed: 20, cluster: { mode: "asynchronous" } }).withLeader(r1);
    c.isolate([r1]);
    for (const name of ["a", "b"]) c.upsert(r1, name);
    c.runFor(millis(100));
    const before = frameOf(c);
    expect(replicaOf(before, 1).logCells).toHaveLength(STRIP_LENGTH);
    expect(
      replicaOf(before, 1)
        .logCells.map((cell) => cell.term)
        .slice(0, 4),
    ).toEqual([1, 1, 1, 0]);
    expect(
      replicaOf(before, 2)
        .logCells.map((cell) => cell.term)
        .slice(0, 4),
    ).toEqual([1, 0, 0, 0]);
    expect(replicaOf(before, 1).doomedCount).toBe(0);
    c.runUntil(() => c.leader() !== r1, { within: seconds(2) });
    const after = replicaOf(frameOf(c), 1);
    expect(after.doomedCount).toBe(2);
    expect(after.logCells.map((cell) => cell.isDoomed).slice(0, 4)).toEqual([false, true, true, false]);
  });
});

describe("lag and queue depth", () => {
  it("grow during a partition and return to zero after healing", () => {
    const c = aCluster({ replicas: 3, seed: 1, latency: constant(10) }).withLeader(r1);
    c.isolate([r3]);
    for (let write = 0; write < 5; write += 1) c.upsert(r1, `w${write}`);
    c.runFor(seconds(1));
    const behind = replicaOf(frameOf(c), 3);
    expect(behind).toMatchObject({ lagEntries: 5, queueDepth: 5 });
    expect(behind.lag).toBeGreaterThan(millis(950));
    expect(behind.lag).toBeLessThanOrEqual(seconds(1));
    const { state } = c.watched.run;
    const leader = leadingMember(state, undefined);
    expect(leader?.id).toBe(r1);
    expect(state.replicas.map((member) => queueDepthOf(leader, member))).toEqual([0, 0, 5]);
    expect(state.replicas.map((member) => lagOf(state, leader, member).entries)).toEqual([0, 0, 5]);
    c.heal();
    c.runFor(seconds(2));
    for (const replica of frameOf(c).replicas) expect(replica).toMatchObject({ lag: 0, lagEntries: 0, queueDepth: 0 });
  });
});

describe("lag after a restart", () => {
  it.each([1, 2].slice(0, caseCount(2, 1)))(
    "grows no faster than time, over random crashes and restarts (seed %i)",
    (seed) => {
      const c = aCluster({ replicas: 3, seed, workload: { writesPerSecond: 20 } }).withLeader(r1);
      const rng = rngStream(seed, StreamKind.faults, 1);
      const step = millis(10);
      let before = frameOf(c).replicas;
      let restarts = 0;
      for (let steps = 0; steps < 1000; steps += 1) {
        const one = before[randomIntBelow(rng, before.length)];
        if (one !== undefined && nextChance(rng, 0.02)) {
          if (one.alive) c.crash(one.replicaId);
          else c.restart(one.replicaId);
          if (!one.alive) restarts += 1;
        }
        c.runFor(step);
        const now = frameOf(c).replicas;
        const jumps = now.filter(({ lag }, slot) => lag > (before[slot]?.lag ?? 0) + step);
        expect(jumps.map(({ replicaId, lag }) => ({ at: c.now, replicaId, lag }))).toEqual([]);
        before = now;
      }
      expect(restarts).toBeGreaterThan(3);
    },
  );

  it("is the age of the oldest write that an isolated replica lacks", () => {
    const c = aCluster({ replicas: 3, seed: 1, latency: constant(10) }).withLeader(r1);
    c.upsert(r1, "before the cut");
    c.runFor(seconds(2));
    c.isolate([r3]);
    c.upsert(r1, "behind the cut");
    c.runFor(seconds(1));
    expect(replicaOf(frameOf(c), 3)).toMatchObject({ lagEntries: 1 });
    c.crash(r3);
    c.restart(r3);
    c.runFor(seconds(1));
    const behind = replicaOf(frameOf(c), 3);
    expect(behind.status.vectorCount).toBe(replicaOf(frameOf(c), 2).status.vectorCount - 1);
    expect(behind.lag / seconds(1)).toBeCloseTo(2, 0);
    c.heal();
    c.runFor(seconds(2));
    expect(replicaOf(frameOf(c), 3)).toMatchObject({ lag: 0, lagEntries: 0 });
  });
});

describe("the outbox", () => {
  it("is drained by each frame", () => {
    const c = aCluster({ replicas: 3, seed: 1 }).withLeader(r1);
    c.watched.onEvent = undefined;
    c.crash(r2);
    frameOf(c);
    const again = frameOf(c);
    expect([again.events, again.lanes, again.writes]).toEqual([[], [], []]);
  });

  it("a frame shows messages in flight, cuts and clients", () => {
    const c = aCluster({ replicas: 3, seed: 1, latency: constant(10) }).withLeader(r1);
    c.isolate([r3]);
    c.upsert(r1, "a");
    c.runFor(millis(12));
    const frame = frameOf(c);
    expect(frame.flights.filter(({ shape }) => shape === "entries").map(({ from, to }) => [from, to])).toContainEqual([
      r1,
      r2,
    ]);
    expect(frame.flights.some(({ to, lostAt }) => to === r3 && lostAt !== undefined)).toBe(true);
    expect(frame.disconnectedLinks).toContainEqual({ from: r1, to: r3 });
    expect(frame.clients.map(({ clientId: id, homeReplica }) => [id, homeReplica])).toEqual(
      [1, 2, 3].map((n) => [clientId(n), replicaId(n)]),
    );
  });
});
