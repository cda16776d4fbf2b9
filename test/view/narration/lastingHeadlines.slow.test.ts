// Leaves a run alone after random commands, and judges the headline that remains by what its clients then see.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { clientIds, replicaId, replicaIds } from "../../../src/base/ids.ts";
import { nextChance, type RngState, randomIntBelow, rngStream, StreamKind } from "../../../src/base/rng.ts";
import { millis, seconds, ZERO } from "../../../src/base/units.ts";
import type { Command } from "../../../src/model/protocol/commands.ts";
import {
  DEFAULT_CLUSTER,
  DEFAULT_NETWORK,
  DEFAULT_WORKLOAD,
  defaultRun,
} from "../../../src/model/protocol/config/defaults.ts";
import type { ClusterEvent } from "../../../src/model/protocol/events/events.ts";
import { DEFAULT_SHARDS } from "../../../src/model/protocol/shards/shards.ts";
import { caseCount } from "../../support/cases.ts";
import { parseFirstReplicaId } from "../../support/clusterOracle.ts";
import { getFailedKind, getSucceededKind } from "../../support/failingClientClaims.ts";
import { NarratedRun } from "../../support/narratedRun.ts";
import { findStyleProblems } from "../../support/narrationChecker.ts";

const MODES = ["quorum", "asynchronous", "leaderless", "synchronous"] as const;
const POLICIES = ["any", "any", "leader", "linearizable", "quorum", "session", "bounded"] as const;
const ROUNDS = 5;
const WATCHED_SECONDS = 12;

function pick<Choice>(rng: RngState, choices: readonly Choice[]): Choice {
  return assertDefined(choices[randomIntBelow(rng, choices.length)], "a choice");
}

/** A fault and its repair. */
function drawFault(rng: RngState, hosts: number): readonly [Command, Command] {
  const target = { replicaId: replicaId(1 + randomIntBelow(rng, hosts)) };
  const side = [...replicaIds(hosts), ...clientIds(3)].filter(() => nextChance(rng, 0.4));
  const { quality } = DEFAULT_NETWORK;
  return pick<readonly [Command, Command]>(rng, [
    [
      { kind: "crash", ...target },
      { kind: "restart", ...target },
    ],
    [
      { kind: "pause", ...target },
      { kind: "resume", ...target },
    ],
    [{ kind: "partition", groups: [side] }, { kind: "heal" }],
    [{ kind: "isolate", ...target }, { kind: "heal" }],
    [
      { kind: "refuseWrites", ...target },
      { kind: "acceptWrites", ...target },
    ],
    [
      { kind: "disk", ...target, syncTime: seconds(3), lies: false },
      { kind: "disk", ...target, syncTime: ZERO, lies: false },
    ],
    [
      { kind: "slow", ...target, factor: 100 },
      { kind: "slow", ...target, factor: 1 },
    ],
    [
      { kind: "setNetwork", quality: { ...quality, loss: 0.3 } },
      { kind: "setNetwork", quality },
    ],
  ]);
}

const ADMITS_FAILURES =
  /failing|unsuccessful|stopped|stalled|cannot|Only .* can write|must wait|No (?:shard|client)|Neither|elect|isolated|paused|down|remain|missing|unavailable|available without|new leader/;

/** Returns what contradicts a headline that stayed on screen during `events`. */
function findContradiction(
  headline: string,
  events: readonly ClusterEvent[],
  { store }: NarratedRun,
): string | undefined {
  const failures = events.filter((event) => getFailedKind(event) !== undefined);
  const hasWritten = events.some((event) => getSucceededKind(event, DEFAULT_WORKLOAD.clientTimeout) === "writes");
  if (/catching up/.test(headline)) return "catching up never ends";
  if (/failing|unsuccessful/.test(headline) && failures.length === 0) return "nothing failed";
  if (failures.length > 2 && !ADMITS_FAILURES.test(headline)) return "clients keep failing";
  const hasStuckClient = clientIds(3).some((id) => {
    const own = events.filter((event) => event.source === "client" && event.clientId === id);
    return own.every(({ fact }) => fact.kind !== "writeAcknowledged");
  });
  if (/All shards are available|is the new leader/.test(headline) && hasStuckClient) return "a client cannot write";
  if (/Writes continue|still acknowledges|would stop writes/.test(headline) && !hasWritten) return "no write succeeded";
  if (/^Writes (?:have stopped|.*are unsuccessful)|No client can write|No shard/.test(headline) && hasWritten)
    return "writes succeeded";
  if (!/cannot acknowledge/.test(headline)) return undefined;
  const { term } = assertDefined(
    store.getState().replicas.find((one) => one.replicaId === parseFirstReplicaId(headline)),
    "the replica",
  );
  return events.some(({ fact }) => fact.kind === "writeAcknowledged" && fact.version.term === term)
    ? "it acknowledged"
    : undefined;
}

describe("after a long wait", () => {
  const seeds = [...new Set([...Array(caseCount(90, 1)).keys(), 14, 38, 50, 58])];

  it.each(seeds)("the headline agrees with the clients and does not flicker, seed %i", (seed) => {
    const rng = rngStream(seed, StreamKind.faults, 22);
    const mode = assertDefined(MODES[seed % MODES.length], "a mode");
    const shards = seed % 3 === 2 ? { ...DEFAULT_SHARDS, count: 2 } : undefined;
    const cluster = { ...DEFAULT_CLUSTER, mode, readPolicy: pick(rng, POLICIES) };
    const narrated = new NarratedRun(
      { ...defaultRun(seed), cluster, workload: { ...DEFAULT_WORKLOAD, dataset: "colours" } },
      shards,
    );
    const repairs: Command[] = [];
    const given: Command[] = [];
    narrated.storyAfter(seconds(2));
    for (let round = 0; round < ROUNDS; round += 1) {
      const [fault, repair] = drawFault(rng, shards?.machines ?? cluster.replicaCount);
      const command = (nextChance(rng, 0.5) ? repairs.shift() : undefined) ?? fault;
      if (command === fault) repairs.push(repair);
      given.push(command);
      narrated.give(command);
      narrated.storyAfter(seconds(15));
      const from = narrated.run.at;
      const stories = Array.from({ length: 4 * WATCHED_SECONDS }, () => narrated.storyAfter(millis(250)));
      const headlines = stories.map(({ headline }) => headline).filter((one, at, all) => one !== all[at - 1]);
      const events = narrated.eventsSince(from);
      const context = JSON.stringify({ headlines, mode, policy: cluster.readPolicy, given });
      expect(stories.flatMap(findStyleProblems), context).toEqual([]);
      if (headlines.length === 1)
        expect(findContradiction(headlines.join(), events, narrated), context).toBeUndefined();
      // An election is news, and so is a client that misses its own write.
      const hasNews =
        events.some(({ fact }) => fact.kind === "electionStarted" || fact.kind === "writeLost") ||
        /own write|it deleted/.test(context);
      if (!hasNews) expect(headlines.length, context).toBeLessThanOrEqual(WATCHED_SECONDS / 3);
    }
  });
});
