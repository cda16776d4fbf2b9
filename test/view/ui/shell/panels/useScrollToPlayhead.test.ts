// Tests when and how far the event list scrolls automatically.
import { describe, expect, it } from "vitest";
import { computeScrollTop, hasUserSeeked } from "../../../../../src/view/ui/shell/panels/events/useScrollToPlayhead.ts";

const at = (now: number, isPlaying = false) => ({ now, isPlaying, isRewound: true });

describe("the feed follows the playhead", () => {
  it("treats moving backwards, or moving while paused, as a seek", () => {
    expect(hasUserSeeked(at(12), at(9))).toBe(true);
    expect(hasUserSeeked(at(12, true), at(9, true))).toBe(true);
    expect(hasUserSeeked(at(9), at(12))).toBe(true);
    expect(hasUserSeeked(at(9), at(9))).toBe(false);
    expect(hasUserSeeked(at(9, true), at(10, true))).toBe(false);
    // Playback advanced a little before it was paused.
    expect(hasUserSeeked(at(9, true), at(10))).toBe(false);
  });

  it("centres the marker only if it is out of view", () => {
    const panel = { top: 100, height: 400, scrolled: 1_000 };
    expect(computeScrollTop(panel, { top: 100, height: 20 })).toBe(1_000);
    expect(computeScrollTop(panel, { top: 480, height: 20 })).toBe(1_000);
    expect(computeScrollTop(panel, { top: 481, height: 20 })).toBe(1_191);
    expect(computeScrollTop(panel, { top: -300, height: 20 })).toBe(410);
    expect(computeScrollTop({ ...panel, scrolled: 50 }, { top: -300, height: 20 })).toBe(0);
  });
});
