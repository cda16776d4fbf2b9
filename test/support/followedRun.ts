// A lecturer's session in this thread, and the message with which its page leads the phones.
import type { FollowedRun } from "../../src/data/class/classMessages.ts";
import { linkToFollow, runMarkOf } from "../../src/data/class/followed.ts";
import type { ClusterSession } from "../../src/model/protocol/session.ts";

export async function followedRunOf(session: ClusterSession, isPlaying = false): Promise<FollowedRun> {
  const progress = await session.ask("progress");
  return { link: linkToFollow(progress.inputs), mark: runMarkOf(progress, isPlaying) };
}
