// Membership requests: validation, completion, and their effect on quorums, clients, guarantees and frames.
import { describe, expect, it } from "vitest";
import { replicaId, replicaIds } from "../../../src/base/ids.ts";
import { millis, seconds, ZERO } from "../../../src/base/units.ts";
import { currentClusterConfig } from "../../../src/model/cluster/membership.ts";
import { validateCommand } from "../../../src/model/cluster/validateCommand.ts";
import { qualityOf } from "../../../src/model/network/network.ts";
import { buildFrame } from "../../../src/model/observers/buildFrame.ts";
import { monitorOf } from "../../../src/model/observers/monitor.ts";
import { type Command, createKillCommand } from "../../../src/model/protocol/commands.ts";
import { DEFAULT_NETWORK } from "../../../src/model/protocol/config/defaults.ts";
import type { CheckedRunOptions } from "../../support/checkedRuns.ts";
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

const groupOf = (parts: Partial<CheckedRunOptions> = {}) => new MembershipRun(membershipTestConfig(parts));
const ADD: Command = { kind: "addReplica" };

function frameOf({ run: { state } }: MembershipRun) {
  const extent = { end: state.now, lastSequence: state.eventSequence.last, branch: 0 };
  return buildFrame(state, { runId: 1, isPlaying: true, playbackRate: 1, actualRate: 1, runError: undefined, extent });
}

describe("a membership request", () => {
  it("is refused with its reason", () => {
    const { run } = groupOf().at(1, { kind: "removeReplica", replicaId: r3 }).at(2, ADD, createKillCommand(r4));
    const why = (command: Command) => validateCommand(run.state, command)?.message;
    expect(why({ kind: "restart", replicaId: r3 })).toBe("r3 has been removed from the cluster.");
    expect(why({ kind: "removeReplica", replicaId: r4 })).toBe(
      "r4 is still joining. Cancel that membership change instead.",
    );
    expect(why({ kind: "changeMembers", voters: [r1, r3] })).toBe(
      "r3 is not a member, and a removed replica cannot rejoin. Add a new replica instead.",
    );
    expect(why({ kind: "changeMembers", voters: [r1, r6] })).toBe(
      "New replicas must be numbered consecutively, starting at r5.",
    );
    expect(why({ kind: "setMembership", membershipChange: "joint", changeCounts: "committed" })).toMatch(
      /fixed after the first membership change/,
    );
    expect(why({ kind: "cancelOrder", order: 1 })).toBe(
      "There is no such membership change or rolling restart to cancel.",
    );
    const last = groupOf({ replicas: 1 }).at(1).run.state;
    expect(validateCommand(last, { kind: "removeReplica", replicaId: r1 })?.message).toBe(
      "A cluster needs at least one voter.",
    );
  });

  it("outlives its leader", () => {
    const group = groupOf().at(1, { kind: "replaceReplica", replicaId: r3 }).at(1.01, createKillCommand(r1)).at(4);
    expect([group.voters, group.broken]).toEqual([[r1, r2, r4], []]);
  });

  it("that is rejected cancels the rest of its command and shuts down the new replica", () => {
    const group = groupOf({ rules: { learnersFirst: false } }).at(1, createKillCommand(r3));
    group.at(2, { kind: "replaceReplica", replicaId: r3 }).at(3);
    expect(group.facts("orderEnded").map(({ how }) => how)).toEqual(["refused", "refused"]);
    expect([group.voters, group.run.state.group?.departed]).toEqual([replicaIds(3), [r4]]);
  });

  it("gives a replacement the region and the links of the replaced", () => {
    const regions = [
      { name: "near", replicas: [r1, r2] },
      { name: "far", replicas: [r3] },
    ];
    const quality = { ...DEFAULT_NETWORK.quality, latency: { kind: "constant", value: millis(40) } } as const;
    const group = groupOf({ cluster: { regions } }).at(1, { kind: "setLink", from: r1, to: r3, quality });
    const { config } = group.at(1, { kind: "replaceReplica", replicaId: r3 }).run.state;
    expect([config.cluster.regions[1]?.replicas, qualityOf(config.network, r1, r4)]).toEqual([[r3, r4], quality]);
  });

  it("gives its newcomer no lag from before it existed", () => {
    const lag = frameOf(groupOf().at(2, ADD).at(2.01)).replicas[3]?.lag;
    expect(lag).toBe(millis(10));
  });

  it("starts a new replica on the leader's side of a partition", () => {
    expect(
      groupOf()
        .at(1, partitionInto([r1, r2, c1], [r3, c2, c3]))
        .at(2, ADD)
        .at(3).voters,
    ).toEqual(replicaIds(4));
  });
});

describe("overlapping requests", () => {
  it("a restart of all does not wait for a replica that is to be replaced", () => {
    const restartAll = {
      kind: "restartAll",
      lasts: millis(500),
      caughtUp: true,
      leaderLast: true,
      handOver: true,
    } as const;
    const group = groupOf()
      .at(1, restartAll)
      .at(1.501, createKillCommand(r2))
      .at(3, { kind: "replaceReplica", replicaId: r2 })
      .at(9);
    expect([group.voters, group.run.state.group?.requests]).toEqual([[r1, r3, r4], []]);
  });

  it("a cancellation that would leave no voter is rejected, as is making a joining replica leader", () => {
    const { state } = groupOf().at(1, ADD, { kind: "changeMembers", voters: [r4] }).run;
    expect(validateCommand(state, { kind: "cancelOrder" })?.message).toMatch(/remove every voter/);
    expect(validateCommand(state, { kind: "promote", replicaId: r4 })?.message).toMatch(/is not a voter/);
  });

  it("a survivor can form a new cluster even after missing elections and changes", () => {
    const group = groupOf()
      .at(1, createKillCommand(r3), { kind: "transfer", replicaId: r2 })
      .at(1.5, { kind: "transfer", replicaId: r1 });
    group
      .at(2, ADD)
      .at(3, createKillCommand(r1), createKillCommand(r2), createKillCommand(r4), { kind: "restart", replicaId: r3 });
    group.at(3.5, { kind: "forceNewCluster", replicaId: r3 }).at(7);
    expect([group.voters, group.saved(6, 7) > 35, group.lost > 0]).toEqual([[r3], true, true]);
  });
});

