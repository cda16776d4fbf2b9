// The shard map describes a search accurately, and predicts what probing more shards would find.
import { describe, expect, it } from "vitest";
import { clientId, logIndex, term } from "../../../../src/base/ids.ts";
import { randomIntBelow, rngStream } from "../../../../src/base/rng.ts";
import { seconds } from "../../../../src/base/units.ts";
import type { MergedAnswer } from "../../../../src/model/protocol/shards/shards.ts";
import {
  analyzeShardedSearch,
  describeNeighbourResult,
  describeShardProbe,
  formatShardMapTitle,
  type ShardMapSearch,
} from "../../../../src/view/narration/shards/shardMapText.ts";
import { createMonitoredShardedRun, shardedTestConfig } from "../../../support/shardedClusters.ts";
import { tinyDataset } from "../../../support/tinyDataset.ts";

/** The searches of two seconds, each of which asked the nearest shard. */
function searches(): readonly MergedAnswer[] {
  const searching = { workload: { writesPerSecond: 0, searchesPerSecond: 20 } };
  const run = createMonitoredShardedRun(shardedTestConfig(1, { by: "nearness", nprobe: 1 }, searching), tinyDataset);
  const answers: MergedAnswer[] = [];
  run.sharded.onAnswer = (answer) => answers.push(answer);
  run.runUntil(seconds(2));
  return answers;
}

/** Six shards, A the nearest. */
const inOrder = [0, 1, 2, 3, 4, 5].map((shard) => ({ shard, items: 4, nearest: 0 }));

const missedBy = ({ nearest }: ShardMapSearch) => nearest.filter(({ fault }) => fault !== undefined).length;

