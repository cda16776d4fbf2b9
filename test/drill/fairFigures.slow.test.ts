// The drill's own choices must not appear as failures of the database, nor hide any.

import { describe, expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { describeTrial } from "../../src/drill/drillText.ts";
import type { ClusterSetup } from "../../src/drill/drillTypes.ts";
import { runSequenceTrial } from "../../src/drill/sequenceTrial.ts";
import { caseCount } from "../support/cases.ts";
import { planSetups } from "../support/drills.ts";
import { runCell } from "./fairFiguresHelpers.ts";

function crashBoth(setup: ClusterSetup) {
  const { testedSetup } = assertDefined(planSetups([setup]).columns[0], "a column");
  return runSequenceTrial({
    kind: "sequence",
    setup: testedSetup,
    steps: ["r2", "r1"].map((member) => ({ kind: "crash", member })),
  });
}

describe("the drill's clients", () => {
  it.each([undefined, { count: 2, machines: 3 }])(
    "send every search while writes wait, with the shards %j",
    (shards) => {
      const cluster = { preset: "opensearch", controller: { failoverAfter: "4s" } } as const;
      const cell = runCell("follower-pause", {
        cluster,
        shards,
        workload: { writesPerSecond: 40, hedgeAfter: "60ms" },
      });
      expect(cell).toMatchObject({ hasOutage: true, failedSearches: { max: 0 }, partialSearches: { max: 0 } });
    },
  );

  it.each([
    ["r1 r2 r3", "r4 r5 r6"],
    ["r1 r3 r5", "r2 r4 r6"],
  ])("see the same with the regions %s and %s", (...names) => {
    const regions = names.map((name) => ({ name, replicas: name.split(" ") }));
    const setup: ClusterSetup = {
      cluster: { preset: "cassandra", replicas: 6, writeQuorum: 2, leaderless: { quorumOf: "region" }, regions },
      workload: { writesPerSecond: 5, clientTimeout: "10s" },
    };
    const { text, worst } = runCell("zone-outage", setup);
    // A returning replica can be stale until its hints arrive, and the cell then adds the lengths of the fault.
    expect(text).toMatch(/^No outage(; Failure lasts 20 s)?; Warning: /);
    expect(worst.isolatedClients.join(" ")).toBe(worst.zone?.replaceAll("r", "c"));
    expect(runCell("follower-then-leader", setup).text).toMatch(/^2[01](\.\d)? s; .*both (are down for )?20 s/i);
  });

  it("sit in every zone of a sharded cluster whose zones are apart", () => {
    const { worst } = runCell("zone-outage", {
      shards: { count: 1, machines: 6, zones: 3 },
      network: { regions: [{ between: ["a", "b"], roundTrip: "40ms" }] },
    });
    expect(worst.scenario.workload?.clients).toBe(6);
    expect(worst.isolatedClients).toHaveLength(2);
  });
});

describe("the follower's absence", () => {
  const controller = { pingInterval: "1s", failoverAfter: "5s", lease: "3s", maxFailoverLag: 25 };
  const cluster = { preset: "patroni", controller } as const;

  it("does not grow with a slower column", () => {
    const alone = runCell("follower-then-leader", { cluster });
    expect(alone.lostWrites.min).toBeGreaterThan(0);
    expect(runCell("follower-then-leader", { cluster }, { cluster: { preset: "patroni" } }).worst).toEqual(alone.worst);
  });

  it.each([undefined, { count: 3, machines: 3 }])(
    "hides neither the loss nor the outage at a high rate, with the shards %j",
    (shards) => {
      const { text } = runCell("follower-then-leader", { cluster, shards, workload: { writesPerSecond: 40 } });
      expect(text).toMatch(/^Until both return; \d+ lost; .*lag limit/);
    },
  );

  it("stays within the lag limit in the search for a lost write", () => {
    expect(crashBoth({ cluster, workload: { writesPerSecond: 20 } }).lostWrites).toBeGreaterThan(10);
  });
});

describe("a run", () => {
  it("outlasts a slow copy to an empty disk", () => {
    expect(runCell("disk-loss", { cluster: { mode: "sync" }, network: { bandwidth: 20_000 } }).recovery).toBe(
      "afterRepair",
    );
  });

  it.each(["10s", "15s"])("outlasts a lease of %s", (lease) => {
    const controller = { pingInterval: "1s", failoverAfter: "5s", lease };
    expect(runCell("controller-down", { cluster: { replicas: 2, mode: "async", controller } }).text).toBe(
      "Until it returns",
    );
  });

  it("is unfinished if its rolling restart gives up", () => {
    const cell = runCell("rolling-restart", { cluster: { mode: "sync" }, network: { bandwidth: 20_000 } });
    expect(cell).toMatchObject({ isFinished: false, detail: expect.stringContaining("could not finish 1 failure") });
  });
});

describe("the restart time", () => {
  const strict = { preset: "qdrant", controller: { minInSync: 2 } } as const;

  it("is named even if it is the default", () => {
    expect(runCell("rolling-restart", { cluster: strict }).text).toContain(
      "Writes stop for a whole restart (1 s each)",
    );
  });

  it.each([undefined, { count: 2, machines: 2 }].slice(0, caseCount(2, 1)))(
    "can be minutes, with the shards %j",
    (shards) => {
      const { text } = runCell("rolling-restart", { cluster: { ...strict, restartTime: "2min" }, shards });
      expect(text).toMatch(/^12\d s; Writes stop for a whole restart \(120 s each\)$/);
    },
  );

  it.each(["leader-crash", "disk-loss", "zone-outage", "follower-then-leader"] as const)("prolongs %s", (id) => {
    const cell = runCell(id, {
      cluster: { ...strict, restartTime: "45s", regions: [{ name: "a", replicas: ["r1"] }] },
    });
    expect(cell.writeOutageSeconds.min).toBeGreaterThan(44);
    expect(cell.text).toContain("45 s");
  });

  it("delays the restarts of the search for a lost write", () => {
    const { actions = [] } = crashBoth({ cluster: { restartTime: "30s" } }).scenario;
    expect(actions[0]).toMatchObject({ do: "crash", replica: "r2", at: "3.1s" });
    expect(actions[2]).toMatchObject({ do: "restart", replica: "r2", at: "33.1s" });
  });
});

describe("the summaries", () => {
  it("do not deny a loss of late writes", () => {
    const { headline, worst } = runCell("leader-pause", {
      cluster: { mode: "async", controller: { demoteAfter: "1s" } },
    });
    expect(headline).toContain("only late writes lost, in 1 of 1");
    expect(describeTrial(worst)).toContain("lost after being acknowledged late");
  });
});
