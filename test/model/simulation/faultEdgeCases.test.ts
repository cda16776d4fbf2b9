// Edge cases outside Raft itself: unsent messages, overloaded replicas, and how lost writes are counted and explained.
import { describe, expect, it } from "vitest";
import { clientId, replicaId } from "../../../src/base/ids.ts";
import { type Micros, millis, seconds, toMillis, ZERO } from "../../../src/base/units.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import type { LostMessage } from "../../../src/model/cluster/world.ts";
import { monitorOf } from "../../../src/model/observers/monitor.ts";
import type { ClusterConfig } from "../../../src/model/protocol/config/config.ts";
import type { Verdict, VerdictName } from "../../../src/model/protocol/guarantees/verdict.ts";
import { checkedRunConfig } from "../../support/checkedRuns.ts";
import { clientFiguresOf } from "../../support/requestCounts.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";
import { withMonitor } from "../../support/withMonitor.ts";

const [r1, r2, r3] = [replicaId(1), replicaId(2), replicaId(3)];

function verdict(run: InlineRun, name: VerdictName): Verdict {
  const found = monitorOf(run.state)
    .listVerdicts(run.state)
    .find((candidate) => candidate.name === name);
  if (found === undefined) throw new Error(`no verdict ${name}`);
  return found;
}

describe("limited bandwidth", () => {
  it("loses queued messages when their sender crashes", () => {
    const cluster = { initialLeader: r1 };
    const run = withMonitor(
      new InlineRun(
        checkedRunConfig({ seed: 1, replicas: 3, cluster, workload: { writesPerSecond: 50 } }),
        tinyDataset,
      ),
    );
    const lost: LostMessage[] = [];
    run.state.observer = {
      replica: () => {},
      client: () => {},
      onSend: () => {},
      onMessageLost: (flight) => void lost.push(flight),
      fact: () => {},
    };
    const { quality } = run.state.config.network;
    for (const to of [r2, r3])
      run.command({ kind: "setLink", from: r1, to, quality: { ...quality, bandwidth: 2_000 } });
    run.runFor(seconds(1));
    const { now, queue } = run.state;
    const ofR1 = () =>
      queue.unordered().flatMap((queued) => (queued.kind === "message" && queued.from === r1 ? [queued] : []));
    const waiting = ofR1().filter(({ sentAt, leavesAt = sentAt }) => leavesAt > now);
    expect(waiting.length).toBeGreaterThan(5);
    run.command({ kind: "crash", replicaId: r1 });
    expect(lost.filter(({ lostAt }) => lostAt === now)).toHaveLength(waiting.length);
    for (const { deliverAt } of ofR1()) expect(deliverAt - now).toBeLessThanOrEqual(millis(15));
    // After a restart, new messages do not queue behind the dropped ones.
    run.command({ kind: "restart", replicaId: r1 });
    for (const link of run.state.network.links.values())
      if (link.from === r1) expect(link.freeAt).toBeLessThanOrEqual(now);
  });
});

describe("replicas that cannot keep up", () => {
  const rules = { preVote: true, checkQuorum: true };
  const tooBusy = { promised: false, brokenPromise: false, withdrawnBy: "the machines are overloaded" };

  it("guarantee neither liveness nor leader stability", () => {
    const cluster = { processingCost: millis(12) };
    const workload = { writesPerSecond: 60 };
    const run = withMonitor(
      new InlineRun(checkedRunConfig({ seed: 3, replicas: 3, rules, cluster, workload }), tinyDataset),
    );
    run.runFor(seconds(20));
    const { writesAcknowledged } = run.state.counters;
    expect(writesAcknowledged).toBeLessThan(clientFiguresOf(run.state).writes.requests / 2);
    for (const name of ["LeaderStability", "Liveness"] as const) expect(verdict(run, name)).toMatchObject(tooBusy);
  });

  it("are not live while searches leave them no time to elect anybody, and are again when there are fewer", () => {
    const cluster = { initialLeader: r1, scanTime: millis(400) };
    const workload = { writesPerSecond: 10, searchesPerSecond: 12 };
    const run = withMonitor(
      new InlineRun(checkedRunConfig({ seed: 1, replicas: 3, rules, cluster, workload }), tinyDataset),
    );
    run.runFor(seconds(8));
    for (const name of ["LeaderStability", "Liveness"] as const) {
      expect(verdict(run, name)).toMatchObject(tooBusy);
      expect(verdict(run, name).count).toBeGreaterThan(0);
    }
    run.command({ kind: "setRates", rates: { writesPerSecond: 10, readsPerSecond: 0, searchesPerSecond: 0 } });
    run.runFor(seconds(30));
    expect(verdict(run, "Liveness")).toMatchObject({ promised: true, brokenPromise: false });
    expect(run.state.replicas.some(({ status }) => status.role === "leader")).toBe(true);
  });

  it("are still checked under light load", () => {
    const withoutPreVote = { checkQuorum: true };
    const cluster = { processingCost: millis(1), initialLeader: r1 };
    const parts = { seed: 3, replicas: 3, rules: withoutPreVote, cluster };
    const run = withMonitor(new InlineRun(checkedRunConfig(parts), tinyDataset));
    run.runFor(seconds(3));
    run.command({ kind: "isolate", replicaId: r3 });
    run.runFor(seconds(2));
    run.command({ kind: "heal" });
    run.runFor(seconds(2));
    expect(verdict(run, "LeaderStability").count).toBeGreaterThan(0);
  });
});

