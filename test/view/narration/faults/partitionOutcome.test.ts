// What the story says once a partition has healed: the result of each mode, and why the term has jumped.
import { expect, it } from "vitest";
import { clientId, replicaId } from "../../../../src/base/ids.ts";
import { seconds } from "../../../../src/base/units.ts";
import type { Command } from "../../../../src/model/protocol/commands.ts";
import type { ClusterConfig } from "../../../../src/model/protocol/config/config.ts";
import {
  DEFAULT_CLUSTER,
  DEFAULT_RULES,
  DEFAULT_WORKLOAD,
  defaultRun,
} from "../../../../src/model/protocol/config/defaults.ts";
import { DEFAULT_SHARDS, type ShardsConfig } from "../../../../src/model/protocol/shards/shards.ts";
import { selectLossFigures } from "../../../../src/view/store/writes/lostWrites.ts";
import { NarratedRun } from "../../../support/narratedRun.ts";

function start(settings: Partial<ClusterConfig>, shards?: ShardsConfig) {
  const cluster = { ...DEFAULT_CLUSTER, replicaCount: 5, writeQuorum: 3, initialLeader: replicaId(1), ...settings };
  const workload = { ...DEFAULT_WORKLOAD, dataset: "colours", writesPerSecond: 20 } as const;
  const run = new NarratedRun({ ...defaultRun(1), cluster, workload }, shards);
  run.storyAfter(seconds(2));
  const give = (command: Command) => {
    run.give(command);
    return run.storyAfter(seconds(4));
  };
  return { give, state: run.store.getState };
}

const LEADER_IN_MINORITY: Command = { kind: "partition", groups: [[replicaId(1), replicaId(2), clientId(2)]] };
const FOLLOWERS_IN_MINORITY: Command = { kind: "partition", groups: [[replicaId(4), replicaId(5)]] };
const QUORUM: Command = { kind: "setMode", mode: "quorum" };
const HEAL: Command = { kind: "heal" };

it.each(["asynchronous", "quorum", "synchronous"] as const)("explains the jump of the term in %s mode", (mode) => {
  const { give, state } = start({ mode });
  give(FOLLOWERS_IN_MINORITY);
  const { headline, reason } = give(HEAL);
  const term = state().replicas[0]?.term;
  expect(term).toBeGreaterThan(10);
  expect(headline).toBe("The partition has healed. Nothing was lost.");
  expect(reason).toBe(
    `The term jumped from 1 to ${term}: each election that r4 and r5 failed to win raised it by one.`,
  );
});

it("mentions no jump when pre-vote has prevented it", () => {
  const { give } = start({ rules: { ...DEFAULT_RULES, preVote: true } });
  give(FOLLOWERS_IN_MINORITY);
  expect(JSON.stringify(give(HEAL))).not.toContain("jumped");
});

it("does not call a leader isolated while it replicates to a follower", () => {
  const { give } = start({ mode: "asynchronous" });
  expect(give(LEADER_IN_MINORITY).headline).toBe("r1 lacks a majority but still acknowledges writes.");
});

it.each([undefined, { ...DEFAULT_SHARDS, count: 5, machines: 5 }])(
  "does not blame a mode for a rollback of earlier writes (shards: %j)",
  (shards) => {
    const { give, state } = start({ mode: "asynchronous" }, shards);
    give(LEADER_IN_MINORITY);
    give(QUORUM);
    const { headline, reason } = give(HEAL);
    const { lost } = selectLossFigures(state());
    expect(lost).toBeGreaterThan(1);
    expect(headline).toMatch(/^Quorum mode lost nothing, with \d+ writes (unknown|unsuccessful)\.$/);
    expect(reason).toContain(`Asynchronous mode lost ${lost} writes`);
  },
);
