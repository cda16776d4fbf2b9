/** The headline above a result's page in a sharded cluster. */

import type { ShardFrame } from "../../../model/protocol/frame.ts";
import type { ResultStory } from "../../store/search/searchPanelState.ts";
import type { ViewState } from "../../store/viewStore.ts";
import type { Story } from "../storyTypes.ts";
import { selectShardedStory } from "./shardedStories.ts";

function hasUrgentNews({ quorumHealth, leader, leaderships, counters, doomedWrites }: ShardFrame): boolean {
  const lacksLeader = leader === undefined && leaderships.length > 0;
  const hasLoss = counters.acknowledgedWritesLost + doomedWrites > 0;
  return (
    lacksLeader || hasLoss || quorumHealth.isBlocked === true || quorumHealth.connectedVoters < quorumHealth.voterCount
  );
}

/** A wrong vector keeps the headline. Otherwise a failure or a loss takes it. */
export function narrateShardResult(state: ViewState, { headline, reason, isWrong }: ResultStory): Story {
  const urgentStory = !isWrong && state.sharded?.shards.some(hasUrgentNews) ? selectShardedStory(state) : undefined;
  return {
    headline: urgentStory?.headline ?? headline,
    reason,
    ...(urgentStory?.warnsOfLoss && { warnsOfLoss: true }),
  };
}
