// Formatting durations and times, from under a millisecond to a week.

import { describe, expect, it } from "vitest";
import { formatClock, formatDuration } from "../../../src/base/formatTime.ts";
import { micros, millis, seconds } from "../../../src/base/units.ts";
import { formatDurationRange, formatElapsed } from "../../../src/view/store/format.ts";

describe("a duration", () => {
  it.each([
    [micros(0), "0 ms"],
    [micros(20), "20 µs"],
    [micros(400), "0.4 ms"],
    [micros(9_960), "10 ms"],
    [micros(26_000), "26 ms"],
    [micros(999_700), "1 s"],
    [seconds(4.2), "4.2 s"],
    [seconds(59.97), "1 min"],
    [seconds(300), "5 min"],
    [seconds(599), "599 s"],
    [seconds(599.99), "10 min"],
    [seconds(1_200), "20 min"],
    [seconds(3_218.7), "54 min"],
    [seconds(3_599), "1 h"],
    [seconds(5_400), "1.5 h"],
    [seconds(172_799), "2 days"],
    [seconds(562_140), "6.5 days"],
    [seconds(604_800), "7 days"],
  ])("%d is %s", (time, words) => {
    expect(formatDuration(time)).toBe(words);
  });
});

describe("a range of durations", () => {
  it.each([
    [150, 300, "150 to 300 ms"],
    [500, 1_200, "500 ms to 1.2 s"],
    [1_000, 2_000, "1 to 2 s"],
    [150, 150, "150 ms"],
  ])("from %d ms to %d ms is %s", (low, high, words) => {
    expect(formatDurationRange(millis(low), millis(high))).toBe(words);
  });
});

describe("elapsed time in a progress display", () => {
  it.each([
    [seconds(0), "0 s"],
    [seconds(42.9), "42 s"],
    [seconds(720), "12 min"],
    [seconds(112_800), "31.3 h"],
  ])("%d is %s", (time, words) => {
    expect(formatElapsed(time)).toBe(words);
  });
});

describe("a point in time", () => {
  it.each([
    [seconds(12.742), "12.742 s"],
    [seconds(192.624), "3:12.624"],
    [seconds(3_602.742), "1:00:02.742"],
  ])("%d is %s, as on the clock", (time, words) => {
    expect(formatClock(time)).toBe(words);
  });
});
