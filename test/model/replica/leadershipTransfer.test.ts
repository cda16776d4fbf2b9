// A leadership transfer elects the chosen follower without losing writes. If that follower is unresponsive, the old
// leader continues.
import { describe, expect, it } from "vitest";
import { replicaId } from "../../../src/base/ids.ts";
import { addTime, millis, seconds } from "../../../src/base/units.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import { liveLeader } from "../../../src/model/cluster/world.ts";
import { monitorOf } from "../../../src/model/observers/monitor.ts";
import type { ReplicationMode } from "../../../src/model/protocol/config/config.ts";
import type { ClusterEvent } from "../../../src/model/protocol/events/events.ts";
import { caseCount } from "../../support/cases.ts";
import { checkedRunConfig } from "../../support/checkedRuns.ts";
import { recordClusterEvents } from "../../support/recordEvents.ts";
import { countTimedOutWrites } from "../../support/requestCounts.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";
import { withMonitor } from "../../support/withMonitor.ts";

const FROM = seconds(3);
const [r1, r2] = [replicaId(1), replicaId(2)];

/** A run at {@link FROM} that is led by r1 from the beginning, with clients that write often. */
function runLedByFirst(seed: number, mode: ReplicationMode, rules = {}) {
  const cluster = { mode, initialLeader: r1 };
  const workload = { writesPerSecond: 60 };
  const run = withMonitor(
    new InlineRun(checkedRunConfig({ seed, replicas: 3, rules, cluster, workload }), tinyDataset),
  );
  const events = recordClusterEvents(run);
  run.runUntil(FROM);
  expect(liveLeader(run.state)?.id).toBe(r1);
  return { run, events };
}

const kindsOf = (events: readonly ClusterEvent[]) => events.map(({ fact }) => fact.kind);

describe("handing leadership over", () => {
  it.each(["asynchronous", "quorum", "synchronous"] as const)(
    "elects the chosen follower and loses no write in %s mode",
    (mode) => {
      for (let seed = 1; seed <= caseCount(6, 3); seed += 1) {
        const rules = { preVote: seed % 2 === 0, checkQuorum: seed % 3 === 0 };
        const { run, events } = runLedByFirst(seed, mode, rules);
        run.command({ kind: "transfer", replicaId: r2 });
        run.runUntil(addTime(FROM, millis(300)));
        expect(liveLeader(run.state)?.id, `seed ${seed}`).toBe(r2);
        run.runUntil(seconds(6));
        expect(liveLeader(run.state)?.id, `seed ${seed}`).toBe(r2);
        expect(kindsOf(events)).not.toContain("writeLost");
        const broken = monitorOf(run.state)
          .listVerdicts(run.state)
          .filter(({ promised, brokenPromise }) => promised && brokenPromise);
        expect(broken, `seed ${seed}`).toEqual([]);
      }
    },
  );

  it("is abandoned if the follower is unreachable, and writes resume", () => {
    const { run, events } = runLedByFirst(1, "quorum");
    run.command({ kind: "cut", from: r1, to: r2 });
    run.command({ kind: "transfer", replicaId: r2 });
    run.runUntil(addTime(FROM, millis(20)));
    expect(kindsOf(events)).toContain("transferStarted");
    const refused = () =>
      events.filter(
        (event) => event.source === "replica" && event.replicaId === r1 && event.fact.kind === "writeRefused",
      ).length;
    run.command({ kind: "restore", from: r1, to: r2 });
    run.command({ kind: "isolate", replicaId: r2 });
    run.runUntil(seconds(5));
    expect(kindsOf(events)).toContain("transferFailed");
    expect(liveLeader(run.state)?.id).toBe(r1);
    const before = refused();
    const acknowledged = run.state.counters.writesAcknowledged;
    run.runUntil(seconds(7));
    expect(refused()).toBe(before);
    expect(run.state.counters.writesAcknowledged).toBeGreaterThan(acknowledged);
  });

  it.each(["isolate", "pause"] as const)("sends no client to a follower that is silent: %s", (kind) => {
    const { run, events } = runLedByFirst(1, "quorum");
    run.command({ kind, replicaId: r2 });
    run.command({ kind: "transfer", replicaId: r2 });
    run.runUntil(seconds(8));
    expect(kindsOf(events)).toContain("transferFailed");
    expect(countTimedOutWrites(run.state)).toBe(0);
  });

  it("is refused where it makes no sense, and says why", () => {
    const { run, events } = runLedByFirst(1, "quorum");
    run.command({ kind: "transfer", replicaId: r1 });
    run.command({ kind: "crash", replicaId: r1 });
    run.command({ kind: "transfer", replicaId: r1 });
    run.command({ kind: "transfer", replicaId: r2 });
    const problems = events.flatMap(({ fact }) => (fact.kind === "commandIgnored" ? [fact.problem.message] : []));
    expect(problems).toEqual([
      "r1 is already the leader.",
      "r1 is already down.",
      "There is no leader, so leadership cannot be transferred.",
    ]);
  });
});
