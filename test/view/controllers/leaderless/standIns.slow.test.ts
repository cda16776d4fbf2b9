// What each change of the cluster does to a run with stand-ins.
import { expect, it, vi } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { replicaId } from "../../../../src/base/ids.ts";
import { seconds } from "../../../../src/base/units.ts";
import { PRESETS } from "../../../../src/data/databases/presets.ts";
import { createPausedRunContent } from "../../../../src/data/link/runContent.ts";
import { roundTripsExactly } from "../../../../src/data/link/runDocument.ts";
import { inputsDigest, runToScenario, scenarioToInputs } from "../../../../src/data/scenarios/exportScenario.ts";
import { configOfSetup } from "../../../../src/drill/clusterSetup.ts";
import { FEATURES, STAND_IN_CONFLICTS } from "../../../../src/model/protocol/config/featureTable.ts";
import { readOpenCluster } from "../../../../src/view/controllers/config/openCluster.ts";
import { startPreset } from "../../../../src/view/controllers/config/startPreset.ts";
import { dispatchCommand } from "../../../../src/view/controllers/dispatchCommand.ts";
import { changeLeaderlessSettings } from "../../../../src/view/controllers/leaderless/leaderlessSettings.ts";
import {
  startStandInCluster,
  startWithoutStandIns,
} from "../../../../src/view/controllers/leaderless/standInCluster.ts";
import { setReplicationMode } from "../../../../src/view/controllers/replication/replicationMode.ts";
import { toggleSharding } from "../../../../src/view/controllers/shards/shardSettings.ts";
import { getQuorumWarnings } from "../../../../src/view/store/clusterSelectors.ts";
import { draftOfSetup } from "../../../../src/view/ui/shared/clusterForm/clusterDraft.ts";
import { resolveDraft } from "../../../../src/view/ui/shared/clusterForm/resolveDraft.ts";
import { stepReplicaCount } from "../../../../src/view/ui/shared/clusterForm/startCluster.ts";
import { buildSettingItems } from "../../../../src/view/ui/shell/palette/settingItems.ts";
import { describePartitionSide } from "../../../../src/view/ui/shell/partition/partitionOutlook.ts";
import { c1, r1, r2, r3 } from "../../../support/frames.ts";
import { createHeadlessPage } from "../../../support/headlessPage.ts";

const [r4, r5] = [replicaId(4), replicaId(5)];

async function openStandIns() {
  const page = await createHeadlessPage();
  await startStandInCluster(page);
  await vi.waitFor(() => expect(page.store.getState().replicas).toHaveLength(5));
  const readInputs = async () => (await page.session.inputs()).inputs;
  const readNotice = () => JSON.stringify(page.store.getState().notice);
  const setSloppy = async (sloppyQuorum: boolean) => {
    changeLeaderlessSettings(page, { sloppyQuorum });
    await vi.waitFor(() =>
      expect(page.store.getState().config?.cluster.leaderless?.sloppyQuorum ?? false).toBe(sloppyQuorum),
    );
  };
  return { page, readInputs, readNotice, setSloppy };
}

it("starts three replicas and two stand-ins, whose quorums overlap only while they are strict", async () => {
  const { page, setSloppy } = await openStandIns();
  const warn = () => {
    const { config } = page.store.getState();
    return config && getQuorumWarnings(config.cluster).overlap;
  };
  expect(page.store.getState().config?.cluster).toMatchObject({ replicaCount: 3, writeQuorum: 2, readQuorum: 2 });
  expect(warn()).toBe("Sloppy quorums need not overlap: reads may be stale");
  await setSloppy(false);
  expect(warn()).toBeUndefined();
});

it("keeps the stand-ins, their faults and each turn of the switch in links and files", async () => {
  const { page, readInputs, setSloppy } = await openStandIns();
  await dispatchCommand(page, {
    kind: "partition",
    groups: [
      [r1, r4, r5, c1],
      [r2, r3],
    ],
  });
  await dispatchCommand(page, { kind: "crash", replicaId: r5 });
  for (const isOn of [false, true, false]) {
    await setSloppy(isOn);
    const inputs = await readInputs();
    expect(roundTripsExactly(createPausedRunContent(inputs, seconds(6)))).toBe(true);
    const imported = scenarioToInputs(runToScenario(inputs, { at: seconds(6), speed: 1 }));
    expect(imported.ok && inputsDigest(imported.value)).toBe(inputsDigest(inputs));
  }
});

