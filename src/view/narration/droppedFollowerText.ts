/** What the stories say about a leader that has stopped waiting for followers without the controller's consent. */

import { nameOf } from "../../base/ids.ts";
import { formatNames } from "../store/format.ts";
import type { ReplicaSummary } from "../store/runState.ts";
import { formatReplicaCount } from "./storyPhrases.ts";

const MAX_NAMED_FOLLOWERS = 2;

/** A clause such as "r1 has stopped waiting for r2"; undefined if the leader has dropped nobody. */
export function describeDropped({ replicaId, dropped }: ReplicaSummary): string | undefined {
  if (dropped === undefined) return undefined;
  const followers = dropped.length > MAX_NAMED_FOLLOWERS ? formatReplicaCount(dropped.length) : formatNames(dropped);
  return `${nameOf(replicaId)} has stopped waiting for ${followers}`;
}

export const DROPPING_REMEDY = "To prevent this, raise “Minimum in sync” (in Qdrant, write_consistency_factor).";
