// How a sharded cluster applies and rejects commands.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { clientId, replicaId } from "../../../src/base/ids.ts";
import { type Micros, millis, seconds, ZERO } from "../../../src/base/units.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { explainUnsupportedCommand } from "../../../src/model/cluster/unsupportedCommands.ts";
import type { Command } from "../../../src/model/protocol/commands.ts";
import type { DatasetContent } from "../../../src/model/protocol/dataset.ts";
import type { ClusterEvent } from "../../../src/model/protocol/events/events.ts";
import { shardByHash } from "../../../src/model/shards/itemSharding.ts";
import { ShardedRun } from "../../../src/model/shards/shardedRun.ts";
import { shardedTestConfig } from "../../support/shardedClusters.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

function write(id: string, values: Float32Array, client = 1): Command {
  const payload = { kind: "row", name: id, text: "" } as const;
  return { kind: "write", client: clientId(client), draft: { kind: "put", id, values, payload } };
}

/** The first item alone, in both embedding models. */
function firstOf(dataset: DatasetContent): DatasetContent {
  const { byMeaning, ...own } = dataset;
  const cut = { ...own, items: dataset.items.slice(0, 1), initialCount: 1 };
  return byMeaning === undefined ? cut : { ...cut, byMeaning: firstOf(byMeaning) };
}

describe("a command for a shard that does not exist", () => {
  const promote: Command = { kind: "promote", replicaId: replicaId(1) };

  it.each([6, -1, 0.5])("is refused, and fails if it is executed anyway: shard %d", (shard) => {
    const run = new ShardedRun(shardedTestConfig(1), tinyDataset);
    expect(run.sharded.problemOf(promote, shard)).toEqual({
      field: "shard",
      message: "Choose one of the shards A to F.",
    });
    expect(() => run.applyCommand({ command: promote, shard })).toThrow(`there is no shard ${shard}`);
  });
});

describe("a write to a shard without items", () => {
  it("is validated against the cluster's dimension and stored in its embedding model", () => {
    const dataset = firstOf(datasetByName("products"));
    const { workload } = shardedTestConfig(1);
    const run = new ShardedRun(shardedTestConfig(1, {}, { workload: { ...workload, embedding: "letters" } }), dataset);
    const full = shardByHash(assertDefined(dataset.items[0], "an item").id, 6);
    const id = assertDefined(
      ["a", "b", "c"].find((name) => shardByHash(name, 6) !== full),
      "an id of an empty shard",
    );
    const { dimension } = dataset;
    expect(run.sharded.problemOf(write(id, new Float32Array(dimension + 1).fill(1)))?.field).toBe("vector");
    run.command(write(id, new Float32Array(2 * dimension).fill(1)));
    const operation = run.clusters[shardByHash(id, 6)]?.state.writes[0]?.operation;
    expect(operation?.kind === "put" && operation.embedding.values.length).toBe(dimension);
  });
});

describe("a write under k-means sharding", () => {
  it("pins its item to a shard only if accepted", () => {
    const run = new ShardedRun(shardedTestConfig(1, { by: "nearness", count: 3 }), tinyDataset);
    run.command(write("new", Float32Array.of(1, 0), 50));
    expect(run.sharded.state.pinnedShards.size).toBe(0);
    run.command(write("new", Float32Array.of(1, 0)));
    expect(run.sharded.state.pinnedShards.size).toBe(1);
  });
});

describe("a search by a client that does not exist", () => {
  it("is refused with a reason, and the run continues", () => {
    const run = new ShardedRun(shardedTestConfig(1), tinyDataset);
    const reasons: string[] = [];
    run.sharded.onIgnored = (_, { message }) => reasons.push(message);
    run.command({ kind: "search", client: clientId(50), values: Float32Array.of(1, 0), k: 3 });
    expect(reasons).toEqual(["There is no c50 in this cluster."]);
    expect(run.sharded.state.router.openRequests).toEqual([]);
    expect(run.runUntil(seconds(1))).toBe(true);
  });
});

