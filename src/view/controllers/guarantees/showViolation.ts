/** Jumps to the event that violated a guarantee, and back again. A command issued there starts a new branch. */
import { present } from "../../../base/assert.ts";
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
    const { playing, lookBack, virtualNow } = store.getState();
    const at = present(verdict.at, "when it broke");
    const sequence = present(verdict.sequence, "the event that broke it");
    const wasPlaying = lookBack?.wasPlaying ?? playing;
    const from = lookBack?.from ?? frames.latest?.virtualNow ?? virtualNow;
    store.getState().leaveNotice();
    if (await session.seek({ shard: verdict.shard ?? getShownShard(store.getState()), at, sequence })) {
      store.setState({ lookBack: { verdict: verdict.name, at, message: verdict.message, from, wasPlaying } });
    } else if (wasPlaying && lookBack === undefined) {
      await session.play();
    }
  });
}

/** Returns to where the playhead was before {@link showViolation}, and resumes playback if the run was playing. */
export async function returnToLive({ session, store }: AppServices): Promise<void> {
  const { lookBack } = store.getState();
  if (lookBack === undefined) return;
  await notifyOnError({ store }, async () => {
    store.getState().leaveNotice();
    if (!(await session.seek(lookBack.from))) return;
    store.setState({ lookBack: undefined });
    if (lookBack.wasPlaying) await session.play();
  });
}
