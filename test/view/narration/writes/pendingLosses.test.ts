// Between a failover and the rollback, the counter, the headline and the timeline all call the same writes at risk.

import { beforeAll, expect, it } from "vitest";
import { type Micros, millis, seconds } from "../../../../src/base/units.ts";
import { datasetByName } from "../../../../src/data/datasets/dataset.ts";
import { InlineRun } from "../../../../src/model/cluster/inlineRun.ts";
import { createRun, replay } from "../../../../src/model/history/replay.ts";
import { monitorOf, PAGE_MONITORING } from "../../../../src/model/observers/monitor.ts";
import { createLossLookup } from "../../../../src/model/observers/writes/lossLookup.ts";
import { listUserWriteOutcomes } from "../../../../src/model/observers/writes/writeReceipts.ts";
import { ShardedRun } from "../../../../src/model/shards/shardedRun.ts";
import { buildFeedRows, describeFeedRow } from "../../../../src/view/narration/events/feedRows.ts";
import { controllerStories } from "../../../../src/view/narration/lazyStories.ts";
import { selectStory } from "../../../../src/view/narration/selectStory.ts";
import { describeTimelineMark } from "../../../../src/view/narration/shards/shardedEventText.ts";
import { selectShardedStory } from "../../../../src/view/narration/shards/shardedStories.ts";
import { createFrameApplier } from "../../../../src/view/store/applyFrame.ts";
import { getEventContext } from "../../../../src/view/store/clusterKind.ts";
import { selectTimelineMarks } from "../../../../src/view/store/timeline/timelineMarks.ts";
import { createViewStore } from "../../../../src/view/store/viewStore.ts";
import { selectLossFigures } from "../../../../src/view/store/writes/lostWrites.ts";
import { compileInputs } from "../../../support/compileInputs.ts";
import { captureRunFrame } from "../../../support/narrationChecker.ts";
import { captureShardedFrame } from "../../../support/shardedClusters.ts";

beforeAll(() => controllerStories.load());

function listOwnWrites({ state }: InlineRun) {
  const { receipts, truth } = monitorOf(state);
  return [...listUserWriteOutcomes(receipts, createLossLookup(state, truth)).values()];
}

/** The leader and one client are cut off from 1 s to 8 s. Returns the screen at the heal and after the rollback. */
function watchHeal(cluster: object, leader: string, others: readonly string[], more: object = {}, shard?: number) {
  const inputs = compileInputs({
    cluster: { mode: "async", leader: "r1", ...cluster },
    workload: { dataset: "colours", writesPerSecond: 20, clients: 2 },
    actions: [
      {
        at: "1s",
        do: "partition",
        groups: [
          [leader, "c1"],
          [...others, "c2"],
        ],
        for: "7s",
      },
    ],
    ...more,
  });
  const dataset = datasetByName("colours");
  const run = createRun(inputs, dataset, PAGE_MONITORING);
  const store = createViewStore();
  store.patchState({ shard });
  const apply = createFrameApplier(store);
  const look = (at: Micros) => {
    replay(inputs, dataset, at, run);
    const frame =
      run instanceof ShardedRun ? captureShardedFrame(run) : run instanceof InlineRun && captureRunFrame(run);
    if (frame === false) throw new Error("The run is of an unknown kind.");
    apply({ ...frame, frame, branchPoint: undefined });
    const state = store.getState();
    const marks = selectTimelineMarks(state).filter(({ event }) => event.fact.kind === "writeLost");
    return {
      ...selectLossFigures(state),
      sentence: (selectShardedStory(state) ?? selectStory(state)).headline,
      ownWrites: run instanceof InlineRun ? listOwnWrites(run) : [],
      receipts: state.receipts.map(({ outcome }) => outcome),
      feed: buildFeedRows(state.eventFeed)
        .map((row) => describeFeedRow(row, getEventContext(state)))
        .join("\n"),
      kinds: [...new Set(marks.map(({ kind }) => kind))],
      words: marks.map((mark) => describeTimelineMark(mark, getEventContext(state))).join(),
    };
  };
  return { healed: look(millis(8_001)), rolledBack: look(seconds(10)) };
}

