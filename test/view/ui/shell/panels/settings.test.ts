// Tests the numeric settings: their limits, commands and error messages.
import { describe, expect, it } from "vitest";
import { millis } from "../../../../../src/base/units.ts";
import { explainUnsupportedCommand } from "../../../../../src/model/cluster/unsupportedCommands.ts";
import { MAX_DURATION } from "../../../../../src/model/protocol/config/limits.ts";
import { parseNumber, parseSeed } from "../../../../../src/view/ui/shared/controls/parseNumber.ts";
import {
  convertLatencyModel,
  LATENCY_KINDS,
  parseSamples,
  summarizeLatencyModel,
} from "../../../../../src/view/ui/shell/panels/settings/latencyDistributions.ts";
import {
  DEFAULT_LATENCY_LENS,
  latencySettings,
  linkScope,
  lossAndBandwidthSettings,
  messageClassLens,
  mixturePartLens,
  NETWORK_SCOPE,
  weightSetting,
} from "../../../../../src/view/ui/shell/panels/settings/linkQualitySettings.ts";
import {
  COST_SETTINGS,
  type NumberSetting,
  RATE_SETTINGS,
  STALENESS_SETTING,
  TIMING_SETTINGS,
} from "../../../../../src/view/ui/shell/panels/settings/numberSettings.ts";
import { aConfig, r1, r2 } from "../../../../support/frameBuilders.ts";

const config = aConfig(3);
const networkSettings = [
  ...latencySettings(NETWORK_SCOPE, DEFAULT_LATENCY_LENS, config),
  ...lossAndBandwidthSettings(NETWORK_SCOPE),
];
const allSettings = [...networkSettings, ...TIMING_SETTINGS, ...RATE_SETTINGS, ...COST_SETTINGS];
const byLabel = (label: string, among: readonly NumberSetting[] = allSettings) => {
  const found = among.find((setting) => setting.label === label);
  if (found === undefined) throw new Error(`no setting ${label}`);
  return found;
};

describe("parsing a typed number", () => {
  it.each(["-1", "600001", "abc", "", "1e9", "NaN", "Infinity"])(
    "refuses %j as a latency, with the limits",
    (typed) => {
      const parsed = parseNumber(typed, byLabel("Latency"));
      expect(parsed.ok).toBe(false);
      if (!parsed.ok) expect(parsed.message).toContain("Latency must be a number from 0 to 600,000 ms.");
    },
  );

  it("accepts a decimal comma and spaces", () => {
    expect(parseNumber(" 2,5 ", byLabel("Latency"))).toEqual({ ok: true, value: 2.5 });
  });

  it("requires an integer seed", () => {
    expect(parseSeed("1.5")).toEqual({ ok: false, message: "A seed must be a whole number." });
    expect(parseSeed("47")).toEqual({ ok: true, value: 47 });
  });
});

