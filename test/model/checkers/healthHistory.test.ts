// Tracks how long replicas have been healthy and connected, as input to the liveness checkers.
import { describe, expect, it } from "vitest";
import { replicaId, replicaIds } from "../../../src/base/ids.ts";
import { micros, millis, NEVER } from "../../../src/base/units.ts";
import { HealthHistory } from "../../../src/model/checkers/healthHistory.ts";

const r = replicaId;

function cutBoth(circumstances: HealthHistory, at: number, pairs: readonly (readonly [number, number])[]): void {
  for (const [a, b] of pairs) {
    circumstances.setOpen(micros(at), r(a), r(b), false);
    circumstances.setOpen(micros(at), r(b), r(a), false);
  }
}

describe("the health history", () => {
  it("reports since when two replicas are healthy and connected both ways", () => {
    const circumstances = new HealthHistory(3, millis(300));
    expect(circumstances.healthyPairSince(r(1), r(2))).toBe(0);
    circumstances.setOpen(micros(5), r(1), r(2), false);
    expect(circumstances.healthyPairSince(r(2), r(1))).toBe(NEVER);
    circumstances.setOpen(micros(8), r(1), r(2), true);
    expect(circumstances.healthyPairSince(r(2), r(1))).toBe(8);
    circumstances.setFit(micros(9), r(2), false);
    expect(circumstances.healthyPairSince(r(1), r(2))).toBe(NEVER);
    circumstances.setFit(micros(12), r(2), true);
    expect(circumstances.healthyPairSince(r(1), r(2))).toBe(12);
    expect(circumstances.healthyPairSince(r(1), r(3))).toBe(0);
  });

  it("resets after a disturbance to one replica or to all", () => {
    const circumstances = new HealthHistory(3, millis(300));
    circumstances.disturb(micros(4), r(1));
    expect(circumstances.healthyPeersOf(r(2), micros(0))).toEqual([r(2), r(3)]);
    circumstances.configure(micros(6), millis(500));
    expect(circumstances.healthyPeersOf(r(2), micros(5))).toEqual([]);
    expect(circumstances.healthyPeersOf(r(2), micros(6))).toEqual([r(2), r(1), r(3)]);
    expect(circumstances.longestTimeout).toBe(500_000);
  });

  it("ignores redundant updates", () => {
    const circumstances = new HealthHistory(3, millis(300));
    circumstances.setFit(micros(5), r(1), true);
    circumstances.setOpen(micros(5), r(1), r(2), true);
    circumstances.setFit(micros(6), r(1), false);
    circumstances.setFit(micros(7), r(1), false);
    circumstances.disturb(micros(8), r(1));
    expect(circumstances.changes).toBe(1);
  });

  it("finds a fully connected majority if one exists", () => {
    const circumstances = new HealthHistory(5, millis(300));
    cutBoth(circumstances, 10, [
      [1, 4],
      [3, 4],
      [5, 4],
      [5, 1],
      [5, 2],
    ]);
    expect(circumstances.majoritySince(micros(20))).toEqual([r(1), r(2), r(3)]);
    cutBoth(circumstances, 30, [[1, 2]]);
    expect(circumstances.majoritySince(micros(40))).toBeUndefined();
  });

  it("distinguishes an overloaded majority from one that is down", () => {
    const circumstances = new HealthHistory(3, millis(300));
    expect(circumstances.isBlockedByOverload(micros(0), micros(0))).toBe(false);
    circumstances.setBusy(r(1), micros(50));
    expect(circumstances.isBlockedByOverload(micros(40), micros(10))).toBe(false);
    circumstances.setBusy(r(2), micros(30));
    expect(circumstances.isBlockedByOverload(micros(40), micros(10))).toBe(true);
    expect(circumstances.majoritySince(micros(40), micros(10))).toBeUndefined();
    expect(circumstances.isBlockedByOverload(micros(40), micros(30))).toBe(false);
    circumstances.setBusy(r(2), micros(60));
    circumstances.setFit(micros(70), r(1), false);
    expect(circumstances.isBlockedByOverload(micros(80), micros(10))).toBe(true);
    circumstances.setFit(micros(80), r(2), false);
    expect(circumstances.isBlockedByOverload(micros(80), micros(10))).toBe(false);
  });

  it("finds no majority in a ring, and bounds its search with fifty replicas", () => {
    const ring = new HealthHistory(5, millis(300));
    cutBoth(ring, 10, [
      [1, 3],
      [2, 4],
      [3, 5],
      [4, 1],
      [5, 2],
    ]);
    expect(ring.majoritySince(micros(20))).toBeUndefined();
    const many = new HealthHistory(50, millis(300));
    const ids = replicaIds(50);
    cutBoth(
      many,
      10,
      ids.flatMap((a) => ids.filter((b) => b > a && (a * 7 + b) % 3 === 0).map((b) => [a, b] as const)),
    );
    expect(many.majoritySince(micros(20))).toBeUndefined();
  });
});
