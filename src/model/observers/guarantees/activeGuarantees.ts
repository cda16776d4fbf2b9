/** Tracks which guarantees apply during a run, as settings change and faults occur. */

import { nameOf } from "../../../base/ids.ts";
import { type Micros, ZERO } from "../../../base/units.ts";
import { mayOutlastFailover } from "../../checkers/controllerGuarantees.ts";
import { DirtyReadTracker } from "../../checkers/dirtyReads.ts";
import {
  type FaultKind,
  noWithdrawals,
  recordRules,
  type WithdrawalReasons,
  whyNotGuaranteed,
} from "../../checkers/guarantees.ts";
import { firstReason } from "../../checkers/leaderlessGuarantees.ts";
import { Linearizability } from "../../checkers/linearizability.ts";
import { SafetyChecks } from "../../checkers/raftSafety.ts";
import { SessionChecker } from "../../checkers/sessionGuarantees.ts";
import { UnsafeCommits } from "../../checkers/unsafeCommits.ts";
import { isReallyInSync } from "../../cluster/controllerFacts.ts";
import { committedMembers, currentClusterConfig, type MembershipState } from "../../cluster/membership.ts";
import type { ClusterView, DiskLossCause } from "../../cluster/observer.ts";
import type { ReplicaRecord } from "../../cluster/world.ts";
import type { Command } from "../../protocol/commands.ts";
import { protocolOf } from "../../protocol/config/clusterTraits.ts";
import { type ClusterConfig, kindOfCluster, type RunConfig } from "../../protocol/config/config.ts";
import { allowsUncleanElection, clusterOfSize, replicasToCommit } from "../../protocol/config/effectiveConfig.ts";
import type { ControllerEvent } from "../../protocol/controller/controller.ts";
import { CHECKED_GUARANTEES, REGIONAL_GUARANTEES, type VerdictName } from "../../protocol/guarantees/verdict.ts";
import type { Version } from "../../protocol/item.ts";
import { voterSetsOf } from "../../protocol/membership/membership.ts";
import type { Snapshot } from "../../protocol/replication/log.ts";
import { MONITOR_PARTS_BY_TYPE } from "../clusterTypes.ts";
import {
  explainBlindDeletes,
  explainClockSkew,
  type LeaderlessChecks,
  recordQuorums,
  restartConvergenceDeadline,
  withLowestWriteQuorum,
} from "../leaderless/leaderlessVerdicts.ts";
import type { AcknowledgedWrite } from "../writes/acknowledgedWrite.ts";
import { type CheckCoverage, createCheckCoverage } from "./checkCoverage.ts";
import { createGuaranteeStatus, type GuaranteeStatus, recordReason } from "./guaranteeStatus.ts";
import {
  createLivenessCheckers,
  type LivenessCheckers,
  recordCommand,
  recordHealth,
  recordTerms,
} from "./livenessInputs.ts";

/** The checkers of a run, and the state of every verdict. */
export interface Verdicts {
  readonly safety: SafetyChecks;
  readonly health: LivenessCheckers;
  readonly sessions: SessionChecker;
  readonly linearizability: Linearizability;
  readonly readVersions: DirtyReadTracker;
  readonly unsafeCommits: UnsafeCommits;
  readonly coverage: CheckCoverage;
  readonly withdrawals: WithdrawalReasons;
  /** State of the verdicts that only a leaderless cluster has. */
  readonly leaderless: LeaderlessChecks | undefined;
  /** Slots of the replicas that had a write which is now lost. */
  readonly lostFrom: Set<number>;
  /** The last write that was lost. */
  lastLost: AcknowledgedWrite | undefined;
  readonly statuses: Map<VerdictName, GuaranteeStatus>;
}

/** The checkers and verdicts at the beginning of a run. `initial` has the items with which the run begins. */
export function createVerdicts(config: RunConfig, initial: Snapshot): Verdicts {
  const kind = kindOfCluster(config.cluster);
  const verdicts: Verdicts = {
    safety: new SafetyChecks(),
    health: createLivenessCheckers(config),
    linearizability: new Linearizability(versionsOf(initial)),
    sessions: new SessionChecker(),
    readVersions: new DirtyReadTracker(),
    unsafeCommits: new UnsafeCommits(),
    coverage: createCheckCoverage(),
    withdrawals: noWithdrawals(),
    leaderless: MONITOR_PARTS_BY_TYPE[kind].createChecks(config.cluster),
    lostFrom: new Set(),
    lastLost: undefined,
    statuses: new Map(CHECKED_GUARANTEES[protocolOf(config.cluster)].map((name) => [name, createGuaranteeStatus()])),
  };
  updateGuarantees(verdicts, { config }, ZERO);
  return verdicts;
}