it("calls writes at risk until the old leader rolls them back", () => {
  const { healed, rolledBack } = watchHeal({}, "r1", ["r2", "r3"]);
  expect(healed).toMatchObject({
    lost: 0,
    kinds: ["atRisk"],
    sentence: expect.stringMatching(/are at risk\.$/),
  });
  expect(healed.words).toContain("is at risk");
  expect(healed.words).not.toContain("lost");
  expect(rolledBack).toMatchObject({ kinds: ["lost"], sentence: `${rolledBack.lost} acknowledged writes were lost.` });
});

it("does so in the event list", () => {
  const { healed, rolledBack } = watchHeal({}, "r1", ["r2", "r3"]);
  expect(healed.feed).toContain("at risk");
  expect(healed.feed).not.toContain("lost");
  expect(rolledBack.feed).toContain("lost");
  expect(rolledBack.feed).not.toContain("at risk");
});

it("keeps writes at risk apart from those that an earlier partition lost", () => {
  const actions = [
    { at: "1s", do: "partition", groups: [["r1", "c1"]], for: "2s" },
    { at: "4s", do: "transfer", replica: "r1" },
    { at: "6s", do: "partition", groups: [["r1", "c1"]], for: "2s" },
  ];
  const { healed, rolledBack } = watchHeal({}, "r1", [], { actions });
  expect(healed.kinds).toEqual(["lost", "atRisk"]);
  expect(Math.min(healed.lost, healed.atRisk)).toBeGreaterThan(0);
  expect(rolledBack).toMatchObject({ kinds: ["lost"], atRisk: 0 });
});

it("does so for receipts and the phones' orders", () => {
  const actions = [
    { at: "1s", do: "partition", groups: [["r1", "c1"]], for: "7s" },
    { at: "2s", do: "write", client: "c1", id: "order", text: "teal" },
  ];
  const { healed, rolledBack } = watchHeal({}, "r1", [], { actions });
  expect(healed).toMatchObject({ lost: 0, ownWrites: ["atRisk"], receipts: ["atRisk"] });
  expect(rolledBack).toMatchObject({ atRisk: 0, ownWrites: ["lost"], receipts: ["lost"] });
});

it("calls a dead leader's writes lost together, not one by one as their entries are replaced", () => {
  const actions = [
    { at: "1s", do: "partition", groups: [["r1", "c1", "c2"]], for: "5s" },
    { at: "6s", do: "crash", replica: "r1" },
  ];
  const { rolledBack } = watchHeal({}, "r1", [], { actions });
  expect(rolledBack.atRisk).toBe(0);
  expect(rolledBack.lost).toBeGreaterThan(90);
});

const THREE_SHARDS = { shards: { count: 3, machines: 3 } };

it.each([
  ["m1", "A", ["m2", "m3"]],
  ["m2", "B", ["m1", "m3"]],
])("does so for the shards of %s too", (machine, shard, others) => {
  const { healed, rolledBack } = watchHeal({ leader: undefined }, machine, others, THREE_SHARDS);
  expect(healed).toMatchObject({
    lost: 0,
    sentence: `Shard ${shard}: ${healed.atRisk} acknowledged writes are at risk.`,
  });
  expect(rolledBack.sentence).toContain(`lost ${rolledBack.lost} acknowledged writes`);
});

it("does so in an opened shard", () => {
  const { healed, rolledBack } = watchHeal({ leader: undefined }, "m1", ["m2", "m3"], THREE_SHARDS, 0);
  expect(healed).toMatchObject({ lost: 0, sentence: `Shard A: ${healed.atRisk} acknowledged writes are at risk.` });
  expect(rolledBack.sentence).toContain(`lost ${rolledBack.lost} acknowledged writes`);
});
