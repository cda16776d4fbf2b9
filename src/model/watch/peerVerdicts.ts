/** Verdicts on a cluster without a leader: clients' answers, deleted items that come back, and equal replicas. */
import { type ClientId, nameOf, type ReplicaId, slotOf } from "../../base/ids.ts";
import { after, later, type Micros, ZERO } from "../../base/units.ts";
import { clusterNow } from "../cluster/group.ts";
import type { Seen } from "../cluster/observer.ts";
import type { Member } from "../cluster/world.ts";
import { MOST_AT_ONCE } from "../leaderless/comparing.ts";
import { linkKey, qualityOf } from "../network/network.ts";
import type { ClusterConfig } from "../protocol/config.ts";
import { countsOwnRegion, leaderlessOf } from "../protocol/inForce.ts";
import type { StoredVersion } from "../protocol/leaderless.ts";
import type { RequestId } from "../protocol/log.ts";
import type { ClientReply } from "../protocol/messages.ts";
import type { Effect } from "../protocol/step.ts";
import { ownClock } from "../replica/state.ts";
import { comparesWithin } from "../verdict/peerPromises.ts";
import type { AcknowledgedWrite } from "./acknowledgedWrite.ts";
import type { Acknowledged } from "./itemTruth.ts";
import {
  type AnsweredVersion,
  checkSessionAnswer,
  neededWrite,
  newPeerSessions,
  noteSessionRead,
  noteSessionWrite,
  type PeerBreak,
  type PeerQuestion,
  type PeerSessions,
} from "./peerSessions.ts";
import type { PeersState } from "./peers.ts";
import { openDeleteSince } from "./peerTruth.ts";
import { checkRegionAnswer, newRegionSessions, noteRegionWrite, type RegionSessions } from "./regionSessions.ts";

export interface PeerJudging {
  readonly sessions: PeerSessions;
  /** Highest stamp that any coordinator has given. */
  highestStamp: Micros;
  /** Smallest number of copies that an acknowledged write may have: the least W since all replicas had everything. */
  leastCopies: number;
  /** True if the last write has won at some time since all replicas had everything: such writes name no earlier one. */
  hasBlindWrites: boolean;
  /** Clients' reads and writes in each region; empty as long as quorums have always counted all replicas. */
  regions: readonly RegionSessions[];
  /** True if quorums counted only replicas of the coordinator's region at the last check. */
  isRegional: boolean;
  /** Instant since which each replica has been down or cut off, by id. */
  readonly awaySince: Map<ReplicaId, Micros>;
  /** Acknowledged deletes whose item came back afterwards. */
  readonly cameBack: Set<RequestId>;
  /** Instant since which nothing has kept the replicas from becoming equal. */
  calmSince: Micros;
  /** True if the lack of equality was already reported in this calm period. */
  isTold: boolean;
}

export function newPeerJudging(cluster: ClusterConfig): PeerJudging {
  const isRegional = countsOwnRegion(cluster);
  return {
    sessions: newPeerSessions(),
    regions: isRegional ? newRegionSessions(cluster) : [],
    isRegional,
    highestStamp: ZERO,
    leastCopies: cluster.writeQuorum,
    hasBlindWrites: writesBlindly(cluster),
    awaySince: new Map(),
    cameBack: new Set(),
    calmSince: ZERO,
    isTold: false,
  };
}

/** Called after quorums may have changed: updates the smallest number of copies that any earlier write may have. */
export function noteQuorums(judging: PeerJudging, cluster: ClusterConfig): void {
  const isRegional = countsOwnRegion(cluster);
  if (isRegional && judging.regions.length === 0) judging.regions = newRegionSessions(cluster);
  // A write for which all replicas counted may have no copy in a given region.
  const copies = isRegional && !judging.isRegional ? 0 : cluster.writeQuorum;
  judging.leastCopies = Math.min(judging.leastCopies, copies);
  judging.isRegional = isRegional;
  judging.hasBlindWrites ||= writesBlindly(cluster);
}

function writesBlindly(cluster: ClusterConfig): boolean {
  return leaderlessOf(cluster).conflictRule === "lastWrite";
}

