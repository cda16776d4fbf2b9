// Random settings of a cluster without a leader under everything that a person can do to it: what it promises holds, and left
// alone its replicas become equal. The seeds that are named once broke something.
import { describe, expect, it } from "vitest";
import { cases } from "../../support/cases.ts";
import { hostileRun } from "../../support/hostilePeers.ts";
import { areEqual, brokenPromises } from "../../support/peerSweep.ts";

const SEEDS = Array.from({ length: cases(1_500, 2) }, (_, at) => 5_000 + at);

/** What is wrong after the run of `seed`. */
function wrongAfter(seed: number): readonly string[] {
  const end = hostileRun(seed);
  return [...(areEqual(end) ? [] : ["replicas differ"]), ...brokenPromises(end)];
}

describe("a cluster without a leader in random settings", () => {
  it("keeps what it promises, and its replicas become equal", () => {
    expect(SEEDS.flatMap((seed) => wrongAfter(seed).map((what) => `seed ${seed}: ${what}`))).toEqual([]);
  });

  it.each([
    [42, "drops older versions where the last write stays, though it was down when that was set"],
    [16, "promises no read more of a deleted item than that its delete is remembered"],
    [225, "promises nothing of a write that was stamped before its clock was right again"],
    [276, "takes nothing for the right answer once a delete is forgotten"],
    [223, "replaces only what was read where versions stand beside each other"],
    [351, "promises nothing once the only copy may have been thrown away"],
    [572, "writes once what the network brings twice"],
    [1299, "holds what was done under narrower quorums against no later read"],
    [2145, "loses nothing with a delete that was forgotten in its time"],
    [1126, "lacks nothing that no replica has"],
    [5128, "loses no write that overlapped a delete which is forgotten and undone"],
    [6271, "promises nothing of a delete that spreads while the rule for conflicts changes"],
  ])("seed %i: %s", (seed) => {
    expect(wrongAfter(seed)).toEqual([]);
  });
});
