/** For each kind of phase and of loss: its words, and the options that govern it. */

import { plural } from "../base/formatText.ts";
import { type Micros, toSeconds, ZERO } from "../base/units.ts";
import type { OptionPath } from "../data/databases/settings/settingTable.ts";
import { electsLeader, hasLeader } from "../model/protocol/config/clusterTraits.ts";
import type { ClusterConfig, RunConfig } from "../model/protocol/config/config.ts";
import {
  replicasToAcknowledge,
  usesRegionalQuorums,
  usesWriteQuorum,
} from "../model/protocol/config/effectiveConfig.ts";
import { leaderTimeoutOf } from "../model/protocol/controller/controllerMembers.ts";
import { mayDegrade, mayDropFollowers } from "../model/protocol/replication/quorumRules.ts";
import { countGuaranteedCopies } from "../model/protocol/replication/quorumSizes.ts";
import type { LossKind, PhaseKind } from "../model/protocol/requests/causes.ts";
import type { Failure } from "./failureTable.ts";

export interface CauseContext extends RunConfig {
  /** Undefined for a run that the drill has not scripted. */
  readonly failure?: Failure;
  /** Such as "the controller (etcd)". */
  readonly controllerName: string;
}

export interface Reason {
  /** A statement in the past tense, which starts in lower case. */
  readonly clause: string;
  /** Changing any of these changes the result. The first one that the database has a setting for is named. */
  readonly options?: readonly OptionPath[];
}

export interface PhaseWording extends Reason {
  /** Follows a duration, as in "29 s waiting for the failover timeout". */
  readonly label: string;
}

const PLACEMENT: readonly OptionPath[] = ["cluster.controller.members"];

/** More replicas do not shorten a quick restart if they wait for an election timeout, or if a controller waits it out. */
function explainOnlyCopyRestart({ failure, cluster, shards }: CauseContext): Reason {
  const { controller } = cluster;
  const restartText = `the only copy of ${shards ? "a shard" : "the data"} restarted, and nothing could take its writes until`;
  const isRolling = failure?.victim === "each";
  if (electsLeader(cluster))
    return {
      clause: `${restartText} it was back and had elected itself after its election timeout`,
      options: [isRolling ? "cluster.replicas" : "cluster.electionTimeout"],
    };
  const failsOverAtOnce = controller === undefined || (controller.detectsDisconnect && controller.lease === undefined);
  return {
    clause: `${restartText} it was back in service`,
    options: isRolling || failsOverAtOnce ? ["cluster.replicas"] : [],
  };
}

function formatSetTime(duration: Micros | undefined = ZERO): string {
  return `${toSeconds(duration)} s`;
}

function describeNoController({ cluster, failure, controllerName }: CauseContext, problem: string): Reason {
  const effect = cluster.controller?.lease === undefined ? "nothing could fail over" : "no leader could hold the lease";
  const options: Reason["options"] =
    failure?.victim === "controller" ? ["cluster.controller.failsafe", "cluster.controller.lease"] : PLACEMENT;
  return { clause: `${controllerName} ${problem}, so ${effect}`, options };
}

/** The timeout starts before the fault, so an outage can be shorter than the timeout. */
function describeSilence({ cluster: { controller } }: CauseContext, replica: string): string {
  const ping = controller?.silenceFrom === "missedPing" ? "first missed ping" : "last ping";
  return `${formatSetTime(controller?.failoverAfter)} after ${replica}’s ${ping}`;
}

/** Why a killed process takes as long to replace as a frozen one. */
function explainUnnoticedCrash({ cluster: { controller }, failure, controllerName }: CauseContext): string {
  if (!failure?.closesConnections) return "";
  if (controller?.lease !== undefined) return "a lease must run out even after a crash, so ";
  return controller?.detectsDisconnect ? "" : `${controllerName} treats a crash like silence, so `;
}

function listQuorumOptions(cluster: ClusterConfig): readonly OptionPath[] {
  return usesWriteQuorum(cluster) ? ["cluster.writeQuorum", "cluster.mode"] : ["cluster.mode"];
}

