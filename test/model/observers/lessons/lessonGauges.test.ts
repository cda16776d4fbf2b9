// Checks each lesson metric on a run with constant latencies, where the expected value can be worked out by hand.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { clientId, replicaId } from "../../../../src/base/ids.ts";
import { type Micros, micros, millis, seconds, ZERO } from "../../../../src/base/units.ts";
import { InlineRun } from "../../../../src/model/cluster/inlineRun.ts";
import type { Gauge } from "../../../../src/model/observers/lessons/gauge.ts";
import { startGauges } from "../../../../src/model/observers/lessons/lessonGauges.ts";
import { MINIMAL_MONITORING } from "../../../../src/model/observers/monitor.ts";
import type { ClusterConfig, RunConfig } from "../../../../src/model/protocol/config/config.ts";
import { defaultRun } from "../../../../src/model/protocol/config/defaults.ts";
import type { DatasetContent } from "../../../../src/model/protocol/dataset.ts";
import type { Measure } from "../../../../src/model/protocol/lessons/lessonScenes.ts";
import { tinyDataset } from "../../../support/tinyDataset.ts";
import { withMonitor } from "../../../support/withMonitor.ts";

const [r1, r2, r3] = [replicaId(1), replicaId(2), replicaId(3)];
const [c1, c2, c3] = [clientId(1), clientId(2), clientId(3)];
const SPAN = { from: ZERO, to: seconds(60) };

/** An idle cluster led by r1. Latency is 15 ms between r1 and r2, 80 ms between r3 and either, and 10 ms otherwise. */
function config(cluster: Partial<ClusterConfig>): RunConfig {
  const run = defaultRun(1);
  const latency = { kind: "constant", value: millis(10) } as const;
  const links = [
    { one: r1, other: r2, takes: 15 },
    { one: r1, other: r3, takes: 80 },
    { one: r2, other: r3, takes: 80 },
  ].flatMap(({ one, other, takes }) => {
    const quality = { ...run.network.quality, latency: { kind: "constant", value: millis(takes) } } as const;
    return [
      { from: one, to: other, quality },
      { from: other, to: one, quality },
    ];
  });
  return {
    ...run,
    cluster: { ...run.cluster, initialLeader: r1, electionTimeout: { min: seconds(1), max: seconds(2) }, ...cluster },
    network: { ...run.network, quality: { ...run.network.quality, latency }, overrides: links },
    workload: { ...run.workload, dataset: "colours", writesPerSecond: 0, searchesPerSecond: 0 },
  };
}

/** A run with gauges attached from the start. */
function watched<Name extends string>(
  measures: Readonly<Record<Name, Measure>>,
  cluster: Partial<ClusterConfig> = {},
  dataset: DatasetContent = tinyDataset,
) {
  const run = withMonitor(new InlineRun(config(cluster), dataset), MINIMAL_MONITORING);
  const wanted = Object.values<Measure>(measures).map((measure) => ({ measure, span: SPAN }));
  const made = startGauges(run.state, wanted);
  const gauges = new Map<string, Gauge | undefined>(Object.keys(measures).map((name, at) => [name, made[at]]));
  const gauge = (name: Name) => assertDefined(gauges.get(name), "a gauge");
  return { run, gauge, read: (name: Name) => gauge(name).read() };
}

/** At time `at`, `client` updates the data set's item at index `place`. */
function write(run: InlineRun, at: Micros, client: typeof c1, place = 0): void {
  run.runUntil(at);
  const { id, drafts } = assertDefined(tinyDataset.items[place], "an item");
  const { embedding, payload } = assertDefined(drafts[1], "a second draft");
  run.command({ kind: "write", client, draft: { kind: "put", id, values: embedding, payload } });
}

/** `client` searches for what `write` has made of the first item. */
function search(run: InlineRun, at: Micros, client: typeof c1): void {
  run.runUntil(at);
  const { drafts } = assertDefined(tinyDataset.items[0], "an item");
  run.command({ kind: "search", client, values: assertDefined(drafts[1], "a second draft").embedding, k: 5 });
}

