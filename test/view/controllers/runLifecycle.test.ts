// Starting the default run from any other run, and undoing that.
import { expect, it, vi } from "vitest";
import { seconds } from "../../../src/base/units.ts";
import { defaultInputs, FIRST_RUN_START_TIME } from "../../../src/host/firstRun.ts";
import { startDefaultRun, undoRun } from "../../../src/view/controllers/runLifecycle.ts";
import { SLOW_RATE } from "../../../src/view/layout/timeline/playbackSpeeds.ts";
import { createHeadlessPage } from "../../support/headlessPage.ts";

it("opens the default run, and undo restores the previous run and speed", async () => {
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
  await vi.waitFor(() => expect(page.store.getState().isPlaying).toBe(true));
  await undoRun(page);
  expect((await page.session.inputs()).inputs.config).toEqual(five);
  await speed(3);
  await vi.waitFor(() => expect(page.store.getState().isPlaying).toBe(false));
});