function describeShortage(cluster: ClusterConfig): string {
  return `fewer replicas were left${usesRegionalQuorums(cluster) ? " in the coordinator’s region" : ""}`;
}

export const PHASE_WORDING: Readonly<Record<PhaseKind, (context: CauseContext) => PhaseWording>> = {
  controllerDown: (context) => ({ label: "without the controller", ...describeNoController(context, "was down") }),
  noControllerMajority: (context) => ({
    label: "without a majority of the controller",
    ...describeNoController(context, "had no majority of its members left on the clients’ side"),
  }),
  noMetadataMajority: ({ cluster: { metadata }, shards }) =>
    metadata?.voters === 1
      ? {
          label: "without the metadata’s only voter",
          clause: "every write needs the leader of the metadata, and no other node can take over from its only voter",
          options: ["cluster.metadata.voters"],
        }
      : {
          label: "without a majority for the metadata",
          clause: `every write needs the leader of the metadata, and too few ${metadata?.voters ? "voters" : "nodes"} were left on the clients’ side to elect one`,
          options: [metadata?.voters ? "cluster.metadata.voters" : shards ? "shards.machines" : "cluster.replicas"],
        },
  metadataTimeout: ({ cluster }) => ({
    label: "until the metadata leader’s failure is noticed",
    clause: `every write needs the leader of the metadata, so all nodes refused writes, and they began to elect another only after ${formatSetTime(cluster.metadata?.leaderTimeout)}`,
    options: ["cluster.metadata.leaderTimeout"],
  }),
  metadataElection: () => ({
    label: "for the metadata’s election",
    clause: "writes were refused until a leader of the metadata had been elected",
    options: ["cluster.metadata.electionTime"],
  }),
  exclusion: ({ cluster }) => ({
    label: "waiting for an unreachable replica",
    clause: `every write waited for an unreachable replica, which quorums leave out only after ${formatSetTime(cluster.metadata?.excludeAfter)}`,
    options: ["cluster.metadata.excludeAfter"],
  }),
  noReplica: () => ({
    label: "without any replica",
    clause: "the clients could reach no running replica with the data",
    options: ["cluster.replicas"],
  }),
  noMajority: () => ({
    label: "without a majority",
    clause: "the clients could reach no majority of the replicas, so no leader could be elected",
    options: ["cluster.replicas"],
  }),
  notInSync: () => ({
    label: "without a replica in sync",
    clause: "no remaining replica was in sync, so none was allowed to take over",
    options: ["cluster.controller.uncleanElection", "cluster.mode"],
  }),
  lagLimit: () => ({
    label: "with every follower past the lag limit",
    clause: "no remaining replica was allowed to take over, because each had missed too many writes",
    options: ["cluster.controller.maxFailoverLag"],
  }),
  minInSync: ({ cluster }) => ({
    label: "with too few replicas in sync",
    clause: `fewer replicas were left than the ${cluster.controller?.minInSync} that must be in sync`,
    options: ["cluster.controller.minInSync"],
  }),
  minFollowers: ({ cluster }) => ({
    label: "with too few followers",
    clause: `no leader could reach the ${plural(cluster.controller?.minFollowers ?? 0, "follower")} without which it refuses writes`,
    options: ["cluster.controller.minFollowers"],
  }),
  writeQuorum: ({ cluster }) => ({
    label: "with too few replicas for a write",
    clause: `${describeShortage(cluster)} than the ${replicasToAcknowledge(cluster)} that a write waits for`,
    options: listQuorumOptions(cluster),
  }),
  readQuorum: ({ cluster }) => ({
    label: "with too few replicas for a read",
    clause: `${describeShortage(cluster)} than the ${cluster.readQuorum} that are read before each write`,
    options: ["cluster.readQuorum"],
  }),
  stickyClient: () => ({
    label: "with the client stuck on the old leader",
    clause: "the sticky client stayed with its silent leader, and did not look for a new one",
    options: ["cluster.controller.client"],
  }),
  controllerTimeout: ({ cluster: { controller }, controllerName }) => ({
    label: "until the controller notices its own leader’s failure",
    clause: `${controllerName} took ${formatSetTime(controller && leaderTimeoutOf(controller))} to notice that its own leader had failed`,
    options: ["cluster.controller.leaderTimeout"],
  }),
  controllerElection: ({ controllerName }) => ({
    label: "for the controller’s election",
    clause: `${controllerName} had to elect a new leader of its own`,
    options: ["cluster.controller.electionTime"],
  }),
  leaderTimeout: (context) => ({
    label: "waiting for the failover timeout",
    clause: `${explainUnnoticedCrash(context)}no follower could take over until ${describeSilence(context, "the leader")}`,
    options: ["cluster.controller.failoverAfter"],
  }),
  followerTimeout: (context) => ({
    label: "waiting for a silent follower",
    clause: `every write waited for a silent follower until ${context.cluster.controller ? describeSilence(context, "that follower") : "the leader gave up on it"}`,
    options: [context.cluster.controller ? "cluster.controller.failoverAfter" : "cluster.electionTimeout"],
  }),
  followerDrop: ({ cluster }) => ({
    label: "until the leader skips a silent follower",
    clause: `every write waited for a silent follower, which the leader skips only after ${formatSetTime(cluster.controller?.dropFollowerAfter)}`,
    options: ["cluster.controller.dropFollowerAfter"],
  }),
  followerLag: ({ cluster }) => ({
    label: "waiting for a lagging follower",
    clause: `every write waited for a follower until that follower was ${formatSetTime(cluster.controller?.maxLag)} behind`,
    options: ["cluster.controller.maxLag"],
  }),
  replicaRestart: (context) => ({
    label: "waiting for a restart",
    ...(context.cluster.replicaCount === 1
      ? explainOnlyCopyRestart(context)
      : {
          clause: `writes waited for a replica that ${hasLeader(context.cluster) ? "was back before any timeout ran out" : "was restarting"}`,
          // The drill bounds the other restarts, so a shorter restart time need not change them.
          options: context.failure?.victim === "each" ? ["cluster.restartTime"] : [],
        }),
  }),
  catchUp: () => ({
    label: "while a follower copies the data",
    clause: "writes waited for a follower that had to copy the data first",
  }),
  disconnect: ({ controllerName }) => ({
    label: "to notice the closed connection",
    clause: `${controllerName} had to hear of the closed connection`,
  }),
  appointment: ({ controllerName }) => ({
    label: "to appoint a leader",
    clause: `${controllerName} had to hear from the replicas before it appointed a leader`,
  }),
  inSyncChange: ({ cluster }) =>
    cluster.controller?.inSyncChanges === "nextLoop"
      ? {
          label: "until the leader’s next loop",
          clause: "the leader changed the followers that it waits for only in its next loop",
          options: ["cluster.controller.pingInterval"],
        }
      : { label: "to change the in-sync set", clause: "the in-sync set had to change" },
  election: ({ cluster: { electionTimeout } }) => ({
    label: "for the election and its timeout",
    clause: `the replicas elected a leader only after ${toSeconds(electionTimeout.min)} to ${formatSetTime(electionTimeout.max)} without one`,
    options: ["cluster.electionTimeout"],
  }),
  promotion: ({ cluster }) => ({
    label: "to promote the leader",
    clause: `the leader refused writes during its promotion, which is assumed to take ${formatSetTime(cluster.controller?.promotionTime)}`,
    options: ["cluster.controller.promotionTime"],
  }),
  predecessorWait: () => ({
    label: "waiting for the old leader",
    clause: "the new leader refused writes until its requests to the silent old leader had timed out",
    options: ["cluster.predecessorTimeout"],
  }),
  handover: () => ({ label: "to hand over", clause: "the leader refused writes while it handed over to a follower" }),
  reconnect: () => ({
    label: "until the client reconnects",
    clause: "the client paused between its attempts to reconnect",
    options: ["cluster.controller.client"],
  }),
  findingLeader: () => ({ label: "to find the leader", clause: "the client had to find the new leader" }),
  silentCoordinator: ({ workload }) => ({
    label: "waiting for a silent replica",
    clause: `the client waited ${formatSetTime(workload.clientTimeout)} for a silent replica before it tried another`,
    options: ["workload.clientTimeout"],
  }),
  nextWrite: () => ({
    label: "until the client’s next write",
    clause: "the client did not try again until its next write was due",
    options: ["workload.writesPerSecond"],
  }),
  writeInFlight: () => ({
    label: "for the write itself",
    clause: "writes were slow although enough replicas were reachable, and the drill cannot tell why",
  }),
  unknown: () => ({ label: "for an unknown reason", clause: "writes waited for a reason that the drill cannot tell" }),
};

