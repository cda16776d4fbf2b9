// Checks every story of a leaderless cluster against the model's own state under random faults.
import { beforeAll, describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { clientId, majorityOf, replicaId } from "../../../../src/base/ids.ts";
import { nextChance, type RngState, randomIntBelow } from "../../../../src/base/rng.ts";
import { seconds, ZERO } from "../../../../src/base/units.ts";
import type { Command } from "../../../../src/model/protocol/commands.ts";
import { DEFAULT_CLUSTER, DEFAULT_WORKLOAD } from "../../../../src/model/protocol/config/defaults.ts";
import { type ConflictRule, DEFAULT_LEADERLESS } from "../../../../src/model/protocol/leaderless/leaderless.ts";
import { regionStories } from "../../../../src/view/narration/lazyStories.ts";
import { isLongSuite } from "../../../support/cases.ts";
import { LEADERLESS_CLAIMS } from "../../../support/leaderlessClaims.ts";
import {
  checkNarrationScenarios,
  type NarrationScenario,
  randomSlowdown,
  type SeededNarrationScenario,
} from "../../../support/narrationChecker.ts";

/** Randomly changes W, R or the repair settings. */
function setting(rng: RngState, replicaCount: number): Command {
  if (nextChance(rng, 0.5)) {
    const drawn = () => 1 + randomIntBelow(rng, replicaCount);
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

/** Randomly changes quorums, clock skew, the conflict rule or the quorum scope. */
function regionalSetting(rng: RngState): Command {
  const drawn = () => 1 + randomIntBelow(rng, 2);
  if (nextChance(rng, 0.3)) return { kind: "setQuorum", writeQuorum: drawn(), readQuorum: drawn() };
  if (nextChance(rng, 0.5)) {
    const offset = nextChance(rng, 0.5) ? seconds(1) : ZERO;
    return { kind: "clock", replicaId: replicaId(1 + randomIntBelow(rng, 5)), offset, drift: 0 };
  }
  const settings = {
    ...DEFAULT_LEADERLESS,
    askBeforeWriting: nextChance(rng, 0.5),
    conflictRule: nextChance(rng, 0.6) ? "lastWrite" : assertDefined(RULES[randomIntBelow(rng, 4)], "a rule"),
    quorumOf: nextChance(rng, 0.6) ? "region" : "all",
  } as const;
  return { kind: "setLeaderless", settings };
}

beforeAll(regionStories.load);

const inRegions: NarrationScenario = {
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
  claims: LEADERLESS_CLAIMS,
};

function readingOf(replicaCount: number): NarrationScenario {
  return {
    run: { cluster: { ...DEFAULT_CLUSTER, replicaCount, mode: "leaderless", writeQuorum: majorityOf(replicaCount) } },
    setting: (rng) => setting(rng, replicaCount),
    claims: LEADERLESS_CLAIMS,
  };
}

/** The situations that the runs must cover, with names and numbers masked as #. */
const SITUATIONS: readonly RegExp[] = [
  /^Writes have stopped: too few replicas respond/,
  /^r# is (?:down|paused|isolated), and its client cannot write|^r# (?:is|are) .*\. r# clients? cannot write/,
  /^r# (?:is|are) down\. Writes continue/,
  /^r# (?:is|are) isolated\. Writes continue/,
  /^r# is paused\. Writes continue/,
  /^A search may miss an acknowledged write/,
  /^Writes are acknowledged within their own region/,
  /^r# clock is wrong/,
  /^# acknowledged writes? (?:was|were) lost/,
  /^There is no leader\. Any replica accepts writes/,
  /^r# is back and accepting writes/,
  /^r# client (?:cannot find its own write|still finds what it deleted)/,
  /^The items are being re-embedded/,
  /^# \w+ has # conflicting versions/,
  /^r# (?:is|are) slow, and so are writes/,
  /^r# (?:is|are) slow\. Writes continue without/,
  /^r# (?:is|are) slow, but fast enough to keep up/,
  /^(?:The link between r#.* is slow|# links are slow)/,
];

const reembedding: NarrationScenario = {
  ...readingOf(3),
  opening: { kind: "reembed", clients: [1, 2, 3].map(clientId), perSecond: 2 },
};

/** Replicas crash and restart with all repair disabled, so their clients read stale data. */
const withoutRepair: NarrationScenario = {
  run: {
    cluster: {
      ...{ ...DEFAULT_CLUSTER, mode: "leaderless", writeQuorum: 1, readQuorum: 1 },
      leaderless: { ...DEFAULT_LEADERLESS, hintedHandoff: false, antiEntropy: false, readRepair: "off" },
    },
    workload: { ...DEFAULT_WORKLOAD, writesPerSecond: 20, readsPerSecond: 60 },
  },
  setting: () => ({ kind: "heal" }),
  claims: LEADERLESS_CLAIMS,
  only: ["crash", "restart"],
  obeys: 0,
  isLate: true,
};

const READS: readonly SeededNarrationScenario[] = [
  [withoutRepair, 2],
  [readingOf(3), 1],
  [readingOf(5), 1],
  [{ ...readingOf(3), only: ["heal"], obeys: 0, opening: { kind: "slow", replicaId: replicaId(3), factor: 30 } }, 1],
  [{ ...readingOf(3), setting: randomSlowdown, only: ["slow", "setLink"] }, 1],
  [{ ...readingOf(3), only: ["restart"], obeys: 0, opening: { kind: "isolate", replicaId: replicaId(3) } }, 1],
  [inRegions, 5],
  [{ ...inRegions, isLate: true }, 4],
  [reembedding, 5],
];

const LONG_READS = [...READS, ...READS.map(([reading]): SeededNarrationScenario => [{ ...reading, isLate: true }, 4])];

describe("a leaderless cluster under random faults", () => {
  it("every story is true, every button is valid, and every situation is covered", () => {
    const { wrong, missed } = checkNarrationScenarios(isLongSuite ? LONG_READS : READS, SITUATIONS);
    expect(wrong.slice(0, 3)).toEqual([]);
    expect(missed).toEqual([]);
  });
});