/** Fresh checkers for a cluster that starts from a backup. Earlier violations stay on record. */
export function restartVerdicts(
  { statuses, coverage, health, lostFrom, lastLost }: Verdicts,
  cluster: ClusterView,
  restoredSnapshot: Snapshot,
): Verdicts {
  const verdicts = {
    ...createVerdicts(cluster.config, restoredSnapshot),
    statuses,
    coverage,
    health,
    lostFrom,
    lastLost,
  };
  health.catchingUp.clear();
  withdrawIfLeaseIsStretched(verdicts, cluster);
  updateGuarantees(verdicts, cluster, cluster.now);
  return verdicts;
}

function versionsOf(snapshot: Snapshot): (id: string) => Version | undefined {
  const versions = new Map(snapshot.items.map(({ id, version }) => [id, version]));
  return (id) => versions.get(id);
}

export function updateAfterCommand(verdicts: Verdicts, cluster: ClusterView, command: Command): void {
  if (command.kind === "promote" && cluster.controller === undefined) {
    const reason = `${nameOf(command.replicaId)} was promoted without an election`;
    withdrawGuarantees(verdicts, cluster, ["elections", "storage"], reason);
  } else if (command.kind === "forceNewCluster") {
    withdrawGuarantees(
      verdicts,
      cluster,
      ["elections", "storage"],
      `${nameOf(command.replicaId)} was forced to form a one-replica cluster`,
    );
  } else if (
    cluster.group?.requests.some((request) => request.kind === "members" && request.way === "atOnce") === true
  ) {
    withdrawGuarantees(verdicts, cluster, ["elections", "storage"], "the voters were changed all at once");
  }
  if (command.kind === "clock" || command.kind === "setController") withdrawIfLeaseIsStretched(verdicts, cluster);
  if (command.kind.startsWith("set") && command.kind !== "setGameDay") updateAfterSettings(verdicts, cluster);
  if (verdicts.leaderless === undefined) recordCommand(cluster, verdicts.health, command);
  else {
    restartConvergenceDeadline(verdicts.leaderless, cluster.now);
    checkClocks(verdicts, cluster);
  }
}

export function updateAfterSettings(verdicts: Verdicts, cluster: ClusterView): void {
  if (verdicts.leaderless !== undefined) recordQuorums(verdicts.leaderless, currentClusterConfig(cluster));
  const stability = verdicts.statuses.get("LeaderStability");
  const wasPromised = stability?.withdrawnBy === "";
  updateGuarantees(verdicts, cluster, cluster.now);
  if (!wasPromised && stability?.withdrawnBy === "") recordTerms(cluster, verdicts.health);
}

/** Checks whether stamps can be relied on. Call this after clocks were set, or time has passed. */
export function checkClocks(verdicts: Verdicts, cluster: ClusterView): void {
  const { leaderless, withdrawals } = verdicts;
  if (leaderless === undefined) return;
  const clocks = explainClockSkew(leaderless, cluster, withdrawals.clocks);
  if (clocks === withdrawals.clocks) return;
  withdrawals.clocks = clocks;
  updateGuarantees(verdicts, cluster, cluster.now);
}

export function updateAfterStart(verdicts: Verdicts, cluster: ClusterView): void {
  if (verdicts.leaderless === undefined) recordHealth(cluster, verdicts.health);
  withdrawIfLeaseIsStretched(verdicts, cluster);
}

/** Recomputes which guarantees apply. Call this whenever their inputs change. */
export function updateGuarantees(verdicts: Verdicts, world: MembershipState, now: Micros): void {
  const { cluster, network } = world.config;
  verdicts.withdrawals.haveMembersChanged ||= world.group?.committed !== undefined;
  recordRules(verdicts.withdrawals, cluster);
  if (verdicts.leaderless !== undefined)
    verdicts.withdrawals.blindness = explainBlindDeletes(verdicts.leaderless, cluster);
  const { leaderless } = verdicts;
  const withEffectiveQuorum = (sizedConfig: ClusterConfig) =>
    leaderless === undefined ? sizedConfig : withLowestWriteQuorum(sizedConfig, leaderless);
  if (verdicts.leaderless?.isRegional === true) {
    for (const name of REGIONAL_GUARANTEES)
      if (!verdicts.statuses.has(name)) verdicts.statuses.set(name, createGuaranteeStatus());
  }
  const groups = voterSetsOf(committedMembers(world)).map(({ length }) =>
    withEffectiveQuorum(clusterOfSize(cluster, length)),
  );
  for (const [name, status] of verdicts.statuses) {
    recordReason(
      status,
      now,
      firstReason(...groups.map((group) => whyNotGuaranteed(name, group, network, verdicts.withdrawals))),
    );
  }
}

