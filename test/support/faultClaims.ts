/** Checks the sentences about backlogs, and about faults that leave the cluster working. */

import { assertDefined } from "../../src/base/assert.ts";
import { formatDuration } from "../../src/base/formatTime.ts";
import { type Address, isClient, nameOf, type ReplicaId } from "../../src/base/ids.ts";
import { nextChance, type RngState, randomIntBelow } from "../../src/base/rng.ts";
import { millis, seconds, ZERO } from "../../src/base/units.ts";
import type { Command } from "../../src/model/protocol/commands.ts";
import { qualityBetween } from "../../src/model/protocol/config/config.ts";
import { DEFAULT_NETWORK } from "../../src/model/protocol/config/defaults.ts";
import { leaderlessConfigOf } from "../../src/model/protocol/config/effectiveConfig.ts";
import { compareVersions, type Version } from "../../src/model/protocol/item.ts";
import { localClock } from "../../src/model/replica/state.ts";
import { type ClusterOracle, parseFirstReplicaId, parseNumberWord, parseReplicaIds } from "./clusterOracle.ts";
import type { NarrationClaim } from "./narrationChecker.ts";

/** A fault of a machine or a link that the cluster usually survives. */
export function randomMildFault(rng: RngState, ids: readonly ReplicaId[]): Command {
  const pick = <T>(all: readonly T[]): T => assertDefined(all[randomIntBelow(rng, all.length)], "a choice");
  const replicaId = pick(ids);
  return pick<Command>([
    { kind: "disk", replicaId, syncTime: millis(20), lies: nextChance(rng, 0.5) },
    { kind: "clock", replicaId, offset: pick([ZERO, seconds(1), seconds(-1)]), drift: pick([0, 0.2, -0.2]) },
    { kind: "setLink", from: replicaId, to: pick(ids), quality: { ...DEFAULT_NETWORK.quality, loss: 0.2 } },
    { kind: "wipe", replicaId },
  ]);
}

/** The last command that is neither a request nor the end of a pause. */
function lastFault({ run }: ClusterOracle) {
  const skipped = ["write", "read", "search", "resume"];
  return assertDefined(
    run.state.commands.findLast(({ command }) => !skipped.includes(command.kind)),
    "a fault",
  );
}

function target(t: ClusterOracle): ReplicaId {
  const { command } = lastFault(t);
  return assertDefined("replicaId" in command ? command.replicaId : undefined, "the fault's replica");
}

function ends(t: ClusterOracle): readonly Address[] {
  const { command } = lastFault(t);
  return command.kind === "cut" || command.kind === "setLink" ? [command.from, command.to] : [];
}

function address(t: ClusterOracle, name?: string): Address {
  return assertDefined(
    [...t.clients, ...t.members.map(({ id }) => id)].find((id) => nameOf(id) === name),
    `${name}`,
  );
}

const hasLeaderEnd = (t: ClusterOracle): boolean => ends(t).some((end) => end === t.leaders[0]);
const wasLast = (t: ClusterOracle, kind: Command["kind"], id = target(t)): boolean =>
  lastFault(t).command.kind === kind && target(t) === id;
const allCoordinate = (t: ClusterOracle): boolean => t.members.every(({ id }) => !t.isAwake(id) || t.peerSaves(id));

/** A timestamp comes from the coordinator's clock, which may be wrong. */
function writtenAt(t: ClusterOracle, { stamp }: Version): number {
  if (stamp === undefined) return 0;
  const { now } = t.run.state;
  return stamp.at + now - localClock(t.member(stamp.coordinator), now);
}

/** Whether `id` lacks a write from before `time` that the leader has or, without a leader, any replica has. */
function lacksWriteBefore(t: ClusterOracle, id: ReplicaId, time: number): boolean {
  const [leader] = t.leaders;
  if (leader !== undefined) {
    const { disk, status } = t.member(leader);
    const due = disk.entries.findLast(({ appendedAt }) => appendedAt <= time)?.index ?? disk.snapshot.lastIncludedIndex;
    return t.member(id).status.lastApplied < Math.min(due, status.lastApplied);
  }
  const versionsOf = (one: ReplicaId) => assertDefined(t.member(one).disk.leaderlessDisk, "a leaderless disk").versions;
  const items = new Set(t.members.flatMap((one) => [...versionsOf(one.id).keys()]));
  return [...items].some((item) => {
    const newest = t.members
      .flatMap((one) => versionsOf(one.id).get(item) ?? [])
      .sort((a, b) => compareVersions(a.version, b.version))
      .at(-1);
    if (newest === undefined) return false;
    const own = versionsOf(id).get(item)?.at(-1);
    // A later write of the same item does not make the replica any less behind.
    const isMissed = ({ version }: typeof newest) =>
      writtenAt(t, version) <= time &&
      compareVersions(version, newest.version) <= 0 &&
      (own === undefined || compareVersions(own.version, version) < 0);
    if (![newest, ...t.listPastVersions(item)].some(isMissed)) return false;
    // A replica does not need the tombstone of an item that it does not have.
    return own !== undefined || newest.item !== undefined || t.run.replicas.get(id)?.store.items.has(item) === true;
  });
}

