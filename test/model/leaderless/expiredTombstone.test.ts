// Once a tombstone has expired on every replica, a read that finds nothing violates no guarantee.
import { expect, it } from "vitest";
import { seconds } from "../../../src/base/units.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import { monitorOf } from "../../../src/model/observers/monitor.ts";
import { defaultRun } from "../../../src/model/protocol/config/defaults.ts";
import { DEFAULT_LEADERLESS } from "../../../src/model/protocol/leaderless/leaderless.ts";
import { withMonitor } from "../../support/withMonitor.ts";

it("reports no violation if the item is rewritten during the read", () => {
  const { cluster, workload, ...config } = defaultRun(10);
  const leaderless = { ...DEFAULT_LEADERLESS, tombstoneGrace: seconds(2) };
  const run = withMonitor(
    new InlineRun(
      {
        ...config,
        cluster: { ...cluster, mode: "leaderless", writeQuorum: 2, readQuorum: 2, leaderless },
        workload: { ...workload, writesPerSecond: 30, readsPerSecond: 30 },
      },
      datasetByName("products"),
    ),
  );
  run.runUntil(seconds(30));
  const judged = monitorOf(run.state).listVerdicts(run.state);
  expect(judged.find(({ name }) => name === "ReadYourWrites")).toMatchObject({ promised: true, count: 0 });
  expect(judged.filter(({ brokenPromise }) => brokenPromise)).toEqual([]);
});
