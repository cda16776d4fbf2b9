// The band of a cluster without a leader: one mark for each write, in the hue of who took it.
import { describe, expect, it } from "vitest";
import { millis, seconds } from "../../../../src/base/units.ts";
import type { WriteSample } from "../../../../src/model/protocol/frame.ts";
import { paintWriters } from "../../../../src/view/ui/time/paintWriters.ts";
import { aConfig, r1, r2 } from "../../../support/frames.ts";
import { NO_HISTORY, PLAIN_INK, pictureOf } from "./axisPictures.ts";

const { cluster } = aConfig(3, { mode: "leaderless" });

/** What is filled in which colour, from left to right. */
function marksOf(writes: readonly WriteSample[]): readonly { readonly fill: string; readonly left: number }[] {
  const hue = ["black", "purple", "mint", "blue"];
  const picture = { ...pictureOf({ ...NO_HISTORY, now: seconds(6), writes }), ink: { ...PLAIN_INK, hue } };
  const marks: { fill: string; left: number }[] = [];
  const context = {
    ...{ fillStyle: "", strokeStyle: "", lineWidth: 1 },
    fillRect: (left: number) => marks.push({ fill: context.fillStyle, left }),
    strokeRect: () => undefined,
  };
  paintWriters(context, picture, picture.rows.band, cluster);
  return marks;
}

describe("the marks of writes", () => {
  it("stand at the ends of the writes, in the hue of the replica that took each", () => {
    const write = (at: number, writer: WriteSample["writer"]): WriteSample => ({
      ...{ at: millis(at), latency: millis(20), outcome: "acknowledged", writer },
    });
    const marks = marksOf([write(1_000, r1), write(2_000, r2), write(3_000, r1)]);
    expect(marks.map(({ fill }) => fill)).toEqual(["purple", "mint", "purple"]);
    expect(marks.map(({ left }) => left)).toEqual(marks.map(({ left }) => left).toSorted((a, b) => a - b));
  });
});
