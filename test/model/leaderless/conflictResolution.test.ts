// Both sides of a partition write the same item. Under every conflict rule, the replicas converge after it heals.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { clientId, type ReplicaId, replicaId } from "../../../src/base/ids.ts";
import { millis, seconds } from "../../../src/base/units.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import { attachMonitor, monitorOf, PAGE_MONITORING } from "../../../src/model/observers/monitor.ts";
import type { ConflictRule } from "../../../src/model/protocol/leaderless/leaderless.ts";
import type { StoreAnswer } from "../../../src/model/protocol/network/messages.ts";
import { areReplicasEqual, leaderlessTestConfig } from "../../support/leaderlessRuns.ts";

const [r1, r2, r3, r4] = [1, 2, 3, 4].map(replicaId) as [ReplicaId, ReplicaId, ReplicaId, ReplicaId];
const west = [r1, r2, clientId(1)];

/** The dimension of a colour embedding. */
const DIMENSION = assertDefined(datasetByName("colours").items[0]?.drafts[0], "a draft").embedding.length;

function vector(...first: readonly number[]): Float32Array {
  return Float32Array.from({ length: DIMENSION }, (_, at) => first[at] ?? 0);
}

function put(run: InlineRun, client: number, name: string, values: readonly number[]): void {
  const payload = { kind: "colour", name, hex: "#123456" } as const;
  const draft = { kind: "put", id: "shoe", values: vector(...values), payload } as const;
  run.command({ kind: "write", client: clientId(client), draft });
}

/** Writes the item "shoe" on both sides of a partition, then heals it. */
function runPartitionedWrites(conflictRule: ConflictRule): {
  readonly run: InlineRun;
  readonly answers: readonly StoreAnswer[];
} {
  const { workload, cluster, ...config } = leaderlessTestConfig({ seed: 5, leaderless: { conflictRule } });
  const quiet = { ...workload, writesPerSecond: 0, readsPerSecond: 0, searchesPerSecond: 0 };
  const four = { ...cluster, replicaCount: 4, writeQuorum: 1, readQuorum: 1 };
  const run = new InlineRun({ ...config, cluster: four, workload: quiet }, datasetByName("colours"));
  attachMonitor(run.state, PAGE_MONITORING);
  run.command({ kind: "partition", groups: [west] });
  run.runFor(millis(50));
  put(run, 1, "in the west", [1, 0, 0]);
  run.runFor(millis(50));
  put(run, 3, "in the east", [0, 1, 0]);
  run.runFor(seconds(1));
  run.command({ kind: "heal" });
  run.runFor(seconds(4));
  const answers: StoreAnswer[] = [];
  run.state.observer = {
    replica: () => undefined,
    client: () => undefined,
    onSend: ({ message }) => {
      if (message.kind === "clientReply" && message.answer.kind === "answered") answers.push(message.answer.answer);
    },
    onMessageLost: () => undefined,
    fact: () => undefined,
  };
  run.command({ kind: "search", client: clientId(2), values: vector(1, 1, 0), k: 4 });
  run.runFor(seconds(1));
  return { run, answers };
}

/** Names and embeddings of the shoe that a replica holds. */
function shoesOf(run: InlineRun, id: ReplicaId): readonly string[] {
  const { items } = assertDefined(run.replicas.get(id), "a replica").store;
  return [...items.values()].flatMap(({ id: item, payload, embedding }) =>
    item.startsWith("shoe")
      ? [`${payload.name} ${[...embedding.values.slice(0, 3)].map((value) => value.toFixed(1)).join()}`]
      : [],
  );
}

describe("two concurrent writes", () => {
  it.each<[ConflictRule, readonly string[], number]>([
    ["lastWrite", ["in the east 0.0,1.0,0.0"], 0],
    ["newestModel", ["in the east 0.0,1.0,0.0"], 0],
    ["mean", ["in the east 0.7,0.7,0.0"], 0],
    ["siblings", ["in the east 0.0,1.0,0.0", "in the west 1.0,0.0,0.0"], 0],
  ])("under %s leave %j on every replica", (rule, shoes, lost) => {
    const { run } = runPartitionedWrites(rule);
    for (const id of [r1, r2, r3, r4]) expect(shoesOf(run, id)).toEqual(shoes);
    expect(areReplicasEqual({ run, monitor: monitorOf(run.state) })).toBe(true);
    expect(monitorOf(run.state).lostWrites).toBe(lost);
  });

  it("both appear in search results as siblings", () => {
    const found = runPartitionedWrites("siblings").answers.flatMap((answer) =>
      answer.kind === "neighbours" ? answer.neighbours.filter(({ id }) => id === "shoe") : [],
    );
    expect(found.map(({ version }) => version.stamp?.coordinator)).toEqual([r3, r1]);
  });

  it("become one again with a write that has read them", () => {
    const { run } = runPartitionedWrites("siblings");
    put(run, 1, "as agreed", [0, 0, 1]);
    run.runFor(seconds(2));
    expect(shoesOf(run, r4)).toEqual(["as agreed 0.0,0.0,1.0"]);
  });
});
