/**
 * Finds what keeps a client's writes from being acknowledged at this instant. Whether replicas suffice is always asked of
 * the quorum rules, and the setting to blame is the one without which the rules give another answer.
 */
import type { ReplicaId } from "../../../base/ids.ts";
import { type Micros, timeBetween } from "../../../base/units.ts";
import { pickResponsiveReplica } from "../../client/replicaBackoff.ts";
import type { ClientState } from "../../client/state.ts";
import { findReconnectTime } from "../../client/stickyConnection.ts";
import { listDown } from "../../cluster/controller.ts";
import { hasData, isDisconnectNoticed, readControllerFacts } from "../../cluster/controllerFacts.ts";
import { committedMembers } from "../../cluster/membership.ts";
import type { ClusterView } from "../../cluster/observer.ts";
import type { HostedController, ReplicaRecord } from "../../cluster/world.ts";
import { hasLeader } from "../../protocol/config/clusterTraits.ts";
import type { ClusterConfig } from "../../protocol/config/config.ts";
import { allowsUncleanElection, silenceTimeoutOf } from "../../protocol/config/effectiveConfig.ts";
import type { ControllerConfig, ControllerFacts } from "../../protocol/controller/controller.ts";
import { electionTimeOf } from "../../protocol/controller/controllerMembers.ts";
import {
  mayDropFollowers,
  meetsQuorum,
  type QuorumRules,
  quorumRulesOf,
} from "../../protocol/replication/quorumRules.ts";
import { countGuaranteedCopies, countVotesToElect } from "../../protocol/replication/quorumSizes.ts";
import type { PhaseKind } from "../../protocol/requests/causes.ts";
import { listHeldClients } from "../controller/controllerFrame.ts";
import type { WriteAccess } from "./writeAccess.ts";

export interface Obstacle {
  readonly kind: PhaseKind;
  /** The replica whose absence has yet to be noticed. Only later events show whether a timeout ends this wait. */
  readonly replica?: ReplicaId;
  /** True while the controller does not work. The wait for `replica` then counts only if that did not prolong it. */
  readonly waitsForController?: boolean;
  /** When the members of the controller or the metadata notice, which no event marks, and what follows then. */
  readonly until?: Micros;
  readonly next?: PhaseKind;
}

interface ObstacleContext {
  readonly cluster: ClusterView;
  readonly access: WriteAccess;
  /** The running replicas that the client reaches. */
  readonly reachable: readonly ReplicaRecord[];
  /** The one among them that is in office. */
  readonly leader: ReplicaRecord | undefined;
}

const NO_REPLICA: readonly Obstacle[] = [{ kind: "noReplica" }];

function obstacleIf(isPresent: boolean, kind: PhaseKind): readonly Obstacle[] {
  return isPresent ? [{ kind }] : [];
}

function listLeaderObstacles({ access, leader }: ObstacleContext, takeover: PhaseKind): readonly Obstacle[] {
  const { takesOver = false, handsOver = false } = (leader && access.leadershipOf(leader)) ?? {};
  return [...obstacleIf(takesOver, takeover), ...obstacleIf(handsOver, "handover")];
}

/** A follower that runs but stores no writes has an empty disk, and must copy the data first. */
function awaitFollower(reachableReplicas: readonly ReplicaRecord[], replica: ReplicaId): Obstacle {
  return reachableReplicas.some(({ id }) => id === replica)
    ? { kind: "catchUp" }
    : { kind: "followerTimeout", replica };
}

function findMetadataElection({ metadata, config }: ClusterView): readonly Obstacle[] {
  const [election, options] = [metadata?.group.election, config.cluster.metadata];
  return election && options
    ? [{ kind: "metadataTimeout", until: timeBetween(options.electionTime, election.endsAt), next: "metadataElection" }]
    : [];
}

