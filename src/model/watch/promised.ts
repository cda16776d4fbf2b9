/** Follows the promises of a run while it goes on. Settings and faults begin and end them. */

import { nameOf } from "../../base/ids.ts";
import { type Micros, ZERO } from "../../base/units.ts";
import { clusterNow, type Grouped, membersNow } from "../cluster/group.ts";
import type { DiskFate, Seen } from "../cluster/observer.ts";
import type { Member } from "../cluster/world.ts";
import type { Command } from "../protocol/commands.ts";
import { type ClusterConfig, kindOfCluster, type RunConfig } from "../protocol/config.ts";
import { clusterOfSize, commitCopies } from "../protocol/inForce.ts";
import type { Version } from "../protocol/item.ts";
import type { Snapshot } from "../protocol/log.ts";
import { electoratesOf } from "../protocol/members.ts";
import { JUDGED, type VerdictName, WITHIN_REGIONS } from "../protocol/verdict.ts";
import { Linearizability } from "../verdict/linearizability.ts";
import { LooseCommits } from "../verdict/looseCommits.ts";
import { firstOf } from "../verdict/peerPromises.ts";
import { type FaultKind, noteRules, noWithdrawals, type Withdrawals, whyNotPromised } from "../verdict/promises.ts";
import { ReadVersions } from "../verdict/readVersions.ts";
import { SafetyChecks } from "../verdict/safety.ts";
import { Sessions } from "../verdict/sessions.ts";
import type { AcknowledgedWrite } from "./acknowledgedWrite.ts";
import { type Health, newHealth, noteCircumstances, noteCommand, noteTerms } from "./health.ts";
import { MONITORED } from "./kinds.ts";
import {
  blindDeletes,
  endCalmPeriod,
  noteQuorums,
  type PeerJudging,
  withFewestCopies,
  wrongClocks,
} from "./peerVerdicts.ts";
import { newStanding, noteReason, type VerdictStanding } from "./standings.ts";

/** The checkers of a run, and the state of every verdict. */
export interface Verdicts {
  readonly safety: SafetyChecks;
  readonly health: Health;
  readonly sessions: Sessions;
  readonly linearizability: Linearizability;
  readonly readVersions: ReadVersions;
  readonly looseCommits: LooseCommits;
  readonly withdrawals: Withdrawals;
  /** State of the verdicts that only a cluster without a leader has. */
  readonly peers: PeerJudging | undefined;
  /** Slots of the replicas that had a write which is now lost. */
  readonly lostFrom: Set<number>;
  /** The last write that was lost. */
  lastLost: AcknowledgedWrite | undefined;
  readonly standings: Map<VerdictName, VerdictStanding>;
}

/** The checkers and verdicts at the beginning of a run. `initial` has the items with which the run begins. */
export function newVerdicts(config: RunConfig, initial: Snapshot): Verdicts {
  const kind = kindOfCluster(config.cluster);
  const verdicts: Verdicts = {
    safety: new SafetyChecks(),
    health: newHealth(config),
    linearizability: new Linearizability(versionsOf(initial)),
    sessions: new Sessions(),
    readVersions: new ReadVersions(),
    looseCommits: new LooseCommits(),
    withdrawals: noWithdrawals(),
    peers: MONITORED[kind].judging(config.cluster),
    lostFrom: new Set(),
    lastLost: undefined,
    standings: new Map(JUDGED[kind].map((name) => [name, newStanding()])),
  };
  updatePromises(verdicts, { config }, ZERO);
  return verdicts;
}

function versionsOf(snapshot: Snapshot): (id: string) => Version | undefined {
  const versions = new Map(snapshot.items.map(({ id, version }) => [id, version]));
  return (id) => versions.get(id);
}

/** Updates the promises and the checkers after a command has been carried out. */
export function judgeCommand(verdicts: Verdicts, seen: Seen, command: Command): void {
  if (command.kind === "promote") {
    const because = `${nameOf(command.replicaId)} was promoted without an election`;
    withdraw(verdicts, seen, ["elections", "storage"], because);
  } else if (command.kind === "forceNewCluster") {
    withdraw(verdicts, seen, ["elections", "storage"], `${nameOf(command.replicaId)} went on alone without a majority`);
  } else if (seen.group?.orders.some((order) => order.kind === "members" && order.way === "atOnce") === true) {
    withdraw(verdicts, seen, ["elections", "storage"], "the voters were changed at once");
  }
  if (command.kind.startsWith("set") && command.kind !== "setGameDay") judgeSettings(verdicts, seen);
  if (verdicts.peers === undefined) noteCommand(seen, verdicts.health, command);
  else {
    endCalmPeriod(verdicts.peers, seen.now);
    judgeClocks(verdicts, seen);
  }
}

