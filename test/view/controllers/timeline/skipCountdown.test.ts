import { expect, it, vi } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { replicaId } from "../../../../src/base/ids.ts";
import { seconds } from "../../../../src/base/units.ts";
import { datasetByName } from "../../../../src/data/datasets/dataset.ts";
import { defaultInputs } from "../../../../src/host/firstRun.ts";
import { InlineRun } from "../../../../src/model/cluster/inlineRun.ts";
import { DEFAULT_CONTROLLER } from "../../../../src/model/protocol/controller/controller.ts";
import { seekTo, skipCountdown } from "../../../../src/view/controllers/timeline/seek.ts";
import { findNextCountdown } from "../../../../src/view/store/controller/countdowns.ts";
import { createHeadlessPage } from "../../../support/headlessPage.ts";
import { captureRunFrame } from "../../../support/narrationChecker.ts";
import { withMonitor } from "../../../support/withMonitor.ts";

it("skips to just after a failover, with the hash of an uninterrupted run, and can seek back", async () => {
  const page = await createHeadlessPage();
  const inputs = defaultInputs();
  const controller = { ...DEFAULT_CONTROLLER, pingInterval: seconds(1), failoverAfter: seconds(30) };
  const config = { ...inputs.config, cluster: { ...inputs.config.cluster, controller } };
  const command = { kind: "crash", replicaId: replicaId(1) } as const;
  await page.session.open({ ...inputs, config, commands: [{ at: seconds(1), command }] }, seconds(2));
  const countdown = await vi.waitFor(() => assertDefined(findNextCountdown(page.store.getState()), "a countdown"));
  const before = await page.session.pull();

  await skipCountdown(page, countdown);
  const skipped = await page.session.pull();
  expect(skipped).toMatchObject({ isPlaying: false, controller: { assignment: { term: 2 } } });
  expect(skipped.virtualNow - countdown.endsAt).toBeLessThan(seconds(0.5));
  const played = withMonitor(new InlineRun(config, datasetByName(config.workload.dataset)));
  played.runUntil(seconds(1));
  played.command(command);
  played.runUntil(skipped.virtualNow);
  expect(skipped.runHash).toBe(captureRunFrame(played).runHash);

  await seekTo(page, before.virtualNow);
  expect(await page.session.pull()).toMatchObject({ runHash: before.runHash, controller: before.controller });
});
