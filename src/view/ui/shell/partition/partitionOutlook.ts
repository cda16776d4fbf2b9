/** Predicts what each side of a partition can still do, for the partition dialogs. */

import { plural } from "../../../../base/formatText.ts";
import { type Address, isClient, type ReplicaId, replicaId } from "../../../../base/ids.ts";
import { type ClusterConfig, type ClusterKind, kindOfCluster } from "../../../../model/protocol/config/config.ts";
import { usesRegionalQuorums } from "../../../../model/protocol/config/effectiveConfig.ts";
import { listMemberMachines } from "../../../../model/protocol/controller/controllerMembers.ts";
import { predictController, predictMetadata } from "../../../../model/protocol/controller/controllerPrediction.ts";
import type { ShardFrame } from "../../../../model/protocol/frame.ts";
import {
  canSustainWrites,
  mayDegrade,
  meetsQuorum,
  type QuorumRules,
  quorumRulesAmong,
} from "../../../../model/protocol/replication/quorumRules.ts";
import { countGuaranteedCopies, countVotesToElect } from "../../../../model/protocol/replication/quorumSizes.ts";
import { shardName } from "../../../../model/protocol/shards/shards.ts";
import { displayName } from "../../../names/shownNames.ts";
import { formatReplicaNames, formatStageNames } from "../../../narration/storyPhrases.ts";
import { filterVoters, holdsItems, listReplicaIds } from "../../../store/membership/membershipView.ts";
import type { ReplicaSummary } from "../../../store/runState.ts";

type Voter = Pick<ReplicaSummary, "replicaId" | "alive" | "role" | "conditions" | "isQuarantined">;

/** The voters on one side that can take part in a quorum. */
interface SideVoters {
  readonly running: readonly ReplicaId[];
  readonly storingIds: readonly ReplicaId[];
  readonly leader: ReplicaId | undefined;
  readonly standInIds?: readonly ReplicaId[];
}

export function classifyVoters(voters: readonly Voter[]): SideVoters {
  const running = voters.filter(
    ({ alive, conditions, isQuarantined }) => alive && !conditions.paused && !isQuarantined,
  );
  return {
    running: listReplicaIds(running),
    storingIds: listReplicaIds(
      running.filter(({ role, conditions }) => role === "leader" || !conditions.refusesWrites),
    ),
    leader: running.find(({ role }) => role === "leader")?.replicaId,
  };
}

/** Returns a phrase that follows the names of the side's members. */
type DescribeSide = (config: ClusterConfig, rules: QuorumRules, side: SideVoters, hasClient: boolean) => string;

const describeLeaderBasedSide: DescribeSide = (config, rules, { running, storingIds, leader }, hasClient) => {
  const canAcknowledge = running.some((id) => rules.canAcknowledge(id, running, storingIds));
  if (meetsQuorum(rules.electionQuorum(), running)) {
    return canAcknowledge
      ? "can elect a leader and acknowledge writes"
      : `can elect a leader, but a write needs ${plural(countGuaranteedCopies(config), "replica")}`;
  }
  if (!canAcknowledge) return "can neither elect a leader nor acknowledge writes";
  if (leader === undefined) return "cannot elect a leader, so writes stop";
  const name = displayName(leader);
  if (!rules.canKeepLeading(storingIds)) return `cannot elect a leader, and ${name} will step down, so writes stop`;
  if (!hasClient) return `cannot elect a leader, but ${name} still acts as leader, with no clients`;
  return `cannot elect a leader, but ${name} still acknowledges writes${mayDegrade(config) ? " in degraded mode" : ""}`;
};

const describeLeaderlessSide: DescribeSide = (config, rules, { running, storingIds, standInIds = [] }) => {
  const describeSize = (size: number): string =>
    `${plural(size, "replica")}${usesRegionalQuorums(config) ? " in one region" : ""}`;
  const canRead = running.some((id) => rules.canRead(id, running));
  const quorumText = `a write needs ${describeSize(config.writeQuorum)}`;
  const needsAnswers = `a search needs ${describeSize(config.readQuorum)}`;
  const votingMachines = listMemberMachines({ cluster: config }, rules.membershipQuorum()[0]?.electorate);
  if (
    config.metadata &&
    running.filter((id) => votingMachines.includes(id)).length < countVotesToElect(votingMachines.length)
  )
    return `${canRead ? "can search, but" : "cannot search, and"} refuses writes without a majority for the metadata`;
  if (running.some((id) => rules.canAcknowledge(id, [...running, ...standInIds], [...storingIds, ...standInIds]))) {
    return canRead ? "can write and search" : `can write, but ${needsAnswers}`;
  }
  if (canRead) return `can search, but ${quorumText}`;
  return running.some((id) => meetsQuorum(rules.writeQuorum(id, storingIds), storingIds))
    ? `can neither write nor search, since both need ${describeSize(config.readQuorum)}`
    : `can neither write nor search, since ${quorumText} and ${needsAnswers}`;
};

