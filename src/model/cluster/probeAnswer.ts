/** What a search for everything would return if it reached a replica now. No message is sent, and no state changes. */
import type { ReplicaId } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";
import { isServing } from "../leaderless/bootstrap.ts";
import { filterQuorumVoters, hasReadQuorum, listReadReplicas } from "../leaderless/quorums.ts";
import { mergeVersionsByItem } from "../leaderless/searches.ts";
import type { LeaderlessState } from "../leaderless/state.ts";
import { getVersions, visibleItems } from "../leaderless/versionStore.ts";
import { leaderlessConfigOf } from "../protocol/config/effectiveConfig.ts";
import type { Version } from "../protocol/item.ts";
import type { ItemStore } from "../replica/itemStore.ts";
import { findAnsweringReplica } from "../replica/reads.ts";
import { searchedStoreOf } from "../replica/searchIndex.ts";
import type { AnyReplica } from "./replicaRuntime.ts";

export interface ProbeAnswer {
  /** The stores that the answer comes from. A restart or a snapshot replaces a store. */
  readonly stores: readonly ItemStore[];
  /** Undefined if the answer lacks the item. */
  findVersion(id: string): Version | undefined;
}

function answerFrom(replica: AnyReplica): ProbeAnswer {
  const store = searchedStoreOf(replica);
  return { stores: [store], findVersion: (id) => store.items.get(id)?.version };
}

function mergeAnswers(coordinator: LeaderlessState, peers: readonly LeaderlessState[]): ProbeAnswer | undefined {
  if (!isServing(coordinator)) return undefined;
  const readSet = listReadReplicas(coordinator.config);
  const ids: readonly ReplicaId[] = filterQuorumVoters(
    coordinator,
    readSet,
    peers.filter(isServing).map(({ id }) => id),
  );
  const quorumSize = 1 + ids.findIndex((_, last) => hasReadQuorum(coordinator, readSet, ids.slice(0, last + 1)));
  const quorum = peers.filter(({ id }) => ids.includes(id)).slice(0, quorumSize);
  if (quorumSize <= 1) return quorum[0] && answerFrom(quorum[0]);
  const { confirmNeighbours, conflictRule } = leaderlessConfigOf(coordinator.config);
  return {
    stores: quorum.map(searchedStoreOf),
    findVersion: (id) => {
      // Tombstones reach the coordinator only if it confirms the items that were found.
      const versions = quorum.flatMap((peer) => getVersions(peer, id)).filter(({ item }) => item || confirmNeighbours);
      return visibleItems(mergeVersionsByItem(versions, conflictRule).get(id) ?? [], conflictRule)[0]?.version;
    },
  };
}

/**
 * `reachableReplicas` are the running ones that `replica` can reach, including itself. A quorum consists of the replica
 * and its successors, so that the probes of all replicas together ask each one.
 */
export function probeAnswer(
  replica: AnyReplica,
  reachableReplicas: readonly AnyReplica[],
  at: Micros,
): ProbeAnswer | undefined {
  const start = reachableReplicas.indexOf(replica);
  const ringOrder = [...reachableReplicas.slice(start), ...reachableReplicas.slice(0, start)];
  if (replica.role === "peer")
    return mergeAnswers(
      replica,
      ringOrder.filter((candidate) => candidate.role === "peer"),
    );
  const source = findAnsweringReplica(
    replica,
    ringOrder.filter((candidate) => candidate.role !== "peer"),
    at,
  );
  return source && answerFrom(source);
}
