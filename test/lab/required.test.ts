// What a scenario requires of a run, and what a person sees who waits for it.

import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { FIGURES, unitOf } from "../../src/data/scenarios/figures.ts";
import type { Scenario } from "../../src/data/scenarios/scenario.ts";
import { runScenario } from "../../src/lab/headless.ts";
import type { Report } from "../../src/lab/promised.ts";
import { judge } from "../../src/lab/report.ts";
import { Progress, trySeeds } from "../../src/lab/seeds.ts";
import type { Unit } from "../../src/model/protocol/requirement.ts";
import { readScenario } from "../support/scenarioText.ts";

const head = { format: "replicascope-scenario", version: 1 };

function scenarioOf(parts: object): Scenario {
  const read = readScenario(JSON.stringify({ ...head, until: "2s", ...parts }));
  if (!read.ok) throw new Error(read.problem);
  return read.value;
}

/** Every number and every list of a report, and nothing else. */
type Figures<Part> = {
  readonly [Key in keyof Part as NonNullable<Part[Key]> extends string | boolean ? never : Key]-?: NonNullable<
    Part[Key]
  > extends number | readonly unknown[]
    ? Unit
    : Figures<NonNullable<Part[Key]>>;
};

describe("the figures that can have a limit", () => {
  it("are those of a report, but for its seed and for what the machine took", () => {
    // A number that the report gets and the table lacks is an error of types here.
    const all: Figures<Omit<Report, "seed" | "wallSeconds" | "shards">> = FIGURES;
    expect(all).toBe(FIGURES);
    expect([unitOf("replicas.r2.lagSeconds"), unitOf("recallAtK.replicas.r50.mean"), unitOf("seed")]).toEqual([
      "s",
      "share",
      undefined,
    ]);
  });

  /** Paths of all numbers and lists in a report; names of replicas in a store have a dot. */
  function pathsIn(part: object, before = ""): readonly string[] {
    return Object.entries(part).flatMap(([key, value]) => {
      if (["seed", "wallSeconds"].includes(key) || ["string", "boolean"].includes(typeof value)) return [];
      const isPart = typeof value === "object" && value !== null && !Array.isArray(value);
      return isPart ? pathsIn(value, `${before}${key}.`) : [`${before}${key}`];
    });
  }

  it.each([
    ["a cluster", {}],
    ["a store of shards", { shards: { count: 2, machines: 4 }, workload: { readsPerSecond: 5, searchesPerSecond: 5 } }],
  ])("may be any of the report on %s", (_, parts) => {
    const { report } = runScenario(scenarioOf(parts));
    const paths = pathsIn(report);
    expect(paths.length).toBeGreaterThan(80);
    const require = paths.map((path) => ({ [path]: { least: 0 } }));
    const missed = judge(report, [], scenarioOf({ ...parts, require }).require).reasons;
    // Latencies of what nobody asked for, and the time of breaks that never happened, are in no report.
    expect(missed.filter((line) => !/^[\w.]*(latencyMs|verdicts)\./.test(line))).toEqual([]);
  });

  it("may be of what only a store has", () => {
    const parts = { shards: {}, actions: [{ at: "500ms", do: "crash", machine: "m4" }] };
    const limits = {
      "machines.m1.copies": 1,
      "answers.partial": 0,
      unavailableSecondsWorstShard: "1ms",
      "shards.D.unavailableSeconds": "1ms",
      "replicas.A.r1.term": 0,
    };
    const require = Object.entries(limits).map(([path, most]) => ({ [path]: { most } }));
    const scenario = scenarioOf({ ...parts, require });
    const { reasons } = judge(runScenario(scenario).report, [], scenario.require);
    expect(reasons).toEqual([
      "machines.m1.copies is 3, and must be at most 1",
      expect.stringMatching(/^unavailableSecondsWorstShard is 0\.\d+ s, and must be at most 0\.001 s$/),
      expect.stringMatching(/^shards\.D\.unavailableSeconds is 0\.\d+ s/),
      "replicas.A.r1.term is 1, and must be at most 0",
    ]);
  });

  it.each([
    [{}, "answers.partial", "is a figure of a store of shards"],
    [{}, "replicas.r4.term", 'must be of one of the replicas r1 to r3, not "r4"'],
    [{ shards: {} }, "answers.partail", "is no figure of the report; the nearest is answers.partial"],
    [{ shards: {} }, "replicas.r1.term", "is no figure of the report; the nearest is replicas.A.r1.term"],
    [{ shards: {} }, "shards.G.writes.lost", 'must be of one of the shards A to F, not "G"'],
    [{ shards: {} }, "machines.m7.leads", 'must be of one of the machines m1 to m6, not "m7"'],
  ])("are refused where the run has none: %j %s", (parts, path, line) => {
    const read = readScenario(JSON.stringify({ ...head, ...parts, require: [{ [path]: { most: 1 } }] }));
    expect(read).toEqual({ ok: false, problem: `require[0].${path}: ${line}` });
  });
});

