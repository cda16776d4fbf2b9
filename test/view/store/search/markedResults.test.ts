// Checks the preview's results and notes against the replicas' actual data and the ground truth.

import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import {
  clientId,
  clientIds,
  logIndex,
  type ReplicaId,
  replicaId,
  replicaIds,
  term,
} from "../../../../src/base/ids.ts";
import { nextChance, type RngState, randomIntBelow, rngStream, StreamKind } from "../../../../src/base/rng.ts";
import { addTime, millis, seconds } from "../../../../src/base/units.ts";
import { queryReplica } from "../../../../src/host/replicaRunner.ts";
import { compareSearch, type SearchableRun } from "../../../../src/host/searchComparison.ts";
import { InlineRun } from "../../../../src/model/cluster/inlineRun.ts";
import { monitorOf } from "../../../../src/model/observers/monitor.ts";
import { computeLosses } from "../../../../src/model/observers/writes/lostWrites.ts";
import { listStrandedWrites } from "../../../../src/model/observers/writes/strandedWrites.ts";
import type { Command } from "../../../../src/model/protocol/commands.ts";
import { DEFAULT_CLUSTER, DEFAULT_NETWORK, DEFAULT_WORKLOAD } from "../../../../src/model/protocol/config/defaults.ts";
import { compareVersions, type Item } from "../../../../src/model/protocol/item.ts";
import type { SearchComparison } from "../../../../src/model/protocol/search/searchComparison.ts";
import { getProductNote } from "../../../../src/view/narration/search/productNotes.ts";
import {
  type MarkedResult,
  markResults,
  mergeReplicaAnswers,
} from "../../../../src/view/store/search/markedResults.ts";
import { tinyDataset } from "../../../support/tinyDataset.ts";
import { withMonitor } from "../../../support/withMonitor.ts";

const K = 4;

function storeOf(run: InlineRun, id: ReplicaId): ReadonlyMap<string, Item> {
  return assertDefined(run.replicas.get(id), "a running server").store.items;
}

function randomFault(rng: RngState): Command {
  const id = assertDefined(replicaIds(3)[randomIntBelow(rng, 3)], "a server");
  const near = [...replicaIds(3), ...clientIds(3)].filter(() => nextChance(rng, 0.5));
  const item = assertDefined(tinyDataset.items[randomIntBelow(rng, tinyDataset.items.length)], "an item");
  const choices: readonly Command[] = [
    { kind: "crash", replicaId: id },
    { kind: "restart", replicaId: id },
    { kind: "restart", replicaId: id },
    { kind: "isolate", replicaId: id },
    { kind: "partition", groups: [near] },
    { kind: "heal" },
    { kind: "heal" },
    { kind: "write", client: clientId(1), draft: { kind: "delete", id: item.id } },
    { kind: "write", client: clientId(2), draft: { kind: "delete", id: item.id } },
  ];
  return assertDefined(choices[randomIntBelow(rng, choices.length)], "a trouble");
}

/** The false claim about `product`; undefined when all of them hold. */
function faultOf(
  run: InlineRun,
  server: ReplicaId,
  product: MarkedResult,
  best: readonly string[],
  shown: readonly string[],
): string | undefined {
  const { item, isInAnswer, current } = product;
  const saved = monitorOf(run.state).truth.latestById.get(item.id);
  const held = storeOf(run, server).get(item.id);
  const isCurrent = held !== undefined && saved !== undefined && compareVersions(held.version, saved.version) === 0;
  const isOlder = saved !== undefined && (held === undefined || compareVersions(held.version, saved.version) < 0);
  const losses = computeLosses(run.state, monitorOf(run.state));
  const { doomed } = losses;
  const pending = [...losses.pending, ...listStrandedWrites(run.state, monitorOf(run.state).truth, losses)];
  const isAtRisk = saved?.write !== undefined && pending.includes(saved.write);
  const isLost = saved?.write !== undefined && (saved.write.isLost || doomed.has(saved.write));
  const words = getProductNote(product)?.label ?? "";
  const holds = (() => {
    if (words === "") return isInAnswer && isCurrent && saved.item !== undefined;
    if (words === "shown instead")
      return isCurrent && !best.includes(item.id) && best.some((id) => !shown.includes(id));
    switch (words) {
      case "missing here":
        return !isInAnswer && held === undefined && !isLost && best.includes(item.id);
      case "missing: stale version here":
        return !isInAnswer && held !== undefined && isOlder && !isLost && best.includes(item.id);
      case "lost":
        return !isInAnswer && isLost && !isAtRisk && best.includes(item.id);
      case "its latest write is at risk":
        return isAtRisk && !isCurrent;
      case "displaced":
        return !isInAnswer && isCurrent && best.includes(item.id);
      case "was deleted":
        return isInAnswer && saved?.item === undefined && isOlder;
      case "its deletion was lost":
        return isInAnswer && saved?.item === undefined && isLost && !isAtRisk;
      case "renamed to":
      case "stale description":
      case "stale":
        return isInAnswer && isOlder && !isLost && saved?.item?.payload === current;
      case "its latest update was lost":
        return isInAnswer && isLost && !isAtRisk && saved?.item !== undefined;
      case "hidden by a newer write":
      case "not acknowledged yet":
        return true;
      default:
        return false;
    }
  })();
  return holds ? undefined : `${item.id} at r${server}: “${words}”`;
}

