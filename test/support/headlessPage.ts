// The app's services without a UI: an in-process session whose frames feed the view state until the test ends.

import { expect, onTestFinished, vi } from "vitest";
import { seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { defaultInputs } from "../../src/host/firstRun.ts";
import { type RealClock, systemClock, yieldToOtherTasks } from "../../src/host/realClock.ts";
import { HostedSession } from "../../src/host/session.ts";
import type { AppServices } from "../../src/view/controllers/services.ts";
import { connectRun } from "./connectRun.ts";
import { InlineHost } from "./inlineHost.ts";
import { inlineServices } from "./inlineServices.ts";

const CLOCK_SPEEDUP = 10;

/** A clock for tests that wait for a lesson, which plays in slow motion. */
export const fastClock: RealClock = {
  now: () => CLOCK_SPEEDUP * systemClock.now(),
  after: (delay, then) => systemClock.after(delay / CLOCK_SPEEDUP, then),
};

/** A clock that a test can put forward, as if a slow machine had stalled. */
export function createStallingClock(): RealClock & { readonly stall: (durationMs: number) => void } {
  let offsetMs = 0;
  return {
    now: () => systemClock.now() + offsetMs,
    after: (delay, then) => systemClock.after(delay, then),
    stall: (durationMs) => {
      offsetMs += durationMs;
    },
  };
}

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
  const services = connectRun(session);
  let isOver = false;
  const loop = async () => {
    while (!isOver) {
      await services.feed.refresh();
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
  return { ...services, ...inlineServices };
}

export type HeadlessPage = Awaited<ReturnType<typeof createHeadlessPage>>;

/** Opens a shard, and waits until the store has its first frame. */
export async function openShard({ store }: Pick<AppServices, "store">, shard: number): Promise<void> {
  store.getState().showShard(shard);
  await vi.waitFor(() =>
    expect(store.getState()).toMatchObject({ sharded: { selectedShard: shard }, allShards: undefined }),
  );
}
