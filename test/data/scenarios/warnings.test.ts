// A scenario that runs otherwise than it seems to says so, and one without such a fault says nothing.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { compare } from "../../../src/lab/experiments/compare.ts";
import { findScenario } from "../../../src/lab/findScenario.ts";
import { parseScenario, run } from "../../../src/lab/library.ts";

function warningsOf(parts: object): readonly string[] {
  const file = { format: "replicascope-scenario", version: 1, until: "1s", ...parts };
  return run(parseScenario(JSON.stringify(file))).warnings;
}

describe("a setting without effect", () => {
  it.each([
    ["writeQuorum", { mode: "async", writeQuorum: 2 }],
    ["readQuorum", { readQuorum: 2 }],
    ["readPolicy", { mode: "leaderless", readPolicy: "leader" }],
    ["stalenessBound", { stalenessBound: "1s" }],
    ["degrade", { degrade: true }],
    ["electionTimeout", { mode: "leaderless", electionTimeout: ["1s", "2s"] }],
    ["heartbeatInterval", { mode: "leaderless", heartbeatInterval: "20ms" }],
    ["leader", { mode: "leaderless", leader: "r1" }],
    ["leaderless", { leaderless: { readRepair: "off" } }],
  ])("is named: %s", (key, cluster) => {
    expect(warningsOf({ cluster })).toEqual([expect.stringMatching(new RegExp(`^cluster\\.${key}: has no effect: `))]);
  });

  it("is none where a later action gives it one", () => {
    const actions = [{ at: "500ms", do: "setMode", mode: "quorum" }];
    expect(warningsOf({ cluster: { mode: "async", writeQuorum: 2 }, actions })).toEqual([]);
  });
});

describe("heartbeats that come too rarely", () => {
  const timings = (heartbeatInterval: string) => ({ electionTimeout: ["150ms", "300ms"], heartbeatInterval });
  const later = (interval: string) => ({ actions: [{ at: "900ms", do: "setTimings", ...timings(interval) }] });

  it("are named, whether the cluster begins with them or an action sets them", () => {
    expect(warningsOf({ cluster: timings("500ms") })).toEqual([expect.stringMatching(/^A heartbeat every 500 ms/)]);
    expect(warningsOf(later("500ms"))).toEqual([expect.stringMatching(/^setTimings at 900ms: A heartbeat every 500/)]);
    expect(warningsOf(later("100ms"))).toEqual([]);
  });
});

describe("a key that is there twice", () => {
  const text = '{ "format": "replicascope-scenario", "version": 1,\n"until": "5s",\n"until": "1ms" }';
  const twice = "until: is there twice, in lines 2 and 3: the first has no effect";

  it("is named by the library, whose scenario stays plain data", () => {
    expect(run(parseScenario(text)).warnings).toEqual([twice]);
    expect(parseScenario(text)).toStrictEqual(JSON.parse(text));
  });

  it("is named by the commands, and an experiment says which settings its other warnings are about", async () => {
    const folder = mkdtempSync(join(tmpdir(), "twice-"));
    const path = join(folder, "twice.json");
    try {
      writeFileSync(path, text);
      expect(await findScenario(path, {})).toMatchObject({ value: { warnings: [twice] } });
      expect(await compare.open({ set: "cluster.heartbeatInterval=50ms,500ms" }, path)).toMatchObject({
        warnings: [twice, expect.stringMatching(/^with cluster.heartbeatInterval=500ms: A heartbeat every 500 ms/)],
      });
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});

describe("an action that never happens", () => {
  const late = { at: "5s", do: "heal" };

  it.each([
    [[late], "it never happens; "],
    [[late, late], "it never happens, nor does 1 more action; "],
    [[late, late, late], "it never happens, nor do 2 more actions; "],
  ])("is named, and others are counted", (actions, words) => {
    const [warning, ...others] = warningsOf({ actions });
    expect(warning).toMatch(/^actions\[0\]\.at: is not before the end of the run, 1s: /);
    expect(warning).toContain(words);
    expect(others).toEqual([]);
  });
});
