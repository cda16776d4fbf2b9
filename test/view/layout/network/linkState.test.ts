// Tests the style, label and description derived from a link's faults.
import { describe, expect, it } from "vitest";
import { millis } from "../../../../src/base/units.ts";
import type { LinkQuality } from "../../../../src/model/protocol/config/config.ts";
import {
  describeLinkState,
  linkDashes,
  linkLabel,
  linkState,
  linkStyle,
  withScaledLatency,
} from "../../../../src/view/layout/network/linkState.ts";
import { aConfig, aFrame, cutsBetween, r1, r2, r3 } from "../../../support/frames.ts";

const usual = aConfig(3).network.quality;

function stateOf(quality: LinkQuality | undefined, cuts: readonly string[] = []) {
  const config = aConfig(3);
  const overrides = quality === undefined ? [] : [{ from: r1, to: r2, quality }];
  const frame = aFrame({ config: { ...config, network: { ...config.network, overrides } } });
  return linkState(frame, (from, to) => cuts.includes(`${from}-${to}`), r1, r2);
}

describe("a link's style", () => {
  it("is healthy without overrides or faults", () => {
    expect(linkStyle(stateOf(undefined))).toBe("healthy");
    expect(linkLabel(stateOf(undefined))).toBe("");
    expect(describeLinkState(stateOf(undefined), "r1", "r2")).toBe("healthy");
  });

  it("shows one-way latency, with wider dot spacing on slower links", () => {
    const slow = stateOf(withScaledLatency(usual, 5));
    expect(linkStyle(slow)).toBe("slow");
    expect(linkLabel(slow)).toBe("63 ms");
    expect(describeLinkState(slow, "r1", "r2")).toBe("slow, 63 ms one way");
    expect(Number(linkDashes(slow).split(" ")[1])).toBeGreaterThan(
      Number(linkDashes(stateOf(withScaledLatency(usual, 2))).split(" ")[1]),
    );
  });

  it("shows the loss rate", () => {
    const lossy = stateOf({ ...usual, loss: 0.2 });
    expect(linkStyle(lossy)).toBe("lossy");
    expect(linkLabel(lossy)).toBe("20%");
    expect(linkLabel(stateOf({ ...withScaledLatency(usual, 2), loss: 0.005 }))).toBe("25 ms, 0.5%");
  });

  it("distinguishes one-way from two-way disconnection", () => {
    expect(linkStyle(stateOf(undefined, ["1-2"]))).toBe("cutForth");
    expect(linkStyle(stateOf(undefined, ["2-1"]))).toBe("cutBack");
    expect(linkStyle(stateOf(undefined, ["1-2", "2-1"]))).toBe("cutBoth");
    expect(describeLinkState(stateOf(undefined, ["2-1"]), "r1", "r2")).toBe("blocked from r2");
  });

  it("distinguishes a partition from a link fault", () => {
    const groups = [[r1], [r2, r3]];
    const frame = aFrame({ groups, disconnectedLinks: cutsBetween(groups) });
    expect(linkStyle(linkState(frame, () => true, r1, r2))).toBe("walled");
    expect(linkStyle(linkState(frame, () => true, r2, r3))).toBe("cutBoth");
  });

  it("scales a whole latency model", () => {
    expect(withScaledLatency(usual, 5).latency).toEqual({ kind: "uniform", low: millis(50), high: millis(75) });
    expect(withScaledLatency({ ...usual, latency: { kind: "constant", value: millis(10) } }, 3).latency).toEqual({
      kind: "constant",
      value: millis(30),
    });
  });
});
