// The story says what came of the last command, and the run's complete trace confirms it.
import { expect, it } from "vitest";
import { clientId, replicaId } from "../../../src/base/ids.ts";
import { millis, seconds } from "../../../src/base/units.ts";
import { DEFAULT_SHARDS } from "../../../src/model/protocol/shards/shards.ts";
import { buildMenuConfig } from "../../support/menuRun.ts";
import { NarratedRun } from "../../support/narratedRun.ts";

const [r1, r2, r3] = [replicaId(1), replicaId(2), replicaId(3)];

function start(...[cluster, shards]: [Parameters<typeof buildMenuConfig>[0], typeof DEFAULT_SHARDS?]): NarratedRun {
  const page = new NarratedRun(buildMenuConfig(cluster, { writesPerSecond: 10 }), shards);
  page.storyAfter(seconds(1));
  return page;
}

it("names the second leader of a partition, and says what the heal does to the first", () => {
  const page = start({ replicaCount: 5 });
  page.give({ kind: "partition", groups: [[r1, r2, clientId(1), clientId(2)]] });
  expect(page.storyAfter(millis(10))).toMatchObject({ question: "Who becomes their leader?" });
  const { outcome } = page.storyAfter(seconds(3));
  const leader = page.store.getState().replicas.findLast(({ role }) => role === "leader");
  expect(outcome).toBe(`r${leader?.replicaId} became the leader of term ${leader?.term}.`);
  page.give({ kind: "heal" });
  expect(page.storyAfter(seconds(1)).outcome).toBe(
    "r1 stepped down, and r1 and r2 discarded unacknowledged log entries.",
  );
});

it.each(["quorum", "leaderless"] as const)("counts the writes that a replica missed in %s mode", (mode) => {
  const page = start({ replicaCount: 3, mode });
  page.give({ kind: "crash", replicaId: r3 });
  page.storyAfter(seconds(4));
  const missed = page
    .eventsSince(0)
    .filter(({ at, fact }) => fact.kind === "writeAcknowledged" && at - fact.latency >= seconds(1));
  expect(missed.length).toBeGreaterThan(10);
  page.give({ kind: "restart", replicaId: r3 });
  expect(page.storyAfter(seconds(2)).outcome).toBe(`r3 missed ${missed.length} writes while it was down.`);
});

it("announces that the hints have been delivered", () => {
  const page = start({ replicaCount: 3, mode: "leaderless" });
  page.give({ kind: "crash", replicaId: r3 });
  page.storyAfter(seconds(4));
  page.give({ kind: "restart", replicaId: r3 });
  expect(page.storyAtOnce().reason).toMatch(/^Other replicas hold missed writes/);
  expect(page.storyAfter(seconds(10)).reason).toMatch(/^Other replicas held the missed writes and have delivered/);
});

it("does not say that a restarted replica accepts the writes that it rejects", () => {
  const page = start({ replicaCount: 3, mode: "leaderless" });
  page.give({ kind: "refuseWrites", replicaId: r3 });
  page.give({ kind: "crash", replicaId: r3 });
  page.give({ kind: "restart", replicaId: r3 });
  expect(page.storyAfter(millis(100)).headline).toBe("r3 is back, but stores no new writes.");
});

it("compares a write after a repair with one before it", () => {
  const page = start({ replicaCount: 3, mode: "synchronous" });
  page.give({ kind: "distance", replicaId: r3, extra: millis(100) });
  page.storyAfter(seconds(3));
  page.give({ kind: "distance", replicaId: r3, extra: millis(0) });
  expect(page.storyAfter(seconds(3)).outcome).toMatch(
    /^After the repair, a write took [\d.]+ ms instead of \d{3} ms\.$/,
  );
});

it("names the machines that took over shards", () => {
  const page = start({ replicaCount: 3 }, { ...DEFAULT_SHARDS, count: 3, machines: 5 });
  page.give({ kind: "crash", replicaId: r1 });
  expect(page.storyAfter(seconds(2)).outcome).toMatch(/^Shard A was taken over by m[2-5]/);
  page.give({ kind: "restart", replicaId: r1 });
  expect(page.storyAfter(seconds(2)).outcome).toMatch(/^m1 is back\./);
});
