// A snapshot with several chunks under way takes as long as its bytes, on any line, and costs no leader its lead.
import { describe, expect, it } from "vitest";
import { present } from "../../../src/base/assert.ts";
import { toSeconds } from "../../../src/base/units.ts";
import { datasetByName } from "../../../src/data/dataset.ts";
import { membersNow } from "../../../src/model/cluster/group.ts";
import { bytesOfDisk } from "../../../src/model/protocol/bytes.ts";
import { type ClusterConfig, DEFAULT_NETWORK, type LinkQuality } from "../../../src/model/protocol/config.ts";
import { GroupRun, groupConfig, r1, r2, r3, r4 } from "../../support/memberStories.ts";

/** r3 is wiped after one second, behind a line of this quality. */
function wiped(line: Partial<LinkQuality>, copying: ClusterConfig["copying"], until: number) {
  const rules = { preVote: false, checkQuorum: false };
  const config = groupConfig({ rules, cluster: { copying }, workload: { dataset: "products", writesPerSecond: 5 } });
  const group = new GroupRun(config, datasetByName("products"));
  const quality = { ...DEFAULT_NETWORK.quality, ...line };
  group.at(1, { kind: "setLink", from: r1, to: r3, quality }, { kind: "wipe", replicaId: r3 }).at(until);
  const { disk } = present(group.run.state.members[2], "r3");
  const [installed] = group.facts("snapshotInstalled");
  return { group, took: installed && toSeconds(installed.when) - 1, bytes: bytesOfDisk({ ...disk, entries: [] }) };
}

describe("the snapshot for a wiped replica", () => {
  it.each([500_000, 250_000, 30_000])(
    "takes the time of its bytes at %i a second, and the leader stays",
    (bandwidth) => {
      const { group, took, bytes } = wiped({ bandwidth }, "pipelined", 2 + 600_000 / bandwidth);
      expect(took).toBeGreaterThan(bytes / bandwidth);
      // Heartbeats and headers take a twentieth of the thinnest line.
      expect(took).toBeLessThan((1.05 * bytes) / bandwidth + 0.15);
      expect(group.facts("becameLeader")).toHaveLength(1);
      expect(group.run.state.members[2]?.status.lastApplied).toBeGreaterThan(
        (group.run.state.members[0]?.status.commitIndex ?? 0) - 3,
      );
    },
  );

  it("has not arrived after ten times as long in older runs", () => {
    const { took = 0 } = wiped({ bandwidth: 500_000 }, "pipelined", 3);
    expect(wiped({ bandwidth: 500_000 }, undefined, 1 + 10 * took).group.facts("snapshotInstalled")).toEqual([]);
    expect(took).toBeGreaterThan(0.5);
  });

  it("arrives over a line that loses, repeats and reorders messages", () => {
    expect(wiped({ loss: 0.15, duplication: 0.1, reordering: 0.2 }, "pipelined", 6).took).toBeLessThan(5);
  });
});

describe("a learner behind a thin line", () => {
  it("gets its vote from a later leader than the one that sent its snapshot", () => {
    const config = groupConfig({ workload: { dataset: "products", writesPerSecond: 10 } });
    const group = new GroupRun(config, datasetByName("products"));
    const quality = { ...DEFAULT_NETWORK.quality, bandwidth: 80_000 };
    const thin = [r1, r2].map((from) => ({ kind: "setLink", from, to: r4, quality }) as const);
    group.at(1, { kind: "addReplica" }, ...thin);
    // The snapshot is there after about four seconds, and the entries of that time are not.
    let at = 1;
    for (; group.facts("snapshotInstalled").length === 0; at += 0.01) group.at(at);
    group.at(at, { kind: "isolate", replicaId: r4 }).at(at + 3, { kind: "transfer", replicaId: r2 });
    group.at(at + 3.5, { kind: "heal" }).at(at + 10);
    expect(group.facts("becameLeader").length).toBeGreaterThan(1);
    expect(membersNow(group.run.state).voters).toContain(r4);
  });
});