function findLeaderlessObstacles({ cluster, access, reachable }: ObstacleContext): readonly Obstacle[] {
  const { metadata } = cluster;
  const connectedIds = metadata?.connectedAfterElection ?? metadata?.connected;
  const coordinators = reachable.filter(({ id }) => connectedIds?.includes(id) ?? true);
  if (coordinators.length === 0) {
    // A majority would not help before the others have noticed that their leader is gone.
    const until = metadata?.group.lossNoticedAt;
    return until === undefined
      ? [{ kind: "noMetadataMajority" }]
      : [{ kind: "noMetadataMajority" }, { kind: "metadataTimeout", until }];
  }
  const election = findMetadataElection(cluster);
  const findRules = (excludedIds?: readonly ReplicaId[]): QuorumRules =>
    quorumRulesOf(cluster.config.cluster, committedMembers(cluster), { metadata, excluded: excludedIds });
  const canWrite = (rules: QuorumRules): boolean =>
    coordinators.some((coordinator) => access.hasQuorums(coordinator, rules));
  const rules = findRules(metadata?.excluded);
  if (election.length > 0 && canWrite(rules)) return election;
  const awaitedIds = metadata?.unreachable ?? [];
  if (awaitedIds.length > 0 && canWrite(findRules(awaitedIds))) return [...election, { kind: "exclusion" }];
  const canStore = (replica: ReplicaRecord): boolean =>
    meetsQuorum(rules.writeQuorum(replica.id, []), access.listStoringReplicas(replica));
  return [...election, { kind: coordinators.some(canStore) ? "readQuorum" : "writeQuorum" }];
}

function findElectionObstacles(context: ObstacleContext): readonly Obstacle[] {
  const { cluster, access, reachable, leader } = context;
  const rules = quorumRulesOf(cluster.config.cluster, committedMembers(cluster));
  if (leader !== undefined && rules.canAcknowledge(leader.id, access.listStoringReplicas(leader))) {
    // The rules predict that a leader will carry on alone if it may, but it has to give up on its follower first.
    const replica = access.hasWriteQuorum(leader)
      ? undefined
      : cluster.replicas.find(({ id }) => !access.listStoringReplicas(leader).includes(id))?.id;
    const leaderObstacles = listLeaderObstacles(context, "predecessorWait");
    return replica === undefined ? leaderObstacles : [...leaderObstacles, awaitFollower(reachable, replica)];
  }
  const electable = reachable.filter((replica) =>
    meetsQuorum(rules.electionQuorum(), access.listStoringReplicas(replica)),
  );
  const canWrite = (replica: ReplicaRecord): boolean =>
    rules.canAcknowledge(replica.id, access.listStoringReplicas(replica));
  if (electable.some(canWrite)) return [{ kind: "election" }];
  // With more replicas there would be a majority, but writes that wait for all replicas would still stop.
  const voters = committedMembers(cluster).voters.length + 2;
  const needsMore = countGuaranteedCopies(cluster.config.cluster, voters) > countVotesToElect(voters);
  return [
    ...obstacleIf(electable.length === 0, "noMajority"),
    ...obstacleIf((needsMore || electable.length > 0) && !reachable.some(canWrite), "writeQuorum"),
    // Missing replicas delay nothing before the first election timeout has run out.
    ...obstacleIf(
      reachable.every(({ status }) => status.role === "follower"),
      "election",
    ),
  ];
}

/** Why the controller decides nothing for the replicas that the client reaches. */
function findControllerOutage(
  { status, placement }: HostedController,
  config: ControllerConfig,
  { connected, connectedAfterElection = connected }: ControllerFacts,
  reachableReplicas: readonly ReplicaRecord[],
): readonly Obstacle[] {
  if (status !== "up") return [{ kind: "controllerDown" }];
  if (reachableReplicas.length > 0 && !reachableReplicas.some(({ id }) => connectedAfterElection.includes(id)))
    return [{ kind: placement === undefined ? "controllerDown" : "noControllerMajority" }];
  const { election, leader } = placement?.group ?? {};
  if (placement && !election && leader === undefined) return [{ kind: "noControllerMajority" }];
  return election
    ? [
        {
          kind: "controllerTimeout",
          until: timeBetween(electionTimeOf(config), election.endsAt),
          next: "controllerElection",
        },
      ]
    : [];
}

