// Tests the partition dialog's presets and its description of what each side can do.

import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { clientId, clientIds, isClient, replicaId, replicaIds } from "../../../../../src/base/ids.ts";
import { DEFAULT_LEADERLESS } from "../../../../../src/model/protocol/leaderless/leaderless.ts";
import { extractFrameState } from "../../../../../src/view/store/applyFrame.ts";
import { createEmptyRunState } from "../../../../../src/view/store/runState.ts";
import { describePartitionSide } from "../../../../../src/view/ui/shell/partition/partitionOutlook.ts";
import { buildPartitionPresets, sidesToGroups } from "../../../../../src/view/ui/shell/partition/partitionSides.ts";
import { aConfig, r1, r2, r3 } from "../../../../support/frameBuilders.ts";
import { healthyTrio } from "../../../../support/frames.ts";

const { cluster } = aConfig(3);
const asynchronous = { ...cluster, mode: "asynchronous" as const };

/** r1 leads, r2 and r3 follow. */
const trio = extractFrameState(createEmptyRunState(), healthyTrio).replicas;

describe("the description of a side", () => {
  it("says that an isolated asynchronous leader still acknowledges writes", () => {
    expect(describePartitionSide([r1, clientId(1)], asynchronous, trio)).toBe(
      "The side with r1 and client c1 (1 of 3 replicas) cannot elect a leader, but r1 still acknowledges writes.",
    );
    expect(describePartitionSide([r1], asynchronous, trio)).toBe(
      "The side with r1 (1 of 3 replicas) cannot elect a leader, but r1 still acts as leader, with no clients.",
    );
    expect(describePartitionSide([r2, r3], asynchronous, trio)).toBe(
      "The side with r2 and r3 (2 of 3 replicas) can elect a leader and acknowledge writes.",
    );
  });

  it("says that a minority without a leader cannot write", () => {
    expect(describePartitionSide([r3], asynchronous, trio)).toBe(
      "The side with r3 (1 of 3 replicas) cannot elect a leader, so writes stop.",
    );
  });

  it("covers a minority in quorum mode, and a side whose replicas are all down", () => {
    expect(describePartitionSide([r1], cluster, trio)).toBe(
      "The side with r1 (1 of 3 replicas) can neither elect a leader nor acknowledge writes.",
    );
    const dead = trio.map((summary) => ({ ...summary, alive: summary.replicaId !== r1 }));
    expect(describePartitionSide([r1], asynchronous, dead)).toBe(
      "r1: no replica is running, so requests go unanswered.",
    );
  });
});

it("bases the presets on a running replica while the leader is down", () => {
  const replicas = trio.map((summary) => ({ ...summary, alive: summary.replicaId !== r1 }));
  const presets = buildPartitionPresets({ replicas, clients: [] });
  expect(presets.map(({ name }) => name)).toEqual([
    "r2 alone",
    "r2 and its clients",
    "Halves",
    "Isolate every replica",
  ]);
  expect(presets.map(({ sides }) => sidesToGroups(sides))[1]).toEqual([[r2], [r1, r3]]);
});

it.each([3, 4, 5, 7, 9])("“Halves” leaves any leader of %i replicas with a client and without a majority", (total) => {
  const clients = clientIds(3).map((id, at) => ({
    clientId: id,
    homeReplica: replicaId(at + 1),
    strandedOn: undefined,
    missedWrite: undefined,
  }));
  for (const leader of replicaIds(total)) {
    const replicas = replicaIds(total).map((id) => ({
      ...assertDefined(trio[id === leader ? 0 : 1], "a replica"),
      replicaId: id,
    }));
    const halves = buildPartitionPresets({ replicas, clients }).find(({ name }) => name === "Halves");
    const [small = [], large = []] = sidesToGroups(assertDefined(halves, "the preset").sides);
    expect(small).toContain(leader);
    expect(small.filter((address) => !isClient(address))).toHaveLength(Math.floor(total / 2));
    expect([small, large].map((side) => side.filter(isClient).length)).toEqual([1, 2]);
    // One wall separates the sides only if the small side has no gap on the ring.
    expect(small.filter((id) => !isClient(id) && !small.includes(replicaId((id % total) + 1)))).toHaveLength(1);
  }
});

describe("regional quorums in a leaderless cluster", () => {
  it("count all replicas when the coordinator has no region", () => {
    const mode = "leaderless" as const;
    const unled = { ...cluster, mode, leaderless: { ...DEFAULT_LEADERLESS, quorumOf: "region" as const } };
    expect(describePartitionSide([r1, r2], unled, trio)).toBe(
      "The side with r1 and r2 (2 of 3 replicas) can write and search.",
    );
    const regions = [{ name: "There", replicas: [r2, r3] }];
    expect(describePartitionSide([r1, r2], { ...unled, regions }, trio)).toBe(
      "The side with r1 and r2 (2 of 3 replicas) can write and search.",
    );
  });
});