const isBehind = (t: ClusterOracle, id: ReplicaId): boolean => lacksWriteBefore(t, id, t.run.state.now - millis(900));
const keepsUp = (t: ClusterOracle, id: ReplicaId): boolean => !lacksWriteBefore(t, id, t.run.state.now - millis(1_500));

/** Whether `holds` for the named replicas, or for as many replicas as `words` counts. */
function holdsFor(t: ClusterOracle, words: string, holds: (id: ReplicaId) => boolean): boolean {
  const named = parseReplicaIds(words);
  return named.length > 0
    ? named.every(holds)
    : t.members.filter(({ id }) => holds(id)).length >= parseNumberWord(words.replace(" replicas", ""));
}

function hasSpareCopy(t: ClusterOracle): boolean {
  const [leader] = t.leaders;
  if (leader !== undefined) return t.copies(leader) > t.needed(leader) || t.config.synchronousDegrades;
  const slow = target(t);
  const isCounted = (id: ReplicaId) => t.linked(id, slow) && !t.member(slow).conditions.refusesWrites;
  return t.members.every(({ id }) => id === slow || t.peerCopies(id) - Number(isCounted(id)) >= t.config.writeQuorum);
}

/** Whether some write cannot be acknowledged by the replicas with healthy disks, and the leader. */
function needsSlowDisk(t: ClusterOracle): boolean {
  const [leader] = t.leaders;
  const quick = t.members.filter(({ id, conditions }) => id === leader || conditions.extraDiskSync === 0);
  const countCopies = (from: ReplicaId) =>
    quick.filter(({ id, conditions }) => t.isAwake(id) && t.linked(from, id) && !conditions.refusesWrites).length;
  if (leader !== undefined) return countCopies(leader) < t.needed(leader);
  return quick.length === 0 || quick.some(({ id }) => countCopies(id) < t.config.writeQuorum);
}

/** A claim about the first replica that the sentence names. */
function about(pattern: RegExp, holds: (t: ClusterOracle, id: ReplicaId, detail?: string) => boolean): NarrationClaim {
  return [pattern, (t, match) => holds(t, parseFirstReplicaId(match.input), match[1])];
}

const BACKLOG_CLAIMS: readonly NarrationClaim[] = [
  [
    /^(.*) (?:is|are) (?:falling|slow and) behind$/,
    (t, [, who = ""]) => holdsFor(t, who, (id) => t.isSlow(id) && isBehind(t, id)),
  ],
  [
    /^(.*) (?:is|are) slow, but fast enough to keep up$/,
    (t, [, who = ""]) => holdsFor(t, who, (id) => t.isSlow(id) && keepsUp(t, id)),
  ],
  [
    /^Messages arrive faster than (?:it|they) can process them$/,
    (t) => t.members.some(({ id, status }) => t.isSlow(id) && status.inboxDepth > 0),
  ],
  [/^The leader does not wait for followers$/, (t) => !t.unled && t.required === 1],
  about(/^What does a search on r\d return$/, isBehind),
  about(/^r\d is at normal speed and has caught up$/, (t, id) => !t.isSlow(id) && keepsUp(t, id)),
  about(/^r\d is at normal speed (?:and catching up|but still behind)$/, (t, id) => !t.isSlow(id) && isBehind(t, id)),
  about(/^r\d was about .* behind when its speed was restored$/, (t, id) => wasLast(t, "slow", id)),
  [/^How long does catching up take$|^Watch its queue$/, (t) => isBehind(t, target(t))],
  [/^What if the network fails instead$/, (t) => t.total > 1],
];

