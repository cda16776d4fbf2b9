/** Predicts what each side of a partition can still do in a cluster with a controller. */

import { plural } from "../../../../base/formatText.ts";
import { type Address, isClient, replicaIds } from "../../../../base/ids.ts";
import type { ClusterConfig } from "../../../../model/protocol/config/config.ts";
import { minFollowersOf } from "../../../../model/protocol/config/effectiveConfig.ts";
import type { ControllerFrame } from "../../../../model/protocol/controller/controller.ts";
import { conditionOf } from "../../../../model/protocol/controller/controllerMembers.ts";
import { predictController } from "../../../../model/protocol/controller/controllerPrediction.ts";
import { mayDropFollowers, quorumRulesAmong } from "../../../../model/protocol/replication/quorumRules.ts";
import { countGuaranteedCopies } from "../../../../model/protocol/replication/quorumSizes.ts";
import { displayName } from "../../../names/shownNames.ts";
import { formatStageNames } from "../../../narration/storyPhrases.ts";
import { findLeaders } from "../../../store/clusterSelectors.ts";
import { describeControllerFault } from "../../../store/controller/controllerStatusText.ts";
import { formatNames } from "../../../store/format.ts";
import { filterVoters, listReplicaIds } from "../../../store/membership/membershipView.ts";
import type { ReplicaSummary } from "../../../store/runState.ts";
import { classifyVoters } from "./partitionOutlook.ts";

interface SideFacts {
  readonly config: ClusterConfig;
  readonly members: readonly ReplicaSummary[];
  readonly onSide: readonly ReplicaSummary[];
  /** As it would be during the partition. */
  readonly controller: ControllerFrame;
}

function describeMinFollowers(config: ClusterConfig): string {
  return `writes stop, because a leader needs ${plural(minFollowersOf(config), "follower")}`;
}

function describeConnectedSide({ config, members, onSide, controller }: SideFacts): string {
  const { running, storingIds } = classifyVoters(onSide);
  const { leader, inSync } = controller.assignment;
  const rules = quorumRulesAmong(config, listReplicaIds(members), { controller });
  const tooFewText =
    running.length <= minFollowersOf(config)
      ? describeMinFollowers(config)
      : `writes stop, because the in-sync set needs ${plural(countGuaranteedCopies(config), "replica")}`;
  if (running.includes(leader) && inSync.includes(leader)) {
    if (!rules.canAcknowledge(leader, running, storingIds)) return tooFewText;
    const missing = inSync.filter((id) => !storingIds.includes(id));
    return missing.length === 0
      ? `writes continue on ${displayName(leader)}`
      : `writes resume once ${formatNames(missing)} ${missing.length === 1 ? "has" : "have"} left the in-sync set`;
  }
  // A replica that rejects replicated writes still stores its own as the leader.
  const successors = running.filter((id) => rules.canFailOver(id, running, [id, ...storingIds]));
  const isLeaderSilent =
    !running.includes(leader) && members.some(({ replicaId, alive }) => replicaId === leader && alive);
  if (successors.length > 0 && isLeaderSilent && config.controller?.client === "sticky")
    return `the controller appoints a new leader, but the clients stay with ${displayName(leader)}, so writes stop`;
  if (successors.some((id) => inSync.includes(id))) return "writes resume once the controller appoints a new leader";
  if (successors.length > 0) return "writes resume after an unclean election, which can lose acknowledged writes";
  return running.some((id) => controller.eligible.includes(id))
    ? tooFewText
    : "writes stop, because no in-sync replica can take over";
}

function describeDisconnectedSide({ config, members, onSide, controller }: SideFacts): string {
  const { running, storingIds } = classifyVoters(onSide);
  const leader = findLeaders(onSide).find(({ replicaId }) => running.includes(replicaId));
  const condition = conditionOf(controller);
  const causeText =
    condition === "up"
      ? "without the controller"
      : `while the controller ${condition === "noMajority" ? "has no majority" : describeControllerFault(condition)}`;
  if (leader === undefined) return `writes stop, because no leader can be appointed ${causeText}`;
  const { replicaId, awaited } = leader;
  const name = displayName(replicaId);
  const rules = quorumRulesAmong(config, listReplicaIds(members), { controller, awaited });
  if (running.length <= minFollowersOf(config)) return describeMinFollowers(config);
  const mustDrop = !rules.canAcknowledge(replicaId, running, storingIds);
  const predictedRules = quorumRulesAmong(config, listReplicaIds(members), { controller });
  if (mustDrop && !(mayDropFollowers(config) && predictedRules.canAcknowledge(replicaId, running, storingIds)))
    return `writes stop, because ${name} cannot change the in-sync set ${causeText}`;
  if (!rules.canKeepLeading(storingIds, replicaId)) return `writes stop when ${name}’s lease expires`;
  const hasRivalLeader = classifyVoters(members).running.some(
    (id) => controller.connected.includes(id) && controller.eligible.includes(id),
  );
  const effect = mustDrop ? `writes resume once ${name} stops waiting for the others` : `writes continue on ${name}`;
  return `${effect}${hasRivalLeader ? ", but the failover will lose them" : ""}`;
}

/** `group` is one of the partition's `groups`. */
export function describeControlledSide(
  group: readonly Address[],
  groups: readonly (readonly Address[])[],
  config: ClusterConfig,
  replicas: readonly ReplicaSummary[],
  controller: ControllerFrame,
): string {
  const names = formatStageNames(group);
  const members = filterVoters(replicas);
  const onSide = members.filter(({ replicaId }) => group.includes(replicaId));
  if (classifyVoters(onSide).running.length === 0) return `${names}: no replica on this side can lead.`;
  if (!group.some(isClient)) return `${names}: no client is on this side, so no writes arrive.`;
  const controllerAfter = predictController(controller, replicaIds(Math.max(...listReplicaIds(replicas))), { groups });
  const facts = { config, members, onSide, controller: controllerAfter };
  return `${names}: ${controllerAfter.connected.some((id) => group.includes(id)) ? describeConnectedSide(facts) : describeDisconnectedSide(facts)}.`;
}
