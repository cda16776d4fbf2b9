// Failing clients take precedence over the guided tour, and the story names the cause.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { replicaIds } from "../../../../src/base/ids.ts";
import { millis, seconds, ZERO } from "../../../../src/base/units.ts";
import type { Command } from "../../../../src/model/protocol/commands.ts";
import type { ClusterConfig } from "../../../../src/model/protocol/config/config.ts";
import {
  DEFAULT_CLUSTER,
  DEFAULT_NETWORK,
  DEFAULT_WORKLOAD,
  defaultRun,
  FIRST_SEED,
} from "../../../../src/model/protocol/config/defaults.ts";
import { DEFAULT_SHARDS, type ShardsConfig } from "../../../../src/model/protocol/shards/shards.ts";
import { getFailedKind } from "../../../support/failingClientClaims.ts";
import { c1, r1, r3 } from "../../../support/frames.ts";
import { NarratedRun } from "../../../support/narratedRun.ts";
import { findStyleProblems } from "../../../support/narrationChecker.ts";

function startRun(cluster: Partial<ClusterConfig> = {}, shards?: ShardsConfig): NarratedRun {
  const workload = { ...DEFAULT_WORKLOAD, dataset: "colours" } as const;
  const run = new NarratedRun(
    { ...defaultRun(FIRST_SEED), cluster: { ...DEFAULT_CLUSTER, ...cluster }, workload },
    shards,
  );
  run.storyAfter(seconds(2));
  return run;
}

const FAULTS: readonly (readonly [string, readonly Command[], RegExp])[] = [
  [
    "stalled disks",
    replicaIds(6).map((replicaId) => ({ kind: "disk", replicaId, syncTime: seconds(3), lies: false })),
    /have a stalled disk/,
  ],
  [
    "slow syncs",
    [{ kind: "setCosts", processingCost: ZERO, diskSync: seconds(3) }],
    /^Every disk sync takes at least 3 s/,
  ],
  ["overload", [{ kind: "setCosts", processingCost: millis(400), diskSync: ZERO }], /queues/],
  ["packet loss", [{ kind: "setNetwork", quality: { ...DEFAULT_NETWORK.quality, loss: 0.3 } }], /dropping messages/],
  [
    "latency",
    [{ kind: "setNetwork", quality: { ...DEFAULT_NETWORK.quality, latency: { kind: "constant", value: seconds(1) } } }],
    /too slow/,
  ],
];

describe.each([
  ["a leader-based", "quorum", undefined],
  ["a leaderless", "leaderless", undefined],
  ["a sharded", "quorum", DEFAULT_SHARDS],
] as const)("in %s cluster", (_, mode, shards) => {
  it.each(FAULTS)("the story leads with the failures caused by %s", (_fault, commands, cause) => {
    const run = startRun({ mode }, shards);
    for (const command of commands) run.give(command);
    const story = run.storyAfter(seconds(20));
    expect([story.headline, story.reason]).toEqual([
      expect.stringMatching(/writes.* are unsuccessful\.$/i),
      expect.stringMatching(cause),
    ]);
    expect(findStyleProblems(story)).toEqual([]);
  });

  it("a repair ends the story at once, although earlier requests still time out", () => {
    const run = startRun({ mode }, shards);
    run.give({ kind: "partition", groups: [[c1]] });
    expect(run.storyAfter(seconds(10))).toMatchObject({
      headline: expect.stringMatching(/^Some writes.* are unsuccessful|cannot write/),
      reason: expect.stringMatching(/^A partition separates|cannot reach any replica/),
      button: { label: "Heal the network" },
    });
    run.give({ kind: "heal" });
    const healedAt = run.run.at;
    const { headline } = run.storyAfter(ZERO);
    expect(headline).not.toMatch(/failing|cannot/);
    for (let step = 0; step < 30; step += 1) expect(run.storyAfter(millis(200)).headline).not.toMatch(/failing/);
    expect(run.eventsSince(healedAt).some(getFailedKind)).toBe(true);
  });
});

it("the story of a single shard reports its failing clients, and still leads back", () => {
  const run = startRun({}, { ...DEFAULT_SHARDS, count: 2 });
  run.store.patchState({ shard: 0 });
  run.give({ kind: "partition", groups: [[c1]] });
  expect(run.storyAfter(seconds(10))).toMatchObject({
    headline: expect.stringMatching(/^Shard A: some .* are (failing|unsuccessful)\.$/),
    button: { label: "Back to all shards" },
  });
});