/** The settings that forbid writes among the reached replicas, even if the controller does its part. */
function findForbiddingSettings(
  { cluster, access, reachable, leader }: ObstacleContext,
  config: ControllerConfig,
  facts: ControllerFacts,
): readonly Obstacle[] {
  const connectedIds = reachable.map(({ id }) => id);
  const allowsWrites = (options: Partial<ControllerConfig>, eligible: readonly ReplicaId[]): boolean => {
    const hypotheticalConfig: ClusterConfig = { ...cluster.config.cluster, controller: { ...config, ...options } };
    const controller = { assignment: facts.assignment, connected: connectedIds, eligible };
    const rules: QuorumRules = quorumRulesOf(hypotheticalConfig, committedMembers(cluster), { controller });
    return leader === undefined
      ? reachable.some((replica) => rules.canFailOver(replica.id, access.listStoringReplicas(replica)))
      : rules.canAcknowledge(leader.id, access.listStoringReplicas(leader));
  };
  const ineligible = allowsUncleanElection(cluster.config.cluster) ? "lagLimit" : "notInSync";
  return [
    ...obstacleIf(
      !allowsWrites({ minInSync: 1, minFollowers: 0 }, facts.eligible),
      reachable.some(hasData) ? ineligible : "noReplica",
    ),
    ...obstacleIf(!allowsWrites({ minFollowers: 0 }, connectedIds), "minInSync"),
    ...obstacleIf(!allowsWrites({ minInSync: 1 }, connectedIds), "minFollowers"),
  ];
}

/** What a working controller and its leader still have to do. */
function findPendingSteps(
  { access, reachable, leader }: ObstacleContext,
  controller: HostedController,
): readonly Obstacle[] {
  const { assignment } = controller;
  const present = leader === undefined ? reachable.map(({ id }) => id) : access.listStoringReplicas(leader);
  const isUnnoticed = (id: ReplicaId): boolean => !present.includes(id) && !listDown(controller).includes(id);
  if (leader === undefined) {
    // A replica outside the in-sync set is appointed only once the whole set counts as down.
    const awaitedIds = assignment.inSync.some((id) => present.includes(id)) ? [] : assignment.inSync;
    const replica = [assignment.leader, ...awaitedIds].find(isUnnoticed);
    return [replica === undefined ? { kind: "appointment" } : { kind: "leaderTimeout", replica }];
  }
  const { awaited = [], takesOver, handsOver } = access.leadershipOf(leader) ?? {};
  const replica = awaited.find(isUnnoticed);
  if (replica !== undefined) return [awaitFollower(reachable, replica)];
  return obstacleIf(!(takesOver || handsOver) || awaited.some((id) => !present.includes(id)), "inSyncChange");
}

/** True if `dropFollowerAfter` ends the leader's wait before the controller does. */
function isDropFirst(
  { cluster, access, leader }: ObstacleContext,
  config: ControllerConfig,
  outage: readonly Obstacle[],
): boolean {
  const { dropFollowerAfter, maxLag } = config;
  if (leader === undefined || dropFollowerAfter === undefined || !mayDropFollowers(cluster.config.cluster))
    return false;
  const { awaited = [] } = access.leadershipOf(leader) ?? {};
  const missing = awaited.filter((id) => !access.listStoringReplicas(leader).includes(id));
  if (missing.length === 0 || awaited.length - missing.length < countGuaranteedCopies(cluster.config.cluster))
    return false;
  if (outage.some(({ kind }) => kind !== "controllerTimeout")) return true;
  return (
    dropFollowerAfter < Math.min(silenceTimeoutOf(config), maxLag) &&
    !missing.every((id) => isDisconnectNoticed(cluster, id))
  );
}

