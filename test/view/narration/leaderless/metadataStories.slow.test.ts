import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { clientId, replicaId } from "../../../../src/base/ids.ts";
import { randomIntBelow, rngStream, StreamKind } from "../../../../src/base/rng.ts";
import { seconds } from "../../../../src/base/units.ts";
import { configOfSetup } from "../../../../src/drill/clusterSetup.ts";
import type { ClusterSetup } from "../../../../src/drill/drillTypes.ts";
import { InlineRun } from "../../../../src/model/cluster/inlineRun.ts";
import type { Command } from "../../../../src/model/protocol/commands.ts";
import { createKillCommand } from "../../../../src/model/protocol/commands.ts";
import { describeEvent } from "../../../../src/view/narration/events/eventText.ts";
import { describeMergedAnswerQuality } from "../../../../src/view/narration/shards/shardedSearchText.ts";
import { describeReceiptOutcome } from "../../../../src/view/narration/writes/writeReceiptText.ts";
import { getEventContext } from "../../../../src/view/store/clusterKind.ts";
import { getQuorumWarnings } from "../../../../src/view/store/clusterSelectors.ts";
import { adaptController } from "../../../../src/view/store/controller/adaptController.ts";
import { describePartitionSide, findWritableShards } from "../../../../src/view/ui/shell/partition/partitionOutlook.ts";
import { buildLegendContent } from "../../../../src/view/ui/views/cluster/stage/legendContent.ts";
import {
  describeMember,
  listMachineMembers,
  listReplicaMembers,
} from "../../../../src/view/ui/views/parts/compactCluster/clusterMembers.ts";
import { isLongSuite } from "../../../support/cases.ts";
import { NarratedRun } from "../../../support/narratedRun.ts";
import { captureRunFrame, findStyleProblems } from "../../../support/narrationChecker.ts";
import { captureShardedFrame } from "../../../support/shardedClusters.ts";
import { tinyDataset } from "../../../support/tinyDataset.ts";

const SHARDS = { count: 3, machines: 3 };

function start(cluster: ClusterSetup["cluster"] = {}, layout?: ClusterSetup["shards"]): NarratedRun {
  const workload = { writesPerSecond: 6, searchesPerSecond: 2 };
  const { shards, ...config } = configOfSetup({
    cluster: { preset: "weaviate", ...cluster },
    shards: layout,
    workload,
  });
  const narrated = new NarratedRun(config, shards);
  narrated.storyAfter(seconds(1));
  return narrated;
}

function act(kind: "crash" | "restart" | "pause" | "resume", id: number): Command {
  return { kind, replicaId: replicaId(id) };
}

function tell(narrated: NarratedRun, wait: number, ...commands: readonly Command[]): string {
  for (const command of commands) narrated.give(command);
  const story = narrated.storyAfter(seconds(wait));
  expect.soft(findStyleProblems(story)).toEqual([]);
  return [story.headline, story.reason, story.note, story.button?.label].join(" ");
}