/** Notes that all replicas have everything, so that earlier settings matter no more. Returns true if any did. */
export function noteSettled(judging: PeerJudging, cluster: ClusterConfig): boolean {
  const { leastCopies, hasBlindWrites } = judging;
  judging.leastCopies = cluster.writeQuorum;
  judging.hasBlindWrites = writesBlindly(cluster);
  return leastCopies !== judging.leastCopies || hasBlindWrites !== judging.hasBlindWrites;
}

/** The reason why a delete may stand beside the versions that it had replaced; empty if none may. */
export function blindDeletes({ hasBlindWrites }: PeerJudging, cluster: ClusterConfig): string {
  return hasBlindWrites && !writesBlindly(cluster)
    ? "deletes from the time when the last write won replace nothing"
    : "";
}

/** The configuration with the smallest number of copies of any write as its W, since reads can rely on no more. */
export function withFewestCopies(cluster: ClusterConfig, { leastCopies }: PeerJudging): ClusterConfig {
  return leastCopies >= cluster.writeQuorum ? cluster : { ...cluster, writeQuorum: leastCopies };
}

/** Share of lost messages, from 0 to 1, from which on a link is no longer relied on for comparing replicas. */
const MOST_LOST = 0.5;

/** True if messages from one replica to another cannot be relied on. */
function isSevered({ network, config }: Seen, from: ReplicaId, to: ReplicaId): boolean {
  const isCut = network.links.get(linkKey(from, to))?.cut === true;
  return isCut || qualityOf(config.network, from, to).loss >= MOST_LOST;
}

/** Number of other replicas from which a replica is cut off; all of them if the replica takes in nothing at all. */
function awayFrom(seen: Seen, { id, alive, conditions }: Member): number {
  const others = seen.members.filter((other) => other.id !== id);
  if (!alive || conditions.paused || conditions.refusesWrites) return others.length;
  return others.filter((other) => isSevered(seen, id, other.id) || isSevered(seen, other.id, id)).length;
}

/** Reason why deletes may come undone: a replica was away for longer than deletes are remembered; else empty. */
export function longAbsence({ awaySince }: PeerJudging, seen: Seen, at: Micros): string {
  const grace = leaderlessOf(seen.config.cluster).tombstoneGrace;
  let [furthest, away]: [ReplicaId | undefined, number] = [undefined, 0];
  for (const member of seen.members) {
    const { id } = member;
    const count = awayFrom(seen, member);
    if (count === 0) awaySince.delete(id);
    else if (!awaySince.has(id)) awaySince.set(id, at);
    const since = awaySince.get(id);
    if (since === undefined || at < since + grace - convergenceBound(seen) || count <= away) continue;
    [furthest, away] = [id, count];
  }
  return furthest === undefined ? "" : `${nameOf(furthest)} was away for longer than a delete is remembered`;
}

/** Remembers the highest stamp among the versions that a disk holds. */
export function noteStamps(judging: PeerJudging, held: readonly StoredVersion[]): void {
  for (const { version } of held) {
    if (version.stamp !== undefined) judging.highestStamp = later(judging.highestStamp, version.stamp.at);
  }
}

/**
 * Remembers the highest stamp that a replica has given, though no disk has the write yet. Called for each event of a
 * replica while a clock is wrong. A busy replica sends later, so everything that its clock shows meanwhile counts.
 */
export function noteGivenStamps(
  judging: PeerJudging,
  { conditions }: Member,
  at: Micros,
  effects: readonly Effect[],
  isBusy: boolean,
): void {
  for (const effect of effects) {
    if (effect.kind === "send" && effect.message.kind === "store") noteStamps(judging, effect.message.versions);
  }
  if (isBusy) judging.highestStamp = later(judging.highestStamp, ownClock({ conditions }, at));
}

/** Reason why stamps may be wrong now; empty if they are right. `before` is the reason at the last check. */
export function wrongClocks({ highestStamp }: PeerJudging, { members, now }: Seen, before: string): string {
  const wrong = members.filter(({ conditions }) => conditions.clockOffset !== 0 || conditions.clockDrift !== 0);
  const [first] = wrong;
  if (first !== undefined) return `the clock of ${nameOf(first.id)} is wrong`;
  return before !== "" && highestStamp > now ? "stamps of a clock that was wrong still lie ahead" : "";
}