function findControllerObstacles(
  baseContext: ObstacleContext,
  controller: HostedController,
  config: ControllerConfig,
  facts: ControllerFacts,
): readonly Obstacle[] {
  const { access, reachable } = baseContext;
  const leader = reachable.find(
    (replica) => replica.id === facts.assignment.leader && access.leadershipOf(replica) !== undefined,
  );
  const context = { ...baseContext, leader };
  const leaderObstacles = listLeaderObstacles(context, "promotion");
  const settingObstacles = reachable.length === 0 ? NO_REPLICA : findForbiddingSettings(context, config, facts);
  const outage = findControllerOutage(controller, config, facts, reachable);
  if (settingObstacles.length === 0 && isDropFirst(context, config, outage))
    return [...leaderObstacles, { kind: "followerDrop" }];
  const isBlocked = settingObstacles.length + outage.length > 0;
  // A step that the settings forbid, or that needs the absent controller, is not about to happen.
  const pending = findPendingSteps(context, controller).filter(({ replica }) => replica !== undefined || !isBlocked);
  return [
    ...settingObstacles,
    ...leaderObstacles,
    ...outage,
    ...pending.map((step) => ({ ...step, waitsForController: outage.length > 0 })),
  ];
}

/** For a client that reaches the running replicas `reachableReplicas`, none of which can acknowledge a write. */
export function findClusterObstacles(
  cluster: ClusterView,
  access: WriteAccess,
  reachableReplicas: readonly ReplicaRecord[],
): readonly Obstacle[] {
  const { controller, config } = cluster;
  const facts = readControllerFacts(cluster);
  const context = {
    cluster,
    access,
    reachable: reachableReplicas,
    leader: reachableReplicas.find((replica) => access.leadershipOf(replica)),
  };
  if (controller && facts && config.cluster.controller)
    return findControllerObstacles(context, controller, config.cluster.controller, facts);
  if (reachableReplicas.length === 0) return NO_REPLICA;
  return hasLeader(config.cluster) ? findElectionObstacles(context) : findLeaderlessObstacles(context);
}

/** The replicas that a client can ask. */
export interface ReachableReplicas {
  /** They can acknowledge a write, and have been able to since `servingSince`. */
  readonly serving: readonly ReplicaId[];
  readonly servingSince: Micros;
  /** They answer at once, if only with a refusal. */
  readonly answering: readonly ReplicaId[];
}

/** True if a sticky client stays with a replica that cannot serve it, and would stay after a failover too. */
export function isStuck(cluster: ClusterView, { id, believedLeader }: ClientState, reach: ReachableReplicas): boolean {
  if (cluster.config.cluster.controller?.client !== "sticky" || reach.serving.includes(believedLeader)) return false;
  const leader = reach.answering.find((replica) => replica === cluster.controller?.assignment.leader);
  return listHeldClients(cluster, leader).some(({ clientId, isReconnecting }) => clientId === id && !isReconnecting);
}

/** What a client is doing, although the cluster would acknowledge its writes. */
export function findClientActivity(
  { config }: ClusterView,
  client: ClientState,
  { serving, servingSince, answering }: ReachableReplicas,
  at: Micros,
): PhaseKind {
  const writes = client.openOperations.filter(({ request }) => request.kind === "write");
  if (
    writes.some(
      ({ isAwaitingReply, target, sentAt }) => isAwaitingReply && sentAt >= servingSince && serving.includes(target),
    )
  )
    return "writeInFlight";
  if (!hasLeader(config.cluster))
    return answering.includes(pickResponsiveReplica(client.backoffs, client.believedLeader, at))
      ? "nextWrite"
      : "silentCoordinator";
  if (findReconnectTime({ state: client, at }) !== undefined) return "reconnect";
  return answering.includes(client.believedLeader) && writes.every(({ isAwaitingReply }) => isAwaitingReply)
    ? "nextWrite"
    : "findingLeader";
}
