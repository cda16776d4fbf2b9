// Lost messages on a real canvas.
import { expect, it } from "vitest";
import { replicaIds } from "../../../../src/base/ids.ts";
import { wholeLayout } from "../../../../src/view/layout/wholeLayout.ts";
import { FlightCanvas } from "../../../../src/view/ui/draw/flightCanvas.ts";
import { readPalette } from "../../../../src/view/ui/draw/palette.ts";
import { aFrame, aLostFlight, r1, r2 } from "../../../support/frames.ts";

it("moves the burst of a lost message along with its link while time stands still", () => {
  const frame = aFrame({ playing: false });
  const lost = { ...frame, flights: [aLostFlight(r1, r2, frame.virtualNow)] };
  const layoutFor = (width: number, height: number) =>
    wholeLayout({ width, height }, { ring: replicaIds(3), clients: [], groups: [], scope: "plain" });
  const options = {
    ...{ palette: readPalette(document.body), tooQuick: false, isStill: false },
    ...{ chosen: undefined, resolution: 1 },
  };
  const pictureAfter = (...layouts: readonly ReturnType<typeof layoutFor>[]) => {
    const canvas = document.createElement("canvas");
    const flights = new FlightCanvas(canvas);
    for (const layout of layouts) flights.draw(lost, layout, options);
    return canvas.toDataURL();
  };
  const [large, small] = [layoutFor(1124, 696), layoutFor(900, 560)];
  expect(pictureAfter(large, small)).toBe(pictureAfter(small));
  expect(pictureAfter(small)).not.toBe(pictureAfter({ ...small, pathBetween: () => undefined }));
});
