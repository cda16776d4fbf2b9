// The stories of random runs in which members change, checked against the cluster's own state.
import { expect, it } from "vitest";
import { type ReplicaId, replicaId } from "../../../src/base/ids.ts";
import { nextChance, type RngState } from "../../../src/base/rng.ts";
import { millis } from "../../../src/base/units.ts";
import type { Command } from "../../../src/model/protocol/commands.ts";
import { type ClusterConfig, DEFAULT_CLUSTER, DEFAULT_RULES } from "../../../src/model/protocol/config.ts";
import { pick } from "../../support/chaos.ts";
import { LED_CLAIMS } from "../../support/ledClaims.ts";
import { type Read, type Reading, readAll } from "../../support/storyClaims.ts";

function changing(rng: RngState, present: readonly ReplicaId[]): Command {
  const one = pick(rng, present);
  return pick<Command>(rng, [
    nextChance(rng, 0.5) ? { kind: "addReplica" } : { kind: "addReplica", voter: true },
    { kind: "replaceReplica", replicaId: one, handOver: true },
    { kind: "removeReplica", replicaId: one },
    { kind: "restartAll", lasts: millis(200), caughtUp: true, leaderLast: true, handOver: true },
  ]);
}

const CHANGES = ["addReplica", "replaceReplica", "removeReplica", "restartAll"] as const;

function readingOf(cluster: Partial<ClusterConfig>, ...troubles: readonly Command["kind"][]): Reading {
  return {
    run: { cluster: { ...DEFAULT_CLUSTER, initialLeader: replicaId(1), ...cluster } },
    setting: changing,
    claims: LED_CLAIMS,
    only: [...CHANGES, ...troubles],
    replaces: true,
    obeys: 0.4,
  };
}

const READS: readonly Read[] = [
  [readingOf({}, "crash"), 1, 4],
  [{ ...readingOf({}), only: ["replaceReplica"], obeys: 0 }, 1],
  [readingOf({ membershipChange: "joint" }, "crash", "cut"), 1],
  [
    {
      ...readingOf({ changeCounts: "committed", rules: { ...DEFAULT_RULES, preVote: true } }, "crash", "partition"),
      isLate: true,
    },
    1,
  ],
];

const SITUATIONS: readonly RegExp[] = [
  /^r# save\. If # more dies, nobody does/,
  /^r# gets its copy\. It has no vote yet/,
  /^r# votes\. Of #, # must answer/,
  /^# again: \S+ may die/,
  /^Old and new members decide together/,
  /^r# is removed, and does not know it/,
  /^Only r# (?:is|are) left of #/,
  /^The servers restart, # after another/,
];

it("every story is true while members change, every button is allowed, and every situation is met", () => {
  const { wrong, missed } = readAll(READS, SITUATIONS);
  expect(wrong.slice(0, 6)).toEqual([]);
  expect(missed).toEqual([]);
});