/** Why the settings let a new leader lack an acknowledged write. */
export function explainUnsafeWrites({ cluster }: CauseContext): Reason {
  if (cluster.replicaCount === 1) return { clause: "there is only one replica", options: ["cluster.replicas"] };
  if (mayDegrade(cluster)) return { clause: "a leader may carry on alone", options: ["cluster.degrade"] };
  const options = listQuorumOptions(cluster);
  if (replicasToAcknowledge(cluster) === 1)
    return {
      clause: hasLeader(cluster) ? "writes do not wait for a follower" : "writes wait for only one replica",
      options,
    };
  if (mayDropFollowers(cluster) && !cluster.controller?.uncleanElection)
    return {
      clause: `a leader stops waiting for a silent follower after ${formatSetTime(cluster.controller?.dropFollowerAfter)}, and a write needs only ${plural(countGuaranteedCopies(cluster), "replica")}`,
      options: ["cluster.controller.minInSync"],
    };
  if (electsLeader(cluster) || !hasLeader(cluster)) return { clause: "writes wait for too few replicas", options };
  return cluster.controller?.uncleanElection
    ? { clause: "a replica that is not in sync may take over", options: ["cluster.controller.uncleanElection"] }
    : { clause: "a leader may be alone in sync", options: ["cluster.controller.minInSync"] };
}

