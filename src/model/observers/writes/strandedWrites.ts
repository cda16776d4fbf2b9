/**
 * Acknowledged writes that are not doomed yet, but that a failover would lose: every replica that has them is down,
 * paused, or cut off from the replicas that could take over without them. A follower that merely lags strands nothing.
 */
import { slotOf } from "../../../base/ids.ts";
import { readControllerFacts } from "../../cluster/controllerFacts.ts";
import type { ClusterView } from "../../cluster/observer.ts";
import { filterReachable, listRunningReplicas } from "../../cluster/quorumHealth.ts";
import { liveLeader, type ReplicaRecord } from "../../cluster/world.ts";
import { hasLeader } from "../../protocol/config/clusterTraits.ts";
import type { Frame } from "../../protocol/frame.ts";
import { compareVersions } from "../../protocol/item.ts";
import { meetsQuorum, quorumRulesOf } from "../../protocol/replication/quorumRules.ts";
import type { GroundTruth } from "../groundTruth.ts";
import { findContenders } from "../replication/logSurvival.ts";
import type { AcknowledgedWrite } from "./acknowledgedWrite.ts";
import type { Losses } from "./lostWrites.ts";
import { listBufferedEntries } from "./orphanedEntries.ts";
import { isHeldBy, isOnlyInFlight, unsettledWrites } from "./writeDurability.ts";

/** The running replicas that can keep leading or take over, so that their writes are safe. */
function findViableLeaders(
  cluster: ClusterView,
  truth: GroundTruth,
  leader: ReplicaRecord | undefined,
): readonly ReplicaRecord[] {
  const controller = readControllerFacts(cluster);
  const rules = quorumRulesOf(cluster.config.cluster, truth.members, { controller });
  const running = listRunningReplicas(cluster);
  return cluster.replicas.filter((replica) => {
    if (!running.includes(replica.id)) return false;
    const side = filterReachable(cluster, replica.id, running);
    if (replica.id !== (controller?.assignment.leader ?? leader?.id)) return rules.canFailOver(replica.id, side);
    // The controller may find a successor on any side of a partition.
    const isKept = rules.canKeepLeading(side, replica.id) && rules.canKeepLeading(running, replica.id);
    return isKept && meetsQuorum(rules.electionQuorum(), side);
  });
}

function listMembers({ replicas }: ClusterView, { slots }: GroundTruth): readonly ReplicaRecord[] {
  return replicas.filter(({ id }) => slots.includes(slotOf(id)));
}

/** Returns a test that is true for a replica with the write on its disk or, if no disk has it, in its inbox. */
function createHolderTest(truth: GroundTruth, write: AcknowledgedWrite): (replica: ReplicaRecord) => boolean {
  if (!isOnlyInFlight(truth, write.version)) return ({ id }) => isHeldBy(write, slotOf(id));
  return (replica) => listBufferedEntries(truth, replica).some((entry) => compareVersions(entry, write.version) === 0);
}

export function listStrandedWrites(
  cluster: ClusterView,
  truth: GroundTruth,
  { doomed }: Losses,
): readonly AcknowledgedWrite[] {
  if (truth.unsettled.size === 0 || !hasLeader(cluster.config.cluster)) return [];
  const leader = liveLeader(cluster);
  const viableLeaders = findViableLeaders(cluster, truth, leader);
  if (leader !== undefined && viableLeaders.includes(leader)) return [];
  const contenders = findContenders(cluster, truth, leader);
  const replicas = listMembers(cluster, truth);
  const running = listRunningReplicas(cluster);
  return unsettledWrites(truth).filter((write) => {
    if (write.isLost || doomed.has(write)) return false;
    const candidatesWithoutWrite = contenders.map(({ id }) => id).filter((id) => !isHeldBy(write, slotOf(id)));
    const canPreserveWrite = (replica: ReplicaRecord): boolean =>
      viableLeaders.includes(replica) ||
      (running.includes(replica.id) && filterReachable(cluster, replica.id, candidatesWithoutWrite).length > 0);
    const holders = replicas.filter(createHolderTest(truth, write));
    return candidatesWithoutWrite.length > 0 && holders.length > 0 && !holders.some(canPreserveWrite);
  });
}

/** The frame's part about stranded writes; empty if there are none. */
export function buildStrandedPart(
  cluster: ClusterView,
  truth: GroundTruth,
  writes: readonly AcknowledgedWrite[],
): Pick<Frame, "stranded"> {
  if (writes.length === 0) return {};
  const holders = listMembers(cluster, truth)
    .filter((replica) => writes.some((write) => createHolderTest(truth, write)(replica)))
    .map(({ id }) => id);
  return { stranded: { count: writes.length, holders } };
}
