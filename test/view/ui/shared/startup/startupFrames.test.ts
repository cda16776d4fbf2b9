import { afterEach, expect, it, vi } from "vitest";
import { FrameSource } from "../../../../../src/view/store/frameSource.ts";
import { playStartupFrames } from "../../../../../src/view/ui/shared/startup/startupFrames.ts";
import { aFrame } from "../../../../support/frames.ts";
import { done } from "../../../store/eventFixtures.ts";

afterEach(() => vi.unstubAllGlobals());

it("goes on after a failed frame, hands over every event, and pulls nothing once it has stopped", async () => {
  const paints: (() => void)[] = [];
  vi.stubGlobal("requestAnimationFrame", (paint: () => void) => paints.push(paint));
  const events = [done({ kind: "heal" }), done({ kind: "heal" })];
  const pull = vi.fn().mockRejectedValueOnce(new Error("The worker is busy."));
  for (const event of events) pull.mockResolvedValueOnce(aFrame({ events: [event] }));
  const frames = new FrameSource();
  const startup = playStartupFrames({ pull }, frames);
  await startup.firstFrame;
  expect(frames.latest).toBeUndefined();
  paints.pop()?.();
  await vi.waitFor(() => expect(paints).toHaveLength(1));
  paints.pop()?.();
  // The last frame is still on its way.
  expect((await startup.stop()).take()?.events).toEqual(events);
  paints.pop()?.();
  expect(pull).toHaveBeenCalledTimes(3);
});
