// Leaderless membership changes: a new replica streams the data before it joins, and the remaining replicas do so
// before one leaves.
import { describe, expect, it } from "vitest";
import { randomIntBelow, rngStream, StreamKind } from "../../../src/base/rng.ts";
import { millis, seconds, ZERO } from "../../../src/base/units.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import { remainingReplicas } from "../../../src/model/cluster/membership.ts";
import { validateCommand } from "../../../src/model/cluster/validateCommand.ts";
import { monitorOf } from "../../../src/model/observers/monitor.ts";
import { type Command, createKillCommand } from "../../../src/model/protocol/commands.ts";
import type { ClusterConfig } from "../../../src/model/protocol/config/config.ts";
import { DEFAULT_LEADERLESS, type LeaderlessConfig } from "../../../src/model/protocol/leaderless/leaderless.ts";
import { caseCount } from "../../support/cases.ts";
import { pick } from "../../support/chaos.ts";
import { runMembershipFuzz } from "../../support/membershipFuzzer.ts";
import {
  c1,
  c2,
  c3,
  MembershipRun,
  membershipTestConfig,
  partitionInto,
  r1,
  r2,
  r3,
  r4,
  r5,
  r6,
} from "../../support/membershipScenarios.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

function createLeaderlessConfig(
  seed: number,
  cluster: Partial<ClusterConfig> = {},
  settings: Partial<LeaderlessConfig> = {},
  replicas = 3,
) {
  const leaderless = { ...DEFAULT_LEADERLESS, ...settings };
  const workload = { writesPerSecond: 20, readsPerSecond: 20, clientTimeout: seconds(2) };
  return membershipTestConfig({
    seed,
    replicas,
    workload,
    cluster: { mode: "leaderless", initialLeader: undefined, leaderless, ...cluster },
  });
}

const NO_REPAIRS = { antiEntropy: false, hintedHandoff: false, readRepair: "off" } as const;
const QUIET: Command = { kind: "setRates", rates: { writesPerSecond: 0, readsPerSecond: 20, searchesPerSecond: 0 } };

function withdrawalReason({ run: { state } }: MembershipRun, wanted: string): string | undefined {
  return monitorOf(state)
    .listVerdicts(state)
    .find(({ name }) => name === wanted)?.withdrawnBy;
}

describe("without a leader", () => {
  it("all three are replaced, and nothing is lost or read stale, though nothing else repairs", () => {
    const group = new MembershipRun(createLeaderlessConfig(1, {}, NO_REPAIRS))
      .at(0.5, partitionInto([r3]))
      .at(2, QUIET, { kind: "heal" });
    group.at(2, { kind: "changeMembers", voters: [r4, r5, r6] }).at(10);
    expect([group.voters, group.lost, group.run.state.group?.departed.length]).toEqual([[r4, r5, r6], 0, 3]);
    expect([group.broken.filter((name) => name === "FreshReads"), withdrawalReason(group, "FreshReads")]).toEqual([
      [],
      "",
    ]);
    expect(group.facts("answered").filter(({ when }) => when > seconds(9)).length).toBeGreaterThan(18);
  });

  it("a newcomer waits until it has fetched from N - W + 1 others", () => {
    const group = new MembershipRun(createLeaderlessConfig(1))
      .at(1, { kind: "addReplica" }, partitionInto([r1, r4, c1, c2, c3]))
      .at(4);
    expect(group.voters).toEqual([r1, r2, r3]);
    expect(group.at(4, partitionInto([r3])).at(12).voters).toEqual([r1, r2, r3, r4]);
  });

  it("writes also wait for a joining replica, so a dead one blocks them until the change is cancelled", () => {
    const group = new MembershipRun(createLeaderlessConfig(1))
      .at(1, { kind: "addReplica" }, createKillCommand(r4))
      .at(2, { kind: "cancelOrder" })
      .at(4);
    expect([group.saved(1.1, 2), group.saved(3, 4) > 18]).toEqual([0, true]);
  });

  it("replacing the only replica that has a write loses it and withdraws the guarantee", () => {
    const group = new MembershipRun(createLeaderlessConfig(1, { writeQuorum: 1 }))
      .at(1, partitionInto([r3, c3]))
      .at(2, QUIET, createKillCommand(r3), { kind: "heal" });
    group.at(2, { kind: "replaceReplica", replicaId: r3 }).at(6);
    expect([group.voters, group.lost > 0, group.brokenPromises]).toEqual([[r1, r2, r4], true, []]);
    expect(withdrawalReason(group, "AcknowledgedWritesKept")).toBe(
      "a removed replica may have been the only one with a write",
    );
  });

  it("an isolated replica is replaced like a dead one", () => {
    const group = new MembershipRun(createLeaderlessConfig(1)).at(
      1,
      { kind: "isolate", replicaId: r3 },
      { kind: "replaceReplica", replicaId: r3 },
    );
    expect([group.at(5).voters, group.lost, group.brokenPromises]).toEqual([[r1, r2, r4], 0, []]);
  });

  it("membership changes are rejected with regional quorums", () => {
    const regions = [{ name: "all", replicas: [r1, r2, r3] }];
    const { run } = new MembershipRun(createLeaderlessConfig(1, { regions }, { quorumOf: "region" })).at(1);
    expect(validateCommand(run.state, { kind: "addReplica" })?.message).toMatch(/all regions/);
  });

  it("random changes finish, keep the guarantees and replay with the same hash", () => {
    const faults = Array.from({ length: caseCount(1_000, 2) }, (_, at) => at + 1).flatMap((seed) => {
      const rng = rngStream(seed, StreamKind.faults, 23);
      const replicas = pick(rng, [2, 3, 3, 4, 5]);
      const writeQuorum = pick(rng, [1 + randomIntBelow(rng, replicas), Math.floor(replicas / 2) + 1]);
      const cluster = {
        writeQuorum,
        readQuorum: replicas + 1 - writeQuorum,
        diskSync: pick(rng, [ZERO, ZERO, millis(10)]),
      };
      const readRepair = pick(rng, ["off", "background", "blocking"] as const);
      const config = createLeaderlessConfig(
        seed,
        cluster,
        { readRepair, askBeforeWriting: seed % 3 === 0, antiEntropyInterval: millis(300) },
        replicas,
      );
      const group = runMembershipFuzz(seed, 20, config);
      const { state } = group.at(group.run.state.now / 1e6 + 6).run;
      const found = [...group.brokenPromises];
      if ((state.group?.requests.length ?? 0) > 0) found.push("an order has not ended");
      if (new Set(remainingReplicas(state).map(({ status }) => status.digest.low)).size > 1)
        found.push("members differ");
      if (seed % caseCount(10, 2) === 0) {
        const again = new InlineRun(config, tinyDataset, "window");
        for (const { at, ...next } of state.commands) {
          again.runUntil(at);
          again.applyCommand(next);
        }
        again.runUntil(state.now);
        if (again.hash() !== group.run.hash()) found.push("another hash");
      }
      return found.map((fault) => `seed ${seed}: ${fault}`);
    });
    expect(faults).toEqual([]);
  });
});
