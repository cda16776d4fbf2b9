/** Repeats a session query whenever the run has changed since the last result. */
import { deepEqual } from "../../../../base/equality.ts";
import type { Micros } from "../../../../base/units.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import type { AppServices } from "./appContext.ts";

interface PollOptions<Answer> {
  /** How often to check for a change, in wall-clock milliseconds. */
  readonly interval: number;
  /** Runs the query. Return undefined to skip this round and try again at the next check. */
  readonly runQuery: () => Promise<Answer> | undefined;
  readonly onAnswer: (answer: Answer) => void;
  readonly onProblem: (error: unknown) => void;
  /**
   * Called when the last answer stops matching the clock, and when one matches again. With this option, a seek is
   * followed at once instead of at the next check.
   */
  readonly onOutdated?: (isOutdated: boolean) => void;
}

interface Position {
  /** Identifies the run, its branch, the preview and the shard. */
  readonly history: string;
  readonly at: Micros;
  readonly hash: string;
}

function getPosition({ runId, extent, preview, virtualNow, runHash, sharded }: ViewState): Position {
  return { history: `${runId} ${extent.branch} ${preview} ${sharded?.selectedShard}`, at: virtualNow, hash: runHash };
}

/** During playback every answer trails the clock a little, which does not count. */
function hasJumped(from: Position, state: ViewState): boolean {
  const to = getPosition(state);
  return state.isPlaying ? to.history !== from.history || to.at < from.at : !deepEqual(from, to);
}

/** Queries now and after each change, with at most one query in flight. Returns a function that stops polling. */
export function pollOnRunChange<Answer>({ store }: Pick<AppServices, "store">, poll: PollOptions<Answer>): () => void {
  const { interval, runQuery, onAnswer, onProblem, onOutdated } = poll;
  let isQuerying = false;
  let isCancelled = false;
  let isOutdated = false;
  let answeredAt: Position | undefined;

  const setOutdated = (value: boolean): void => {
    if (value === isOutdated) return;
    isOutdated = value;
    onOutdated?.(value);
  };

  /** Only a new answer ends an outdated state, even if playback has resumed in the meantime. */
  const followJump = (wasOutdated: boolean): void => {
    if (onOutdated === undefined || isCancelled) return;
    const state = store.getState();
    const from = state.runError === undefined ? answeredAt : undefined;
    setOutdated(from !== undefined && ((wasOutdated && state.isPlaying) || hasJumped(from, state)));
    if (isOutdated) void pollOnce();
  };

  const pollOnce = async (): Promise<void> => {
    const position = getPosition(store.getState());
    if (isQuerying || deepEqual(position, answeredAt)) return;
    const request = runQuery();
    if (request === undefined) return;
    isQuerying = true;
    try {
      const answer = await request;
      answeredAt = position;
      if (!isCancelled) onAnswer(answer);
    } catch (error) {
      answeredAt = undefined;
      if (!isCancelled) onProblem(error);
    } finally {
      isQuerying = false;
    }
    followJump(false);
  };

  void pollOnce();
  const timer = setInterval(() => void pollOnce(), interval);
  const unsubscribe = store.subscribe(() => followJump(isOutdated));
  return () => {
    isCancelled = true;
    clearInterval(timer);
    unsubscribe();
    setOutdated(false);
  };
}
