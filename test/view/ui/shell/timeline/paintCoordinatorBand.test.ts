// Tests the band that shows each write's coordinator in a leaderless cluster.
import { describe, expect, it } from "vitest";
import { millis, seconds } from "../../../../../src/base/units.ts";
import type { WriteSample } from "../../../../../src/model/protocol/samples.ts";
import { paintCoordinatorBand } from "../../../../../src/view/ui/shell/timeline/paintCoordinatorBand.ts";
import { aConfig, r1, r2 } from "../../../../support/frames.ts";
import { buildPaintData, NO_HISTORY, TEST_PALETTE } from "./axisFixtures.ts";

const { cluster } = aConfig(3, { mode: "leaderless" });

const write = (at: number, writer: WriteSample["writer"]): WriteSample => ({
  ...{ at: millis(at), latency: millis(20), outcome: "acknowledged", writer },
});

/** Records the colour and position of each filled mark, and the labels. */
function paint(writes: readonly WriteSample[], showsProtocolMarks: boolean) {
  const hue = ["black", "purple", "mint", "blue"];
  const picture = { ...buildPaintData({ ...NO_HISTORY, now: seconds(6), writes }), palette: { ...TEST_PALETTE, hue } };
  const marks: { fill: string; left: number }[] = [];
  const labels: string[] = [];
  const context = {
    ...{ fillStyle: "", strokeStyle: "", lineWidth: 1 },
    fillRect: (left: number) => marks.push({ fill: context.fillStyle, left }),
    strokeRect: () => undefined,
    font: "",
    measureText: (text: string) => ({ width: 6 * text.length }),
    fillText: (text: string) => labels.push(text.trim()),
  };
  paintCoordinatorBand(context, { ...picture, showsProtocolMarks }, picture.rows.band, cluster);
  return { marks, labels };
}

describe("the marks of writes", () => {
  it("appear in time order, in their coordinator's colour with protocol marks", () => {
    const { marks } = paint([write(1_000, r1), write(2_000, r2), write(3_000, r1)], true);
    expect(marks.map(({ fill }) => fill)).toEqual(["purple", "mint", "purple"]);
    expect(marks.map(({ left }) => left)).toEqual(marks.map(({ left }) => left).toSorted((a, b) => a - b));
  });

  it("have no colour by default, and name their coordinator where there is room", () => {
    const writes = [write(500, r1), write(700, r2), write(3_000, r1), write(5_900, r2)];
    expect(paint(writes, false)).toEqual({ marks: [], labels: ["via r2", "via r1"] });
  });
});
