// Checks the partition dialog's predictions for a cluster with a controller against real runs.
import { expect, it } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { type Address, CONTROLLER, clientId, clientIds } from "../../../../../src/base/ids.ts";
import { millis, seconds } from "../../../../../src/base/units.ts";
import { InlineRun } from "../../../../../src/model/cluster/inlineRun.ts";
import type { ReplicationMode, RunConfig } from "../../../../../src/model/protocol/config/config.ts";
import { defaultRun } from "../../../../../src/model/protocol/config/defaults.ts";
import { type ControllerConfig, DEFAULT_CONTROLLER } from "../../../../../src/model/protocol/controller/controller.ts";
import { describeControlledSide } from "../../../../../src/view/ui/shell/partition/controllerOutlook.ts";
import { r1, r2, r3 } from "../../../../support/frameBuilders.ts";
import { NarratedRun } from "../../../../support/narratedRun.ts";
import { captureRunFrame } from "../../../../support/narrationChecker.ts";

const SETTINGS: readonly (readonly [ReplicationMode, Partial<ControllerConfig>])[] = [
  ["asynchronous", {}],
  ["asynchronous", { lease: millis(300) }],
  ["asynchronous", { uncleanElection: false }],
  ["quorum", {}],
  ["quorum", { uncleanElection: true }],
  ["synchronous", {}],
  ["synchronous", { minInSync: 2, lease: millis(300) }],
];

const SPLITS = [
  [[r1], [r2, r3]],
  [[r1, r2], [r3]],
  [[r1, r3], [r2]],
  [[r1, r2, r3], []],
];

function checkPartition(config: RunConfig, groups: readonly (readonly Address[])[], isControllerDown: boolean): void {
  const run = new NarratedRun(config);
  run.storyAfter(millis(300));
  if (isControllerDown) run.give({ kind: "crashController" });
  run.storyAfter(millis(1));
  const { replicas, controller } = run.store.getState();
  const sentences = groups.map((group) =>
    describeControlledSide(group, groups, config.cluster, replicas, assertDefined(controller, "the controller")),
  );
  run.give({ kind: "partition", groups });
  const readCommits = () =>
    groups.map((group) =>
      Math.max(
        0,
        ...(run.run instanceof InlineRun ? captureRunFrame(run.run).replicas : [])
          .filter(({ replicaId }) => group.includes(replicaId))
          .map(({ status }) => status.commitIndex),
      ),
    );
  run.storyAfter(seconds(4));
  const before = readCommits();
  run.storyAfter(seconds(3));
  const isWriting = readCommits().map((index, side) => index > (before[side] ?? 0));
  const text = sentences.join(" ");
  expect(
    sentences.map((sentence) => /writes (continue|resume)/.test(sentence)),
    text,
  ).toEqual(isWriting);
  const isUnclean = run.eventsSince(0).some(({ fact }) => fact.kind === "leaderAppointed" && fact.isUnclean);
  expect(text.includes("unclean election"), text).toBe(isUnclean);
  expect(text.includes("will lose them"), text).toBe(isWriting.every(Boolean));
}

it.each(SETTINGS)("says which sides keep writing in %s mode with %j", (mode, options) => {
  const base = defaultRun(1);
  const config = {
    ...base,
    cluster: { ...base.cluster, mode, controller: { ...DEFAULT_CONTROLLER, ...options } },
    workload: { ...base.workload, clients: 3, writesPerSecond: 15, readsPerSecond: 0, searchesPerSecond: 0 },
  };
  checkPartition(config, [[r1], [r2, r3, CONTROLLER, ...clientIds(3)]], false);
  for (const split of SPLITS) {
    for (const side of [0, 1]) {
      const groups = split.map((ids, at) => [
        ...ids,
        ...ids.map((id) => clientId(id)),
        ...(at === side ? [CONTROLLER] : []),
      ]);
      if (groups.some(({ length }) => length === 0)) continue;
      checkPartition(config, groups, false);
      if (side === 0) checkPartition(config, groups, true);
    }
  }
});
