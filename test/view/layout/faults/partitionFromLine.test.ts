// Tests converting a line drawn on the stage into a partition.
import { describe, expect, it } from "vitest";
import { clientId, replicaId, replicaIds } from "../../../../src/base/ids.ts";
import { partitionAlongLine, withUndrawnClients } from "../../../../src/view/layout/faults/partitionFromLine.ts";
import { c1, c2, r1, r2, r3, r4, r5 } from "../../../support/frames.ts";
import { layOutStage } from "../../../support/layoutChecks.ts";

const clients = [
  { clientId: c1, homeReplica: r1 },
  { clientId: c2, homeReplica: r3 },
];
const layout = layOutStage(
  { width: 1124, height: 696 },
  { ring: replicaIds(5), clients, groups: [], scope: "all", hasLog: true },
);

describe("a line across the stage", () => {
  it("groups replicas and clients by side, with r1's side first", () => {
    const cut = partitionAlongLine(layout, { x: 0, y: 215 }, { x: 1124, y: 215 });
    expect(cut?.groups).toEqual([
      [r1, c1],
      [r2, r3, r4, r5, c2],
    ]);
    expect(cut?.groupsText).toBe("r1 c1  |  r2 r3 r4 r5 c2");
    expect(partitionAlongLine(layout, { x: 1124, y: 215 }, { x: 0, y: 215 })?.groups).toEqual(cut?.groups);
  });

  it("is extended to both edges", () => {
    expect(partitionAlongLine(layout, { x: 500, y: 215 }, { x: 540, y: 215 })?.groups[0]).toEqual([r1, c1]);
  });

  it("reports the links that it would block", () => {
    const cut = partitionAlongLine(layout, { x: 562, y: 0 }, { x: 563, y: 696 });
    expect([...(cut?.crossedLinkKeys ?? [])]).toContain("2-5");
    expect([...(cut?.crossedLinkKeys ?? [])]).toContain("3-4");
    expect([...(cut?.crossedLinkKeys ?? [])]).not.toContain("2-3");
  });

  it("does nothing while all replicas are on one side", () => {
    expect(partitionAlongLine(layout, { x: 0, y: 690 }, { x: 1124, y: 690 })).toBeUndefined();
  });
});

it("a client that is not drawn stays on its replica's side", () => {
  const [one, two, drawn, undrawn] = [replicaId(1), replicaId(2), clientId(1), clientId(2)];
  const clients = [drawn, undrawn].map((id) => ({ clientId: id, homeReplica: two }));
  expect(withUndrawnClients([[one, drawn], [two]], clients)).toEqual([
    [one, drawn],
    [two, undrawn],
  ]);
});
