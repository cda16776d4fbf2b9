// The simulated duration of a search depends only on the settings.
import { describe, expect, it } from "vitest";
import { replicaId } from "../../../../src/base/ids.ts";
import { micros, millis, ZERO } from "../../../../src/base/units.ts";
import { DEFAULT_INDEX } from "../../../../src/model/protocol/config/defaults.ts";
import { defaultVisitTime, searchTime } from "../../../../src/model/protocol/search/searchTime.ts";

const [r1, r2] = [replicaId(1), replicaId(2)];
const costs = { scanTime: millis(60), visitTime: micros(20) };

function withIndex(ef: number) {
  return { ...costs, searchIndex: { ...DEFAULT_INDEX, ef, replicas: [r1] } };
}

describe("the time of a search", () => {
  it("is that of a scan where a replica has no index", () => {
    expect(searchTime(costs, r1, 10)).toBe(millis(60));
    expect(searchTime(withIndex(64), r2, 10)).toBe(millis(60));
  });

  it("grows with max(ef, k) with an index, up to the time of a scan", () => {
    expect([10, 64, 500].map((ef) => searchTime(withIndex(ef), r1, 10))).toEqual([200, 1_280, 10_000]);
    expect(searchTime(withIndex(10), r1, 100)).toBe(2_000);
    expect(searchTime({ ...withIndex(500), scanTime: millis(5) }, r1, 10)).toBe(millis(5));
    expect(searchTime({ ...withIndex(500), scanTime: undefined }, r1, 10)).toBe(10_000);
  });

  it("is positive by default whenever a scan takes time", () => {
    expect([ZERO, micros(1), millis(60)].map((scanTime) => defaultVisitTime(scanTime))).toEqual([0, 1, 60]);
  });
});
