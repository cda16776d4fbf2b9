// Tests that cached lanes are reused only where repainting would give the same result.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { millis } from "../../../../../src/base/units.ts";
import type { AxisPaintData, LaneContext } from "../../../../../src/view/ui/shell/timeline/axisPaintData.ts";
import type { CachedLane } from "../../../../../src/view/ui/shell/timeline/cachedLane.ts";
import { type LaneRepaint, planLaneRepaint } from "../../../../../src/view/ui/shell/timeline/laneInvalidation.ts";
import { buildCachedLanes } from "../../../../../src/view/ui/shell/timeline/paintAxis.ts";
import { caseCount } from "../../../../support/cases.ts";
import { type AxisHistory, type AxisStep, anyStep, buildPaintData, longHistory, WIDTH } from "./axisFixtures.ts";

type Segment = readonly [left: number, from: number, right: number, to: number];

/** A recorded drawing operation and its style. */
interface Recorded {
  readonly look: string;
  readonly segments: readonly Segment[];
}

/** A fake canvas context that records operations. */
function recorder() {
  const done: Recorded[] = [];
  let segments: Segment[] = [];
  let [x, y] = [0, 0];
  const keep = (kind: string, style: string) => {
    done.push({ look: `${kind} ${style} ${context.lineWidth} ${context.globalAlpha}`, segments });
  };
  const context: LaneContext = {
    ...{ globalAlpha: 1, fillStyle: "", strokeStyle: "", lineWidth: 1, lineJoin: "miter" },
    ...{ save: () => {}, restore: () => {}, rect: () => {}, clip: () => {} },
    beginPath: () => {
      segments = [];
    },
    moveTo: (toX, toY) => {
      [x, y] = [toX, toY];
    },
    lineTo: (toX, toY) => {
      segments.push([x, y, toX, toY]);
      [x, y] = [toX, toY];
    },
    arc: (atX, atY, radius) => void segments.push([atX - radius, atY, atX + radius, atY]),
    stroke: () => keep("stroke", String(context.strokeStyle)),
    fill: () => keep("fill", String(context.fillStyle)),
    fillRect: (left, top, width) => {
      done.push({ look: `dot ${context.fillStyle}`, segments: [[left, top, left + width, top]] });
    },
  };
  return { context, done };
}

function recordedFrom(lanes: readonly CachedLane[], left: number): readonly Recorded[] {
  const { context, done } = recorder();
  for (const lane of lanes) lane.paintPast(context, left);
  return done;
}

/** The styles and rounded heights of everything drawn at `x`. */
function seenAt(recorded: readonly Recorded[], x: number): readonly string[] {
  return recorded.flatMap(({ look, segments }) => {
    const heights: string[] = [];
    for (const [left, from, right, to] of segments)
      if (left <= x && x < right) heights.push((from + ((to - from) * (x - left)) / (right - left)).toFixed(3));
    return heights.length === 0 ? [] : [`${look}: ${heights.join(" ")}`];
  });
}

interface Painted {
  readonly data: AxisPaintData;
  readonly lanes: readonly CachedLane[];
  /** The operations of a full repaint. */
  readonly recorded: () => readonly Recorded[];
}

const painted = (history: AxisHistory, pixelRatio = 1): Painted => {
  const data = buildPaintData(history, pixelRatio);
  const lanes = buildCachedLanes(data);
  let recorded: readonly Recorded[] | undefined;
  return {
    ...{ data, lanes },
    recorded: () => {
      recorded ??= recordedFrom(lanes, 0);
      return recorded;
    },
  };
};

/** Samples x sparsely, and densely near `from`. The fractional offset avoids segment endpoints. */
const placesAround = (from: number): readonly number[] =>
  Array.from({ length: WIDTH }, (_, x) => x + 0.37).filter((x, index) => index % 8 === 0 || Math.abs(x - from) < 12);

