// Tests the animation between two frames that are one event or one step apart.
import { describe, expect, it } from "vitest";
import { replicaId } from "../../../../../src/base/ids.ts";
import { millis } from "../../../../../src/base/units.ts";
import type { Frame } from "../../../../../src/model/protocol/frame.ts";
import { createStepTween } from "../../../../../src/view/ui/shared/startup/stepTween.ts";
import { aFrame } from "../../../../support/frames.ts";
import { PRODUCT, startWalk } from "../../../../support/itemWalk.ts";

function pausedFrame(at: number, event: number, parts: Partial<Frame> = {}): Frame {
  const frame = aFrame({ isPlaying: false, virtualNow: millis(at), ...parts });
  return { ...frame, counters: { ...frame.counters, eventsProcessed: event } };
}

describe("the step animation", () => {
  it("interpolates time in either direction, using the earlier frame's messages", () => {
    const [earlier, later] = [pausedFrame(5_000, 70), pausedFrame(5_010, 71)];
    const forward = createStepTween(earlier, later);
    expect([0, 0.5, 1].map((share) => forward?.frameAt(share).virtualNow)).toEqual([5_000, 5_005, 5_010].map(millis));
    expect(forward?.frameAt(0.5).flights).toBe(earlier.flights);
    const back = createStepTween(later, earlier);
    expect([0, 0.5, 1].map((share) => back?.frameAt(share).virtualNow)).toEqual([5_010, 5_005, 5_000].map(millis));
    expect(back?.frameAt(0.5).flights).toBe(earlier.flights);
  });

  it("spends a followed item's step on its messages, even if a timeout comes much later", async () => {
    const walk = await startWalk({ cluster: { replicas: 3, mode: "quorum", leader: "r1" } });
    await walk.give({ kind: "isolate", replicaId: replicaId(1) });
    await walk.write(1, 10);
    await walk.step();
    const sent = await walk.session.pull(PRODUCT);
    await walk.step();
    const next = await walk.session.pull(PRODUCT);
    const arrival = sent.flights.find(({ shape }) => shape === "write")?.deliverAt;
    expect(arrival).toBeLessThan(next.virtualNow);
    expect([0, 1].map((share) => createStepTween(sent, next)?.frameAt(share).virtualNow)).toEqual([
      sent.virtualNow,
      arrival,
    ]);
    expect([0, 1].map((share) => createStepTween(next, sent)?.frameAt(share).virtualNow)).toEqual([
      arrival,
      sent.virtualNow,
    ]);
  });

  it("is skipped for longer jumps, during playback, and across runs or branches", () => {
    const here = pausedFrame(5_000, 70);
    expect(createStepTween(undefined, here)).toBeUndefined();
    expect(createStepTween(here, pausedFrame(6_000, 90))).toBeUndefined();
    expect(createStepTween(here, pausedFrame(5_010, 71, { isPlaying: true }))).toBeUndefined();
    expect(createStepTween(here, pausedFrame(5_010, 71, { runId: 9 }))).toBeUndefined();
    const branched = { ...here.extent, branch: 1 };
    expect(createStepTween(here, pausedFrame(5_010, 71, { extent: branched }))).toBeUndefined();
  });
});
