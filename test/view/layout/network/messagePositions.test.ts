// Tests the positions of in-flight messages and the estimation of message rates.
import { describe, expect, it } from "vitest";
import { millis, seconds } from "../../../../src/base/units.ts";
import { type LinkPath, pointOnPath } from "../../../../src/view/layout/network/linkPaths.ts";
import {
  arrivalsPerSecond,
  burstProgress,
  isInFlight,
  isTooFastToFollow,
  LANE_OFFSET,
  locateMessage,
  travelProgress,
} from "../../../../src/view/layout/network/messagePositions.ts";
import { TrafficEstimator, trafficWidth } from "../../../../src/view/layout/network/trafficEstimator.ts";
import { aFlight, aLostFlight, r1, r2, r3 } from "../../../support/frames.ts";

const now = seconds(5);
const level: LinkPath = {
  a: { x: 0, y: 0 },
  b: { x: 200, y: 0 },
  controlPoint: undefined,
  partitionFraction: undefined,
};

describe("a message in flight", () => {
  it("is positioned by virtual time, on the right-hand side of its link", () => {
    expect(locateMessage(level, aFlight(r1, r2, 0.25), now)).toMatchObject({
      x: 50,
      y: LANE_OFFSET,
      heading: { x: 1, y: 0 },
    });
    expect(travelProgress(aFlight(r1, r2, 0.25), now + 3_000)).toBeCloseTo(0.5);
  });

  it("stops where it was dropped", () => {
    const lost = aLostFlight(r1, r2, now);
    expect(travelProgress(lost, now)).toBe(travelProgress(lost, now + 5_000));
    expect(isInFlight(lost, now)).toBe(false);
    expect(isInFlight(lost, now - 1_000)).toBe(true);
  });

  it("reaches a partition line halfway through its travel time, wherever the line crosses", () => {
    const walled = { ...level, partitionFraction: 0.8 };
    expect(locateMessage(walled, aFlight(r1, r2, 0.5), now).x).toBeCloseTo(160);
    expect(locateMessage(walled, aFlight(r1, r2, 0.25), now).x).toBeCloseTo(80);
    expect(locateMessage(walled, aFlight(r1, r2, 1), now).x).toBeCloseTo(200);
  });

  it("follows a curved path from end to end", () => {
    const bent: LinkPath = { ...level, controlPoint: { x: 100, y: 80 } };
    expect(pointOnPath(bent, 0)).toEqual(bent.a);
    expect(pointOnPath(bent, 1)).toEqual(bent.b);
    expect(pointOnPath(bent, 0.5)).toEqual({ x: 100, y: 40 });
  });
});

describe("a burst", () => {
  it("takes 260 ms of wall time at any speed", () => {
    expect(burstProgress(now, now + 260_000, 1)).toBeCloseTo(1);
    expect(burstProgress(now, now + 13_000, 0.05)).toBeCloseTo(1);
    expect(burstProgress(now, now, 0.05)).toBe(0);
  });
});

describe("messages too quick to follow", () => {
  it("are counted by Little's law: those in flight over the time each takes", () => {
    expect(arrivalsPerSecond([aFlight(r1, r2, 0.1), aFlight(r2, r1, 0.6)])).toBeCloseTo(2 / 0.012);
  });

  it("are detected at about 40 per second, with hysteresis", () => {
    expect(isTooFastToFollow(60, false)).toBe(true);
    expect(isTooFastToFollow(42, false)).toBe(false);
    expect(isTooFastToFollow(42, true)).toBe(true);
    expect(isTooFastToFollow(20, true)).toBe(false);
  });

  it("show as a rate per link that settles within seconds and forgets an idle link", () => {
    const traffic = new TrafficEstimator();
    const busy = [aFlight(r1, r2, 0.5)];
    for (let frame = 0; frame < 200; frame += 1) traffic.observe(frame % 2 === 0 ? busy : [], 1 / 60, 1, true);
    expect(traffic.rateOf("1-2")).toBeGreaterThan(35);
    expect(traffic.rateOf("1-2")).toBeLessThan(48);
    expect(traffic.rateOf("1-3")).toBe(0);
    for (let frame = 0; frame < 400; frame += 1) traffic.observe([], 1 / 60, 1, true);
    expect(traffic.rateOf("1-2")).toBe(0);
  });

  it("are not counted while the run is paused", () => {
    const traffic = new TrafficEstimator();
    traffic.observe([aFlight(r1, r3, 0.5)], 1, 100, false);
    expect(traffic.isTooFast).toBe(false);
  });

  it("widen the link, within bounds", () => {
    expect(trafficWidth(4)).toBeLessThan(trafficWidth(90));
    expect(trafficWidth(millis(100))).toBe(9);
  });
});
