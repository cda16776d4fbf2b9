// Migrating to another embedding model degrades recall while the models are mixed, and restores it at the end.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { clientId, clientIds, replicaIds } from "../../../src/base/ids.ts";
import { seconds } from "../../../src/base/units.ts";
import { datasetByName, datasetForWorkload } from "../../../src/data/datasets/dataset.ts";
import { toSearchQuery } from "../../../src/model/cluster/applyCommand.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import { validateCommand } from "../../../src/model/cluster/validateCommand.ts";
import { findTrueNearestItems } from "../../../src/model/observers/groundTruth.ts";
import { attachMonitor, monitorOf, PAGE_MONITORING } from "../../../src/model/observers/monitor.ts";
import { recallNow } from "../../../src/model/observers/search/recallProbe.ts";
import type { ClusterConfig } from "../../../src/model/protocol/config/config.ts";
import { defaultRun } from "../../../src/model/protocol/config/defaults.ts";
import type { DatasetContent } from "../../../src/model/protocol/dataset.ts";
import { createEmbedding, unitVector } from "../../../src/model/vector/embedding.ts";
import { embedWithModel } from "../../../src/model/vector/embeddingModels.ts";

const products = datasetByName("products");

function cosine(a: Float32Array, b: Float32Array): number {
  return a.reduce((sum, value, at) => sum + value * (b[at] ?? 0), 0);
}

describe("the second embedding model", () => {
  const texts = products.items
    .slice(0, 60)
    .flatMap(({ drafts }) => drafts.slice(0, 1).map(({ embedding }) => embedding));
  const first = texts.map((values) => createEmbedding(unitVector(Float32Array.from(values))));
  const second = first.map((embedding) => embedWithModel(embedding, 2));

  it("preserves cosine similarity", () => {
    for (const [at, one] of first.entries()) {
      const [other, again] = [first[(at * 7) % 60] ?? one, second[(at * 7) % 60] ?? one];
      expect(cosine(second[at]?.values ?? one.values, again.values)).toBeCloseTo(cosine(one.values, other.values), 5);
    }
  });

  it("has nothing in common with the first", () => {
    const alike = first.map((one, at) => Math.abs(cosine(one.values, second[at]?.values ?? one.values)));
    expect(alike.reduce((sum, value) => sum + value, 0) / alike.length).toBeLessThan(0.2);
  });

  it("converts back to the first without loss", () => {
    for (const [at, one] of second.entries()) expect(embedWithModel(one, 1).values).toEqual(first[at]?.values);
  });
});

describe("re-embedding all items", () => {
  it.each<Partial<ClusterConfig>>([{ mode: "quorum" }, { mode: "leaderless" }])(
    "finds half of them half way, and all of them at the end: %j",
    (parts) => {
      const { cluster, workload, ...config } = defaultRun(5);
      const quiet = { ...workload, writesPerSecond: 0, searchesPerSecond: 4 };
      const run = new InlineRun({ ...config, cluster: { ...cluster, ...parts }, workload: quiet }, products);
      const { truth } = attachMonitor(run.state, PAGE_MONITORING);
      const items = products.initialCount;
      const recall = () => Math.min(...recallNow(run.state, truth));
      run.runUntil(seconds(2));
      expect(recall()).toBe(1);
      run.command({ kind: "reembed", clients: clientIds(3), perSecond: items / 10 });
      run.runFor(seconds(5));
      expect(recall()).toBeLessThan(0.8);
      expect(recall()).toBeGreaterThan(0.2);
      run.runFor(seconds(6));
      expect(recall()).toBe(1);
      const { answerCounts } = monitorOf(run.state);
      expect(answerCounts?.counts.wrong).toBeGreaterThan(5);
    },
  );

  it("degrades recall midway from letter-based to semantic embeddings, then returns semantic neighbours", () => {
    const { workload, ...config } = defaultRun(5);
    const quiet = { ...workload, embedding: "letters" as const, writesPerSecond: 0, searchesPerSecond: 4 };
    const run = new InlineRun({ ...config, workload: quiet }, products);
    const { truth } = attachMonitor(run.state, PAGE_MONITORING);
    const recall = () => Math.min(...recallNow(run.state, truth));
    /** What is nearest to the first product, as a client would ask now. */
    const found = () => {
      const asked = datasetForWorkload({ dataset: "products", embedding: "letters" }).items[0]?.drafts[0];
      const values = asked?.embedding ?? new Float32Array();
      const query = toSearchQuery({ kind: "search", client: clientId(1), values, k: 5 }, run.state).query;
      return findTrueNearestItems(truth, query, 5).map(({ item }) => item.id);
    };
    const near = (content: DatasetContent) => {
      const { drafts = [] } = content.items[0] ?? {};
      const asked = drafts[0]?.embedding ?? new Float32Array();
      const scores = content.items.slice(0, content.initialCount).map(({ id, drafts: [draft] }) => {
        return { id, score: cosine(asked, draft?.embedding ?? asked) };
      });
      return scores
        .sort((a, b) => b.score - a.score)
        .slice(0, 5)
        .map(({ id }) => id);
    };
    run.runUntil(seconds(2));
    expect(found()).toEqual(near(products));
    run.command({ kind: "reembed", clients: clientIds(3), perSecond: products.initialCount / 10 });
    run.runFor(seconds(5));
    expect(recall()).toBeLessThan(0.8);
    run.runFor(seconds(6));
    expect(recall()).toBe(1);
    expect(found()).toEqual(near(assertDefined(products.byMeaning, "the shop by meaning")));
  });

  it("explains how to add a client to a region that has none", () => {
    const config = defaultRun(5);
    const ids = replicaIds(5);
    const regions = [
      { name: "near", replicas: ids.slice(0, 3) },
      { name: "far", replicas: ids.slice(3) },
    ];
    const run = new InlineRun({ ...config, cluster: { ...config.cluster, replicaCount: 5, regions } }, products);
    expect(validateCommand(run.state, { kind: "reembed", clients: [], perSecond: 5 })?.message).toBe(
      "Name at least one client to switch to the second embedding model. Region far has no client. Set “clients” to 4 or more to place c4 there.",
    );
  });

  it("ignores a client that has already migrated", () => {
    const run = new InlineRun(defaultRun(5), products);
    run.command({ kind: "reembed", clients: [clientId(1)], perSecond: 5 });
    const before = run.state.workload.secondModel;
    run.command({ kind: "reembed", clients: [clientId(1)], perSecond: 5 });
    expect(run.state.workload.secondModel).toBe(before);
  });
});
