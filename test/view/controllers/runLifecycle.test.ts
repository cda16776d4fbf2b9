// Starting the default run from any other run, undoing that, and what new runs do with an imported dataset.
import { afterEach, describe, expect, it, vi } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { seconds } from "../../../src/base/units.ts";
import { PRESETS } from "../../../src/data/databases/presets.ts";
import { registerLoadedTable, unloadAllBut } from "../../../src/data/datasets/loadedDatasets.ts";
import { defaultInputs, FIRST_RUN_START_TIME } from "../../../src/host/firstRun.ts";
import type { ImportedDataset } from "../../../src/model/protocol/dataset.ts";
import { startPreset } from "../../../src/view/controllers/config/startPreset.ts";
import { startRushHour } from "../../../src/view/controllers/overload/rushHour.ts";
import { replaceRun, restartRun, startDefaultRun, undoRun } from "../../../src/view/controllers/runLifecycle.ts";
import { SLOW_RATE } from "../../../src/view/layout/timeline/playbackSpeeds.ts";
import { createPatchedRun } from "../../../src/view/store/runInputs.ts";
import { NO_TRAFFIC } from "../../../src/view/store/traffic.ts";
import { createHeadlessPage } from "../../support/headlessPage.ts";
import { loadFaq } from "../../support/loadFaq.ts";
import { readVectorTable, sampleJsonLines } from "../../support/sampleVectorFiles.ts";

it("opens the default run paused, and undo restores the previous run and speed", async () => {
  const page = await createHeadlessPage();
  const { config, ...rest } = defaultInputs();
  const five = { ...config, seed: 9, cluster: { ...config.cluster, replicaCount: 5 } };
  await page.session.open({ ...rest, config: five }, seconds(1));
  await page.session.setPlaybackRate(3);
  const speed = (rate: number) => vi.waitFor(() => expect(page.store.getState().playbackRate).toBe(rate));
  await speed(3);
  await page.session.pause();
  await vi.waitFor(() => expect(page.store.getState().isPlaying).toBe(false));
  await startDefaultRun(page);
  await speed(SLOW_RATE);
  const open = await page.session.inputs();
  expect(open.inputs).toEqual(defaultInputs());
  expect(open.at).toBeGreaterThanOrEqual(FIRST_RUN_START_TIME);
  expect(page.store.getState().isPlaying).toBe(false);
  await page.session.play();
  await undoRun(page);
  expect((await page.session.inputs()).inputs.config).toEqual(five);
  await speed(3);
  await vi.waitFor(() => expect(page.store.getState().isPlaying).toBe(false));
});

describe("a run with an imported dataset", () => {
  afterEach(() => unloadAllBut([]));

  /** Opens five replicas with `dataset`, and with traffic. */
  async function openRunWith(dataset: ImportedDataset, isScenario = false) {
    const page = await createHeadlessPage();
    const inputs = createPatchedRun(defaultInputs().config, { dataset, replicaCount: 5 });
    const run = { inputs, at: seconds(1) };
    const scenario = isScenario ? { ...run, name: "mine", title: "Mine", about: "", speed: 1 } : undefined;
    await replaceRun(page, { ...run, scenario }, "");
    await vi.waitFor(() => expect(page.store.getState().config?.workload.dataset).toEqual(dataset));
    const readConfig = async () => (await page.session.inputs()).inputs.config;
    return { page, readConfig, readNotice: () => page.store.getState().notice?.text };
  }

  it("keeps the texts through a reset, without the traffic that would delete them", async () => {
    const dataset = await loadFaq();
    const { page, readConfig, readNotice } = await openRunWith(dataset);
    await startDefaultRun(page);
    const { config } = defaultInputs();
    expect(await readConfig()).toEqual({ ...config, workload: { ...config.workload, ...NO_TRAFFIC, dataset } });
    expect(readNotice()).toBe("The cluster was reset to three replicas, with the items of faq.txt.");
  });

  it("keeps vectors through a reset, with the default traffic", async () => {
    const table = await readVectorTable("items.jsonl", sampleJsonLines());
    registerLoadedTable(table);
    const { page, readConfig } = await openRunWith(table.data);
    await startDefaultRun(page);
    const { config } = defaultInputs();
    expect(await readConfig()).toEqual({ ...config, workload: { ...config.workload, dataset: table.data } });
  });

  it("keeps the texts of a scenario when a database's settings replace it", async () => {
    const dataset = await loadFaq();
    const { page, readConfig } = await openRunWith(dataset, true);
    await startPreset(page, assertDefined(PRESETS[0], "a preset"));
    expect((await readConfig()).workload).toMatchObject({ ...NO_TRAFFIC, dataset });
  });

  it("keeps the texts through a restart, without a remark", async () => {
    const dataset = await loadFaq();
    const { page, readConfig, readNotice } = await openRunWith(dataset);
    await restartRun(page);
    expect((await readConfig()).workload.dataset).toEqual(dataset);
    expect(readNotice()).not.toContain("faq.txt");
  });

  it("says that an example run does not use the texts, and Undo brings them back", async () => {
    const dataset = await loadFaq();
    const { page, readConfig, readNotice } = await openRunWith(dataset);
    await startRushHour(page);
    expect(readNotice()).toMatch(/Undo brings yours back\. This run does not use faq\.txt\.$/);
    await undoRun(page);
    expect((await readConfig()).workload.dataset).toEqual(dataset);
  });
});