describe("a search on the shard map", () => {
  it("reports the real misses, which never increase with more shards", () => {
    const answers = searches();
    expect(answers.length).toBeGreaterThan(20);
    for (const answer of answers) {
      const real = analyzeShardedSearch(answer, 1);
      expect(real.isActualSearch).toBe(true);
      expect(missedBy(real)).toBe(answer.missing?.length);
      const missed = [1, 2, 3, 4, 5, undefined].map((nprobe) => missedBy(analyzeShardedSearch(answer, nprobe)));
      expect(missed).toEqual(missed.toSorted((a, b) => b - a));
      expect(missed.at(-1)).toBe(0);
    }
    expect(answers.some((answer) => missedBy(analyzeShardedSearch(answer, 1)) > 0)).toBe(true);
  });

  const answer: MergedAnswer = {
    ...{ searchNumber: 1, client: clientId(1), startedAt: seconds(1), endedAt: seconds(1.02), outcome: "whole" },
    neighbours: [],
    trueNearest: [..."abcde"].map((id, at) => ({ id, shard: at < 3 ? 0 : at - 2 })),
    missing: [..."de"].map((id, at) => ({ id, shard: at + 1, why: "notAsked" as const })),
    near: [0, 1, 2, 3, 4, 5].map((shard) => ({ shard, items: 4, nearest: shard === 0 ? 3 : shard < 3 ? 1 : 0 })),
    parts: [{ shard: 0, outcome: "answered", endedAt: seconds(1.02), queriedReplicas: [] }],
  };

  it.each([
    [1, "One shard queried, three of five found.", "The other two are in B and C."],
    [2, "Two shards would find four of five.", "The other one is in C."],
    [3, "Three shards would find all five.", "The nearest are in A, B and C."],
    [undefined, "Six shards would find all five.", "The nearest are in A, B and C."],
  ])("is summarized in two sentences: %s", (nprobe, first, second) => {
    expect(formatShardMapTitle(analyzeShardedSearch(answer, nprobe))).toEqual([first, second]);
  });

  it("gives another reason for a miss when every shard was probed", () => {
    const silent = { ...answer, near: undefined, missing: [{ id: "d", shard: 0, why: "silent" as const }] };
    const { near: _, ...dealt } = silent;
    const trueNearest = answer.trueNearest?.map((item) => ({ ...item, shard: 0 })) ?? [];
    expect(formatShardMapTitle(analyzeShardedSearch({ ...dealt, trueNearest }, undefined))).toEqual([
      "One shard queried, four of five found.",
      "The other one is in A, which did not respond.",
    ]);
  });

  it.each([
    ["a", 0, "One shard queried, the nearest found.", "It is in A."],
    ["a", 1, "One shard queried, the nearest not found.", "It is in B."],
    ["ab", 0, "One shard queried, both found.", "The nearest are in A."],
    ["ab", 1, "One shard queried, none of two found.", "Both are in B."],
    ["abcde", 3, "One shard queried, none of five found.", "All five are in D."],
  ])("counts %s in one shard", (ids, shard, first, second) => {
    const trueNearest = [...ids].map((id) => ({ id, shard }));
    const missing = shard === 0 ? [] : trueNearest.map((item) => ({ ...item, why: "notAsked" as const }));
    expect(formatShardMapTitle(analyzeShardedSearch({ ...answer, trueNearest, missing }, 1))).toEqual([first, second]);
  });

  it("has counts that add up for any mix of errors", () => {
    const fates = ["right", "silent", "missing", "skipped", "outdated", "displaced"] as const;
    const words = ["none", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];
    const countsIn = (text: string) =>
      (text.toLowerCase().match(/\b[a-z]+\b/g) ?? []).flatMap((word) => {
        if (words.includes(word)) return words.indexOf(word);
        return word === "both" ? 2 : [];
      });
    const rng = rngStream(5, 1);
    for (let round = 0; round < 400; round += 1) {
      const heard = 1 + randomIntBelow(rng, 6);
      const items = Array.from({ length: 2 + randomIntBelow(rng, 8) }, (_, at) => {
        const shard = randomIntBelow(rng, 6);
        const fate = shard < heard ? (fates[randomIntBelow(rng, fates.length)] ?? "right") : ("notAsked" as const);
        return { id: `item-${at}`, shard, fate };
      });
      const mixed: MergedAnswer = {
        ...answer,
        trueNearest: items.map(({ id, shard }) => ({ id, shard })),
        missing: items.flatMap(({ id, shard, fate }) =>
          fate === "right" || fate === "outdated" || fate === "displaced" ? [] : [{ id, shard, why: fate }],
        ),
        neighbours: items.flatMap(({ id, shard, fate }) => {
          const found = { id, shard, score: 1, version: { term: term(0), logIndex: logIndex(0) } };
          if (fate === "displaced") return [{ ...found, id: `ghost of ${id}`, fault: "ghost" }];
          return fate === "right" ? [found] : fate === "outdated" ? [{ ...found, fault: fate }] : [];
        }),
        parts: Array.from({ length: heard }, (_, shard) => ({
          ...{ shard, outcome: "answered" as const, endedAt: seconds(1.02), queriedReplicas: [] },
        })),
      };
      const nprobe = 1 + randomIntBelow(rng, 6);
      const isFound = ({ shard, fate }: (typeof items)[number]) =>
        shard < nprobe && (fate === "right" || fate === "notAsked");
      const found = items.filter(isFound).length;
      const [first, second] = formatShardMapTitle(analyzeShardedSearch({ ...mixed, near: inOrder }, nprobe));
      const [asked, ...finds] = countsIn(first);
      expect(asked).toBe(nprobe);
      expect(finds).toEqual(found === items.length ? [found] : [found, items.length]);
      const away = countsIn(second).reduce((sum, count) => sum + count, 0);
      expect(away, `${first} ${second}`).toBe(items.length - found);
    }
  });

  it("reports a search that an overloaded client skipped", () => {
    const { trueNearest: _, missing: __, near: ___, ...bare } = answer;
    const skipped = analyzeShardedSearch({ ...bare, outcome: "skipped" }, undefined);
    expect(formatShardMapTitle(skipped)).toEqual(["The client skipped this search.", "It was overloaded."]);
    expect(describeShardProbe(0, skipped)).toBe("not queried");
  });

  it("distinguishes actual from predicted results", () => {
    const [real, previewedChange] = [analyzeShardedSearch(answer, 1), analyzeShardedSearch(answer, 2)];
    expect(real.nearest.map((near) => describeNeighbourResult(near, real))).toEqual([
      "found",
      "found",
      "found",
      "missed",
      "missed",
    ]);
    expect(previewedChange.nearest.map((near) => describeNeighbourResult(near, previewedChange)).slice(3)).toEqual([
      "would be found",
      "would be missed",
    ]);
    expect([0, 1, 2].map((shard) => describeShardProbe(shard, previewedChange))).toEqual([
      "would be queried",
      "would be queried",
      "would not be queried",
    ]);
    const old = { id: "a", shard: 0, fault: "outdated" as const };
    expect(describeNeighbourResult(old, real)).toBe("stale");
  });
});