export interface LossWording {
  /** Follows a number of writes. */
  readonly label: string;
  readonly clause: (writes: string) => string;
  readonly because?: (context: CauseContext) => Reason;
}

export const LOSS_WORDING: Readonly<Record<LossKind, LossWording>> = {
  isolatedLeader: {
    label: "acknowledged in isolation",
    clause: (writes) => `the isolated leader acknowledged ${writes} that its successor never received`,
    because: explainUnsafeWrites,
  },
  replacedLeader: {
    label: "acknowledged by a replaced leader",
    clause: (writes) => `the old leader acknowledged ${writes} after it had been replaced`,
    because: explainUnsafeWrites,
  },
  forcedHandover: {
    label: "acknowledged during the handover",
    clause: (writes) => `the old leader acknowledged ${writes} that the handover left behind`,
    because: () => ({ clause: "a handover does not stop the leader first", options: ["cluster.controller.handover"] }),
  },
  successorWasDown: {
    label: "acknowledged while the follower was down",
    clause: (writes) => `the follower took over without ${writes} from the time when it was down`,
    because: explainUnsafeWrites,
  },
  notYetCopied: {
    label: "not yet copied",
    clause: (writes) => `the leader had yet to copy ${writes} to its successor`,
    because: explainUnsafeWrites,
  },
  emptyRestart: {
    label: "kept only in memory",
    clause: (writes) => `a restart erased ${writes}`,
    because: () => ({ clause: "the replicas keep no log on disk", options: ["cluster.rules.persistLog"] }),
  },
  diskLost: {
    label: "only on the lost disk",
    clause: (writes) => `the lost disk took ${writes} with it`,
    because: explainUnsafeWrites,
  },
  overwritten: {
    label: "overwritten",
    clause: (writes) => `older versions replaced ${writes}`,
    because: () => ({ clause: "the latest timestamp wins", options: ["cluster.leaderless.conflictRule"] }),
  },
  unknown: { label: "lost for an unknown reason", clause: (writes) => `the drill cannot tell why it lost ${writes}` },
};
