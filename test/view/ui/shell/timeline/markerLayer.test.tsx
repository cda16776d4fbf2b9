// Tests the labels of the timeline's event markers.
import { expect, it } from "vitest";
import { millis } from "../../../../../src/base/units.ts";
import type { LaneMark } from "../../../../../src/view/store/runState.ts";
import { MarkerLayer } from "../../../../../src/view/ui/shell/timeline/markerLayer.ts";
import { r1 } from "../../../../support/frames.ts";

const at = millis(1_000);
const marks: readonly LaneMark[] = [
  {
    at,
    kind: "lost",
    label: "a word",
    event: {
      at,
      sequence: 1,
      source: "world",
      fact: { kind: "commandDone", command: { kind: "crash", replicaId: r1 } },
    },
  },
];

function createLayer(): { readonly svg: SVGSVGElement; readonly layer: MarkerLayer } {
  const svg = document.createElementNS("http://www.w3.org/2000/svg", "svg");
  const nothing = () => undefined;
  const layer = new MarkerLayer(svg, {
    label: nothing,
    onInspect: nothing,
    onActivate: nothing,
    onLeave: nothing,
    describe: () => "",
  });
  return { svg, layer };
}

it("names both sides of a conflict whose marks coincide", () => {
  const { svg, layer } = createLayer();
  const sides = marks.flatMap((mark) => ["€10", "€99"].map((label): LaneMark => ({ ...mark, kind: "text", label })));
  const window = { start: millis(800), span: millis(500) };
  layer.draw({
    marks: sides,
    window,
    width: 500,
    row: { top: 0, height: 16 },
    target: 16,
    lastEventSequence: 1,
    losses: { lost: 0, atRisk: 0 },
  });
  expect(svg.textContent).toBe("€10, €99");
});

it("keeps a mark of the first moment clear of the axis's start", () => {
  const { svg, layer } = createLayer();
  layer.draw({
    marks: marks.map((mark) => ({ ...mark, at: millis(0) })),
    window: { start: millis(0), span: millis(500) },
    width: 500,
    row: { top: 0, height: 16 },
    target: 16,
    lastEventSequence: 1,
    losses: { lost: 0, atRisk: 0 },
  });
  expect(svg.querySelector("g")?.getAttribute("transform")).toMatch(/^translate\(7\.5/);
});

it("hides a marker's label if an end of the axis would clip it", () => {
  const { svg, layer } = createLayer();
  // One millisecond is one pixel.
  const hasWordWith = (markAt: number) => {
    const window = { start: millis(1_000 - markAt), span: millis(500) };
    layer.draw({
      marks,
      window,
      width: 500,
      row: { top: 0, height: 16 },
      target: 16,
      lastEventSequence: 1,
      losses: { lost: 0, atRisk: 0 },
    });
    return svg.querySelector("text")?.getAttribute("display") !== "none";
  };
  expect([200, 0, -20, 200, 480].map(hasWordWith)).toEqual([true, true, false, true, false]);
  expect(svg.textContent).toBe("a word");
});