it("replays in a mode with a leader without the stand-ins and their faults, and says so", async () => {
  const { page, readInputs, readNotice } = await openStandIns();
  await dispatchCommand(page, { kind: "partition", groups: [[r1, r4, r5, c1]] });
  await dispatchCommand(page, { kind: "crash", replicaId: r5 });
  await setReplicationMode(page, "quorum");
  const inputs = await readInputs();
  expect(inputs.config.cluster.standIns).toBeUndefined();
  expect(inputs.commands.map(({ command }) => command)).toEqual([{ kind: "partition", groups: [[r1, c1]] }]);
  expect(readNotice()).toContain("The stand-ins and their faults are left out.");
  expect(roundTripsExactly(createPausedRunContent(inputs, seconds(6)))).toBe(true);
});

it("keeps the stand-ins when N changes, and removes them on request", async () => {
  const { page, readInputs } = await openStandIns();
  await stepReplicaCount(page, 1);
  expect((await readInputs()).config.cluster).toMatchObject({ replicaCount: 4, standIns: 2 });
  await startWithoutStandIns(page);
  const { cluster } = (await readInputs()).config;
  expect([cluster.mode, cluster.standIns, cluster.leaderless?.sloppyQuorum]).toEqual([
    "leaderless",
    undefined,
    undefined,
  ]);
});

it("refuses sharding, and drops the stand-ins for a preset", async () => {
  const { page, readInputs, readNotice } = await openStandIns();
  await toggleSharding(page);
  expect(readNotice()).toContain(FEATURES.standIns.sharded);
  for (const preset of PRESETS.filter(({ name }) => name === "cassandra")) await startPreset(page, preset);
  expect((await readInputs()).config.cluster.standIns).toBeUndefined();
  expect(readNotice()).toContain(STAND_IN_CONFLICTS.preset);
});

it("names the stand-ins among what the cluster form drops for shards, zones, a leader or a database", async () => {
  const initial = assertDefined(await readOpenCluster((await openStandIns()).page), "the cluster").setup;
  const changes = [
    { editedTexts: { shards: "3" } },
    { editedTexts: { zones: "3" } },
    { system: "quorum" },
    { system: "cassandra" },
  ] as const;
  for (const change of changes) {
    const resolved = resolveDraft({ initial, purpose: "stage" }, { ...draftOfSetup(initial), ...change });
    expect(resolved.problems).toEqual({});
    expect(resolved.droppedSettings).toContain("the stand-ins");
    expect(resolved.setup && configOfSetup(resolved.setup).cluster.standIns).toBeUndefined();
  }
});

it("counts stand-ins in a partition's outlook for writes, but not for searches", async () => {
  const { page, setSloppy } = await openStandIns();
  const predict = (...side: Parameters<typeof describePartitionSide>[0]) => {
    const { config, replicas } = page.store.getState();
    return config && describePartitionSide(side, config.cluster, replicas);
  };
  expect(predict(r1, r4, r5, c1)).toContain("(1 of 3 replicas, 2 stand-ins) can write, but a search needs 2 replicas.");
  expect(predict(r2, r3)).toContain("can write and search");
  expect(predict(r4, r5)).toContain("no replica is running");
  await setSloppy(false);
  expect(predict(r1, r4, r5, c1)).toContain("can neither write nor search");
});

it("offers the switch in the palette only with stand-ins", async () => {
  const { page } = await openStandIns();
  const findItem = () => buildSettingItems(page.store.getState()).find(({ title }) => title === "Sloppy quorum");
  expect(findItem()).toMatchObject({ unavailableReason: undefined });
  await startWithoutStandIns(page);
  await vi.waitFor(() => expect(findItem()?.unavailableReason).toMatch(/needs stand-ins/));
});
