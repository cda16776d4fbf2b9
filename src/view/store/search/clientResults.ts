/** Works out which search results a client would receive. The main app and the students' phones share this code. */

import type { ClientId, ReplicaId } from "../../../base/ids.ts";
import { hasLeader } from "../../../model/protocol/config/clusterTraits.ts";
import type { RunConfig } from "../../../model/protocol/config/config.ts";
import { leaderlessConfigOf } from "../../../model/protocol/config/effectiveConfig.ts";
import type { Frame } from "../../../model/protocol/frame.ts";
import { votersByDistance } from "../../../model/protocol/network/roundTrips.ts";
import type { ReplicaAnswer, SearchComparison } from "../../../model/protocol/search/searchComparison.ts";
import { type ConnectivityState, reachableFrom } from "../clusterSelectors.ts";
import { type MarkedResult, type MarkedResults, markResults, mergeReplicaAnswers } from "./markedResults.ts";
import { predictRead } from "./readPrediction.ts";

export interface ClientResults {
  /** The replica that the client queries, or undefined if no reachable replica would answer. */
  readonly replicaId: ReplicaId | undefined;
  /** Undefined if no replica answers, or if the client must wait for fresher data. */
  readonly answer: MarkedResults | undefined;
}

/**
 * The answer that the replica `replicaId` returns. A leaderless coordinator merges the answers of the R nearest reachable
 * replicas.
 */
export function getAnswerViaReplica(
  comparison: SearchComparison,
  facts: ConnectivityState & { readonly config: RunConfig },
  replicaId: ReplicaId,
): ReplicaAnswer | undefined {
  const { config } = facts;
  const answer = comparison.answers.find((entry) => entry.replicaId === replicaId);
  if (answer?.alive !== true || hasLeader(config.cluster)) return answer;
  const reachable = reachableFrom(facts, replicaId);
  const queried = votersByDistance(config, replicaId).filter((id) => id === replicaId || reachable.includes(id));
  const { confirmNeighbours } = leaderlessConfigOf(config.cluster);
  return mergeReplicaAnswers(comparison, queried.slice(0, config.cluster.readQuorum), confirmNeighbours);
}

export function getClientResults(frame: Frame, comparison: SearchComparison, clientId: ClientId): ClientResults {
  const { replicaId, waits } = predictRead(frame, clientId);
  const answer =
    replicaId === undefined || waits === "yes" ? undefined : getAnswerViaReplica(comparison, frame, replicaId);
  return { replicaId, answer: answer?.alive === true ? markResults(comparison, answer) : undefined };
}

/** True if the displayed price differs from the latest acknowledged price. */
export function hasStalePrice({ item: { payload }, isInAnswer, current }: MarkedResult): boolean {
  return (
    isInAnswer && payload.kind === "product" && current?.kind === "product" && current.priceCents !== payload.priceCents
  );
}
