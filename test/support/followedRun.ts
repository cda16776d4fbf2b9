// Builds the message that lets students' phones follow a lecturer's run.
import type { FollowedRun } from "../../src/data/classroom/classMessages.ts";
import { createPhoneRunLink, toCommitMark } from "../../src/data/link/followedRun.ts";
import type { ClusterSession } from "../../src/model/protocol/session.ts";

export async function buildFollowedRun(session: ClusterSession, isPlaying = false): Promise<FollowedRun> {
  const progress = await session.query("progress");
  return { link: createPhoneRunLink(progress.inputs), mark: toCommitMark(progress, isPlaying) };
}