describe("a group", () => {
  it("counts its voters and learners", () => {
    const { run, read } = watched({ voters: { of: "voters" }, learners: { of: "learners" } });
    const members = () => [read("voters"), read("learners")];
    expect(members()).toEqual([3, 0]);
    run.command({ kind: "addReplica" });
    run.command({ kind: "crash", replicaId: replicaId(4) });
    run.runUntil(seconds(2));
    expect(members()).toEqual([3, 1]);
    run.command({ kind: "restart", replicaId: replicaId(4) });
    run.runUntil(seconds(5));
    expect(members()).toEqual([4, 0]);
  });

  it("counts elections, and only the leaders that acknowledged a write", () => {
    const { run, read } = watched({ leaders: { of: "leaders" }, elections: { of: "elections" } });
    write(run, seconds(1), c1);
    write(run, millis(1_100), c1, 1);
    run.runUntil(seconds(2));
    expect([read("leaders"), read("elections")]).toEqual([1, 0]);
    run.command({ kind: "transfer", replicaId: r2 });
    run.runUntil(seconds(3));
    expect([read("leaders"), read("elections")]).toEqual([1, 1]);
    write(run, seconds(3), c1, 2);
    run.runUntil(seconds(4));
    expect([read("leaders"), read("elections")]).toEqual([2, 1]);
  });

  it("measures gaps before, between and after acknowledged writes", () => {
    const { run, read } = watched({
      longest: { of: "pause" },
      all: { of: "pauses", longerThan: millis(50) },
      long: { of: "pauses", longerThan: millis(100) },
    });
    expect(read("longest")).toBe(60_000);
    write(run, seconds(2), c1);
    write(run, millis(2_100), c1, 1);
    run.runUntil(SPAN.to);
    // A write takes 50 ms.
    expect([read("longest"), read("all"), read("long")]).toEqual([60_000 - 2_150, 3, 2]);
  });
});

describe("a write", () => {
  it.each([
    // The round trip from the client to r1.
    ["asynchronous", 1, 20],
    // Plus the round trip to r2.
    ["quorum", 2, 50],
    // Plus the round trip to r3.
    ["synchronous", 3, 180],
  ] as const)("in %s mode is on %i replicas after %i ms", (mode, copies, time) => {
    const { run, read } = watched({ copies: { of: "copies" }, time: { of: "writeTime" } }, { mode });
    expect([read("copies"), read("time")]).toEqual([null, null]);
    write(run, seconds(1), c1);
    run.runUntil(seconds(2));
    expect([read("copies"), read("time")]).toEqual([copies, time]);
  });

  it("counts a replica that received it in a snapshot before the acknowledgement", () => {
    const { run, read } = watched({ copies: { of: "copies" } }, { mode: "asynchronous" });
    const quality = { ...defaultRun(1).network.quality, latency: { kind: "constant", value: millis(1_500) } } as const;
    for (const to of [c1, c2]) run.command({ kind: "setLink", from: r1, to, quality });
    write(run, seconds(1), c1);
    write(run, millis(1_100), c2, 1);
    run.runUntil(millis(1_200));
    run.command({ kind: "wipe", replicaId: r3 });
    run.runUntil(millis(2_500));
    // The snapshot includes the first write, which is not acknowledged yet.
    expect(run.state.replicas[2]?.disk.snapshot.lastIncludedIndex).toBe(3);
    expect(read("copies")).toBe(null);
    run.runUntil(seconds(3));
    expect(read("copies")).toBe(3);
  });

  it("is counted for the client that hears of it", () => {
    const { run, read } = watched({
      all: { of: "saved" },
      first: { of: "saved", clients: [c1] },
      clients: { of: "served" },
      down: { of: "downAtSave" },
    });
    write(run, millis(1_000), c1);
    write(run, millis(1_100), c1, 1);
    write(run, millis(1_200), c2, 2);
    run.runUntil(seconds(5));
    expect([read("all"), read("first"), read("clients"), read("down")]).toEqual([3, 2, 2, 0]);
    run.command({ kind: "crash", replicaId: r3 });
    write(run, seconds(6), c1, 3);
    run.runUntil(seconds(7));
    run.command({ kind: "crash", replicaId: r2 });
    write(run, seconds(8), c1, 4);
    run.runUntil(seconds(9));
    expect([read("all"), read("down")]).toEqual([4, 1]);
  });

  it("is kept where another replica has it, and lost where its leader was alone", () => {
    const measures = { lost: { of: "lost" }, kept: { of: "kept" }, leader: { of: "leader" } } as const;
    const { run, read } = watched(measures, { mode: "asynchronous" });
    write(run, seconds(1), c1);
    run.runUntil(seconds(2));
    expect([read("lost"), read("kept"), read("leader")]).toEqual([0, 1, 1]);
    run.command({ kind: "partition", groups: [[r1, c1]] });
    for (const place of [1, 2, 3]) write(run, millis(2_000 + 100 * place), c1, place);
    run.runUntil(millis(2_500));
    run.command({ kind: "crash", replicaId: r1 });
    expect(read("leader")).toBe(0);
    run.runUntil(seconds(20));
    // The writes count as lost although they are still in r1's log.
    expect([read("lost"), read("kept")]).toEqual([3, 1]);
    expect([2, 3]).toContain(read("leader"));
    run.command({ kind: "heal" });
    run.command({ kind: "restart", replicaId: r1 });
    run.runUntil(seconds(25));
    expect([read("lost"), read("kept")]).toEqual([3, 1]);
  });
});

