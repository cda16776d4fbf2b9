// The numbers of the settings: limits, the command each gives, and the messages that stand beside the field.
import { describe, expect, it } from "vitest";
import { millis } from "../../../src/base/units.ts";
import { impossibleProblem } from "../../../src/model/cluster/impossible.ts";
import { LONGEST } from "../../../src/model/protocol/limits.ts";
import { parseNumber, parseSeed } from "../../../src/view/ui/controls/parseNumber.ts";
import {
  convertedLatency,
  LATENCY_KINDS,
  latencySummary,
  parseSamples,
} from "../../../src/view/ui/panels/settings/latency.ts";
import {
  classLatency,
  latencySettings,
  linkScope,
  NETWORK_SCOPE,
  partLatency,
  shareSettings,
  USUAL_LATENCY,
  weightSetting,
} from "../../../src/view/ui/panels/settings/quality.ts";
import {
  COST_SETTINGS,
  type NumberSetting,
  RATE_SETTINGS,
  STALENESS_SETTING,
  TIMING_SETTINGS,
} from "../../../src/view/ui/panels/settings/settings.ts";
import { aConfig, r1, r2 } from "../../support/frameBuilders.ts";

const config = aConfig(3);
const networkSettings = [...latencySettings(NETWORK_SCOPE, USUAL_LATENCY, config), ...shareSettings(NETWORK_SCOPE)];
const allSettings = [...networkSettings, ...TIMING_SETTINGS, ...RATE_SETTINGS, ...COST_SETTINGS];
const byLabel = (label: string, among: readonly NumberSetting[] = allSettings) => {
  const found = among.find((setting) => setting.label === label);
  if (found === undefined) throw new Error(`no setting ${label}`);
  return found;
};

describe("a number as typed", () => {
  it.each(["-1", "600001", "abc", "", "1e9", "NaN", "Infinity"])(
    "refuses %j as a latency, with the limits",
    (typed) => {
      const parsed = parseNumber(typed, byLabel("Latency"));
      expect(parsed.ok).toBe(false);
      if (!parsed.ok) expect(parsed.message).toContain("Latency is a number from 0 to 600,000 ms.");
    },
  );

  it("takes a decimal comma and spaces", () => {
    expect(parseNumber(" 2,5 ", byLabel("Latency"))).toEqual({ ok: true, value: 2.5 });
  });

  it("wants a whole seed", () => {
    expect(parseSeed("1.5")).toEqual({ ok: false, message: "A seed is a whole number." });
    expect(parseSeed("47")).toEqual({ ok: true, value: 47 });
  });
});

describe("the settings", () => {
  it("reads every number where it stands in the configuration", () => {
    const shown = allSettings.map(({ label, read }) => [label, read(config)]);
    expect(Object.fromEntries(shown)).toEqual({
      ...{ Latency: 10, Jitter: 5, Loss: 0, Duplication: 0, Reordering: 0, "Bandwidth, 0 for any": 0 },
      ...{ "Work for one operation": 0, "Disk sync": 0 },
      ...{ "Shortest timeout": 150, "Longest timeout": 300, Heartbeat: 50 },
      ...{ Writes: 5, Reads: 0, Searches: 2 },
    });
  });

  it("moves the latency and keeps the jitter, and the other way round", () => {
    const { quality } = config.network;
    expect(byLabel("Latency").change(config, 40)).toEqual({
      kind: "setNetwork",
      quality: { ...quality, latency: { kind: "uniform", low: millis(40), high: millis(45) } },
    });
    expect(byLabel("Jitter").change(config, 0)).toEqual({
      kind: "setNetwork",
      quality: { ...quality, latency: { kind: "constant", value: millis(10) } },
    });
  });

  it("sets one direction of one link from what the network has", () => {
    expect(byLabel("Loss", shareSettings(linkScope(r1, r2))).change(config, 20)).toEqual({
      kind: "setLink",
      from: r1,
      to: r2,
      quality: { ...config.network.quality, loss: 0.2 },
    });
  });

  it("refuses timings that contradict each other, in words", () => {
    const refused = (label: string, value: number) => {
      const change = byLabel(label).change(config, value);
      return typeof change === "string" ? change : impossibleProblem(config, change)?.message;
    };
    expect(refused("Shortest timeout", 400)).toContain("longest election timeout must not be below the shortest");
    expect(refused("Longest timeout", 100)).toContain("longest election timeout must not be below the shortest");
    expect(refused("Heartbeat", 200)).toContain("more often than the shortest election timeout, 150 ms");
    expect(refused("Shortest timeout", 50)).toContain("more often than the shortest election timeout, 50 ms");
  });

  it.each([...TIMING_SETTINGS, ...RATE_SETTINGS, ...COST_SETTINGS, STALENESS_SETTING])(
    "takes as $label just the numbers that the model takes",
    ({ min, max, change }) => {
      // Heartbeats are too rare here already, so that only a limit refuses a timing.
      const electionTimeout = { min: millis(1), max: LONGEST };
      const wide = { ...config, cluster: { ...config.cluster, electionTimeout, heartbeatInterval: LONGEST } };
      const isTaken = (value: number) => {
        const command = change(wide, value);
        return typeof command !== "string" && impossibleProblem(wide, command) === undefined;
      };
      expect([min - 1, min, max, max + 1].map(isTaken)).toEqual([false, true, true, false]);
    },
  );

  it("can change timings that a file has made contradictory", () => {
    const rare = { ...config, cluster: { ...config.cluster, heartbeatInterval: millis(500) } };
    expect(byLabel("Longest timeout").change(rare, 400)).toMatchObject({ kind: "setTimings" });
  });

  it("changes one rate and leaves the others", () => {
    expect(byLabel("Writes").change(config, 20)).toEqual({
      kind: "setRates",
      rates: { writesPerSecond: 20, readsPerSecond: 0, searchesPerSecond: 2 },
    });
  });
});

