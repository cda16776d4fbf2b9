/** Jumps to the event that violated a guarantee, and back again. A command issued there starts a new branch. */
import { assertDefined } from "../../../base/assert.ts";
import type { Verdict } from "../../../model/protocol/guarantees/verdict.ts";
import { getShownShard } from "../../store/shards/shardSelection.ts";
import { notifyOnError } from "../notifyOnError.ts";
import type { AppServices } from "../services.ts";

/** True when the page can show the first event that broke this guarantee. */
export function canShowViolation({ at, sequence }: Verdict): boolean {
  return at !== undefined && sequence !== undefined;
}

/** Pauses the run right after the first event that broke this guarantee. */
export async function showViolation(services: AppServices, verdict: Verdict): Promise<void> {
  const { session, frames, store } = services;
  await notifyOnError(services, async () => {
    const { isPlaying, shownViolation, virtualNow } = store.getState();
    const at = assertDefined(verdict.at, "when it broke");
    const sequence = assertDefined(verdict.sequence, "the event that broke it");
    const wasPlaying = shownViolation?.wasPlaying ?? isPlaying;
    const from = shownViolation?.from ?? frames.latest?.virtualNow ?? virtualNow;
    store.getState().clearTemporaryNotice();
    if (await session.seek({ shard: verdict.shard ?? getShownShard(store.getState()), at, sequence })) {
      store.getState().showViolation({ verdict: verdict.name, at, message: verdict.message, from, wasPlaying });
    } else if (wasPlaying && shownViolation === undefined) {
      await session.play();
    }
  });
}

/** Returns to where the playhead was before {@link showViolation}, and resumes playback if the run was playing. */
export async function returnToLive({ session, store }: AppServices): Promise<void> {
  const { shownViolation } = store.getState();
  if (shownViolation === undefined) return;
  await notifyOnError({ store }, async () => {
    store.getState().clearTemporaryNotice();
    if (!(await session.seek(shownViolation.from))) return;
    store.getState().leaveViolation();
    if (shownViolation.wasPlaying) await session.play();
  });
}