describe("a scenario that requires something", () => {
  const calm = { workload: { writesPerSecond: 20 } };
  const judged = (require: readonly unknown[], parts: object = calm) => {
    const scenario = scenarioOf({ ...parts, require });
    return judge(runScenario(scenario).report, scenario.expect, scenario.require);
  };

  it("passes where all of it holds, in whichever unit a limit is", () => {
    const limits = ["1s", 1_000].map((most) => ({ "latencyMs.client.write.p99": { most, least: "1ms" } }));
    expect(judged(["AcknowledgedWritesKept", ...limits])).toEqual({ exitCode: 0, reasons: [] });
  });

  it.each([
    [{ "latencyMs.write.p50": { most: "10us" } }, "ms, and must be at most 0.01 ms"],
    [{ "writes.acknowledged": { least: 1_000 } }, ", and must be at least 1000"],
    [{ "latencyMs.read.p50": { most: 100 } }, "latencyMs.read.p50 has a limit, and this run has no such figure"],
    ["Convergence", "Convergence is required, and this cluster is not judged by it"],
  ])("ends with 3 and says why: %j", (requirement, why) => {
    expect(judged([requirement])).toEqual({ exitCode: 3, reasons: [expect.stringContaining(why)] });
  });

  it("ends with 1 where a promise broke too, and with the worst of all seeds", async () => {
    const expected = { ...calm, expect: ["ElectionSafety"] };
    const { exitCode, reasons } = judged([{ events: { most: 1 } }], expected);
    expect({ exitCode, reasons: reasons.length }).toEqual({ exitCode: 1, reasons: 2 });

    const scenario = scenarioOf({ ...calm, seed: 7, require: [{ events: { most: 1 } }] });
    const tried = await trySeeds(scenario, { seeds: 2, host: "inline" }, []);
    expect(tried.reports.map(({ seed }) => seed)).toEqual([7, 8]);
    expect(tried).toMatchObject({
      exitCode: 3,
      reasons: [/^seed 7: events is /, /^seed 8: /].map((line) => expect.stringMatching(line)),
    });
  });
});

describe("docs/ci.md", () => {
  const text = readFileSync(new URL("../../docs/ci.md", import.meta.url), "utf8");
  const file = JSON.parse(/```json\n(.*?)```/s.exec(text)?.[1] ?? "");

  it.each([
    [2, 0, ""],
    [1, 3, "AcknowledgedWritesKept is required"],
    [3, 3, "latencyMs.client.write.p99 is "],
  ])("says what comes of a write quorum of %i", async (writeQuorum, code, why) => {
    const scenario = scenarioOf({ ...file, cluster: { ...file.cluster, writeQuorum } });
    const { exitCode, reasons } = await trySeeds(scenario, { seeds: 1, host: "inline" }, []);
    expect(exitCode).toBe(code);
    expect(reasons.join("\n")).toContain(why);
  });
});

describe("progress", () => {
  /** What is written to a terminal, or to a file, by something that takes so many milliseconds. */
  const written = (isTTY: boolean, lasts: number) => {
    const lines: string[] = [];
    let now = 0;
    const progress = new Progress({ isTTY, write: (line) => lines.push(line) }, () => now);
    for (; now <= lasts; now += 10) progress.tell(() => `${now}`);
    progress.end();
    return lines.map((line) => line.replace("\r\u001b[K", "<"));
  };

  it("is told on a terminal after a second, and leaves nothing behind", () => {
    expect(written(true, 1_200)).toEqual(["<1000", "<1100", "<1200", "<"]);
    expect([written(true, 900), written(false, 5_000)]).toEqual([[], []]);
  });
});
