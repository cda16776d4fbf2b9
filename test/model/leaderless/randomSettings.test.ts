// With random settings and commands, a leaderless cluster keeps its guarantees and converges. The listed seeds are
// regression cases.
import { describe, expect, it } from "vitest";
import { caseCount } from "../../support/cases.ts";
import {
  type FaultSchedule,
  RAPID_FAULTS,
  randomGossipConfig,
  randomLeaderlessConfig,
  randomLinearizableConfig,
  randomMetadataConfig,
  randomReturningConfig,
  randomSloppyConfig,
  runLeaderlessFuzz,
} from "../../support/leaderlessFuzzer.ts";
import { areReplicasEqual, listViolatedGuarantees, listViolatedProperties } from "../../support/leaderlessRuns.ts";

const SEEDS = Array.from({ length: caseCount(1_500, 2) }, (_, at) => 5_000 + at);

/** What is wrong after the run of `seed`. */
function findProblems(
  seed: number,
  drawConfig?: typeof randomMetadataConfig,
  schedule?: FaultSchedule,
): readonly string[] {
  const end = runLeaderlessFuzz(seed, drawConfig, schedule);
  return [...(areReplicasEqual(end) ? [] : ["replicas differ"]), ...listViolatedGuarantees(end)];
}

describe("a leaderless cluster in random settings", () => {
  it("keeps its guarantees and converges", () => {
    expect(SEEDS.flatMap((seed) => findProblems(seed).map((what) => `seed ${seed}: ${what}`))).toEqual([]);
  });

  it("does so with metadata, shrinking quorums and a delayed repair", () => {
    const seeds = Array.from({ length: caseCount(1_000, 12) }, (_, at) => at + 1);
    expect(
      seeds.flatMap((seed) => findProblems(seed, randomMetadataConfig).map((what) => `seed ${seed}: ${what}`)),
    ).toEqual([]);
  });

  it("does so if returning replicas stay stale, and clients rotate", () => {
    const seeds = Array.from({ length: caseCount(1_000, 6) }, (_, at) => at + 1);
    expect(
      seeds.flatMap((seed) => findProblems(seed, randomReturningConfig).map((what) => `seed ${seed}: ${what}`)),
    ).toEqual([]);
  });

  it.each([
    ["settings that guarantee Linearizability", randomLinearizableConfig],
    ["a failure detector", randomGossipConfig],
    ["stand-ins", randomSloppyConfig],
  ])("does so with %s", (_name, drawConfig) => {
    const seeds = Array.from({ length: caseCount(1_000, 6) }, (_, at) => at + 1);
    expect(seeds.flatMap((seed) => findProblems(seed, drawConfig).map((what) => `seed ${seed}: ${what}`))).toEqual([]);
  });

  it("loses no write that overlapped a forgotten delete, although an older sibling is left", () => {
    expect(findProblems(1851, randomLinearizableConfig)).toEqual([]);
  });

  it.each([
    [4154, "accepts a forgotten delete that only another region's write has followed", randomReturningConfig],
    [4503, "excuses a resurrection although another region has written the item since", randomLeaderlessConfig],
    [4184, "excuses a delete under lastWrite that a write has followed during the read", randomReturningConfig],
  ])("seed %i: %s", (seed, _name, drawConfig) => {
    expect(findProblems(seed, drawConfig)).toEqual([]);
  });

  it("deletes the concurrent versions that an excluded coordinator has missed", () => {
    expect(findProblems(812, randomMetadataConfig, RAPID_FAULTS)).toEqual([]);
  });

  it("promises no fresh reads where the only voter on the metadata can exclude all others", () => {
    const end = runLeaderlessFuzz(463, randomReturningConfig, RAPID_FAULTS);
    expect(listViolatedProperties(end)).toContain("FreshReads");
    expect(listViolatedGuarantees(end)).toEqual([]);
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
    expect(findProblems(seed, undefined, RAPID_FAULTS)).toEqual([]);
  });
});