/** Remembers that a client has begun to read an item. */
export function notePeerAsk(judging: PeerJudging, { truth, peers }: Acknowledged, asked: PeerQuestion): void {
  const deletedAt = peers && openDeleteSince(peers, asked.id);
  noteSessionRead(judging.sessions, { acknowledged: neededWrite(truth.get(asked.id)), deletedAt }, asked);
  for (const { taken, sessions } of judging.regions) {
    noteSessionRead(sessions, { acknowledged: taken.get(asked.id), deletedAt }, asked);
  }
}

/** Notes an acknowledged write of a client. */
export function notePeerWrite(
  judging: PeerJudging,
  { peers }: Acknowledged,
  client: ClientId,
  { requestId, operation: { id }, version }: Pick<AcknowledgedWrite, "requestId" | "operation" | "version">,
): void {
  const needed = { version, outdatedAt: peers?.began.get(requestId) };
  noteSessionWrite(judging.sessions, client, id, needed);
  noteRegionWrite(judging.regions, client, id, needed);
}

/** Forgets a read that its client gave up. */
export function notePeerSilence({ sessions, regions }: PeerJudging, requestId: RequestId): void {
  for (const { open } of [sessions, ...regions.map((region) => region.sessions)]) open.delete(requestId);
}

/** The guarantees that an answer to `client` has broken. */
export function judgePeerAnswer(
  { sessions, regions }: PeerJudging,
  truth: Acknowledged,
  client: ClientId,
  { requestId, answer }: ClientReply,
): readonly PeerBreak[] {
  if (answer.kind !== "answered" || answer.answer.kind !== "item") return [];
  const { item } = answer.answer;
  const shown: AnsweredVersion = { version: item?.version ?? answer.appliedTo, isThere: item !== undefined };
  return [
    ...checkSessionAnswer(sessions, truth, client, requestId, shown),
    ...checkRegionAnswer(regions, truth, client, requestId, answer.answeredBy, shown),
  ];
}

/** Notes a command or a write at `at`: the replicas need time again to become equal. */
export function endCalmPeriod(judging: PeerJudging, at: Micros): void {
  judging.calmSince = later(judging.calmSince, at);
  judging.isTold = false;
}

/** True if all replicas are up, have no fault, and are connected without loss. */
function isCalm({ members, network, config }: Seen): boolean {
  if (!leaderlessOf(config.cluster).antiEntropy || config.network.quality.loss > 0) return false;
  if (config.network.overrides.some(({ quality }) => quality.loss > 0)) return false;
  for (const { cut } of network.links.values()) if (cut) return false;
  return members.every(({ alive, conditions, lying }) => {
    const { paused, slowFactor, refusesWrites, distance } = conditions;
    return alive && !paused && slowFactor === 1 && !refusesWrites && lying === undefined && distance === undefined;
  });
}

/** Time within which undisturbed replicas become equal. One exchange carries a limited number of items. */
export function convergenceBound(seen: Pick<Seen, "config" | "group" | "workload">): Micros {
  return comparesWithin(clusterNow(seen), Math.ceil(seen.workload.catalogue.length / MOST_AT_ONCE));
}

/**
 * Replicas that still lack something, although nothing has disturbed them for {@link convergenceBound}. Call this after
 * every virtual second; the replicas are returned once for each calm period.
 */
export function replicasNotConverged(
  judging: PeerJudging,
  peers: PeersState,
  seen: Seen,
  at: Micros,
): readonly ReplicaId[] {
  if (!isCalm(seen)) endCalmPeriod(judging, at);
  if (judging.isTold || at < after(judging.calmSince, convergenceBound(seen))) return [];
  const lacking = seen.members.filter(({ id }) => (peers.missing[slotOf(id)]?.size ?? 0) > 0).map(({ id }) => id);
  judging.isTold = lacking.length > 0;
  return lacking;
}
