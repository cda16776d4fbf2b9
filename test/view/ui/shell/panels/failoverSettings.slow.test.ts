// Starts runs from databases, converts them to other protocols and compares them. Every result must survive a link.
import { expect, it } from "vitest";
import { CONTROLLER, clientId, controllerMemberId } from "../../../../../src/base/ids.ts";
import { millis, seconds } from "../../../../../src/base/units.ts";
import { PRESETS, presetNamed } from "../../../../../src/data/databases/presets.ts";
import {
  applyPreset,
  findMatchingPreset,
  followPresetRouting,
} from "../../../../../src/data/scenarios/databases/presetConfig.ts";
import { RunComparer } from "../../../../../src/model/history/compareRuns.ts";
import type { Command } from "../../../../../src/model/protocol/commands.ts";
import { settingsForEveryMode } from "../../../../../src/model/protocol/comparison.ts";
import { electsLeader, protocolOf } from "../../../../../src/model/protocol/config/clusterTraits.ts";
import type { RunConfig } from "../../../../../src/model/protocol/config/config.ts";
import { defaultRun } from "../../../../../src/model/protocol/config/defaults.ts";
import { timingWarnings } from "../../../../../src/model/protocol/config/timeouts.ts";
import { DEFAULT_CONTROLLER } from "../../../../../src/model/protocol/controller/controller.ts";
import type { RunInputs } from "../../../../../src/model/protocol/session.ts";
import { startPreset } from "../../../../../src/view/controllers/config/startPreset.ts";
import { setControllerOptions, setFailover } from "../../../../../src/view/controllers/controller/failoverSettings.ts";
import { setReplicationMode } from "../../../../../src/view/controllers/replication/replicationMode.ts";
import { startRun, undoRun } from "../../../../../src/view/controllers/runLifecycle.ts";
import { toggleSharding } from "../../../../../src/view/controllers/shards/shardSettings.ts";
import { addController } from "../../../../../src/view/store/controller/failoverConversion.ts";
import { convertRunToMode } from "../../../../../src/view/store/leaderless/modeConversion.ts";
import { createRunInputs } from "../../../../../src/view/store/runInputs.ts";
import { convertToSharded, convertToUnsharded } from "../../../../../src/view/store/shards/shardConversion.ts";
import { buildPaletteGroups, searchPalette } from "../../../../../src/view/ui/shell/palette/paletteGroups.ts";
import { parseControllerForm } from "../../../../../src/view/ui/shell/panels/settings/controllerForm.ts";
import {
  buildSettingsComparison,
  defaultComparisonSpan,
} from "../../../../../src/view/ui/views/compare/comparisonRequest.ts";
import { describeOmittedActions } from "../../../../../src/view/ui/views/compare/omittedActions.ts";
import { buildRunLink } from "../../../../../src/view/ui/views/compare/runLinks.ts";
import { completedRuns, namedColumns } from "../../../../../src/view/ui/views/compare/runNames.ts";
import { r1, r2 } from "../../../../support/frameBuilders.ts";
import { createHeadlessPage, type HeadlessPage } from "../../../../support/headlessPage.ts";
import { tinyDataset } from "../../../../support/tinyDataset.ts";

const OPENSEARCH = applyPreset(defaultRun(1), presetNamed("opensearch"));

const FAULTS: readonly Command[] = [
  { kind: "crashController" },
  { kind: "restartController" },
  { kind: "cut", from: r1, to: CONTROLLER },
  { kind: "partition", groups: [[CONTROLLER]] },
  { kind: "partition", groups: [[r1], [r2, CONTROLLER]] },
];

const FAULTY: RunInputs = {
  ...createRunInputs(OPENSEARCH),
  commands: FAULTS.map((command, at) => ({ at: millis(100 * (at + 1)), command })),
};

/** Waits until the page shows the session's run, checks that a link reproduces it, and returns its settings. */
async function readSharedConfig({ session, frames }: HeadlessPage): Promise<RunConfig> {
  const { inputs, at } = await session.inputs();
  for (let count = 0; count < 3; count += 1) {
    const shown = frames.latest;
    await expect.poll(() => frames.latest !== shown, { interval: 1 }).toBe(true);
  }
  expect(buildRunLink("", inputs, { from: at, to: at })).toBeDefined();
  return inputs.config;
}

it.each(PRESETS)("starts from $title as one undo step", async (preset) => {
  const page = await createHeadlessPage();
  const before = await readSharedConfig(page);
  await startPreset(page, preset);
  expect(findMatchingPreset(await readSharedConfig(page))).toBe(preset);
  await undoRun(page);
  expect(await readSharedConfig(page)).toEqual(before);
});

it.each([false, true])("changes the failover and keeps the other settings (sharded: %s)", async (isSharded) => {
  const page = await createHeadlessPage();
  if (isSharded) await toggleSharding(page);
  const { cluster: _, ...rest } = await readSharedConfig(page);
  await setReplicationMode(page, "synchronous");
  await readSharedConfig(page);
  await setFailover(page, "controller");
  expect(await readSharedConfig(page)).toMatchObject({
    ...rest,
    cluster: { mode: "synchronous", controller: DEFAULT_CONTROLLER },
  });
  await page.session.command({ kind: "crashController" });
  await setControllerOptions(page, { ...DEFAULT_CONTROLLER, lease: millis(300), uncleanElection: undefined });
  expect((await readSharedConfig(page)).cluster.controller?.lease).toBe(millis(300));
  expect(page.store.getState().controller?.status).toBe("down");
  await setFailover(page, "election");
  expect(protocolOf((await readSharedConfig(page)).cluster)).toBe("raft");
});

