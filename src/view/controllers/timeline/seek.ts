/** Moves the playhead through virtual time. */
import { formatClock } from "../../../base/formatTime.ts";
import { addTime, type Micros, micros, seconds, ZERO } from "../../../base/units.ts";
import type { ClusterEvent } from "../../../model/protocol/events/events.ts";
import type { SeekableEvent, SeekDestination } from "../../../model/protocol/session.ts";
import { describeEvent } from "../../narration/events/eventText.ts";
import { describeShardedKeyEvent } from "../../narration/shards/shardedEventText.ts";
import { getEventContext } from "../../store/clusterKind.ts";
import { findSkipTarget, type SkippableWait } from "../../store/controller/countdowns.ts";
import { findNextKeyEvent, findPreviousKeyEvent } from "../../store/events/keyEvents.ts";
import { getLessonPauseReason } from "../../store/lessons/lessonProgress.ts";
import { getShownShard, isShardOverview } from "../../store/shards/shardSelection.ts";
import { intention } from "../intentions/intention.ts";
import type { AppServices, Turn } from "../services.ts";

/** How far ahead to simulate when looking for the next event of a given kind. */
const MAX_LOOKAHEAD: Micros = seconds(3_600);

/** A shorter lookahead for presenting an unscripted run, so that the class waits only about a second. */
const MAX_CLASS_LOOKAHEAD: Micros = seconds(300);

/** Moves the playhead to `to`. If the run was playing live, {@link seekToLatest} later resumes playback. */
export const seekTo = intention(
  ({ run, store }, to: SeekDestination) => {
    const { virtualNow, extent, isPlaying, seekStarted } = store.getState();
    seekStarted(virtualNow >= extent.end ? isPlaying : undefined);
    return run.seek(to);
  },
  { isSeek: true },
);

/** Moves the playhead by a duration in virtual microseconds, within the part of the run that was computed. */
export const seekBy = intention(async (turn, duration: number) => {
  const { virtualNow, extent } = turn.store.getState();
  await seekTo(turn, micros(Math.min(Math.max(0, virtualNow + duration), extent.end)));
});

/** Moves the playhead forward, and computes the run further if necessary. */
export const runFor = intention((turn, duration: Micros) =>
  seekTo(turn, addTime(turn.store.getState().virtualNow, duration)),
);

/** Seeks to the latest simulated time, and resumes playback if the run was playing when the user rewound. */
export const seekToLatest = intention(async (turn) => {
  const { virtualNow, extent, wasPlayingBeforeRewind } = turn.store.getState();
  if (virtualNow < extent.end && (await seekTo(turn, extent.end)) && wasPlayingBeforeRewind) await turn.run.play();
});

/** Advances the run to just after `countdown` ends. A run that was playing continues from there. */
export const skipCountdown = intention(async (turn, countdown: SkippableWait | undefined) => {
  const { config, isPlaying, virtualNow } = turn.store.getState();
  const target = config && countdown && findSkipTarget(config, countdown);
  if (target === undefined) return;
  // A slow link can keep the controller from acting until long after the timeout has ended.
  const isOverdue = target <= virtualNow;
  if (!isOverdue) await seekTo(turn, target);
  else if (!isPlaying) await runToNextEvent(turn, "decision");
  if (isPlaying) await turn.run.play();
});

/** Moves the playhead back by exactly one event, and pauses the run. */
export const stepBack = intention(async ({ run, store }) => {
  store.getState().leaveViolation();
  store.getState().dismissNotice();
  await run.stepBack();
});

/** Seeks to a key event and describes it in a notification. */
async function seekToKeyEvent(turn: Turn, event: ClusterEvent): Promise<void> {
  const { store } = turn;
  const { at, sequence } = event;
  const isOverview = isShardOverview(store.getState());
  // The overview's marks are commands to the whole cluster, which have no sequence number.
  if (!(await seekTo(turn, isOverview ? at : { shard: getShownShard(store.getState()), at, sequence }))) return;
  const text = describeEvent(event, getEventContext(store.getState()));
  const message = isOverview ? describeShardedKeyEvent(at, text, store.getState()) : text;
  store.getState().notify(`${formatClock(at)}: ${message}.`);
}

/** Seeks to the previous key event, or to the start of the run. */
export const seekToPreviousKeyEvent = intention(async (turn) => {
  const state = turn.store.getState();
  const event = findPreviousKeyEvent(state, state.virtualNow);
  await (event === undefined ? seekTo(turn, ZERO) : seekToKeyEvent(turn, event));
});

/** Seeks to the next key event, simulating ahead if none is known yet. */
export const seekToNextKeyEvent = intention(async (turn) => {
  const state = turn.store.getState();
  const event = findNextKeyEvent(state, state.virtualNow);
  await (event === undefined ? runToNextEvent(turn, "turn") : seekToKeyEvent(turn, event));
});

/** For each kind of event that the user can skip to: its menu label, and the message shown if none occurs. */
export const SEEK_TARGET_LABELS: Readonly<Record<SeekableEvent, { readonly name: string; readonly none: string }>> = {
  election: { name: "Next election", none: "No election starts" },
  decision: { name: "Next controller decision", none: "The controller decides nothing" },
  leader: { name: "Next leader", none: "No new leader takes over" },
  commit: { name: "Next commit", none: "Nothing commits" },
  lost: { name: "Next lost write", none: "No acknowledged write is lost" },
  broken: { name: "Next violation", none: "No guarantee is violated" },
  turn: { name: "Next key event", none: "No key event occurs" },
};

/** Each page's last search that found nothing. It is slow, so a second press that waited behind it does not repeat it. */
const fruitlessSearches = new WeakMap<AppServices["store"], string>();

/** Continues the run to the next event of this kind. If none happens within the horizon, the playhead stays. */
export const runToNextEvent = intention(async (turn, target: SeekableEvent) => {
  const { run, store } = turn;
  const state = store.getState();
  const { isPlaying, isPresenting, extent, runId, runHash } = state;
  const pauseReason = getLessonPauseReason(state);
  if (pauseReason !== undefined) return turn.refuse(pauseReason);
  const horizon = isPresenting && extent.scriptEnd === undefined ? MAX_CLASS_LOOKAHEAD : MAX_LOOKAHEAD;
  const until = addTime(state.virtualNow, horizon);
  state.dismissNotice();
  const search = [runId, extent.branch, runHash, target, until].join();
  if (fruitlessSearches.get(store) !== search && (await run.seekNext(target, until)) !== "nothing") return;
  fruitlessSearches.set(store, search);
  state.notify(`${SEEK_TARGET_LABELS[target].none} up to ${formatClock(until)}.`);
  // A class would see a run that has stopped for no reason.
  if (isPlaying && isPresenting) await run.play();
});
