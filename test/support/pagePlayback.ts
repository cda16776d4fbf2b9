/** Moves a headless page through its run, and reads its story. */
import { expect, vi } from "vitest";
import { addTime, type Micros } from "../../src/base/units.ts";
import { type Story, selectStory } from "../../src/view/narration/selectStory.ts";
import type { HeadlessPage } from "./headlessPage.ts";

async function untilShown({ store }: HeadlessPage, at: Micros): Promise<void> {
  await vi.waitFor(() => {
    const { virtualNow, isPlaying } = store.getState();
    expect({ virtualNow, isPlaying }).toEqual({ virtualNow: at, isPlaying: false });
  });
}

/** Seeks to `at` and waits for the store to update. */
export async function seekAndWait(page: HeadlessPage, at: Micros): Promise<void> {
  await page.session.seek(at);
  await untilShown(page, at);
}

/** Advances the run and waits for the store to update. */
export async function advanceBy(page: HeadlessPage, span: Micros): Promise<void> {
  const at = addTime((await page.session.query("hashNow")).at, span);
  await page.session.runTo(at);
  await untilShown(page, at);
}

/** The story as it reads during playback. */
export function currentStory({ store }: HeadlessPage): Story {
  return selectStory({ ...store.getState(), isPlaying: true });
}
