/**
 * Finds what keeps a client's writes from being acknowledged at this instant. Whether replicas suffice is always asked of
 * the quorum rules, and the setting to blame is the one without which the rules give another answer.
 */
import type { ReplicaId } from "../../../base/ids.ts";
import { between, type Micros } from "../../../base/units.ts";
import { pickResponsiveReplica } from "../../client/replicaBackoff.ts";
import type { ClientState } from "../../client/state.ts";
import { findReconnectTime } from "../../client/stickyConnection.ts";
import { listDown } from "../../cluster/controller.ts";
import { hasData, isDisconnectNoticed, readControllerFacts } from "../../cluster/controllerFacts.ts";
import { committedMembers } from "../../cluster/membership.ts";
import type { ClusterView } from "../../cluster/observer.ts";
import type { HostedController, Member } from "../../cluster/world.ts";
import { hasLeader } from "../../protocol/config/clusterTraits.ts";
import type { ClusterConfig } from "../../protocol/config/config.ts";
import { allowsUncleanElection, silenceLimitOf } from "../../protocol/config/effectiveConfig.ts";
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
  readonly isHeldUp?: boolean;
  /** When the members of the controller or the metadata notice, which no event marks, and what follows then. */
  readonly until?: Micros;
  readonly next?: PhaseKind;
}

interface Situation {
  readonly cluster: ClusterView;
  readonly access: WriteAccess;
  /** The running replicas that the client reaches. */
  readonly reached: readonly Member[];
  /** The one among them that is in office. */
  readonly leader: Member | undefined;
}

const NO_REPLICA: readonly Obstacle[] = [{ kind: "noReplica" }];

function listIf(isPresent: boolean, kind: PhaseKind): readonly Obstacle[] {
  return isPresent ? [{ kind }] : [];
}

function listLeaderObstacles({ access, leader }: Situation, takeover: PhaseKind): readonly Obstacle[] {
  const { takesOver = false, handsOver = false } = (leader && access.leadershipOf(leader)) ?? {};
  return [...listIf(takesOver, takeover), ...listIf(handsOver, "handover")];
}

/** A follower that runs but stores no writes has an empty disk, and must copy the data first. */
function awaitFollower(reached: readonly Member[], replica: ReplicaId): Obstacle {
  return reached.some(({ id }) => id === replica) ? { kind: "catchUp" } : { kind: "followerTimeout", replica };
}

function findMetadataElection({ metadata, config }: ClusterView): readonly Obstacle[] {
  const [election, options] = [metadata?.group.election, config.cluster.metadata];
  return election && options
    ? [{ kind: "metadataTimeout", until: between(options.electionTime, election.endsAt), next: "metadataElection" }]
    : [];
}

function findLeaderlessObstacles({ cluster, access, reached }: Situation): readonly Obstacle[] {
  const { metadata } = cluster;
  const connected = metadata?.connectedAfterElection ?? metadata?.connected;
  const coordinators = reached.filter(({ id }) => connected?.includes(id) ?? true);
  if (coordinators.length === 0) {
    // A majority would not help before the others have noticed that their leader is gone.
    const until = metadata?.group.lossNoticedAt;
    return until === undefined
      ? [{ kind: "noMetadataMajority" }]
      : [{ kind: "noMetadataMajority" }, { kind: "metadataTimeout", until }];
  }
  const election = findMetadataElection(cluster);
  const findRules = (excluded?: readonly ReplicaId[]): QuorumRules =>
    quorumRulesOf(cluster.config.cluster, committedMembers(cluster), { metadata, excluded });
  const canWrite = (rules: QuorumRules): boolean => coordinators.some((one) => access.hasQuorums(one, rules));
  const rules = findRules(metadata?.excluded);
  if (election.length > 0 && canWrite(rules)) return election;
  const awaited = metadata?.unreachable ?? [];
  if (awaited.length > 0 && canWrite(findRules(awaited))) return [...election, { kind: "exclusion" }];
  const canStore = (one: Member): boolean => meetsQuorum(rules.writeQuorum(one.id, []), access.listStoring(one));
  return [...election, { kind: coordinators.some(canStore) ? "readQuorum" : "writeQuorum" }];
}