const DESCRIBERS: Readonly<Record<ClusterKind, DescribeSide>> = {
  led: describeLeaderBasedSide,
  leaderless: describeLeaderlessSide,
};

/** Notes such as "r2 down" on the voters that do not count in full. */
function listImpairments(voters: readonly ReplicaSummary[], { running, storingIds }: SideVoters): readonly string[] {
  const note = (state: string, matches: (voter: ReplicaSummary) => boolean): readonly string[] =>
    voters.some(matches) ? [`${formatReplicaNames(voters.filter(matches))} ${state}`] : [];
  return [
    ...note("down", ({ alive }) => !alive),
    ...note("not responding", ({ alive, replicaId: id }) => alive && !running.includes(id)),
    ...note("refusing writes", ({ replicaId: id }) => running.includes(id) && !storingIds.includes(id)),
  ];
}

/** Says what one side of a partition can still do, such as elect a leader or acknowledge writes. */
export function describePartitionSide(
  group: readonly Address[],
  config: ClusterConfig,
  summaries: readonly ReplicaSummary[],
): string {
  const names = formatStageNames(group);
  const onSide = summaries.filter(({ replicaId: id }) => group.includes(id));
  const voters = filterVoters(onSide);
  if (!onSide.some((node) => node.alive && holdsItems(node)))
    return `${names}: no replica is running, so requests go unanswered.`;
  if (!voters.some(({ alive }) => alive)) return `${names}: no voting replica is running, so writes stop.`;
  const standInIds = classifyVoters(onSide.filter((node) => !holdsItems(node))).storingIds;
  const side = { ...classifyVoters(voters), standInIds };
  const rules = quorumRulesAmong(config, listReplicaIds(filterVoters(summaries)));
  const abilities = DESCRIBERS[kindOfCluster(config)](config, rules, side, group.some(isClient));
  const countParts = [
    `${side.running.length} of ${plural(config.replicaCount, "replica")}`,
    ...listImpairments(voters, side),
    ...(standInIds.length > 0 ? [plural(standInIds.length, "stand-in")] : []),
  ];
  return `The side with ${names} (${countParts.join(", ")}) ${abilities}.`;
}

/** The names of the shards that would keep acknowledging writes if this side were separated from the rest. */
export function findWritableShards(
  config: ClusterConfig,
  shards: readonly Pick<ShardFrame, "replicas" | "controller" | "metadata">[],
  side: readonly Address[],
): readonly string[] {
  return shards.flatMap(({ replicas, controller, metadata }, shard) => {
    const voters = filterVoters(
      replicas.map((replica, slot) => ({ ...replica.status, ...replica, replicaId: replicaId(slot + 1) })),
    );
    const onSide = voters.filter(({ machine }) => machine !== undefined && side.includes(machine));
    const { running, storingIds, leader } = classifyVoters(onSide);
    const controllerAfter =
      controller &&
      predictController(
        controller,
        replicas.map(({ machine }) => machine),
        { groups: [side] },
      );
    const connected = running.filter((id) => controllerAfter?.connected.includes(id));
    const rules = quorumRulesAmong(config, listReplicaIds(voters), {
      controller: controllerAfter && { ...controllerAfter, connected },
      metadata:
        metadata &&
        predictMetadata(
          metadata,
          replicas.map(({ machine }) => machine),
          { groups: [side] },
        ),
    });
    const appointee = voters.find(({ replicaId: id }) => id === controller?.assignment.leader);
    // Sticky clients do not follow a failover while their leader is only silent.
    if (config.controller?.client === "sticky" && appointee?.alive && !onSide.includes(appointee)) return [];
    // A replaced leader steps down when it hears from the controller.
    const isDeposed = connected.length > 0 && leader !== controller?.assignment.leader;
    return canSustainWrites(rules, running, isDeposed ? undefined : leader, storingIds) ? [shardName(shard)] : [];
  });
}
