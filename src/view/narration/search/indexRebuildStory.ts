/** The story while a replica's searches are slow because it rebuilds its index. */

import { formatDuration } from "../../../base/formatTime.ts";
import { nameOf } from "../../../base/ids.ts";
import { onlyLeaderAnswers } from "../../../model/protocol/config/effectiveConfig.ts";
import { searchTime } from "../../../model/protocol/search/searchTime.ts";
import { isResponsive } from "../clusterHealth.ts";
import { createSkipButton } from "../controller/controllerButtons.ts";
import type { StoryContext } from "../storyContext.ts";
import type { Story } from "../storyTypes.ts";

/** Undefined unless an exact search is slower, and the read policy sends searches to a replica that is rebuilding. */
export function narrateIndexRebuild({ health, state, config, run }: StoryContext): Story | undefined {
  const needsLeader = onlyLeaderAnswers(config.readPolicy);
  const replica = health.liveReplicas.find(
    (candidate) =>
      candidate.indexRebuild !== undefined &&
      isResponsive(candidate) &&
      !(needsLeader && candidate.role === "follower"),
  );
  if (replica?.indexRebuild === undefined) return undefined;
  const { replicaId, indexRebuild } = replica;
  const exact = searchTime(config, replicaId, run.workload.k, true);
  const indexedSearchTime = searchTime(config, replicaId, run.workload.k);
  if (exact <= indexedSearchTime) return undefined;
  const replicaName = nameOf(replicaId);
  return {
    subjectId: replicaId,
    headline: `${replicaName} is rebuilding its index, so its searches are slow.`,
    reason: `Until the index is ready, ${replicaName} scans every vector. A search takes ${formatDuration(exact)} instead of ${formatDuration(indexedSearchTime)}.`,
    question: "What happens when the index is ready?",
    button: createSkipButton({ endsAt: indexRebuild.readyAt }, state.virtualNow),
  };
}
