import type { FollowerStatus } from "../../../model/protocol/replication/step.ts";

/**
 * `nextIndex` as Figure 2 of the paper defines it: only a reply moves it. Once the logs match, the simulated leader
 * pipelines, so its own counter also includes entries that are in flight or lost.
 */
export function findNextIndex({ state, matchIndex, nextIndex }: FollowerStatus): number {
  return state === "replicate" ? matchIndex + 1 : nextIndex;
}