function findElectionObstacles(situation: Situation): readonly Obstacle[] {
  const { cluster, access, reached, leader } = situation;
  const rules = quorumRulesOf(cluster.config.cluster, committedMembers(cluster));
  if (leader !== undefined && rules.canAcknowledge(leader.id, access.listStoring(leader))) {
    // The rules predict that a leader will carry on alone if it may, but it has to give up on its follower first.
    const replica = access.hasWriteQuorum(leader)
      ? undefined
      : cluster.members.find(({ id }) => !access.listStoring(leader).includes(id))?.id;
    const own = listLeaderObstacles(situation, "predecessorWait");
    return replica === undefined ? own : [...own, awaitFollower(reached, replica)];
  }
  const electable = reached.filter((one) => meetsQuorum(rules.electionQuorum(), access.listStoring(one)));
  const canWrite = (one: Member): boolean => rules.canAcknowledge(one.id, access.listStoring(one));
  if (electable.some(canWrite)) return [{ kind: "election" }];
  // With more replicas there would be a majority, but writes that wait for all replicas would still stop.
  const voters = committedMembers(cluster).voters.length + 2;
  const needsMore = countGuaranteedCopies(cluster.config.cluster, voters) > countVotesToElect(voters);
  return [
    ...listIf(electable.length === 0, "noMajority"),
    ...listIf((needsMore || electable.length > 0) && !reached.some(canWrite), "writeQuorum"),
    // Missing replicas delay nothing before the first election timeout has run out.
    ...listIf(
      reached.every(({ status }) => status.role === "follower"),
      "election",
    ),
  ];
}

/** Why the controller decides nothing for the replicas that the client reaches. */
function findControllerOutage(
  { status, placement }: HostedController,
  config: ControllerConfig,
  { connected, connectedAfterElection = connected }: ControllerFacts,
  reached: readonly Member[],
): readonly Obstacle[] {
  if (status !== "up") return [{ kind: "controllerDown" }];
  if (reached.length > 0 && !reached.some(({ id }) => connectedAfterElection.includes(id)))
    return [{ kind: placement === undefined ? "controllerDown" : "noControllerMajority" }];
  const { election, leader } = placement?.group ?? {};
  if (placement && !election && leader === undefined) return [{ kind: "noControllerMajority" }];
  return election
    ? [
        {
          kind: "controllerTimeout",
          until: between(electionTimeOf(config), election.endsAt),
          next: "controllerElection",
        },
      ]
    : [];
}

/** The settings that forbid writes among the reached replicas, even if the controller does its part. */
function findForbiddingSettings(
  { cluster, access, reached, leader }: Situation,
  config: ControllerConfig,
  facts: ControllerFacts,
): readonly Obstacle[] {
  const connected = reached.map(({ id }) => id);
  const allowsWrites = (options: Partial<ControllerConfig>, eligible: readonly ReplicaId[]): boolean => {
    const supposed: ClusterConfig = { ...cluster.config.cluster, controller: { ...config, ...options } };
    const controller = { assignment: facts.assignment, connected, eligible };
    const rules: QuorumRules = quorumRulesOf(supposed, committedMembers(cluster), { controller });
    return leader === undefined
      ? reached.some((one) => rules.canFailOver(one.id, access.listStoring(one)))
      : rules.canAcknowledge(leader.id, access.listStoring(leader));
  };
  const ineligible = allowsUncleanElection(cluster.config.cluster) ? "lagLimit" : "notInSync";
  return [
    ...listIf(
      !allowsWrites({ minInSync: 1, minFollowers: 0 }, facts.eligible),
      reached.some(hasData) ? ineligible : "noReplica",
    ),
    ...listIf(!allowsWrites({ minFollowers: 0 }, connected), "minInSync"),
    ...listIf(!allowsWrites({ minInSync: 1 }, connected), "minFollowers"),
  ];
}

/** What a working controller and its leader still have to do. */
function findPendingSteps({ access, reached, leader }: Situation, controller: HostedController): readonly Obstacle[] {
  const { assignment } = controller;
  const present = leader === undefined ? reached.map(({ id }) => id) : access.listStoring(leader);
  const isUnnoticed = (id: ReplicaId): boolean => !present.includes(id) && !listDown(controller).includes(id);
  if (leader === undefined) {
    // A replica outside the in-sync set is appointed only once the whole set counts as down.
    const awaited = assignment.inSync.some((id) => present.includes(id)) ? [] : assignment.inSync;
    const replica = [assignment.leader, ...awaited].find(isUnnoticed);
    return [replica === undefined ? { kind: "appointment" } : { kind: "leaderTimeout", replica }];
  }
  const { awaited = [], takesOver, handsOver } = access.leadershipOf(leader) ?? {};
  const replica = awaited.find(isUnnoticed);
  if (replica !== undefined) return [awaitFollower(reached, replica)];
  return listIf(!(takesOver || handsOver) || awaited.some((id) => !present.includes(id)), "inSyncChange");
}

