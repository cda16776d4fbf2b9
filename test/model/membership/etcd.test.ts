// Compares membership changes with measurements of etcd at its default timings, 25 to 50 ms one-way latency and 40
// writes per second.
import { describe, expect, it } from "vitest";
import { createKillCommand } from "../../../src/model/protocol/commands.ts";
import { r1, r2, r3, r4 } from "../../support/membershipScenarios.ts";
import { likeEtcd } from "./etcdHelpers.ts";

describe("as in etcd", () => {
  it("a healthy one is not removed while another of three is down", () => {
    const group = likeEtcd(1).at(1, createKillCommand(r3)).at(4, { kind: "removeReplica", replicaId: r2 }).at(6);
    expect(group.facts("changeRefused")).toMatchObject([{ needed: 2, answering: 1 }]);
  });

  it("a voter that never starts, added unchecked while one is down, stops the group until that one is back", () => {
    const group = likeEtcd(1, false)
      .at(1, createKillCommand(r3))
      .at(4, { kind: "addReplica", voter: true }, createKillCommand(r4));
    group.at(5, { kind: "removeReplica", replicaId: r4 }).at(10, { kind: "restart", replicaId: r3 }).at(15);
    expect([group.saved(4.4, 10), group.saved(14, 15) > 35, group.voters]).toEqual([0, true, [r1, r2, r3]]);
  });
});
