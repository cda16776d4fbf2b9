// The app's services without a UI: an in-process session whose frames feed the view state until the test ends.

import { expect, onTestFinished, vi } from "vitest";
import { seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { defaultInputs } from "../../src/host/firstRun.ts";
import { type RealClock, systemClock, yieldToOtherTasks } from "../../src/host/realClock.ts";
import { HostedSession } from "../../src/host/session.ts";
import type { AppServices } from "../../src/view/controllers/services.ts";
import { createFrameApplier } from "../../src/view/store/applyFrame.ts";
import { FrameCollector } from "../../src/view/store/frameCollector.ts";
import { FrameSource } from "../../src/view/store/frameSource.ts";
import { createViewStore } from "../../src/view/store/viewStore.ts";
import { pullFrame } from "../../src/view/ui/shared/startup/frameLoop.ts";
import { InlineHost } from "./inlineHost.ts";
import { inlineServices } from "./inlineServices.ts";

const CLOCK_SPEEDUP = 10;

/** A clock for tests that wait for a lesson, which plays in slow motion. */
export const fastClock: RealClock = {
  now: () => CLOCK_SPEEDUP * systemClock.now(),
  after: (delay, then) => systemClock.after(delay / CLOCK_SPEEDUP, then),
};

/** Starts with the default run, paused at two seconds. */
export async function createHeadlessPage(clock = systemClock) {
  const session = new HostedSession({
    host: new InlineHost(),
    hostShard: () => new InlineHost(),
    datasetByName,
    clock,
  });
  await session.pause();
  await session.open(defaultInputs(), seconds(2));
  const [frames, store, collector] = [new FrameSource(), createViewStore(), new FrameCollector()];
  const apply = createFrameApplier(store);
  let isOver = false;
  const loop = async () => {
    while (!isOver) {
      const frame = await pullFrame(session, store);
      collector.add(frame);
      frames.publish(frame);
      const batch = collector.take();
      if (batch !== undefined) apply(batch);
      await new Promise((resolve) => setTimeout(resolve, 1));
      // Node handles no messages while a timer is due, so two pages could starve a replay that yields between slices.
      await yieldToOtherTasks(systemClock);
    }
    session.close();
  };
  void loop();
  onTestFinished(() => {
    isOver = true;
  });
  return {
    session,
    frames,
    store,
    ...inlineServices,
  };
}

export type HeadlessPage = Awaited<ReturnType<typeof createHeadlessPage>>;

/** Opens a shard, and waits until the store has its first frame. */
export async function openShard({ store }: Pick<AppServices, "store">, shard: number): Promise<void> {
  store.getState().showShard(shard);
  await vi.waitFor(() =>
    expect(store.getState()).toMatchObject({ sharded: { selectedShard: shard }, allShards: undefined }),
  );
}