describe("the reason for a missing guarantee", () => {
  it("reflects the settings when the write was acknowledged", () => {
    const cluster = { mode: "asynchronous", initialLeader: r1 } as const;
    const run = withMonitor(
      new InlineRun(
        checkedRunConfig({ seed: 5, replicas: 3, cluster, workload: { writesPerSecond: 40 } }),
        tinyDataset,
      ),
    );
    run.runFor(seconds(1));
    run.command({ kind: "partition", groups: [[r1, clientId(1)]] });
    run.runFor(millis(120));
    run.command({ kind: "setMode", mode: "quorum" });
    expect(verdict(run, "AcknowledgedWritesKept")).toMatchObject({ promised: true, withdrawnBy: "" });
    run.runFor(seconds(2));
    run.command({ kind: "wipe", replicaId: r2 });
    const { promised, brokenPromise, count, withdrawnBy } = verdict(run, "AcknowledgedWritesKept");
    expect(count).toBeGreaterThan(0);
    expect({ promised, brokenPromise, withdrawnBy }).toEqual({
      promised: false,
      brokenPromise: false,
      withdrawnBy: "asynchronous replication",
    });
    expect(toMillis(run.state.now)).toBeGreaterThan(3_000);
  });
});

describe("a write that every disk held", () => {
  /** A run whose only write is a single put by the user. */
  function afterOneWrite(cluster: Partial<ClusterConfig>, disks: Micros): InlineRun {
    const parts = {
      seed: 4,
      replicas: 3,
      cluster: { initialLeader: r1, ...cluster },
      workload: { writesPerSecond: 0 },
    };
    const run = withMonitor(new InlineRun(checkedRunConfig(parts), tinyDataset));
    for (const replicaId of [r2, r3]) run.command({ kind: "disk", replicaId, syncTime: disks, lies: false });
    run.runFor(seconds(1));
    const payload = { kind: "colour", name: "new", hex: "#808080" } as const;
    const draft = { kind: "put", id: "new", values: Float32Array.of(1, 0), payload } as const;
    run.command({ kind: "write", client: clientId(1), draft });
    run.runFor(millis(200));
    expect(run.state.counters.writesAcknowledged).toBe(1);
    expect(monitorOf(run.state).truth.unsettled.size).toBe(0);
    return run;
  }

  it("is counted as lost once all are wiped before they recover", () => {
    const run = afterOneWrite({}, ZERO);
    for (const replicaId of [r1, r2]) run.command({ kind: "wipe", replicaId });
    expect(monitorOf(run.state).lostWrites).toBe(0);
    run.command({ kind: "wipe", replicaId: r3 });
    expect(monitorOf(run.state).lostWrites).toBe(1);
    expect(verdict(run, "AcknowledgedWritesKept")).toMatchObject({ count: 1, brokenPromise: false });
  });

  it("is counted as lost where crashes take it back before its sync has ended", () => {
    const run = afterOneWrite({ mode: "asynchronous" }, seconds(5));
    for (const replicaId of [r2, r3]) run.command({ kind: "crash", replicaId });
    expect(monitorOf(run.state).lostWrites).toBe(0);
    run.command({ kind: "wipe", replicaId: r1 });
    expect(monitorOf(run.state).lostWrites).toBe(1);
  });
});
