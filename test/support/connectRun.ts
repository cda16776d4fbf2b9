import type { ClusterSession } from "../../src/model/protocol/session.ts";
import { IntentionQueue } from "../../src/view/controllers/intentions/intentionQueue.ts";
import { FrameFeed } from "../../src/view/store/frameFeed.ts";
import { FrameSource } from "../../src/view/store/frameSource.ts";
import { createViewStore } from "../../src/view/store/viewStore.ts";

/** The services around a session, without a frame loop. `feed.refresh()` shows the session's next frame. */
export function connectRun<Session extends ClusterSession>(session: Session, store = createViewStore()) {
  const frames = new FrameSource();
  const feed = new FrameFeed({ session, frames, store });
  return { session, frames, store, feed, intentions: new IntentionQueue(session, store, feed) };
}
