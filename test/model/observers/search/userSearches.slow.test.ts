// Tracks a user's search: which replicas took part, which answered, and how accurate the answer was.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { clientId, replicaId } from "../../../../src/base/ids.ts";
import { millis, seconds } from "../../../../src/base/units.ts";
import { datasetByName } from "../../../../src/data/datasets/dataset.ts";
import { embedQuery } from "../../../../src/data/datasets/embedQuery.ts";
import { InlineRun } from "../../../../src/model/cluster/inlineRun.ts";
import { monitorOf } from "../../../../src/model/observers/monitor.ts";
import { listUserSearches } from "../../../../src/model/observers/search/userSearches.ts";
import type { ClusterConfig } from "../../../../src/model/protocol/config/config.ts";
import { defaultRun } from "../../../../src/model/protocol/config/defaults.ts";
import { CONTENDED_DATASET, leaderlessTestConfig } from "../../../support/leaderlessRuns.ts";
import { withMonitor } from "../../../support/withMonitor.ts";

const [r1, r2, r3] = [replicaId(1), replicaId(2), replicaId(3)];
const [c1, c2, c3] = [clientId(1), clientId(2), clientId(3)];

/** The faults that make an answer stale. */
const STALE_FAULTS: ReadonlySet<string | undefined> = new Set(["outdated", "ghost", "missing"]);

function values(words: string): Float32Array {
  const embedded = embedQuery("products", words);
  if (!embedded.ok) throw new Error(embedded.message);
  return embedded.vector;
}

function aRun(cluster: Partial<ClusterConfig>, stepping: "event" | "window" = "event"): InlineRun {
  const config = defaultRun(7);
  const leading = { ...config.cluster, initialLeader: r1, ...cluster };
  const run = withMonitor(new InlineRun({ ...config, cluster: leading }, datasetByName("products"), stepping));
  run.runUntil(seconds(3));
  return run;
}

function ask(run: InlineRun, client = c1, k = 5) {
  run.command({ kind: "search", client, values: values("waterproof trail running shoe"), k });
  run.runFor(seconds(3));
  const [asked] = listUserSearches(monitorOf(run.state).searches);
  if (asked === undefined) throw new Error("nothing was asked");
  return asked;
}