describe("an isolated replica", () => {
  it("lags until the partition heals", () => {
    const { run, gauge, read } = watched(
      {
        lag: { of: "lag", replica: r3 },
        atEnd: { of: "lagAtEnd", replica: r3 },
        queue: { of: "queue", replica: r3 },
        lacks: { of: "lacks", replica: r3 },
      },
      { rules: { ...defaultRun(1).cluster.rules, preVote: true } },
    );
    run.runUntil(seconds(1));
    run.command({ kind: "isolate", replicaId: r3 });
    for (const place of [0, 1, 2]) write(run, millis(1_500 + 100 * place), c1, place);
    run.runUntil(seconds(4));
    // r1 has had the first of them since 1.51 s.
    expect(gauge("lag").now?.()).toBeCloseTo(2.49, 6);
    expect(gauge("queue").now?.()).toBe(3);
    expect(read("lacks")).toBe(3);
    run.command({ kind: "heal" });
    run.runUntil(seconds(5));
    expect([read("atEnd"), read("lacks")]).toEqual([0, 0]);
    expect(read("lag")).toBeCloseTo(2.49, 6);
    expect(read("queue")).toBe(3);
  });
});

describe("a search", () => {
  const measures = {
    answers: { of: "answers", client: c3 },
    wrong: { of: "wrongAnswers", client: c3 },
    empty: { of: "emptyAnswers", client: c3 },
    unanswered: { of: "unanswered", client: c3 },
    found: { of: "found", client: c3 },
    place: { of: "place", client: c3, id: assertDefined(tinyDataset.items[0], "an item").id },
  } as const;

  function numbers({ read }: { readonly read: (name: keyof typeof measures) => number | null }) {
    return [read("answers"), read("wrong"), read("empty"), read("unanswered"), read("found"), read("place")];
  }

  it("is wrong where the replica beside the client has not got what is saved, and right a moment later", () => {
    const seen = watched(measures);
    expect(numbers(seen)).toEqual([0, 0, 0, 0, null, null]);
    write(seen.run, seconds(1), c1);
    // r1 has it after 10 ms, c1 hears of it after 50, r3 has it after 90.
    search(seen.run, millis(1_055), c3);
    seen.run.runUntil(seconds(2));
    expect(numbers(seen)).toEqual([1, 1, 0, 0, 5, 1]);
    search(seen.run, seconds(2), c3);
    // Another client's search is not counted.
    search(seen.run, seconds(2), c1);
    seen.run.runUntil(seconds(3));
    expect(numbers(seen)).toEqual([2, 1, 0, 0, 5, 1]);
  });

  it("is empty without items, and unanswered for an isolated client", () => {
    const seen = watched(measures, {}, { ...tinyDataset, initialCount: 0 });
    search(seen.run, seconds(1), c3);
    seen.run.runUntil(seconds(2));
    expect(numbers(seen)).toEqual([1, 0, 1, 0, 0, 0]);
    seen.run.command({ kind: "partition", groups: [[c3]] });
    search(seen.run, seconds(2), c3);
    seen.run.runUntil(micros(seconds(2) + 3 * seconds(2)));
    expect(numbers(seen)).toEqual([1, 0, 1, 1, 0, 0]);
  });
});

