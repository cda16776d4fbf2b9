// Lost messages on a real canvas.
import { expect, it } from "vitest";
import { replicaIds } from "../../../../../src/base/ids.ts";
import { micros } from "../../../../../src/base/units.ts";
import { computeStageLayout } from "../../../../../src/view/layout/stage/stageLayout.ts";
import { MessageCanvas } from "../../../../../src/view/ui/drawing/figures/messageCanvas.ts";
import { readPalette } from "../../../../../src/view/ui/drawing/figures/palette.ts";
import { aFlight, aFrame, aLostFlight, r1, r2 } from "../../../../support/frames.ts";

it("moves a lost message's burst with its link while paused", () => {
  const frame = aFrame({ isPlaying: false });
  const lost = { ...frame, flights: [aLostFlight(r1, r2, frame.virtualNow)] };
  const layoutFor = (width: number, height: number) =>
    computeStageLayout(
      { width, height },
      { ring: replicaIds(3), clients: [], groups: [], scope: "plain", hasLog: true },
    );
  const options = {
    ...{ palette: readPalette(document.body), isTooFast: false, reducesMotion: false },
    ...{ selectedId: undefined, resolution: 1 },
  };
  const pictureAfter = (...layouts: readonly ReturnType<typeof layoutFor>[]) => {
    const canvas = document.createElement("canvas");
    const flights = new MessageCanvas(canvas);
    for (const layout of layouts) flights.draw(lost, layout, options);
    return canvas.toDataURL();
  };
  const [large, small] = [layoutFor(1124, 696), layoutFor(900, 560)];
  expect(pictureAfter(large, small)).toBe(pictureAfter(small));
  expect(pictureAfter(small)).not.toBe(pictureAfter({ ...small, pathBetween: () => undefined }));
});

it("repaints a playing run once a message has moved by a pixel, and a paused run always", () => {
  const start = aFrame({ isPlaying: true, playbackRate: 0.02 });
  const frame = { ...start, flights: [aFlight(r1, r2, 0.4, {}, start.virtualNow)] };
  const cast = { ring: replicaIds(3), clients: [], groups: [], scope: "plain", hasLog: true } as const;
  const layout = computeStageLayout({ width: 1124, height: 696 }, cast);
  const palette = readPalette(document.body);
  const options = { palette, isTooFast: false, reducesMotion: false, selectedId: undefined, resolution: 1 };
  const repaintsAfter = (elapsed: number, parts: Partial<typeof frame> = {}) => {
    const canvas = document.createElement("canvas");
    const flights = new MessageCanvas(canvas);
    flights.draw(frame, layout, options);
    canvas.getContext("2d")?.reset();
    const blank = canvas.toDataURL();
    flights.draw({ ...frame, ...parts, virtualNow: micros(frame.virtualNow + elapsed) }, layout, options);
    return canvas.toDataURL() !== blank;
  };
  expect(repaintsAfter(5)).toBe(false);
  expect(repaintsAfter(300)).toBe(true);
  expect(repaintsAfter(5, { isPlaying: false })).toBe(true);
  expect(repaintsAfter(5, { playbackRate: 0.0001 })).toBe(true);
});
