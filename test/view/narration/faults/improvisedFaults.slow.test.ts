// Checks the stories under the faults that a lecturer combines by hand: any cut, slow replicas, removals and switches.
import { expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { clientIds, type ReplicaId } from "../../../../src/base/ids.ts";
import { nextChance, type RngState, randomIntBelow } from "../../../../src/base/rng.ts";
import type { Command } from "../../../../src/model/protocol/commands.ts";
import type { ReplicationMode } from "../../../../src/model/protocol/config/config.ts";
import { DEFAULT_CLUSTER } from "../../../../src/model/protocol/config/defaults.ts";
import { isLongSuite } from "../../../support/cases.ts";
import { LEADER_BASED_CLAIMS } from "../../../support/leaderBasedClaims.ts";
import { LEADERLESS_CLAIMS } from "../../../support/leaderlessClaims.ts";
import { checkNarration, type NarrationScenario } from "../../../support/narrationChecker.ts";

function improvise(rng: RngState, ids: readonly ReplicaId[]): readonly Command[] {
  const pick = <T>(choices: readonly T[]) => assertDefined(choices[randomIntBelow(rng, choices.length)], "a choice");
  const everyone = [...ids, ...clientIds(3)];
  const sideCount = pick([2, 2, 3]);
  const sides = everyone.map(() => randomIntBelow(rng, sideCount));
  const groups = [0, 1, 2]
    .map((side) => everyone.filter((_, at) => sides[at] === side))
    .filter(({ length }) => length > 0);
  const links = ids.flatMap((from) =>
    everyone.flatMap((to) => (to > from && nextChance(rng, 0.25) ? { from, to } : [])),
  );
  const cuts = links.flatMap(({ from, to }): Command[] => {
    const [there, back] = [
      { kind: "cut", from, to },
      { kind: "cut", from: to, to: from },
    ] as const;
    return pick([[there], [back], [there, back], [there, back]]);
  });
  return pick<readonly Command[]>([
    [{ kind: "partition", groups }],
    [{ kind: "partition", groups }],
    cuts,
    cuts,
    [{ kind: "heal" }],
    [{ kind: "heal" }],
    [{ kind: "heal" }],
    [{ kind: "slow", replicaId: pick(ids), factor: pick([1, 5, 50]) }],
    [{ kind: "removeReplica", replicaId: pick(ids) }],
    [{ kind: "setMode", mode: pick(["asynchronous", "quorum", "quorum", "synchronous"] as const) }],
  ]);
}

const CASES: readonly (readonly [ReplicationMode, readonly RegExp[]])[] = [
  ["asynchronous", [/lacks a majority but still/, /partly disconnected/, /mode lost/, /falling behind/, /removed/]],
  ["quorum", [/partly disconnected/, /is slow/, /removed/]],
  ["leaderless", [/are isolated/, /partly disconnected/, /is slow/, /removed/]],
];

it.each(CASES)("every story is true in a run that starts in %s mode", (mode, situations) => {
  const scenario: NarrationScenario = {
    run: { cluster: { ...DEFAULT_CLUSTER, replicaCount: 5, mode, writeQuorum: 3, readQuorum: 3 } },
    setting: () => ({ kind: "heal" }),
    draw: improvise,
    claims: mode === "leaderless" ? LEADERLESS_CLAIMS : LEADER_BASED_CLAIMS,
    obeys: 0.15,
    isLate: true,
  };
  // These seeds meet every situation in every mode.
  const seeds = isLongSuite ? Array.from({ length: 40 }, (_, at) => at + 1) : [10, 14, 22];
  const runs = seeds.map((seed) => ({ seed, ...checkNarration(seed, scenario) }));
  expect(runs.flatMap(({ seed, wrong }) => wrong.slice(0, 1).map((one) => ({ seed, ...one })))).toEqual([]);
  const met = runs.flatMap((run) => [...run.met]);
  expect(situations.filter((situation) => !met.some((sentence) => situation.test(sentence)))).toEqual([]);
});
