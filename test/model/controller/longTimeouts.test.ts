// With the timeouts of real databases, the controller's last ping from a replica can be ten seconds old.
import { expect, it } from "vitest";
import { act, runWithController } from "./controllerRuns.ts";

const controller = { pingInterval: "10s", failoverAfter: "30s" };
const ASYNC = { controller, cluster: { mode: "async" } };

it.each([
  ["a transfer", act(3, "transfer", "r2")],
  ["a failover", act(3, "crash", "r1")],
])("appoints a wiped replica as soon as it has data again: %s", (_, action) => {
  const run = runWithController([act(1, "wipe", "r2"), action], {
    controller: { ...controller, detectsDisconnect: true },
  });
  expect(run.eventsOf("leaderAppointed")).toMatchObject([{ leader: 2, isUnclean: false }]);
});

it("replaces the only replica without waiting for the next regular ping", () => {
  const run = runWithController([act(1, "replaceReplica", "r1")], { controller, cluster: { replicas: 1 } });
  expect(run.controller.assignment.members.voters).toEqual([2]);
  expect(run.report.unavailableSeconds).toBeLessThan(0.3);
});

it("holds an unclean election as promptly at the start of a run as later", () => {
  const run = runWithController([act(1, "wipe", "r1")], ASYNC);
  expect(run.eventsOf("leaderAppointed")).toMatchObject([{ leader: 2, isUnclean: true }]);
  expect(run.report.unavailableSeconds).toBeLessThan(0.3);
});

it("transfers the leadership in a rolling restart to a replica that reaches the controller", () => {
  const run = runWithController(
    [act(1, "cut", undefined, { from: "r2", to: "controller" }), act(2, "restartAll", undefined, { lasts: "200ms" })],
    { controller, cluster: { mode: "async", replicas: 3 } },
  );
  expect(run.eventsOf("leaderAppointed")).toMatchObject([{ leader: 3, cause: "transfer" }]);
});

it("does not delay the demotion of a leader whose own transfer is granted late", () => {
  const run = runWithController([act(1, "crashController", undefined, { for: "2s" }), act(2, "transfer", "r2")], {
    controller: { ...controller, demoteAfter: "10s" },
  });
  expect(run.eventsOf("leaderAppointed")).toMatchObject([{ leader: 2, cause: "transfer" }]);
  expect(run.eventsOf("steppedDown")).toHaveLength(1);
});

it("does not wait for a returning follower that is far behind, however long maxLag is", () => {
  const run = runWithController([act(1, "crash", "r2", { for: "30s" })], {
    controller: { ...controller, detectsDisconnect: true, maxLag: "900s" },
    network: { bandwidth: 200_000 },
    until: "40s",
  });
  expect(run.eventsOf("inSyncChanged")).toMatchObject([{ removed: [2] }, { added: [2] }]);
  expect(run.acknowledgedBetween(31.5, 32.5)).toBeGreaterThan(0);
});