describe("the number of shards that a search asks", () => {
  it("is reported when a scripted change is skipped or invalid", () => {
    const run = new ShardedRun(shardedTestConfig(1, { by: "nearness" }), tinyDataset);
    const facts: ClusterEvent[] = [];
    const nothing = () => undefined;
    const observer = { replica: nothing, client: nothing, onSend: nothing, onMessageLost: nothing };
    assertDefined(run.shards[0], "a shard").state.observer = { ...observer, fact: (event) => facts.push(event) };
    run.runUntil(seconds(1));
    const told = () => facts.flatMap(({ fact }) => ("command" in fact ? [fact] : []));
    const chosen = { kind: "setNprobe", nprobe: 2 } as const;
    run.command(chosen);
    run.applyCommand({ command: { kind: "leftOut", step: { kind: "setNprobe", nprobe: 3 } }, script: true });
    run.applyCommand({ command: { kind: "setNprobe", nprobe: 40 }, script: true });
    expect(told()).toMatchObject([
      { kind: "stepLeftOut", holds: chosen },
      { kind: "commandIgnored", problem: { field: "nprobe" } },
    ]);
    expect(run.sharded.state.config.shards.nprobe).toBe(2);
  });
});

describe("replica routing", () => {
  it("can change during a run, but only in a sharded cluster", () => {
    const run = new ShardedRun(shardedTestConfig(1, {}, { workload: { searchesPerSecond: 20 } }), tinyDataset);
    const asked = new Set<number>();
    run.sharded.onAnswer = ({ client, parts }) => {
      for (const {
        queriedReplicas: [first],
      } of parts)
        if (client === clientId(1) && first !== undefined) asked.add(first.replica);
    };
    run.runUntil(seconds(2));
    run.hash();
    expect([...asked]).toEqual([1]);
    run.command({ kind: "setRouting", routing: "random" });
    run.runUntil(seconds(4));
    run.hash();
    expect(asked.size).toBe(3);
    const { shards: _, ...alone } = shardedTestConfig(1);
    expect(explainUnsupportedCommand(alone, { kind: "setRouting", routing: "random" })?.field).toBe("routing");
  });

  it("keeps the answer to a commanded search after the workload's searches have displaced it", () => {
    const run = new ShardedRun(shardedTestConfig(1), tinyDataset);
    run.runUntil(seconds(1));
    run.command({
      kind: "search",
      client: clientId(2),
      values: Float32Array.of(1, 0),
      k: 3,
    });
    run.runUntil(seconds(30));
    run.hash();
    const { answers, lastUserSearch } = run.sharded.state;
    expect(lastUserSearch).toMatchObject({ client: clientId(2), startedAt: seconds(1), outcome: "whole" });
    expect(answers).not.toContain(lastUserSearch);
  });

  it("avoids partial answers once hedged reads are enabled", () => {
    const lacking = (askAgainAfter: Micros) => {
      const run = new ShardedRun(shardedTestConfig(1, {}, { workload: { askAgainAfter: ZERO } }), tinyDataset);
      run.runUntil(seconds(1));
      run.command({ kind: "setAskAgain", askAgainAfter });
      run.command({ kind: "crash", replicaId: replicaId(4) });
      run.runUntil(seconds(6));
      run.hash();
      expect(run.sharded.state.answers.at(-1)?.outcome).toBe("whole");
      return run.sharded.state.lastIncompleteSearch?.outcome;
    };
    expect(lacking(ZERO)).toBe("partial");
    expect(lacking(millis(60))).toBeUndefined();
    const { shards: _, ...alone } = shardedTestConfig(1);
    expect(explainUnsupportedCommand(alone, { kind: "setAskAgain", askAgainAfter: ZERO })?.field).toBe("askAgainAfter");
  });
});
