// The drill of a cluster whose controller runs on its data machines, and the failures that depend on its clients.

import { describe, expect, it } from "vitest";
import { parseDuration } from "../../src/data/formats/duration.ts";
import { configOfSetup } from "../../src/drill/clusterSetup.ts";
import { describeColumn } from "../../src/drill/drillAssumptions.ts";
import type { ClusterSetup } from "../../src/drill/drillTypes.ts";
import { columnOf, trialsOf } from "./sharedControllerHelpers.ts";

describe("the notes", () => {
  const notesOf = (setup: ClusterSetup) => {
    const { assumptions, warnings } = describeColumn(columnOf(setup), []);
    return [...assumptions, ...warnings].join(" ");
  };
  const regions = [
    { name: "a", replicas: ["r1"] },
    { name: "b", replicas: ["r2"] },
  ];

  it.each<[ClusterSetup["cluster"], RegExp]>([
    [{ preset: "patroni" }, /The controller \(etcd\) is assumed to run on separate machines\./],
    [
      { preset: "patroni", controller: { members: "shared" } },
      /with 2 members\..*Losing r1 or r2 leaves the controller without a majority/,
    ],
    [{ preset: "patroni", regions, controller: { members: ["a", "a", "b"] } }, /Losing zone “a” leaves/],
    [{ preset: "qdrant" }, /stands for any replica\. .* has 3 members: one beside each replica, and 1 on a node/],
    [{ preset: "qdrant", regions }, /own machine is assumed to survive a zone outage, which takes a third location/],
    [{ controller: { members: ["separate"] } }, /Losing a member’s own machine leaves/],
    [{ preset: "redis-sentinel" }, /like ioredis 6 with its defaults/],
    [{ preset: "redis-sentinel", settings: { client: "following" } }, /Clients follow the failover/],
  ])("of %j say where the controller runs, and which client is assumed", (cluster, expected) => {
    expect(notesOf({ cluster })).toMatch(expected);
  });

  it("do not warn of three machines", () => {
    expect(notesOf({ cluster: { preset: "patroni", replicas: 3, controller: { members: "shared" } } })).not.toContain(
      "Losing",
    );
  });
});

describe("a quick restart", () => {
  it.each<ClusterSetup["cluster"]>([{ restartTime: "5min" }, { mode: "async", controller: {} }, { preset: "etcd" }])(
    "comes before any timeout with %j",
    (cluster) => {
      const [crash, restart] = trialsOf({ cluster }, "leader-restart")[0]?.scenario.actions ?? [];
      const { controller, electionTimeout } = configOfSetup({ cluster }).cluster;
      const downtime = parseDuration(restart?.at ?? "") - parseDuration(crash?.at ?? "");
      expect(downtime).toBeLessThan((controller?.failoverAfter ?? electionTimeout.min) / 2);
    },
  );

  it("erases Redis's followers only without the append-only file", () => {
    const lost = (settings: Record<string, string>) =>
      trialsOf({ cluster: { preset: "redis-sentinel", settings } }, "leader-restart")[0]?.figures.lostInTime;
    expect(lost({})).toBe(0);
    expect(lost({ appendonly: "no" })).toBeGreaterThan(20);
  });
});

describe("the usual cures", () => {
  it("failsafe_mode keeps Patroni writing while etcd is down", () => {
    const [trial] = trialsOf({ cluster: { preset: "patroni", settings: { failsafe_mode: true } } }, "controller-down");
    expect(trial).toMatchObject({ hasOutage: false, recovery: "alone" });
  });
});
