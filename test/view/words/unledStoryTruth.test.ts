// Every story of clusters without a leader under random trouble, checked against the cluster's own state.
import { describe, expect, it } from "vitest";
import { present } from "../../../src/base/assert.ts";
import { clientId, majorityOf, replicaId } from "../../../src/base/ids.ts";
import { nextBelow, nextChance, type RngState } from "../../../src/base/rng.ts";
import { seconds, ZERO } from "../../../src/base/units.ts";
import type { Command } from "../../../src/model/protocol/commands.ts";
import { DEFAULT_CLUSTER, DEFAULT_WORKLOAD } from "../../../src/model/protocol/config.ts";
import { type ConflictRule, DEFAULT_LEADERLESS } from "../../../src/model/protocol/leaderless.ts";
import { type Read, type Reading, readAll, slowing } from "../../support/storyClaims.ts";
import { UNLED_CLAIMS } from "../../support/unledClaims.ts";

/** W, R or a switch of the repairs. */
function setting(rng: RngState, replicaCount: number): Command {
  if (nextChance(rng, 0.5)) {
    const drawn = () => 1 + nextBelow(rng, replicaCount);
    return { kind: "setQuorum", writeQuorum: drawn(), readQuorum: drawn() };
  }
  const settings = {
    ...DEFAULT_LEADERLESS,
    askBeforeWriting: nextChance(rng, 0.5),
    hintedHandoff: nextChance(rng, 0.5),
    antiEntropy: nextChance(rng, 0.5),
    readRepair: nextChance(rng, 0.5) ? "off" : "background",
  } as const;
  return { kind: "setLeaderless", settings };
}

const RULES: readonly ConflictRule[] = ["lastWrite", "siblings", "newestModel", "mean"];

/** Wrong clocks and clocks set right, another rule for conflicts, quorums of the own region or of all. */
function regionalSetting(rng: RngState): Command {
  const drawn = () => 1 + nextBelow(rng, 2);
  if (nextChance(rng, 0.3)) return { kind: "setQuorum", writeQuorum: drawn(), readQuorum: drawn() };
  if (nextChance(rng, 0.5)) {
    const offset = nextChance(rng, 0.5) ? seconds(1) : ZERO;
    return { kind: "clock", replicaId: replicaId(1 + nextBelow(rng, 5)), offset, drift: 0 };
  }
  const settings = {
    ...DEFAULT_LEADERLESS,
    askBeforeWriting: nextChance(rng, 0.5),
    conflictRule: nextChance(rng, 0.6) ? "lastWrite" : present(RULES[nextBelow(rng, 4)], "a rule"),
    quorumOf: nextChance(rng, 0.6) ? "region" : "all",
  } as const;
  return { kind: "setLeaderless", settings };
}

const inRegions: Reading = {
  run: {
    cluster: {
      ...{ ...DEFAULT_CLUSTER, replicaCount: 5, mode: "leaderless", writeQuorum: 2, readQuorum: 2 },
      leaderless: { ...DEFAULT_LEADERLESS, quorumOf: "region" },
      regions: [
        { name: "east", replicas: [1, 2, 3].map(replicaId) },
        { name: "west", replicas: [4, 5].map(replicaId) },
      ],
    },
  },
  setting: regionalSetting,
  claims: UNLED_CLAIMS,
};

function readingOf(replicaCount: number): Reading {
  return {
    run: { cluster: { ...DEFAULT_CLUSTER, replicaCount, mode: "leaderless", writeQuorum: majorityOf(replicaCount) } },
    setting: (rng) => setting(rng, replicaCount),
    claims: UNLED_CLAIMS,
  };
}

/** What can happen to a cluster without a leader, as `situationIn` spells it. */
const SITUATIONS: readonly RegExp[] = [
  /^Nobody can save: too few servers answer/,
  /^r# is (?:down|paused|cut off), and its shop cannot save|^r# (?:is|are) .*\. r# shops? cannot save/,
  /^r# (?:is|are) down\. Saving goes on/,
  /^r# (?:is|are) cut off\. Saving goes on/,
  /^r# is paused\. Saving goes on/,
  /^A search may miss what was just saved/,
  /^A change is saved once its own region has it/,
  /^The clock of r# is wrong/,
  /^# saved changes? (?:is|are) gone/,
  /^Every server takes changes/,
  /^r# is back, and takes changes again/,
  /^r# shop (?:does not find what it saved|still finds what it deleted)/,
  /^Every product gets a new embedding/,
  /^# \w+, # texts/,
  /^r# (?:is|are) slow, and so is saving/,
  /^r# (?:is|are) slow\. Saving does not wait for/,
  /^(?:The link between r#.* is slow|# links are slow)/,
];

const reembedding: Reading = {
  ...readingOf(3),
  opening: { kind: "reembed", clients: [1, 2, 3].map(clientId), perSecond: 2 },
};

/** Servers that die and come back, and nothing that brings them what they missed: their shops ask them for what others took. */
const forgetful: Reading = {
  run: {
    cluster: {
      ...{ ...DEFAULT_CLUSTER, mode: "leaderless", writeQuorum: 1, readQuorum: 1 },
      leaderless: { ...DEFAULT_LEADERLESS, hintedHandoff: false, antiEntropy: false, readRepair: "off" },
    },
    workload: { ...DEFAULT_WORKLOAD, writesPerSecond: 20, readsPerSecond: 60 },
  },
  setting: () => ({ kind: "heal" }),
  claims: UNLED_CLAIMS,
  only: ["crash", "restart"],
  obeys: 0,
  isLate: true,
};

const READS: readonly Read[] = [
  [forgetful, 2],
  [readingOf(3), 1],
  [readingOf(5), 1],
  [{ ...readingOf(3), setting: slowing, only: ["slow", "setLink"] }, 1],
  [inRegions, 5],
  [reembedding, 5],
];

describe("without a leader, under random trouble", () => {
  it("every story is true of the cluster as it stands, every button is allowed, and every situation is met", () => {
    const { wrong, missed } = readAll(READS, SITUATIONS);
    expect(wrong.slice(0, 3)).toEqual([]);
    expect(missed).toEqual([]);
  });
});
