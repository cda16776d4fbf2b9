// A replica that finds a corrupt record discards its log. It stays out of quorum reads until it has caught up, so that
// read and write quorums still overlap.
import { expect, it } from "vitest";
import { clientId, replicaId } from "../../../src/base/ids.ts";
import { rngStream, StreamKind } from "../../../src/base/rng.ts";
import { addTime, millis, seconds } from "../../../src/base/units.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import { monitorOf } from "../../../src/model/observers/monitor.ts";
import type { VerdictName } from "../../../src/model/protocol/guarantees/verdict.ts";
import { caseCount } from "../../support/cases.ts";
import { checkedRunConfig } from "../../support/checkedRuns.ts";
import { chooseLongestTimeout, drawFaultSpacing } from "../../support/faultSpacing.ts";
import { clientFiguresOf } from "../../support/requestCounts.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";
import { withMonitor } from "../../support/withMonitor.ts";

const [r1, r2, r3] = [replicaId(1), replicaId(2), replicaId(3)];

/** The read guarantees that follow from W + R > N. */
const READS: readonly VerdictName[] = ["FreshReads", "ReadYourWrites", "MonotonicReads", "Linearizability"];

it("quorum reads keep their guarantees when the other reachable replica is stale", () => {
  const seeds = caseCount(30, 6);
  const met = { damaged: 0, answered: 0 };
  for (let seed = 1; seed <= seeds; seed += 1) {
    const workload = { writesPerSecond: 20, readsPerSecond: 60 };
    const cluster = { readPolicy: "quorum", initialLeader: r1 } as const;
    const run = withMonitor(new InlineRun(checkedRunConfig({ seed, replicas: 3, cluster, workload }), tinyDataset));
    const rng = rngStream(seed, StreamKind.faults, 5);
    const pass = () => run.runFor(addTime(millis(20), drawFaultSpacing(rng, chooseLongestTimeout(seed))));
    pass();
    run.command({ kind: "isolate", replicaId: r3 });
    pass();
    // Only r1 and r2 have what was written since; r2 loses it, and then speaks with r3 alone.
    for (const kind of ["corrupt", "crash"] as const) run.command({ kind, replicaId: r2 });
    run.command({ kind: "partition", groups: [[r1, clientId(1)]] });
    run.command({ kind: "restore", from: r2, to: r3 });
    run.command({ kind: "restore", from: r3, to: r2 });
    run.command({ kind: "restart", replicaId: r2 });
    pass();
    pass();
    run.command({ kind: "heal" });
    run.runFor(seconds(1));
    const ofReads = monitorOf(run.state)
      .listVerdicts(run.state)
      .filter(({ name }) => READS.includes(name));
    const unkept = ofReads.filter(({ brokenPromise }) => brokenPromise);
    expect({ seed, unkept }).toEqual({ seed, unkept: [] });
    const found = monitorOf(run.state).outbox.events.filter(
      (event) => event.source === "replica" && event.fact.kind === "damageFound",
    );
    met.damaged += found.length;
    met.answered += clientFiguresOf(run.state).reads.succeeded;
  }
  expect(met.damaged).toBeGreaterThan((seeds * 25) / 30);
  expect(met.answered).toBeGreaterThan((seeds * 1_000) / 30);
});