describe("the settings", () => {
  it("reads each value from the configuration", () => {
    const shown = allSettings.map(({ label, read }) => [label, read(config)]);
    expect(Object.fromEntries(shown)).toEqual({
      ...{ Latency: 10, Jitter: 5, "Packet loss": 0, Duplication: 0, Reordering: 0, "Bandwidth (0 = no limit)": 0 },
      ...{ "Processing time": 0, "Disk sync": 0 },
      ...{ "Shortest timeout": 150, "Longest timeout": 300, Heartbeat: 50 },
      ...{ Writes: 5, Reads: 0, Searches: 2 },
    });
  });

  it("changes latency and jitter independently", () => {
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

  it("bases a link override on the network defaults", () => {
    expect(byLabel("Packet loss", lossAndBandwidthSettings(linkScope(r1, r2))).change(config, 20)).toEqual({
      kind: "setLink",
      from: r1,
      to: r2,
      quality: { ...config.network.quality, loss: 0.2 },
    });
  });

  it("explains why conflicting timings are rejected", () => {
    const refused = (label: string, value: number) => {
      const change = byLabel(label).change(config, value);
      return typeof change === "string" ? change : explainUnsupportedCommand(config, change)?.message;
    };
    expect(refused("Shortest timeout", 400)).toContain("longest election timeout must not be below the shortest");
    expect(refused("Longest timeout", 100)).toContain("longest election timeout must not be below the shortest");
    expect(refused("Heartbeat", 200)).toContain("must be below the shortest election timeout, 150 ms");
    expect(refused("Shortest timeout", 50)).toContain("must be below the shortest election timeout, 50 ms");
  });

  it.each([...TIMING_SETTINGS, ...RATE_SETTINGS, ...COST_SETTINGS, STALENESS_SETTING])(
    "gives $label the same limits as the model",
    ({ min, max, change }) => {
      // Heartbeats are already too infrequent here, so only the range limits can reject a value.
      const electionTimeout = { min: millis(1), max: MAX_DURATION };
      const wide = { ...config, cluster: { ...config.cluster, electionTimeout, heartbeatInterval: MAX_DURATION } };
      const isTaken = (value: number) => {
        const command = change(wide, value);
        return typeof command !== "string" && explainUnsupportedCommand(wide, command) === undefined;
      };
      expect([min - 1, min, max, max + 1].map(isTaken)).toEqual([false, true, true, false]);
    },
  );

  it("allows edits when a scenario's timings already conflict", () => {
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

describe("a latency distribution", () => {
  const { quality } = config.network;

  it("exposes its parameters as independent settings", () => {
    const pareto = { ...quality, latency: { kind: "pareto", scale: millis(2), shape: 1.5 } as const };
    const own = { ...config, network: { ...config.network, quality: pareto } };
    const [scale, shape] = latencySettings(NETWORK_SCOPE, DEFAULT_LATENCY_LENS, own);
    expect([scale?.read(own), shape?.read(own)]).toEqual([2, 1.5]);
    expect(shape?.change(own, 3)).toEqual({
      kind: "setNetwork",
      quality: { ...pareto, latency: { kind: "pareto", scale: millis(2), shape: 3 } },
    });
  });

  it("can be set per message class and link direction", () => {
    const [latency] = latencySettings(linkScope(r1, r2), messageClassLens("reply"), config);
    expect(latency?.change(config, 75)).toEqual({
      kind: "setLink",
      from: r1,
      to: r2,
      quality: { ...quality, latencyByClass: { reply: { kind: "uniform", low: millis(75), high: millis(80) } } },
    });
  });

  it("can be a weighted component of a mixture", () => {
    const mixture = convertLatencyModel(quality.latency, "mixture");
    const own = { ...config, network: { ...config.network, quality: { ...quality, latency: mixture } } };
    expect(weightSetting(NETWORK_SCOPE, DEFAULT_LATENCY_LENS, 1).read(own)).toBe(10);
    const [latency] = latencySettings(NETWORK_SCOPE, mixturePartLens(DEFAULT_LATENCY_LENS, 1), own);
    expect(latency?.change(own, 99)).toMatchObject({
      quality: { latency: { parts: [{ weight: 90 }, { weight: 10, model: { kind: "constant", value: millis(99) } }] } },
    });
  });

  it.each(LATENCY_KINDS.map(({ value }) => value))("converts to %s and has a summary", (kind) => {
    const model = convertLatencyModel({ kind: "constant", value: millis(10) }, kind);
    expect(model.kind).toBe(kind);
    expect(summarizeLatencyModel(model, millis(0.1))).toMatch(/^Mean .* 99\.9% within .*0\.1 ms/);
  });

  it("mentions the minimum latency and an infinite mean in its summary", () => {
    expect(summarizeLatencyModel({ kind: "exponential", mean: millis(10) }, millis(0.1))).toContain(
      "rounded up to 0.1 ms",
    );
    expect(summarizeLatencyModel({ kind: "constant", value: millis(5) }, millis(0.1))).toContain("has no effect");
    expect(summarizeLatencyModel({ kind: "pareto", scale: millis(1), shape: 1 }, millis(0.1))).toContain(
      "No finite mean",
    );
  });

  it("parses measured samples, and names an invalid one", () => {
    expect(parseSamples("1, 2.5\n40")).toEqual({ ok: true, values: [millis(1), millis(2.5), millis(40)] });
    expect(parseSamples("1 two")).toMatchObject({ ok: false, message: expect.stringContaining("“two”") });
    expect(parseSamples("-1").ok).toBe(false);
    expect(parseSamples("  ").ok).toBe(false);
  });
});
