// What each side of a cut can do, in words that are true of that side.

import { describe, expect, it } from "vitest";
import { clientId } from "../../../src/base/ids.ts";
import { DEFAULT_LEADERLESS } from "../../../src/model/protocol/leaderless.ts";
import { plainFacts } from "../../../src/view/store/applyFrame.ts";
import { noFacts } from "../../../src/view/store/runFacts.ts";
import { groupsOf, outlook, presetsFor } from "../../../src/view/ui/dialogs/partition.ts";
import { aConfig, r1, r2, r3 } from "../../support/frameBuilders.ts";
import { healthyTrio } from "../../support/frames.ts";

const { cluster } = aConfig(3);
const asynchronous = { ...cluster, mode: "asynchronous" as const };

/** r1 leads, r2 and r3 follow. */
const trio = plainFacts(noFacts(), healthyTrio).replicas;

describe("the outlook of a side", () => {
  it("is a yes from the leader that is alone, where one copy is enough", () => {
    expect(outlook([r1, clientId(1)], asynchronous, trio)).toBe(
      "r1 and shop 1 cannot elect a leader, but r1 leads there and still says “saved”: 1 of 3.",
    );
    expect(outlook([r1], asynchronous, trio)).toBe(
      "r1 cannot elect a leader, but r1 leads there, without a shop: 1 of 3.",
    );
    expect(outlook([r2, r3], asynchronous, trio)).toBe("r2 and r3 can elect a leader and save: 2 of 3.");
  });

  it("is no yes where nobody leads", () => {
    expect(outlook([r3], asynchronous, trio)).toBe("r3 cannot elect a leader, and nobody leads there to save: 1 of 3.");
  });

  it("is nothing in a minority of a quorum, or where all are down", () => {
    expect(outlook([r1], cluster, trio)).toBe("r1 can neither elect a leader nor save: 1 of 3.");
    const dead = trio.map((summary) => ({ ...summary, alive: summary.replicaId !== r1 }));
    expect(outlook([r1], asynchronous, dead)).toBe("r1: no running server, so no answers at all.");
  });
});

it("the suggested sides part running servers while the leader is dead, and name no leader", () => {
  const replicas = trio.map((summary) => ({ ...summary, alive: summary.replicaId !== r1 }));
  const presets = presetsFor({ replicas, clients: [] });
  expect(presets.map(({ name }) => name)).toEqual(["r2 alone", "r2 and its shops", "Halves", "Everyone alone"]);
  expect(presets.map(({ sides }) => groupsOf(sides))[1]).toEqual([[r2], [r1, r3]]);
});

describe("sides where nobody leads and only the own region counts", () => {
  it("count all replicas for one that is in no region", () => {
    const mode = "leaderless" as const;
    const unled = { ...cluster, mode, leaderless: { ...DEFAULT_LEADERLESS, quorumOf: "region" as const } };
    expect(outlook([r1, r2], unled, trio)).toBe("r1 and r2 can save and search: 2 of 3.");
    const regions = [{ name: "There", replicas: [r2, r3] }];
    expect(outlook([r1, r2], { ...unled, regions }, trio)).toBe("r1 and r2 can save and search: 2 of 3.");
  });
});