it("gives every electing database a controller whose timeouts fit", () => {
  for (const config of PRESETS.map((preset) => applyPreset(defaultRun(1), preset)))
    if (electsLeader(config.cluster)) expect(timingWarnings(addController(config))).toEqual([]);
});

it("keeps the controller's faults with shards, and drops them without a leader", () => {
  const span = { from: seconds(1), to: seconds(1) };
  const sharded = convertToSharded(FAULTY, span.to);
  const back = convertToUnsharded(sharded, span.to);
  expect({ ...back, config: followPresetRouting(back.config) }).toEqual(FAULTY);
  const leaderless = convertRunToMode("leaderless", FAULTY, span.to, []);
  expect(leaderless.config.cluster).not.toHaveProperty("controller");
  expect(leaderless.commands.map(({ command }) => command)).toEqual([{ kind: "partition", groups: [[r1], [r2]] }]);
  for (const inputs of [sharded, leaderless, convertRunToMode("leaderless", sharded, span.to, [])])
    expect(buildRunLink("", inputs, span)).toBeDefined();
});

function compareFaults(inputs: RunInputs) {
  const { cluster } = inputs.config;
  const open = { cluster, inputs, at: seconds(1), end: seconds(1) };
  const order = buildSettingsComparison(
    open,
    settingsForEveryMode(cluster),
    "faults",
    defaultComparisonSpan(open, "faults"),
  );
  const comparer = new RunComparer(order, () => tinyDataset);
  comparer.advance();
  const runs = completedRuns(namedColumns(order, comparer.result ?? []));
  for (const { run } of runs) expect(buildRunLink("", run.inputs, order)).toBeDefined();
  return { runs, notes: describeOmittedActions(order, runs) };
}

it("compares long enough for a slow controller to fail over, which two Raft replicas cannot", () => {
  const groups = [
    [r1, clientId(1)],
    [r2, CONTROLLER],
  ];
  const { runs } = compareFaults({
    ...createRunInputs(applyPreset(defaultRun(1), presetNamed("patroni"))),
    commands: [
      { at: seconds(13), command: { kind: "partition", groups } },
      { at: seconds(15), command: { kind: "crash", replicaId: r1 } },
      { at: seconds(15), command: { kind: "heal" } },
    ],
  });
  expect(runs.map(({ title }) => title)).toEqual(["Asynchronous", "Quorum", "Synchronous", "Quorum by election"]);
  const [asynchronous, , synchronous, elected] = runs.map(({ run }) => run.measures);
  expect(asynchronous?.lost).toBeGreaterThan(0);
  expect(synchronous).toMatchObject({ lost: 0, leaderChanges: 1 });
  expect(synchronous?.unavailableTime).toBeLessThan(seconds(31));
  expect(elected?.unavailableTime).toBeGreaterThan(seconds(40));
});

it("says that columns without a controller leave out its faults", () => {
  const { runs, notes } = compareFaults(FAULTY);
  expect(runs.map(({ run }) => run.inputs.commands.length)).toEqual([5, 5, 5, 1]);
  expect(notes[0]).toMatch(/^Columns without a controller leave out/);
});

it.each([
  [
    { lease: "0,3", maxFailoverLag: "" },
    { lease: millis(300), maxFailoverLag: undefined },
  ],
  [{ pingInterval: "" }, { option: "pingInterval" }],
  [{ pingInterval: "1" }, { option: "failoverAfter" }],
  [{ lease: "0.1" }, { option: "lease" }],
  [{ maxLag: "0.001" }, { option: "maxLag" }],
  [{ minInSync: "3" }, { option: "minInSync" }],
  [{ minInSync: "1.5" }, { option: "minInSync" }],
])("reads the controller's fields %j", (texts, expected) => {
  expect(parseControllerForm(DEFAULT_CONTROLLER, texts, OPENSEARCH.cluster)).toMatchObject(expected);
});

it("finds databases and the controller's actions in the palette", async () => {
  const page = await createHeadlessPage();
  await setFailover(page, "controller");
  await readSharedConfig(page);
  const find = (query: string) =>
    searchPalette(buildPaletteGroups(page.store.getState(), undefined), query)[0]?.items[0]?.item;
  expect(find("pgvector")?.title).toMatch(/^PostgreSQL/);
  expect(find("Elasticsearch")?.title).toMatch(/^OpenSearch/);
  expect(find("Milvus")?.badge).toBe("No preset");
  for (const verb of ["pause", "resume", "kill", "restart", "isolate"]) {
    await find(`${verb} controller`)?.perform(page);
    await readSharedConfig(page);
  }
  expect((await page.session.inputs()).inputs.commands.map(({ command }) => command.kind)).toEqual([
    "pauseController",
    "resumeController",
    "crashController",
    "restartController",
    "partition",
  ]);
});

it("replays the faults of a controller's members after the members have gone", async () => {
  const page = await createHeadlessPage();
  const commands: readonly Command[] = [
    { kind: "crashController", member: 3 },
    { kind: "partition", groups: [[r1], [r2, controllerMemberId(3)]] },
  ];
  const inputs = {
    ...createRunInputs(applyPreset(defaultRun(1), presetNamed("qdrant"))),
    commands: commands.map((command) => ({ at: millis(100), command })),
  };
  await startRun(page, inputs, seconds(1), "");
  await readSharedConfig(page);
  await toggleSharding(page);
  expect(await readSharedConfig(page)).toMatchObject({ shards: {}, cluster: { controller: { members: "shared" } } });
  expect(page.frames.latest?.config.cluster.controller?.members).toBe("shared");
  await setControllerOptions(page, DEFAULT_CONTROLLER);
  expect((await readSharedConfig(page)).cluster.controller).toEqual(DEFAULT_CONTROLLER);
});