/** Updates the promises after settings have changed: by a command, or because a copy has moved to other links. */
export function judgeSettings(verdicts: Verdicts, seen: Seen): void {
  if (verdicts.peers !== undefined) noteQuorums(verdicts.peers, clusterNow(seen));
  const stability = verdicts.standings.get("LeaderStability");
  const wasPromised = stability?.withdrawnBy === "";
  updatePromises(verdicts, seen, seen.now);
  if (!wasPromised && stability?.withdrawnBy === "") noteTerms(seen, verdicts.health);
}

/** Checks whether stamps can be relied on. Call this after clocks were set, or time has passed. */
export function judgeClocks(verdicts: Verdicts, seen: Seen): void {
  const { peers, withdrawals } = verdicts;
  if (peers === undefined) return;
  const clocks = wrongClocks(peers, seen, withdrawals.clocks);
  if (clocks === withdrawals.clocks) return;
  withdrawals.clocks = clocks;
  updatePromises(verdicts, seen, seen.now);
}

/** Updates the checkers after a replica has been started. */
export function judgeStart(verdicts: Verdicts, seen: Seen): void {
  if (verdicts.peers === undefined) noteCircumstances(seen, verdicts.health);
}

/** Updates the promise of every verdict. Call this after anything that promises depend on has changed. */
export function updatePromises(verdicts: Verdicts, world: Grouped, now: Micros): void {
  const { cluster, network } = world.config;
  verdicts.withdrawals.haveMembersChanged ||= world.group?.committed !== undefined;
  noteRules(verdicts.withdrawals, cluster.rules);
  if (verdicts.peers !== undefined) verdicts.withdrawals.blindness = blindDeletes(verdicts.peers, cluster);
  const { peers } = verdicts;
  const judged = (sized: ClusterConfig) => (peers === undefined ? sized : withFewestCopies(sized, peers));
  if (verdicts.peers?.isRegional === true) {
    for (const name of WITHIN_REGIONS) if (!verdicts.standings.has(name)) verdicts.standings.set(name, newStanding());
  }
  const groups = electoratesOf(membersNow(world)).map(({ length }) => judged(clusterOfSize(cluster, length)));
  for (const [name, standing] of verdicts.standings) {
    noteReason(
      standing,
      now,
      firstOf(...groups.map((one) => whyNotPromised(name, one, network, verdicts.withdrawals))),
    );
  }
}

/** Ends all promises that these kinds of faults can break. The first fault of each kind is the reason that is shown. */
export function withdraw(verdicts: Verdicts, seen: Seen, kinds: readonly FaultKind[], because: string): void {
  for (const kind of kinds) verdicts.withdrawals[kind] ||= because;
  updatePromises(verdicts, seen, seen.now);
}

/** Ends the promises that the fate of a disk has broken. A disk that forgets, or lies, loses votes too. */
export function judgeFate(verdicts: Verdicts, seen: Seen, { id }: Member, fate: DiskFate): void {
  const name = nameOf(id);
  switch (fate) {
    case "owedLost":
      withdraw(verdicts, seen, ["storage", "elections"], `the lying disk of ${name} lost what it had promised`);
      break;
    case "wiped":
      withdraw(verdicts, seen, ["storage", "elections"], `${name} was wiped`);
      break;
    case "damageRead":
      withdraw(verdicts, seen, ["storage", "logs"], `${name} serves a damaged record`);
      break;
    case "thrownAway":
      if (verdicts.peers === undefined) withdrawIfTooMany(verdicts, seen);
      else {
        // A copy that was counted is gone, until all replicas have everything again.
        verdicts.peers.leastCopies -= 1;
        if (verdicts.peers.leastCopies > 0) updatePromises(verdicts, seen, seen.now);
        else withdraw(verdicts, seen, ["storage"], `what ${name} threw away may have been the last copy`);
      }
      break;
    case "forgotten":
      if (verdicts.peers === undefined || seen.config.cluster.rules.persistLog) break;
      withdraw(verdicts, seen, ["storage"], `${name} forgot what it had stored`);
  }
}

/** Ends promises if as many logs were thrown away as commit a write, since a write may be gone then. */
function withdrawIfTooMany(verdicts: Verdicts, seen: Seen): void {
  const emptied = seen.members.filter(({ disk }) => disk.quarantinedUntil !== undefined).map(({ id }) => nameOf(id));
  if (emptied.length < commitCopies(clusterNow(seen))) return;
  withdraw(verdicts, seen, ["storage"], `the disks of ${emptied.join(" and ")} were damaged at the same time`);
}
