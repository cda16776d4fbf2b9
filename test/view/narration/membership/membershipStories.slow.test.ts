// The stories of random runs in which members change, checked against the cluster's own state.
import { expect, it } from "vitest";
import { type ReplicaId, replicaId } from "../../../../src/base/ids.ts";
import { nextChance, type RngState } from "../../../../src/base/rng.ts";
import { millis } from "../../../../src/base/units.ts";
import type { Command } from "../../../../src/model/protocol/commands.ts";
import type { ClusterConfig } from "../../../../src/model/protocol/config/config.ts";
import { DEFAULT_CLUSTER, DEFAULT_RULES } from "../../../../src/model/protocol/config/defaults.ts";
import { pick } from "../../../support/chaos.ts";
import { LEADER_BASED_CLAIMS } from "../../../support/leaderBasedClaims.ts";
import {
  checkNarrationScenarios,
  type NarrationScenario,
  type SeededNarrationScenario,
} from "../../../support/narrationChecker.ts";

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

function readingOf(cluster: Partial<ClusterConfig>, ...troubles: readonly Command["kind"][]): NarrationScenario {
  return {
    run: { cluster: { ...DEFAULT_CLUSTER, initialLeader: replicaId(1), ...cluster } },
    setting: changing,
    claims: LEADER_BASED_CLAIMS,
    only: [...CHANGES, ...troubles],
    replaces: true,
    obeys: 0.4,
  };
}

const READS: readonly SeededNarrationScenario[] = [
  [readingOf({}, "crash"), 1, 4, 6],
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
  /^r# remain\. # more failure would stop writes/,
  /^r# is catching up as a learner/,
  /^r# can now vote\. Quorum: # of #/,
  /^With # replicas, the cluster tolerates \S+ failure/,
  /^Old and new majorities must agree/,
  /^r# doesn't know that it was removed/,
  /^Of # replicas, only r# (?:is|are) left/,
  /^A rolling restart is in progress/,
];

it("every story is true during membership changes, every button is valid, and every situation is covered", () => {
  const { wrong, missed } = checkNarrationScenarios(READS, SITUATIONS);
  expect(wrong.slice(0, 6)).toEqual([]);
  expect(missed).toEqual([]);
});