/** Asserts that the cached part plus the repainted part equals a full repaint. */
function expectSame(before: Painted, next: Painted, { shift, fromX }: LaneRepaint): void {
  const moved = shift / next.data.pixelRatio;
  const again = recordedFrom(next.lanes, fromX);
  for (const x of placesAround(fromX)) {
    const seen = x < fromX ? seenAt(before.recorded(), x + moved) : seenAt(again, x);
    expect(seen).toEqual(seenAt(next.recorded(), x));
  }
}

const values = [0, 0, 40_000, 12_000, Number.NaN, 0, 70_000];

describe("the cached lane image", () => {
  it("is reused only where it matches a full repaint", async () => {
    const steps = fc.array(anyStep, { minLength: 1, maxLength: 12 });
    const seen = { kept: 0, anew: 0 };
    await fc.assert(
      fc.property(steps, fc.constantFrom(1, 1.5, 2), (list, pixelRatio) => {
        let history = longHistory(values);
        let before = painted(history, pixelRatio);
        for (const step of list) {
          history = step(history);
          const next = painted(history, pixelRatio);
          const refresh = planLaneRepaint(before, next);
          if (refresh === undefined) seen.anew += 1;
          else {
            seen.kept += 1;
            expectSame(before, next, refresh);
          }
          before = next;
        }
      }),
      { numRuns: caseCount(50, 25) },
    );
    expect(seen.kept).toBeGreaterThan(50);
    expect(seen.anew).toBeGreaterThan(20);
  });

  it("is repainted only at its right edge as time advances", () => {
    const history = longHistory([0, 9_000, 30_000]);
    const later = { ...history, now: millis(history.now / 1_000 + 200) };
    const refresh = planLaneRepaint(painted(history), painted(later));
    expect(refresh?.shift).toBe(8);
    expect(refresh?.fromX).toBeGreaterThan(0.85 * WIDTH);
  });

  it("is unchanged while the user views an earlier range", () => {
    const history: AxisHistory = { ...longHistory(values), view: { start: 1e6, span: 6e6, isFollowing: false } };
    const later = { ...history, now: millis(history.now / 1_000 + 900) };
    const refresh = planLaneRepaint(painted(history), painted(later));
    expect(refresh?.shift).toBe(0);
    expect(refresh?.fromX).toBeGreaterThanOrEqual(WIDTH - 5);
  });

  it("is fully repainted after any other change", () => {
    const history = longHistory([0, 9_000, 30_000]);
    const before = painted(history);
    const changes: Readonly<Record<string, AxisStep>> = {
      "a replica is pointed at": (one) => ({ ...one, isEmphasised: true }),
      "the window is longer": (one) => ({ ...one, view: { ...one.view, span: 8e6 } }),
      "the window went back": (one) => ({ ...one, view: { start: 3e7, span: 6e6, isFollowing: false } }),
      "a sample is another": (one) => ({
        ...one,
        samples: one.samples.with(-9, { ...one.samples[0], ...{ at: one.now, lag: [1], queueDepth: [1] } }),
      }),
      "samples are gone": (one) => ({ ...one, samples: one.samples.slice(0, -1) }),
      "the run is earlier": (one) => ({ ...one, now: millis(49_000) }),
      "the scale of recall is another": (one) => ({
        ...one,
        recalls: [...one.recalls, { at: one.now, recall: [0.1, 1] }],
      }),
    };
    for (const [name, change] of Object.entries(changes))
      expect(planLaneRepaint(before, painted(change(history))), name).toBeUndefined();
    const { data, lanes } = before;
    for (const other of [{ palette: { ...data.palette } }, { width: WIDTH + 1 }, { pixelRatio: 2 }])
      expect(planLaneRepaint(before, { data: { ...data, ...other }, lanes })).toBeUndefined();
    expect(planLaneRepaint(before, { data, lanes: lanes.slice(1) })).toBeUndefined();
    expect(planLaneRepaint(before, { data, lanes })).toBeDefined();
  });
});