/**
 * Withdraws the guarantees that these kinds of fault can violate. The first fault of each kind is shown as the reason.
 */
export function withdrawGuarantees(
  verdicts: Verdicts,
  cluster: ClusterView,
  kinds: readonly FaultKind[],
  reason: string,
): void {
  for (const kind of kinds) verdicts.withdrawals[kind] ||= reason;
  updateGuarantees(verdicts, cluster, cluster.now);
}

/** Withdraws guarantees after a disk has lost data. A wiped or lying disk can lose votes too. */
export function updateAfterDiskLoss(
  verdicts: Verdicts,
  cluster: ClusterView,
  { id }: ReplicaRecord,
  cause: DiskLossCause,
): void {
  const name = nameOf(id);
  if (cluster.controller !== undefined && (cause === "wiped" || cause === "restored" || cause === "thrownAway")) {
    withdrawIfNoneInSync(verdicts, cluster);
    return;
  }
  switch (cause) {
    case "owedLost":
      withdrawGuarantees(
        verdicts,
        cluster,
        ["storage", "elections"],
        `${name}'s disk lost data that it had reported as synced`,
      );
      break;
    case "wiped":
      withdrawGuarantees(verdicts, cluster, ["storage", "elections"], `${name} was wiped`);
      break;
    case "restored":
      withdrawGuarantees(verdicts, cluster, ["storage", "elections"], `${name} alone was restored from a backup`);
      break;
    case "damageRead":
      withdrawGuarantees(verdicts, cluster, ["storage", "logs"], `${name} serves a corrupt record`);
      break;
    case "thrownAway":
      if (verdicts.leaderless === undefined) withdrawIfTooMany(verdicts, cluster);
      else {
        // A write may now be on one replica fewer, until the replicas converge again.
        verdicts.leaderless.minHolders -= 1;
        if (verdicts.leaderless.minHolders > 0) updateGuarantees(verdicts, cluster, cluster.now);
        else
          withdrawGuarantees(
            verdicts,
            cluster,
            ["storage"],
            `${name} discarded a record that no other replica may have`,
          );
      }
      break;
    case "forgotten":
      if (verdicts.leaderless === undefined || cluster.config.cluster.rules.persistLog) break;
      withdrawGuarantees(verdicts, cluster, ["storage"], `${name} lost its stored data`);
  }
}

/** Withdraws guarantees if a whole commit quorum has discarded its logs, because a committed write may then be lost. */
function withdrawIfTooMany(verdicts: Verdicts, cluster: ClusterView): void {
  const emptiedNames = cluster.replicas
    .filter(({ disk }) => disk.quarantinedUntil !== undefined)
    .map(({ id }) => nameOf(id));
  if (emptiedNames.length < replicasToCommit(currentClusterConfig(cluster))) return;
  withdrawGuarantees(
    verdicts,
    cluster,
    ["storage"],
    `the disks of ${emptiedNames.join(" and ")} were corrupted at the same time`,
  );
}

/** With a controller, a replaced disk is harmless as long as another in-sync replica has the data. */
function withdrawIfNoneInSync(verdicts: Verdicts, cluster: ClusterView): void {
  const { controller, replicas } = cluster;
  if (controller !== undefined && !replicas.some((replica) => isReallyInSync(controller, replica)))
    withdrawGuarantees(verdicts, cluster, ["storage"], "the last in-sync replica lost its data");
}

/** Updates the guarantees after the controller has appointed a leader or changed the in-sync set. */
export function updateAfterAssignment(verdicts: Verdicts, cluster: ClusterView, event: ControllerEvent): void {
  withdrawIfNoneInSync(verdicts, cluster);
  if (event.kind !== "leaderAppointed") return;
  if (event.isUnclean && (event.cause === "promote" || allowsUncleanElection(cluster.config.cluster)))
    withdrawGuarantees(
      verdicts,
      cluster,
      ["storage"],
      `${nameOf(event.leader)} became the leader without being in sync`,
    );
}

function withdrawIfLeaseIsStretched(verdicts: Verdicts, cluster: ClusterView): void {
  const { controller } = cluster.config.cluster;
  if (controller === undefined || mayOutlastFailover(controller)) return;
  const slow = cluster.replicas.find(({ conditions }) => mayOutlastFailover(controller, conditions.clockDrift));
  if (slow !== undefined)
    withdrawGuarantees(verdicts, cluster, ["clocks"], `${nameOf(slow.id)}'s clock ran too slowly for its lease`);
}