describe("the answers of two clients", () => {
  const measures = { differing: { of: "differingAnswers", clients: [c1, c3] } } as const;
  const { id, drafts } = assertDefined(tinyDataset.items[0], "an item");

  it("are not compared until both clients have an answer to the same query", () => {
    const { run, read } = watched(measures);
    search(run, seconds(1), c1);
    search(run, seconds(1), c2);
    run.command({ kind: "search", client: c3, values: assertDefined(drafts[1], "a second draft").embedding, k: 4 });
    run.runUntil(seconds(2));
    expect(read("differing")).toBeNull();
    search(run, seconds(2), c3);
    run.runUntil(seconds(3));
    expect(read("differing")).toBe(0);
  });

  it("differ once for a repeated query, and only while the last answers have different items", () => {
    const { run, read } = watched(measures);
    search(run, seconds(1), c1);
    run.runUntil(seconds(2));
    run.command({ kind: "write", client: c1, draft: { kind: "delete", id } });
    search(run, seconds(3), c3);
    search(run, seconds(4), c3);
    run.runUntil(seconds(5));
    expect(read("differing")).toBe(1);
    search(run, seconds(5), c1);
    run.runUntil(seconds(6));
    expect(read("differing")).toBe(0);
  });
});

describe("a leaderless cluster", () => {
  const leaderless = { mode: "leaderless", initialLeader: undefined, writeQuorum: 2, readQuorum: 1 } as const;

  it("reports no leader and counts the replicas that have the write", () => {
    const measures = { leader: { of: "leader" }, copies: { of: "copies" }, time: { of: "writeTime" } } as const;
    const { run, read } = watched(measures, leaderless);
    write(run, seconds(1), c1);
    run.runUntil(seconds(2));
    expect([read("leader"), read("copies"), read("time")]).toEqual([0, 2, 50]);
  });

  it("has a replica that lacks what was written while it was cut off, each item once", () => {
    const of = { replica: r3 };
    const { run, read } = watched(
      { lacks: { of: "lacks", ...of }, queue: { of: "queue", ...of }, lag: { of: "lag", ...of } },
      leaderless,
    );
    run.command({ kind: "isolate", replicaId: r3 });
    for (const [at, place] of [0, 1, 1].entries()) write(run, millis(1_000 + 100 * at), c1, place);
    run.runUntil(seconds(3));
    expect([read("lacks"), read("queue")]).toEqual([2, 2]);
    // r1 has had the first of them since 1.01 s.
    expect(read("lag")).toBeCloseTo(1.99, 6);
    run.command({ kind: "heal" });
    run.runUntil(seconds(20));
    expect([read("lacks"), read("queue")]).toEqual([0, 2]);
  });

  it("loses a write that was acknowledged after one with a later stamp", () => {
    const { run, read } = watched({ lost: { of: "lost" }, kept: { of: "kept" } }, leaderless);
    run.command({ kind: "clock", replicaId: r1, offset: seconds(60), drift: 0 });
    write(run, seconds(1), c1);
    write(run, seconds(2), c2);
    run.runUntil(seconds(3));
    expect([read("lost"), read("kept")]).toEqual([1, 1]);
  });
});