/** Samples the preview during random faults. Returns every false claim and every note seen. */
async function read(seed: number, mode: "asynchronous" | "quorum") {
  const rng = rngStream(seed, StreamKind.faults, 33);
  const workload = { ...DEFAULT_WORKLOAD, dataset: "colours", writesPerSecond: 12 } as const;
  const config = { seed, network: DEFAULT_NETWORK, workload, cluster: { ...DEFAULT_CLUSTER, mode } };
  const run = withMonitor(new InlineRun(config, tinyDataset));
  const faults: string[] = [];
  const met = new Set<string>();
  const stores: SearchableRun = {
    isExact: true,
    query: async (id, name, ...about) =>
      queryReplica(assertDefined(run.replicas.get(id), "a running server"), name, ...about),
  };
  for (let at = seconds(1); at <= seconds(14); at = addTime(at, millis(170))) {
    run.runUntil(at);
    if (nextChance(rng, 0.3)) run.command(randomFault(rng));
    const angle = randomIntBelow(rng, 628) / 100;
    const comparison = await compareSearch(run.state, stores, Float32Array.of(Math.cos(angle), Math.sin(angle)), K);
    const best = comparison.trueNearest.map(({ id }) => id);
    for (const answer of comparison.answers.filter(({ alive }) => alive)) {
      const { products, isWrong } = markResults(comparison, answer);
      const shown = products.filter(({ isInAnswer }) => isInAnswer).map(({ item }) => item.id);
      expect(shown).toEqual(answer.neighbours.map(({ id }) => id));
      for (const product of products) {
        met.add(getProductNote(product)?.label ?? "");
        const fault = faultOf(run, answer.replicaId, product, best, shown);
        if (fault !== undefined) faults.push(`${at} ${fault}`);
      }
      const isExcused = products.every(({ mark }) => mark === undefined || mark === "unconfirmed");
      if (isExcused === isWrong) faults.push(`${at} r${answer.replicaId} is called ${isWrong ? "wrong" : "right"}`);
    }
  }
  return { faults, met };
}

describe("marked results", () => {
  it("have accurate notes under random faults", async () => {
    const met = new Set<string>();
    const runs = [...[1, 2, 3, 4].map((seed) => [seed, "asynchronous"] as const), [1, "quorum"] as const];
    for (const [seed, mode] of runs) {
      const found = await read(seed, mode);
      expect(found.faults.slice(0, 5), `seed ${seed}, ${mode}`).toEqual([]);
      for (const words of found.met) met.add(words);
    }
    const rare = [
      "",
      "missing here",
      "missing: stale version here",
      "shown instead",
      "was deleted",
      "renamed to",
      "lost",
      "not acknowledged yet",
    ];
    expect(rare.filter((words) => !met.has(words))).toEqual([]);
  });

  it("merge leaderless answers by keeping the newest version of each item", () => {
    const version = (index: number) => ({ term: term(1), logIndex: logIndex(index) });
    const found = (id: string, score: number, index: number) => {
      const embedding = { values: new Float32Array([1]), digestLow: 0, digestHigh: 0 };
      const payload = { kind: "row", name: id, text: id } as const;
      return { id, score, version: version(index), item: { id, embedding, payload, version: version(index) } };
    };
    const [r1, r2] = [replicaId(1), replicaId(2)];
    const comparison: SearchComparison = {
      at: seconds(1),
      k: 2,
      trueNearest: [found("a", 0.9, 3), found("b", 0.8, 1)],
      answers: [
        { replicaId: r1, alive: true, vectorCount: 2, neighbours: [found("gone", 1, 1), found("a", 0.7, 1)] },
        { replicaId: r2, alive: true, vectorCount: 2, neighbours: [found("a", 0.9, 3), found("b", 0.8, 1)] },
      ],
      latestItems: [
        { id: "gone", version: version(2), deleted: true, isLost: false },
        { id: "a", version: version(3), deleted: false, isLost: false },
        { id: "b", version: version(1), deleted: false, isLost: false },
      ],
    };
    const idsOf = (isConfirmed: boolean) =>
      mergeReplicaAnswers(comparison, [r1, r2], isConfirmed)?.neighbours.map(({ id }) => id);
    expect(idsOf(true)).toEqual(["a", "b"]);
    expect(idsOf(false)).toEqual(["gone", "a"]);
  });
});