it("a rolling restart that blocks writes says so, and can still be cancelled", () => {
  const run = startRun({ mode: "synchronous" });
  run.give({ kind: "restartAll", lasts: seconds(10), caughtUp: true, leaderLast: true, handOver: true });
  expect(run.storyAfter(seconds(5))).toMatchObject({
    headline: "Writes are unsuccessful.",
    reason: "Too few replicas are available for a write quorum.",
    secondaryButton: { label: "Cancel restart" },
  });
});

it("replicas do not hold the same vectors while one lags", () => {
  const run = startRun();
  run.give({ kind: "pause", replicaId: r3 });
  run.storyAfter(seconds(5));
  run.give({ kind: "resume", replicaId: r3 });
  expect(run.storyAfter(ZERO).headline).toBe("r3 is behind the leader.");
  expect(run.storyAfter(seconds(5)).headline).toBe("Three replicas hold the same vectors.");
});

it("a story about lost writes counts those acknowledged after their timeout", () => {
  const run = startRun({ mode: "synchronous" });
  run.give({ kind: "partition", groups: [[r1, c1]] });
  run.storyAfter(seconds(5));
  run.give({ kind: "setMode", mode: "asynchronous" });
  run.storyAfter(seconds(5));
  run.give({ kind: "heal" });
  const { reason } = run.storyAfter(seconds(5));
  const facts = run.eventsSince(0).map(({ fact }) => fact);
  const lost = facts.flatMap((fact) => (fact.kind === "writeLost" ? fact.requestId : []));
  const late = facts.filter((fact) => fact.kind === "writeUnknown" && lost.includes(fact.requestId)).length;
  expect(late).toBeLessThan(lost.length);
  expect(reason).toMatch(new RegExp(`\\. ${late} (?:was|were) acknowledged only after the timeout\\.$`));
});

describe("after a sharded rolling restart", () => {
  const restart: Command = { kind: "restartAll", lasts: seconds(3), caughtUp: true, leaderLast: true, handOver: true };

  it("the story gives its outages and its own failed writes, until the next command", () => {
    const run = startRun({ replicaCount: 2 }, DEFAULT_SHARDS);
    run.give({ kind: "partition", groups: [[c1]] });
    run.storyAfter(seconds(3));
    run.give({ kind: "heal" });
    run.storyAfter(seconds(10));
    const from = run.run.at;
    run.give(restart);
    const story = run.storyAfter(seconds(45));
    const failed = run.eventsSince(from).filter((event) => getFailedKind(event) === "writes").length;
    expect(story.headline).toBe("The rolling restart is complete. Nothing was lost.");
    const [, outage, told] = assertDefined(
      /^Clients saw write outages of (.*) s in total\. Since the restart began, (\d+) writes were unsuccessful\.$/.exec(
        story.reason,
      ) ?? undefined,
      story.reason,
    );
    expect(Number(told)).toBe(failed);
    expect(Number(outage)).toBeGreaterThan(3);
    expect(findStyleProblems(story)).toEqual([]);
    run.give({ kind: "setMode", mode: "asynchronous" });
    expect(run.storyAfter(ZERO).headline).toMatch(/^The data is split/);
  });

  it("the story counts its lost writes", () => {
    const run = startRun({ mode: "asynchronous" }, DEFAULT_SHARDS);
    run.give({ ...restart, handOver: false, leaderLast: false });
    run.give({ kind: "partition", groups: [[r3, c1]] });
    run.storyAfter(seconds(8));
    run.give({ kind: "heal" });
    const { headline } = run.storyAfter(seconds(35));
    const lost = run.eventsSince(0).filter(({ fact }) => fact.kind === "writeLost").length;
    expect(headline).toMatch(new RegExp(`^The rolling restart is complete\\. ${lost} writes? (?:was|were) lost\\.$`));
  });

  it("a cancelled restart is not called complete", () => {
    const run = startRun({}, DEFAULT_SHARDS);
    run.give(restart);
    run.storyAfter(seconds(1));
    run.give({ kind: "cancelOrder" });
    expect(run.storyAfter(seconds(10)).headline).toBe("The rolling restart ended early. Nothing was lost.");
  });
});

it("does not call a shard available while a partition keeps a client from it", () => {
  const run = startRun({ replicaCount: 2 }, DEFAULT_SHARDS);
  run.give({ kind: "partition", groups: [[...replicaIds(2), c1]] });
  expect(run.storyAfter(seconds(10))).toMatchObject({
    headline: "Shards B and F cannot accept writes.",
    reason: "m1 and m2 are isolated. Only some clients can write to four other shards.",
  });
});