describe("a user's search", () => {
  it("names the client's own replica where any may answer", () => {
    const asked = ask(aRun({ readPolicy: "any" }), c2, 7);
    expect(asked).toMatchObject({ outcome: "answered", k: 7, policy: "any", parts: [], waitedFor: undefined });
    expect(asked.answeredBy).toBe(asked.sentTo[0]);
    expect(asked.neighbours).toHaveLength(7);
    expect(asked.neighbours[0]?.name).toMatch(/shoe/i);
    expect(asked.latency).toBeGreaterThan(0);
  });

  it("is evaluated once, not for every frame", () => {
    const run = aRun({ readPolicy: "any" });
    const { neighbours, missing } = ask(run);
    run.runFor(seconds(1));
    const [later] = listUserSearches(monitorOf(run.state).searches);
    expect(later?.neighbours).toBe(neighbours);
    expect(later?.missing).toBe(missing);
  });

  it("follows a client to the leader", () => {
    const asked = ask(aRun({ readPolicy: "leader" }), c3);
    expect(asked).toMatchObject({ outcome: "answered", answeredBy: r1, recall: 1, missing: [] });
  });

  it("tells who took part in a quorum, the coordinator first, and who answered", () => {
    const asked = ask(aRun({ readPolicy: "quorum", readQuorum: 2 }));
    expect(asked).toMatchObject({ outcome: "answered", quorumSize: 2, coordinator: asked.sentTo[0] });
    expect(asked.parts).toHaveLength(2);
    expect(asked.parts[0]?.replicaId).toBe(asked.coordinator);
    expect(asked.parts.map((part) => part.replicaId)).toContain(asked.answeredBy);
    expect(asked.parts[1]?.applied).toBeDefined();
  });

  it("goes unanswered without a quorum", () => {
    const run = aRun({ readPolicy: "quorum", readQuorum: 2 });
    run.command({
      kind: "partition",
      groups: [
        [r1, c1],
        [r2, c2],
        [r3, c3],
      ],
    });
    const asked = ask(run);
    expect(asked).toMatchObject({ outcome: "unanswered", answeredBy: undefined, neighbours: [] });
    expect(asked.parts).toHaveLength(1);
  });

  it("is judged against what was true when it was asked", () => {
    const run = aRun({ mode: "asynchronous", readPolicy: "any" });
    run.command({ kind: "setRates", rates: { writesPerSecond: 0, readsPerSecond: 0, searchesPerSecond: 0 } });
    const before = ask(run, c1).neighbours.map(({ id }) => id);
    run.command({
      kind: "partition",
      groups: [
        [r2, c2],
        [r1, c1, r3, c3],
      ],
    });
    run.runFor(seconds(1));
    const gone = before[0] ?? "";
    run.command({ kind: "write", client: c1, draft: { kind: "delete", id: gone } });
    run.runFor(seconds(1));
    const stale = ask(run, c2);
    expect(stale.neighbours.find(({ id }) => id === gone)).toMatchObject({ fault: "ghost" });
    // The deleted item displaced the fifth neighbour. That lowers recall, but the neighbour is not listed as missing.
    expect(stale).toMatchObject({ recall: 0.8, missing: [] });
  });

  it("is the same whether events are taken one by one or in windows, and no part of the hash", () => {
    const cluster = { readPolicy: "quorum", readQuorum: 3 } as const;
    const [one, windows] = [aRun(cluster, "event"), aRun(cluster, "window")];
    expect(ask(windows)).toEqual(ask(one));
    expect(windows.hash()).toBe(one.hash());
    const forgetful = aRun(cluster, "event");
    forgetful.command({ kind: "search", client: c1, values: values("waterproof trail running shoe"), k: 5 });
    monitorOf(forgetful.state).searches.length = 0;
    forgetful.runFor(seconds(3));
    expect(forgetful.hash()).toBe(one.hash());
  });

  it("keeps the last four, newest first", () => {
    const run = aRun({});
    const numbers = [1, 2, 3, 4, 5, 6].map((k) => ask(run, c1, k).k);
    expect(numbers).toEqual([1, 2, 3, 4, 5, 6]);
    expect(listUserSearches(monitorOf(run.state).searches).map(({ k }) => k)).toEqual([6, 5, 4, 3]);
  });

  it("shows a fault exactly where the answer is counted as stale, while others write", () => {
    const cluster = { replicaCount: 3, writeQuorum: 1, readQuorum: 1 };
    const config = leaderlessTestConfig({ seed: 1, cluster, leaderless: { confirmNeighbours: false } });
    const run = withMonitor(new InlineRun(config, CONTENDED_DATASET));
    run.command({ kind: "setRates", rates: { writesPerSecond: 150, readsPerSecond: 0, searchesPerSecond: 0 } });
    // r3 hears of no write but those of its own client.
    for (const from of [r1, r2]) run.command({ kind: "cut", from, to: r3 });
    let faults = 0;
    for (const [at, { drafts }] of [...CONTENDED_DATASET.items, ...CONTENDED_DATASET.items].entries()) {
      const monitor = monitorOf(run.state);
      const before = monitor.answerCounts?.counts.stale ?? 0;
      const client = at % 2 === 0 ? c1 : c3;
      run.command({ kind: "search", client, values: assertDefined(drafts[0], "a draft").embedding, k: 4 });
      run.runFor(millis(200));
      const asked = assertDefined(listUserSearches(monitor.searches)[0], "the search");
      const isWrong = [...asked.neighbours, ...asked.missing].some(({ fault }) => STALE_FAULTS.has(fault));
      expect((monitor.answerCounts?.counts.stale ?? 0) - before).toBe(isWrong ? 1 : 0);
      if (isWrong) faults += 1;
    }
    expect(faults).toBeGreaterThan(0);
  });
});
