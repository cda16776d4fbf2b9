// Tests the deduplication of embeddings received from another thread.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { defaultInputs } from "../../src/host/firstRun.ts";
import { internEmbeddings } from "../../src/host/internEmbeddings.ts";
import { replay } from "../../src/model/history/replay.ts";
import type { ReplicaState } from "../../src/model/replica/state.ts";
import { createEmbedding, EmbeddingTable } from "../../src/model/vector/embedding.ts";
import { requireRaftReplica } from "../support/raftReplicas.ts";

function aState(): ReplicaState {
  const { replicas } = replay(defaultInputs(), datasetByName("products"), seconds(5));
  return requireRaftReplica([...replicas.values()][0]);
}

describe("internEmbeddings", () => {
  it("preserves a replica's state and shares identical embeddings", () => {
    const state = aState();
    const table = new EmbeddingTable();
    const first = internEmbeddings(table, structuredClone(state));
    const second = internEmbeddings(table, structuredClone(state));
    expect(first).toEqual(state);
    for (const [id, { embedding }] of first.store.items) {
      expect(embedding).toBe(second.store.items.get(id)?.embedding);
    }
    const written = assertDefined(
      first.log.entries.find(({ operation }) => operation.kind === "put"),
      "a put",
    );
    const again = assertDefined(second.log.entries[written.index - 1], "the same entry");
    expect(written.operation).toHaveProperty("embedding");
    if (written.operation.kind === "put" && again.operation.kind === "put") {
      expect(written.operation.embedding).toBe(again.operation.embedding);
    }
  });

  it("preserves field order, which the hash depends on", () => {
    const message = { b: 1, a: { embedding: createEmbedding(Float32Array.of(1, 0)), z: undefined }, 7: null };
    const arrived = internEmbeddings(new EmbeddingTable(), structuredClone(message));
    expect(JSON.stringify(arrived, (_key, value) => value ?? "none")).toBe(
      JSON.stringify(message, (_key, value) => value ?? "none"),
    );
  });

  it("recomputes the digest instead of trusting the sender", () => {
    const honest = createEmbedding(Float32Array.of(0.6, 0.8));
    const arrived = internEmbeddings(new EmbeddingTable(), { embedding: { ...honest, digestLow: 1 } });
    expect(arrived.embedding).toEqual(honest);
  });
});
