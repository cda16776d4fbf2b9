// Tests that no partition or story moves or resizes a replica or its rows.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { replicaId, replicaIds } from "../../../../src/base/ids.ts";
import { millis } from "../../../../src/base/units.ts";
import { placeController } from "../../../../src/view/layout/controller/controllerPlacement.ts";
import type { StageInput } from "../../../../src/view/layout/stage/stageInput.ts";
import type { StageScope, StageSize } from "../../../../src/view/layout/stage/stageSizes.ts";
import { DEFAULT_LANES, layoutAxisRows } from "../../../../src/view/layout/timeline/timelineRows.ts";
import { caseCount } from "../../../support/cases.ts";
import { buildLayoutInput, layOutStage, withPartition } from "../../../support/layoutChecks.ts";

const r1 = replicaId(1);

/** Raft, leaderless clusters and single shards all use the plain ring. */
const CLUSTERS: Readonly<Record<string, (count: number, size: StageSize) => Partial<StageInput>>> = {
  "a plain ring": () => ({}),
  "a controller": (count, size) => ({ controller: placeController(size, count) }),
  "a stand-in": (count) => ({ ring: replicaIds(count + 1), unlinkedIds: [replicaId(count + 1)] }),
  "a distant replica": () => ({ distantReplicas: [{ replicaId: r1, extraLatency: millis(40), latencyStep: 2 }] }),
  "reserved places": (count) => ({ ring: replicaIds(count + 1), absentIds: [replicaId(count + 1)] }),
  "two regions": (count) => ({
    regions: [
      { name: "east", replicas: [r1] },
      { name: "west", replicas: replicaIds(count).slice(1) },
    ].slice(0, count),
    regionRoundTrips: count > 1 ? [{ between: [0, 1], roundTrip: millis(70) }] : [],
  }),
};

const cases = fc.integer({ min: 1, max: 9 }).chain((count) => {
  const some = fc.subarray([...replicaIds(count)]);
  return fc.record({
    count: fc.constant(count),
    clients: fc.constantFrom(1, 3, 12),
    size: fc.record({ width: fc.integer({ min: 320, max: 1_300 }), height: fc.integer({ min: 160, max: 890 }) }),
    side: some,
    isPlanned: fc.boolean(),
    showsLogTerms: fc.boolean(),
  });
});

function listPlaces(size: StageSize, input: StageInput): readonly unknown[] {
  const { replicas, sizes, controller } = layOutStage(size, input);
  return [replicas, { ...sizes, showsCellDigits: false }, controller];
}

const SCOPES: readonly StageScope[] = ["plain", "all", "presented"];

it.each(Object.entries(CLUSTERS))("keeps replicas in place during faults, with %s", async (_, buildParts) => {
  for (const [seed, scope] of SCOPES.entries()) {
    const staysInPlace = fc.property(cases, ({ count, clients, size, side, isPlanned, showsLogTerms }) => {
      const healthy = { ...buildLayoutInput(count, clients, scope), ...buildParts(count, size) };
      const { groups } = withPartition(healthy, [side, healthy.ring.filter((id) => !side.includes(id))]);
      const partition = isPlanned ? { plannedGroups: groups } : { groups };
      const failing = { ...healthy, showsLogTerms, ...partition };
      expect(listPlaces(size, failing)).toEqual(listPlaces(size, healthy));
    });
    await fc.assert(staysInPlace, { seed, numRuns: caseCount(60, 4), plugins: [fc.unbiased()] });
  }
});

it.each([1, 1.15, 1.5])("keeps the timeline's height when a fault adds the recall lane, at scale %d", (growth) => {
  for (const lanes of [DEFAULT_LANES.led, DEFAULT_LANES.leaderless, []])
    expect(layoutAxisRows("full", [...lanes, "recall"], growth).height).toBe(
      layoutAxisRows("full", lanes, growth).height,
    );
});