const LINK_CLAIMS: readonly NarrationClaim[] = [
  [
    /^The link between (\w+) and (\w+) is down$/,
    (t, [, a, b]) => !t.carries(address(t, a), address(t, b)) && !t.carries(address(t, b), address(t, a)),
  ],
  [/^Messages from (\w+) do not reach (\w+)$/, (t, [, a, b]) => !t.carries(address(t, a), address(t, b))],
  [
    /^The link (?:between|from) (\w+) (?:and|to) (\w+) drops (\d+)% of packets$/,
    (t, [, a, b, share]) =>
      qualityBetween(t.run.state.config.network, address(t, a), address(t, b)).loss === Number(share) / 100,
  ],
  [
    /^The client's writes need this link, because only the leader accepts them$/,
    (t) => ends(t).some(isClient) && hasLeaderEnd(t),
  ],
  [/^A client that gets no answer tries another replica$/, (t) => ends(t).some(isClient) && !hasLeaderEnd(t)],
  [
    /^A write is sent to every replica, but needs only (\w+) replicas?$/,
    (t, [, many = ""]) => t.unled && allCoordinate(t) && parseNumberWord(many) === t.config.writeQuorum,
  ],
  [/^A write that needs this link can time out$/, (t) => !allCoordinate(t) || t.config.writeQuorum === t.total],
  about(
    /^Followers get writes from the leader r\d, not from each other$/,
    (t, id) => t.isLeading(id) && !hasLeaderEnd(t),
  ),
  [/^The leader resends lost entries$|^Several lost heartbeats can start an election$/, hasLeaderEnd],
  [/^What if the link worked again$/, (t) => ends(t).length === 2],
  [
    /^One message was (drop|delay|duplicate)p?e?d$/,
    (t, [, kind]) => {
      const { command } = lastFault(t);
      return "action" in command && command.action.kind === kind;
    },
  ],
  [
    /^Any network can (?:lose|delay) a message, so clients use timeouts and replicas send again$|^A replica that receives the same version twice stores it once$/,
    (t) => "action" in lastFault(t).command,
  ],
];

const lags = (t: ClusterOracle, id: ReplicaId): boolean => t.member(id).conditions.applyDelay !== undefined;

