/** Carries frames from the session to the drawing code and the store, for the frame loop and for the user's actions. */
import type { Frame } from "../../model/protocol/frame.ts";
import type { ClusterSession } from "../../model/protocol/session.ts";
import { createFrameApplier } from "./applyFrame.ts";
import { selectFollowedId } from "./following/followedItem.ts";
import { type FrameBatch, FrameCollector } from "./frameCollector.ts";
import type { FrameSource } from "./frameSource.ts";
import type { ViewStore } from "./viewStore.ts";

interface FeedParts {
  readonly session: Pick<ClusterSession, "pull" | "showShard">;
  readonly frames: FrameSource;
  readonly store: ViewStore;
}

/** True if the frames show different shards or different previews. */
export function hasOtherHistory(before: Frame | undefined, frame: Frame): boolean {
  return before?.sharded?.selectedShard !== frame.sharded?.selectedShard || before?.preview !== frame.preview;
}

export class FrameFeed {
  readonly #parts: FeedParts;
  readonly #collector: FrameCollector;
  readonly #apply: (batch: FrameBatch) => void;
  #newest: Frame | undefined;

  /** `collector` holds what earlier frames have delivered, if the run was already playing. */
  constructor(parts: FeedParts, collector: FrameCollector = new FrameCollector()) {
    this.#parts = parts;
    this.#collector = collector;
    this.#apply = createFrameApplier(parts.store);
    this.#newest = parts.frames.latest;
  }

  /** The frame that was pulled last. Drawing an older one would move the picture backwards. */
  get newest(): Frame | undefined {
    return this.#newest;
  }

  /** Returns the session's current frame, about the shard that the user has opened, and keeps it for the store. */
  async pull(): Promise<Frame> {
    const { session, store } = this.#parts;
    const { shard, sharded } = store.getState();
    if (shard !== undefined && shard !== sharded?.selectedShard) await session.showShard(shard);
    const frame = await session.pull(selectFollowedId(store.getState()));
    // The frames collected until now belong to another history, so the store gets them before the new frame.
    if (hasOtherHistory(this.#newest, frame)) this.flush();
    this.#collector.add(frame);
    this.#newest = frame;
    return frame;
  }

  /** Updates the store from the frames that were pulled since the last call. */
  flush(): void {
    const batch = this.#collector.take();
    if (batch !== undefined) this.#apply(batch);
  }

  /** Resolves once the picture and the store show the run as it is now. It waits for no screen refresh. */
  async refresh(): Promise<void> {
    const frame = await this.pull();
    this.#parts.frames.publish(this.#newest ?? frame);
    this.flush();
  }
}