/** True if `dropFollowerAfter` ends the leader's wait before the controller does. */
function isDropFirst(
  { cluster, access, leader }: Situation,
  config: ControllerConfig,
  outage: readonly Obstacle[],
): boolean {
  const { dropFollowerAfter, maxLag } = config;
  if (leader === undefined || dropFollowerAfter === undefined || !mayDropFollowers(cluster.config.cluster))
    return false;
  const { awaited = [] } = access.leadershipOf(leader) ?? {};
  const missing = awaited.filter((id) => !access.listStoring(leader).includes(id));
  if (missing.length === 0 || awaited.length - missing.length < countGuaranteedCopies(cluster.config.cluster))
    return false;
  if (outage.some(({ kind }) => kind !== "controllerTimeout")) return true;
  return (
    dropFollowerAfter < Math.min(silenceLimitOf(config), maxLag) &&
    !missing.every((id) => isDisconnectNoticed(cluster, id))
  );
}

function findControllerObstacles(
  given: Situation,
  controller: HostedController,
  config: ControllerConfig,
  facts: ControllerFacts,
): readonly Obstacle[] {
  const { access, reached } = given;
  const leader = reached.find((one) => one.id === facts.assignment.leader && access.leadershipOf(one) !== undefined);
  const situation = { ...given, leader };
  const own = listLeaderObstacles(situation, "promotion");
  const forbidding = reached.length === 0 ? NO_REPLICA : findForbiddingSettings(situation, config, facts);
  const outage = findControllerOutage(controller, config, facts, reached);
  if (forbidding.length === 0 && isDropFirst(situation, config, outage)) return [...own, { kind: "followerDrop" }];
  const isBlocked = forbidding.length + outage.length > 0;
  // A step that the settings forbid, or that needs the absent controller, is not about to happen.
  const pending = findPendingSteps(situation, controller).filter(({ replica }) => replica !== undefined || !isBlocked);
  return [...forbidding, ...own, ...outage, ...pending.map((step) => ({ ...step, isHeldUp: outage.length > 0 }))];
}

/** For a client that reaches the running replicas `reached`, none of which can acknowledge a write. */
export function findClusterObstacles(
  cluster: ClusterView,
  access: WriteAccess,
  reached: readonly Member[],
): readonly Obstacle[] {
  const { controller, config } = cluster;
  const facts = readControllerFacts(cluster);
  const situation = { cluster, access, reached, leader: reached.find((one) => access.leadershipOf(one)) };
  if (controller && facts && config.cluster.controller)
    return findControllerObstacles(situation, controller, config.cluster.controller, facts);
  if (reached.length === 0) return NO_REPLICA;
  return hasLeader(config.cluster) ? findElectionObstacles(situation) : findLeaderlessObstacles(situation);
}

/** The replicas that a client can ask. */
export interface Reach {
  /** They can acknowledge a write, and have been able to since `servingSince`. */
  readonly serving: readonly ReplicaId[];
  readonly servingSince: Micros;
  /** They answer at once, if only with a refusal. */
  readonly answering: readonly ReplicaId[];
}

/** True if a sticky client stays with a replica that cannot serve it, and would stay after a failover too. */
export function isStuck(cluster: ClusterView, { id, believedLeader }: ClientState, reach: Reach): boolean {
  if (cluster.config.cluster.controller?.client !== "sticky" || reach.serving.includes(believedLeader)) return false;
  const leader = reach.answering.find((one) => one === cluster.controller?.assignment.leader);
  return listHeldClients(cluster, leader).some(({ clientId, isReconnecting }) => clientId === id && !isReconnecting);
}

/** What a client is doing, although the cluster would acknowledge its writes. */
export function findClientActivity(
  { config }: ClusterView,
  client: ClientState,
  { serving, servingSince, answering }: Reach,
  at: Micros,
): PhaseKind {
  const writes = client.open.filter(({ ask }) => ask.kind === "write");
  if (writes.some(({ awaiting, target, sentAt }) => awaiting && sentAt >= servingSince && serving.includes(target)))
    return "writeInFlight";
  if (!hasLeader(config.cluster))
    return answering.includes(pickResponsiveReplica(client.known, client.believedLeader, at))
      ? "nextWrite"
      : "silentCoordinator";
  if (findReconnectTime({ state: client, at }) !== undefined) return "reconnect";
  return answering.includes(client.believedLeader) && writes.every(({ awaiting }) => awaiting)
    ? "nextWrite"
    : "findingLeader";
}
