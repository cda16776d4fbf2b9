/**
 * Acknowledged writes that are not doomed yet, but that a failover would lose: every replica that has them is down,
 * paused, or cut off from the replicas that could take over without them. A follower that merely lags strands nothing.
 */
import { slotOf } from "../../base/ids.ts";
import { readControllerFacts } from "../cluster/controllerFacts.ts";
import type { ClusterView } from "../cluster/observer.ts";
import { liveLeader, type Member } from "../cluster/world.ts";
import { isDisconnected } from "../network/network.ts";
import { hasLeader } from "../protocol/clusterTraits.ts";
import type { Frame } from "../protocol/frame.ts";
import { meetsQuorum, quorumRulesOf } from "../protocol/quorumRules.ts";
import type { GroundTruth } from "./groundTruth.ts";
import { findContenders } from "./logSurvival.ts";
import type { Losses } from "./lostWrites.ts";
import { isHeldBy, unsettledWrites } from "./writeDurability.ts";

function isRunning({ alive, conditions }: Member): boolean {
  return alive && !conditions.paused;
}

function areConnected({ network }: ClusterView, a: Member, b: Member): boolean {
  return !isDisconnected(network, a.id, b.id) && !isDisconnected(network, b.id, a.id);
}

/** The running replicas that can keep leading or take over, so that their writes are safe. */
function findViableLeaders(cluster: ClusterView, truth: GroundTruth, leader: Member | undefined): readonly Member[] {
  const controller = readControllerFacts(cluster);
  const rules = quorumRulesOf(cluster.config.cluster, truth.members, { controller });
  const running = cluster.members.filter(isRunning);
  const runningIds = running.map(({ id }) => id);
  return running.filter((member) => {
    const side = running.filter((peer) => areConnected(cluster, member, peer)).map(({ id }) => id);
    if (member.id !== (controller?.assignment.leader ?? leader?.id)) return rules.canFailOver(member.id, side);
    // The controller may find a successor on any side of a partition.
    const isKept = rules.canKeepLeading(side, member.id) && rules.canKeepLeading(runningIds, member.id);
    return isKept && meetsQuorum(rules.electionQuorum(), side);
  });
}

/** The frame's part about stranded writes; empty if there are none. */
export function buildStrandedPart(
  cluster: ClusterView,
  truth: GroundTruth,
  { doomed }: Losses,
): Pick<Frame, "stranded"> {
  if (truth.unsettled.size === 0 || !hasLeader(cluster.config.cluster)) return {};
  const leader = liveLeader(cluster);
  const viable = findViableLeaders(cluster, truth, leader);
  if (leader !== undefined && viable.includes(leader)) return {};
  const contenders = findContenders(cluster, truth, leader);
  const members = cluster.members.filter(({ id }) => truth.slots.includes(slotOf(id)));
  const writes = unsettledWrites(truth).filter((write) => {
    if (write.lost || doomed.has(write)) return false;
    const rivals = contenders.filter(({ id }) => !isHeldBy(write, slotOf(id)));
    const protects = (one: Member): boolean =>
      viable.includes(one) || (isRunning(one) && rivals.some((rival) => areConnected(cluster, one, rival)));
    return rivals.length > 0 && !members.some((one) => isHeldBy(write, slotOf(one.id)) && protects(one));
  });
  if (writes.length === 0) return {};
  const holders = members.map(({ id }) => id).filter((id) => writes.some((write) => isHeldBy(write, slotOf(id))));
  return { stranded: { count: writes.length, holders } };
}