describe("W and R", () => {
  const quorums = ({ run }: MembershipRun) => [
    currentClusterConfig(run.state).writeQuorum,
    currentClusterConfig(run.state).readQuorum,
  ];

  it("remain a majority if they were one, and otherwise keep their value up to N", () => {
    const group = groupOf({ cluster: { readQuorum: 3 } })
      .at(1, ADD, ADD, ADD, ADD)
      .at(3);
    expect(quorums(group)).toEqual([4, 3]);
    group.at(3, { kind: "setQuorum", writeQuorum: 6, readQuorum: 4 }, { kind: "changeMembers", voters: [r1, r2, r3] });
    expect(quorums(group.at(5))).toEqual([3, 2]);
  });

  it("withdraw the durability guarantee when W falls below a majority", () => {
    const group = groupOf({ cluster: { writeQuorum: 3 } })
      .at(1, ADD, ADD, ADD)
      .at(3);
    const kept = monitorOf(group.run.state)
      .listVerdicts(group.run.state)
      .find(({ name }) => name === "AcknowledgedWritesKept");
    expect(kept?.withdrawnBy).toBe("W=3, below a majority");
  });

  it("are all voters in synchronous mode, so removing a dead one ends its blocking", () => {
    const group = groupOf({ cluster: { mode: "synchronous" } })
      .at(1, createKillCommand(r3))
      .at(2, { kind: "removeReplica", replicaId: r3 })
      .at(3);
    expect([group.saved(1.1, 2), group.saved(2, 2.2) > 0]).toEqual([0, true]);
  });
});

describe("a cluster whose original members have all been replaced", () => {
  it.each(["single", "joint"] as const)(
    "has lost nothing, and its clients have followed it: %s",
    (membershipChange) => {
      const workload = { readsPerSecond: 30 };
      const group = groupOf({ cluster: { membershipChange, readPolicy: "quorum" }, workload });
      group.at(1, { kind: "changeMembers", voters: [r4, r5, r6] }).at(5);
      expect([group.lost, group.broken, group.run.state.group?.departed.length]).toEqual([0, [], 3]);
      expect(group.saved(4, 5)).toBeGreaterThan(38);
      expect(group.facts("answered").filter(({ when }) => when > seconds(4)).length).toBeGreaterThan(28);
      expect(frameOf(group).clients.map(({ homeReplica }) => homeReplica > r3)).toEqual([true, true, true]);
    },
  );
});

describe("writes that only one replica has", () => {
  const alone = () =>
    groupOf({ cluster: { mode: "asynchronous" }, rules: { checkQuorum: false } })
      .at(1, partitionInto([r1, c1, c2, c3]))
      .at(2, createKillCommand(r1));

  it("are lost with its removal", () => {
    const group = alone().at(2, {
      kind: "setRates",
      rates: { writesPerSecond: 0, readsPerSecond: 0, searchesPerSecond: 0 },
    });
    const before = group.at(2.5).lost;
    expect(group.at(2.5, { kind: "removeReplica", replicaId: r1 }).at(3).lost).toBeGreaterThan(before);
    expect(group.brokenPromises).toEqual([]);
  });
});

describe("a majority that is gone permanently", () => {
  it.each(["written", "committed"] as const)(
    "blocks writes until a survivor is forced to form a new cluster: %s",
    (changeCounts) => {
      const group = groupOf({ cluster: { changeCounts } })
        .at(1, partitionInto([r3]))
        .at(2, createKillCommand(r1), createKillCommand(r2), { kind: "heal" });
      group.at(2, { kind: "removeReplica", replicaId: r1 }).at(4);
      expect([group.saved(2.1, 4), group.lost]).toEqual([0, 0]);
      group.at(4, { kind: "forceNewCluster", replicaId: r3 }).at(4.5, ADD, ADD).at(6);
      expect([group.voters, group.saved(5, 6) > 35, group.brokenPromises]).toEqual([[r3, r4, r5], true, []]);
      expect(group.lost).toBeGreaterThan(30);
      expect(group.facts("verdictBroken").map(({ message }) => message)).toContainEqual(
        expect.stringContaining("is lost with the removal of r1 and r2."),
      );
    },
  );
});

describe("a frame", () => {
  it("includes each replica's membership status only after the first request", () => {
    const group = groupOf().at(1);
    expect(frameOf(group).membership).toBeUndefined();
    group
      .at(1, createKillCommand(r3), { kind: "removeReplica", replicaId: r3 })
      .at(1.5, { kind: "replaceReplica", replicaId: r2 });
    group.at(2.5, ADD, createKillCommand(r5), ADD).at(3);
    const frame = frameOf(group);
    expect(frame.replicas.map(({ membership }) => membership)).toEqual([
      "voter",
      "left",
      "removed",
      "voter",
      "learner",
      "newcomer",
    ]);
    expect(frame.membership?.requests).toMatchObject([{ joining: [r5] }, { joining: [replicaId(6)] }]);
    expect(frame.replicas[1]?.lag).toBe(ZERO);
  });
});
