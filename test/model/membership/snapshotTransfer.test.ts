// A pipelined snapshot transfer is limited only by bandwidth and does not trigger an election.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { toSeconds } from "../../../src/base/units.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { committedMembers } from "../../../src/model/cluster/membership.ts";
import type { LinkQuality } from "../../../src/model/protocol/config/config.ts";
import { DEFAULT_NETWORK } from "../../../src/model/protocol/config/defaults.ts";
import { bytesOfDisk } from "../../../src/model/protocol/network/byteSizes.ts";
import { MembershipRun, membershipTestConfig, r1, r2, r3, r4 } from "../../support/membershipScenarios.ts";

/** Wipes r3 after one second and gives its link from the leader the quality `line`. */
function wiped(line: Partial<LinkQuality>, until: number) {
  const rules = { preVote: false, checkQuorum: false };
  const config = membershipTestConfig({
    rules,
    workload: { dataset: "products", writesPerSecond: 5 },
  });
  const group = new MembershipRun(config, datasetByName("products"));
  const quality = { ...DEFAULT_NETWORK.quality, ...line };
  group.at(1, { kind: "setLink", from: r1, to: r3, quality }, { kind: "wipe", replicaId: r3 }).at(until);
  const { disk } = assertDefined(group.run.state.replicas[2], "r3");
  const [installed] = group.facts("snapshotInstalled");
  return { group, took: installed && toSeconds(installed.when) - 1, bytes: bytesOfDisk({ ...disk, entries: [] }) };
}

describe("the snapshot for a wiped replica", () => {
  it.each([500_000, 250_000, 30_000])("transfers at close to %i bytes per second without an election", (bandwidth) => {
    const { group, took, bytes } = wiped({ bandwidth }, 2 + 600_000 / bandwidth);
    expect(took).toBeGreaterThan(bytes / bandwidth);
    // Heartbeats and headers use 5% of the slowest link.
    expect(took).toBeLessThan((1.05 * bytes) / bandwidth + 0.15);
    expect(group.facts("becameLeader")).toHaveLength(1);
    expect(group.run.state.replicas[2]?.status.lastApplied).toBeGreaterThan(
      (group.run.state.replicas[0]?.status.commitIndex ?? 0) - 3,
    );
  });

  it("arrives over a line that loses, repeats and reorders messages", () => {
    expect(wiped({ loss: 0.15, duplication: 0.1, reordering: 0.2 }, 6).took).toBeLessThan(5);
  });
});

describe("a learner on a low-bandwidth link", () => {
  it("is promoted even if the leader changes after sending the snapshot", () => {
    const config = membershipTestConfig({ workload: { dataset: "products", writesPerSecond: 10 } });
    const group = new MembershipRun(config, datasetByName("products"));
    const quality = { ...DEFAULT_NETWORK.quality, bandwidth: 80_000 };
    const thin = [r1, r2].map((from) => ({ kind: "setLink", from, to: r4, quality }) as const);
    group.at(1, { kind: "addReplica" }, ...thin);
    // The snapshot arrives after about four seconds, without the entries written in the meantime.
    let at = 1;
    for (; group.facts("snapshotInstalled").length === 0; at += 0.01) group.at(at);
    group.at(at, { kind: "isolate", replicaId: r4 }).at(at + 3, { kind: "transfer", replicaId: r2 });
    group.at(at + 3.5, { kind: "heal" }).at(at + 10);
    expect(group.facts("becameLeader").length).toBeGreaterThan(1);
    expect(committedMembers(group.run.state).voters).toContain(r4);
  });
});