const MACHINE_CLAIMS: readonly NarrationClaim[] = [
  about(
    /^r\d applies writes (.*) late$/,
    (t, id, time) => !t.isLeading(id) && formatDuration(t.member(id).conditions.applyDelay ?? ZERO) === time,
  ),
  about(/^r\d would lag behind, but is the leader$/, (t, id) => t.isLeading(id) && lags(t, id)),
  about(/^What if r\d stops lagging$|^r\d answered, but lags behind and had not applied the write$/, lags),
  about(/^r\d has stopped lagging$/, (t, id) => !lags(t, id) && wasLast(t, "lag", id)),
  [/^It applies new writes without a delay$/, (t) => !lags(t, target(t))],
  [
    /^A leader applies each write as soon as it is committed$|^It stores and confirms them without delay, but its reads see only applied writes$/,
    (t) => !t.unled,
  ],
  [/^Only the writes that it coordinates are on time$/, (t) => t.unled],
  about(/^A read that asks only r\d can be stale$/, (t, id) => lags(t, id) && t.config.readQuorum === 1),
  [/^A read asks (\d) replicas, which can hide that$/, (t, [, count]) => t.config.readQuorum === Number(count)],
  [
    /^To reach its write quorum, every other coordinator must wait for a lagging replica$/,
    (t) => t.unled && t.config.writeQuorum > 1,
  ],
  [/^What if a read asks only one$/, (t) => t.config.readQuorum > 1],
  about(
    /^r\d's disk confirms writes before they are safe$|^Clients cannot notice that while r\d keeps running$|^What if r\d crashes now$/,
    (t, id) => t.isAlive(id) && t.member(id).lyingDisk !== undefined,
  ),
  about(
    /^r\d's disk takes (.*) longer to sync$/,
    (t, id, time) => formatDuration(t.member(id).conditions.extraDiskSync) === time,
  ),
  [
    /^A write is acknowledged only once it is on a disk$|^What if the disk were healthy$/,
    (t) => t.member(target(t)).conditions.extraDiskSync > 0,
  ],
  [
    /^The leader syncs while a write travels to the followers, which can hide the delay$/,
    (t) => t.isLeading(target(t)) && t.required > 1,
  ],
  [/^Writes can be acknowledged without waiting for this disk$/, hasSpareCopy],
  [/^Writes must wait for this disk$/, (t) => !hasSpareCopy(t)],
  [/^Writes must wait for one of the slow disks$/, needsSlowDisk],
  about(
    /^A record on r\d's disk is corrupt$|^Clients cannot notice that, because r\d answers from memory$|^What if r\d has to restart$/,
    (t, id) => {
      const { disk, alive } = t.member(id);
      return alive && (disk.damaged ?? disk.leaderlessDisk?.damaged) !== undefined;
    },
  ),
  about(
    /^r\d's clock is (ahead|behind)$/,
    (t, id, way) => Math.sign(t.member(id).conditions.clockOffset) === (way === "ahead" ? 1 : -1),
  ),
  [
    /^(?:r\d's clock runs|Its timers fire) (?:(fast|early)|slow|late)$/,
    (t, [, fast]) => Math.sign(t.member(target(t)).conditions.clockDrift) === (fast ? 1 : -1),
  ],
  [/^The log orders writes without clocks$|^Timeouts measure only elapsed time$/, (t) => !t.unled],
  [
    /^Bounded staleness compares clocks, so a search may wait or be too stale$/,
    (t) => t.config.readPolicy === "bounded",
  ],
  [
    /^With these settings, a write replaces the versions that it has read, whatever the time$/,
    (t) => leaderlessConfigOf(t.config).conflictRule !== "lastWrite" || leaderlessConfigOf(t.config).askBeforeWriting,
  ],
  [/^What if it showed the right time$/, (t) => t.hasWrongClock(target(t))],
  about(
    /^r\d would reject replicated writes, but is the leader$/,
    (t, id) => t.isLeading(id) && t.member(id).conditions.refusesWrites,
  ),
  about(/^r\d stores no new writes$/, (t, id) => t.unled && t.member(id).conditions.refusesWrites),
  [
    /^A leader gets its writes from clients, so this fault affects only a follower$|^What if it accepted them again$/,
    (t) => wasLast(t, "refuseWrites"),
  ],
  [/^Enough other replicas store each write$/, allCoordinate],
  [/^Some replicas cannot reach a quorum for a write$/, (t) => !allCoordinate(t)],
];

/** A write that is younger than this may not have reached another replica. */
const TRAVEL_TIME = millis(15);

const PAST_FAULT_CLAIMS: readonly NarrationClaim[] = [
  about(/^r\d restarted with an empty disk$/, (t, id) => wasLast(t, "wipe", id)),
  [/^It leads with the data that it has now$/, (t) => t.isLeading(target(t))],
  [/^It still lacks data that other replicas have$/, (t) => lacksWriteBefore(t, target(t), Number.POSITIVE_INFINITY)],
  [
    /^It has since copied what the other replicas had then$/,
    (t) => !lacksWriteBefore(t, target(t), lastFault(t).at - TRAVEL_TIME),
  ],
  about(/^r\d was paused for (.*)$/, (t, id, time) => {
    const { command } = lastFault(t);
    return command.kind === "pause" && command.replicaId === id && formatDuration(command.lasts ?? ZERO) === time;
  }),
  [/^Its messages waited until it resumed$/, (t) => t.isAwake(target(t))],
  about(/^r\d's election timer fired early$/, (t, id) => wasLast(t, "timeOut", id)),
  [/^With pre-vote, replicas that still hear a leader refuse an election$/, (t) => t.config.rules.preVote],
  [/^Without pre-vote, a timeout starts a new term, even under a healthy leader$/, (t) => !t.config.rules.preVote],
  about(/^Leadership has moved to r\d$/, (t, id) => t.isLeading(id) && wasLast(t, "transfer", id)),
  [/^A planned transfer does not have to wait for a timeout$/, (t) => wasLast(t, "transfer")],
  about(/^r\d was promoted without an election$/, (t, id) => wasLast(t, "promote", id)),
  [/^No vote checked that it had every acknowledged write$/, (t) => wasLast(t, "promote")],
  about(
    /^r\d now leads a new term$/,
    (t, id) => t.isLeading(id) && t.events.some(({ at, fact }) => fact.kind === "becameLeader" && at > lastFault(t).at),
  ),
];

export const FAULT_CLAIMS: readonly NarrationClaim[] = [
  ...BACKLOG_CLAIMS,
  ...LINK_CLAIMS,
  ...MACHINE_CLAIMS,
  ...PAST_FAULT_CLAIMS,
];