describe("a distribution of latency", () => {
  const { quality } = config.network;

  it("has the numbers of its kind, and each changes only its own", () => {
    const pareto = { ...quality, latency: { kind: "pareto", scale: millis(2), shape: 1.5 } as const };
    const own = { ...config, network: { ...config.network, quality: pareto } };
    const [scale, shape] = latencySettings(NETWORK_SCOPE, USUAL_LATENCY, own);
    expect([scale?.read(own), shape?.read(own)]).toEqual([2, 1.5]);
    expect(shape?.change(own, 3)).toEqual({
      kind: "setNetwork",
      quality: { ...pareto, latency: { kind: "pareto", scale: millis(2), shape: 3 } },
    });
  });

  it("may be the one of a class of messages over one direction of a link", () => {
    const [latency] = latencySettings(linkScope(r1, r2), classLatency("reply"), config);
    expect(latency?.change(config, 75)).toEqual({
      kind: "setLink",
      from: r1,
      to: r2,
      quality: { ...quality, latencyByClass: { reply: { kind: "uniform", low: millis(75), high: millis(80) } } },
    });
  });

  it("may be a part of a mixture, which has a weight", () => {
    const mixture = convertedLatency(quality.latency, "mixture");
    const own = { ...config, network: { ...config.network, quality: { ...quality, latency: mixture } } };
    expect(weightSetting(NETWORK_SCOPE, USUAL_LATENCY, 1).read(own)).toBe(10);
    const [latency] = latencySettings(NETWORK_SCOPE, partLatency(USUAL_LATENCY, 1), own);
    expect(latency?.change(own, 99)).toMatchObject({
      quality: { latency: { parts: [{ weight: 90 }, { weight: 10, model: { kind: "constant", value: millis(99) } }] } },
    });
  });

  it.each(LATENCY_KINDS.map(({ value }) => value))("is made %s from another, and says what it comes to", (kind) => {
    const model = convertedLatency({ kind: "constant", value: millis(10) }, kind);
    expect(model.kind).toBe(kind);
    expect(latencySummary(model, millis(0.1))).toMatch(/^Mean .* 999 of 1,000 within .*0\.1 ms/);
  });

  it("says where it is cut, and that some tails have no mean", () => {
    expect(latencySummary({ kind: "exponential", mean: millis(10) }, millis(0.1))).toContain("Cut at 0.1 ms");
    expect(latencySummary({ kind: "constant", value: millis(5) }, millis(0.1))).toContain("changes nothing");
    expect(latencySummary({ kind: "pareto", scale: millis(1), shape: 1 }, millis(0.1))).toContain("No mean");
  });

  it("takes measured values, or says which of them is none", () => {
    expect(parseSamples("1, 2.5\n40")).toEqual({ ok: true, values: [millis(1), millis(2.5), millis(40)] });
    expect(parseSamples("1 two")).toMatchObject({ ok: false, message: expect.stringContaining("“two”") });
    expect(parseSamples("-1").ok).toBe(false);
    expect(parseSamples("  ").ok).toBe(false);
  });
});