describe.each([
  ["r", undefined],
  ["m", SHARDS],
])("the metadata on %s1 to 3", (prefix, shards) => {
  it("has a marked leader, and no controller", () => {
    const narrated = start({}, shards);
    const { run } = narrated;
    expect(tell(narrated, 0)).toMatch(/r1 leads the metadata|m1, the metadata's leader/);
    const frame = run instanceof InlineRun ? captureRunFrame(run) : captureShardedFrame(run);
    const members = frame.sharded ? listMachineMembers(frame.sharded) : listReplicaMembers(frame);
    expect(members.map((one) => describeMember(one).split(", ").at(-1))).toEqual([
      "leads the metadata",
      "metadata voter",
      "metadata voter",
    ]);
    const { marks, names } = buildLegendContent(frame, new Map(), false);
    expect(marks.map((mark) => names?.[mark])).toContain("leads the metadata");
  });

  it("refuses writes during an election, and without a majority", () => {
    const narrated = start({}, shards);
    expect(tell(narrated, 3, act("crash", 1))).toMatch(
      /^Writes are refused: the metadata has no leader.*Skip ahead 7 s/,
    );
    expect(tell(narrated, 12)).toContain(`New writes skip ${prefix}1, but still need two replicas.`);
    const log = narrated
      .eventsSince(0)
      .map((event) => describeEvent(event, getEventContext(narrated.store.getState())));
    expect(log).toContain(`${prefix}2 now leads the metadata`);
    expect(log.join()).toContain("was refused without the metadata's leader");
    expect(tell(narrated, 3, act("crash", 3))).toMatch(/no majority.*two of three.*Restart/);
  });

  it("shrinks a quorum, and later holds back the repair", () => {
    const narrated = start({ writeQuorum: 3 }, shards);
    expect(tell(narrated, 3, act("crash", 3))).toContain(`Quorums leave out ${prefix}3 only after 6 s`);
    expect(tell(narrated, 12)).toContain("only two replicas instead of three");
    expect(tell(narrated, 1, act("restart", 3))).toMatch(/missing some writes.*holds back writes from the last 30 s/);
  });

  it("needs its only voter, and no other node", () => {
    const narrated = start({ metadata: { voters: 1 } }, shards);
    const { run } = narrated;
    const frame = run instanceof InlineRun ? captureRunFrame(run) : captureShardedFrame(run);
    const members = frame.sharded ? listMachineMembers(frame.sharded) : listReplicaMembers(frame);
    expect(members.map((one) => describeMember(one).includes("metadata"))).toEqual([true, false, false]);
    expect(tell(narrated, 15, act("crash", 1))).toMatch(/the metadata needs .1.*no other node.*Restart .1/);
    expect(tell(narrated, 5, act("restart", 1))).not.toMatch(/refused/);
    expect(tell(narrated, 15, act("crash", 2), act("crash", 3))).not.toMatch(/refused|stopped/);
    for (const { quorumHealth } of narrated.store.getState().sharded?.shards ?? [])
      expect(quorumHealth).toEqual({ voterCount: 3, connectedVoters: 1, requiredVoters: 1 });
  });

  const settings = [
    [1, undefined],
    [2, undefined],
    [3, undefined],
    [2, 1],
    [3, 1],
    [1, 2],
  ] as const;

  // Outside the long suite, the clusters with and without shards divide the settings between them.
  it.each(settings.filter((_, index) => isLongSuite || index % 2 === (shards ? 1 : 0)))(
    "claims an outage only while no write succeeds, under random faults with W = %i and %s voters",
    (writeQuorum, voters) => {
      const narrated = start({ writeQuorum, metadata: { voters } }, shards && { ...shards, machines: 5 });
      const rng = rngStream(writeQuorum, StreamKind.faults);
      for (let step = 0; step < 40; step += 1) {
        const id = 1 + randomIntBelow(rng, shards ? 5 : 3);
        const commands: readonly Command[] = [
          ...(["crash", "restart", "restart", "pause", "resume", "resume"] as const).map((kind) => act(kind, id)),
          { kind: "partition", groups: [[replicaId(id), clientId(1)]] },
          { kind: "cut", from: replicaId(id), to: replicaId(2) },
          { kind: "heal" },
          { kind: "heal" },
        ];
        const told = tell(
          narrated,
          0.7 + randomIntBelow(rng, 8),
          assertDefined(commands[randomIntBelow(rng, commands.length)], "a command"),
        );
        expect(told).not.toMatch(/controller|undefined|leave out {2}|There is no leader|replicas are holding/);
        if (!/^(Writes are refused|Writes have stopped|No shard can)/.test(told)) continue;
        const recent = narrated.eventsSince(narrated.run.at - seconds(0.3));
        expect(recent.filter(({ fact }) => fact.kind === "writeAcknowledged")).toEqual([]);
      }
    },
  );
});

it("says on a receipt why the write was refused", () => {
  const narrated = start();
  tell(narrated, 1, createKillCommand(replicaId(1)), {
    kind: "write",
    client: clientId(2),
    draft: { kind: "delete", id: assertDefined(tinyDataset.items[0], "an item").id },
  });
  expect(narrated.store.getState().receipts.map((one) => describeReceiptOutcome(one))).toEqual([
    "refused without the metadata's leader: nothing was written",
  ]);
});

it("predicts and explains that a minority cannot write, even with W = 1", () => {
  const narrated = start({ writeQuorum: 1 });
  const { config, replicas } = narrated.store.getState();
  const { cluster } = assertDefined(config, "a configuration");
  const side = [replicaId(3), clientId(3)];
  expect(describePartitionSide(side, cluster, replicas)).toContain("without a majority for the metadata");
  expect(tell(narrated, 3, { kind: "partition", groups: [side] })).toContain("r3 refuses writes, because");
  const { shards } = assertDefined(start({}, { count: 3, machines: 5 }).store.getState().sharded, "shards");
  expect(findWritableShards(cluster, shards, [1, 2].map(replicaId))).toEqual([]);
  expect(findWritableShards(cluster, shards, [3, 4, 5].map(replicaId))).toEqual(["A", "B", "C"]);
});

it("previews the death of the metadata's leader", () => {
  const narrated = start({}, SHARDS);
  narrated.store.patchState({ previewedChange: { kind: "dies", machine: replicaId(1) } });
  expect(tell(narrated, 0)).toMatch(/writes to 3 shards pause.*metadata needs a new leader/);
  narrated.store.patchState({ previewedChange: { kind: "dies", machine: replicaId(2) } });
  expect(tell(narrated, 0)).toContain("all shards stay available");
});

it("reveals a shard that searches leave out", () => {
  const narrated = start({ replicas: 1 }, SHARDS);
  expect(tell(narrated, 10, act("crash", 3))).toMatch(/^Searches silently leave out shard C\./);
  const answer = assertDefined(narrated.store.getState().sharded?.answers.at(-1), "an answer");
  expect(describeMergedAnswerQuality(answer)).toBe("2 of 3 shards, C silently left out");
});

it("warns that W + R > N is not enough if quorums shrink", () => {
  const { cluster } = configOfSetup({ cluster: { preset: "weaviate", writeQuorum: 3 } });
  expect(getQuorumWarnings(cluster).overlap).toContain("can shrink");
  expect(getQuorumWarnings({ ...cluster, metadata: undefined }).overlap).toBeUndefined();
});

it("forgets a first leader that a smaller cluster lacks", () => {
  const config = configOfSetup({ cluster: { preset: "weaviate", metadata: { firstMember: "r3" } } });
  expect(
    adaptController({ ...config, cluster: { ...config.cluster, replicaCount: 2 } }).cluster.metadata,
  ).not.toHaveProperty("firstMember");
});

it("predicts that only the side of the only voter can write", () => {
  const { config, replicas } = start({ metadata: { voters: 1 } }).store.getState();
  const { cluster } = assertDefined(config, "a configuration");
  expect(describePartitionSide([replicaId(1)], cluster, replicas)).toContain("can write and search");
  expect(describePartitionSide([2, 3].map(replicaId), cluster, replicas)).toContain("refuses writes");
  const narrated = start({ metadata: { voters: 1 } }, SHARDS);
  narrated.store.patchState({ previewedChange: { kind: "dies", machine: replicaId(1) } });
  expect(tell(narrated, 0)).toContain("would have no majority");
  narrated.store.patchState({ previewedChange: { kind: "dies", machine: replicaId(2) } });
  expect(tell(narrated, 0)).toContain("all shards stay available");
});
