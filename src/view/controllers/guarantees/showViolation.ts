/** Jumps to the event that violated a guarantee, and back again. A command issued there starts a new branch. */
import { assertDefined } from "../../../base/assert.ts";
import type { Verdict } from "../../../model/protocol/guarantees/verdict.ts";
import { getShownShard } from "../../store/shards/shardSelection.ts";
import { intention } from "../intentions/intention.ts";

/** True when the page can show the first event that broke this guarantee. */
export function canShowViolation({ at, sequence }: Verdict): boolean {
  return at !== undefined && sequence !== undefined;
}

/** Pauses the run right after the first event that broke this guarantee. */
export const showViolation = intention(async ({ run, store }, verdict: Verdict) => {
  const state = store.getState();
  const at = assertDefined(verdict.at, "when it broke");
  const sequence = assertDefined(verdict.sequence, "the event that broke it");
  const { from, wasPlaying } = state.shownViolation ?? { from: state.virtualNow, wasPlaying: state.isPlaying };
  state.clearTemporaryNotice();
  if (await run.seek({ shard: verdict.shard ?? getShownShard(state), at, sequence }))
    state.showViolation({ verdict: verdict.name, at, message: verdict.message, from, wasPlaying });
});

/** Returns to where the playhead was before {@link showViolation}, and resumes playback if the run was playing. */
export const returnToLive = intention(async ({ run, store }) => {
  const { shownViolation, clearTemporaryNotice, leaveViolation } = store.getState();
  if (shownViolation === undefined) return;
  clearTemporaryNotice();
  if (!(await run.seek(shownViolation.from))) return;
  leaveViolation();
  if (shownViolation.wasPlaying) await run.play();
});
