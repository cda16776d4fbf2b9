/** Pairs each narration sentence for a leaderless cluster with a check that it is true. */

import { leaderlessConfigOf } from "../../src/model/protocol/config/effectiveConfig.ts";
import { compareVersions } from "../../src/model/protocol/item.ts";
import { type ClusterOracle, parseFirstReplicaId, parseReplicaIds } from "./clusterOracle.ts";
import { COMMON_CLAIMS, matchesReportedFaults, slowClaims } from "./leaderBasedClaims.ts";
import { MEMBERSHIP_CLAIMS } from "./membershipClaims.ts";
import { matchesNumberWord, type NarrationClaim } from "./narrationChecker.ts";

const ALL = "r1 r2 r3 r4 r5";
const NAMES = "r\\d(?:(?:, | and )r\\d)*";
const SHOPS = "((?:r\\d's(?:, | and )?)+) clients?";

/** Returns a test for whether a replica is on the largest side of the partition. */
function isOnLargestSide(t: ClusterOracle): (id: number) => boolean {
  const sides = t.members.filter(({ alive }) => alive).map(({ id }) => t.reach(id));
  const most = Math.max(...sides.map(({ length }) => length));
  return (id) => sides.filter(({ length }) => length === most).every((side) => side.some((other) => other === id));
}

/** Whether another replica has a newer version of some item than replica `id` has. */
function lacks(t: ClusterOracle, id: number): boolean {
  const own = t.members[id - 1]?.disk.leaderlessDisk?.versions;
  return t.members.some(({ disk }) =>
    [...(disk.leaderlessDisk?.versions ?? [])].some(([item, held]) => {
      const [newest, mine] = [held.at(-1)?.version, own?.get(item)?.at(-1)?.version];
      return newest !== undefined && (mine === undefined || compareVersions(newest, mine) > 0);
    }),
  );
}

/** True if every normal-speed replica can acknowledge writes without the slow ones. */
function saveQuickly(t: ClusterOracle): boolean {
  const quick = t.members.filter(({ id }) => t.isAwake(id) && !t.isSlow(id)).map(({ id }) => id);
  const { writeQuorum, readQuorum } = t.config;
  const asks = settings(t).askBeforeWriting || settings(t).conflictRule !== "lastWrite";
  return (
    quick.length > 0 &&
    quick.every((taker) => {
      const heard = quick.filter((id) => t.counts(taker, id));
      const kept = heard.filter((id) => !t.member(id).conditions.refusesWrites);
      return kept.length >= writeQuorum && (!asks || heard.length >= readQuorum);
    })
  );
}

const allSave = (t: ClusterOracle) => t.clients.every((client) => t.shopCanSave(client));
const settings = (t: ClusterOracle) => leaderlessConfigOf(t.config);

/** Whether clock skew can make a write lose to one that was acknowledged before it. */
function dependsOnClocks(t: ClusterOracle): boolean {
  const { writeQuorum, readQuorum, replicaCount } = t.config;
  const { askBeforeWriting, conflictRule } = settings(t);
  return (
    conflictRule === "lastWrite" && !(askBeforeWriting && !t.isRegional && writeQuorum + readQuorum > replicaCount)
  );
}

export const LEADERLESS_CLAIMS: readonly NarrationClaim[] = [
  ...COMMON_CLAIMS,
  ...slowClaims(saveQuickly),
  [/^Writes have stopped: too few replicas respond$/, (t) => t.nobodySaves],
  [
    /^(r\d) is (?:down|paused|isolated|partly disconnected), and its client cannot write$/,
    (t, [words, who = ""]) =>
      matchesReportedFaults(t, words, isOnLargestSide(t)) && t.shopsIn(who).some((shop) => !t.shopCanSave(shop)),
  ],
  [
    new RegExp(`^${SHOPS} cannot write$`),
    (t, [, homes = ""]) => t.shopsIn(homes).some((client) => !t.shopCanSave(client)),
  ],
  [/^Some clients cannot write$/, (t) => !allSave(t)],
  [
    /^No client can reach any replica$/,
    (t) => t.clients.every((client) => t.members.every(({ id }) => !t.isAwake(id) || !t.linked(client, id))),
  ],
  [
    /^c(\d+) cannot reach any replica$/,
    (t, [, number]) => {
      const client = t.clients[Number(number) - 1];
      return client !== undefined && t.members.every(({ id }) => !t.isAwake(id) || !t.linked(client, id));
    },
  ],
  [
    /^A write needs (\w+) replicas?(?: in one region)?, and (r\d) (?:(cannot write to any)|can only write to (\w+))$/,
    (t, [, needed, who = "", none, many]) =>
      matchesNumberWord(needed, t.required) &&
      (none === undefined
        ? matchesNumberWord(many, t.peerCopies(parseFirstReplicaId(who)))
        : t.peerCopies(parseFirstReplicaId(who)) === 0),
  ],
  [
    /^A write needs (\w+) replicas?, and enough are reachable$/,
    (t, [, needed]) => matchesNumberWord(needed, t.required) && allSave(t),
  ],
  [
    /^A write must first read from (\w+) replicas?, but (r\d) reaches only (\w+)$/,
    (t, [, needed, who = "", many]) =>
      matchesNumberWord(needed, t.config.readQuorum) &&
      matchesNumberWord(many, t.peerAnswers(parseFirstReplicaId(who))),
  ],
  [
    new RegExp(`^${NAMES} (?:is|are) (?:down|paused|isolated|partly disconnected)`),
    (t, { input }) => matchesReportedFaults(t, input, isOnLargestSide(t)),
  ],
  [/^(\w+) of (\w+) replicas are unavailable$/, (t, [, , all]) => matchesNumberWord(all, t.total)],
  [/^Writes continue$/, allSave],
  [
    new RegExp(`^${SHOPS} now uses? another replica$`),
    (t, [, homes = ""]) =>
      parseReplicaIds(homes).every((home) =>
        t.shopsIn(`r${home}`).some((shop) => t.shopCanSave(shop) && !(t.isAwake(home) && t.linked(shop, home))),
      ),
  ],
  [/^Other replicas keep new writes and deliver them later \(hinted handoff\)$/, (t) => settings(t).hintedHandoff],
  [
    /^Other replicas hold missed writes and deliver them later \(hinted handoff\)$/,
    (t) => t.members.some(({ disk }) => disk.leaderlessDisk?.hints.length !== 0),
  ],
  [
    /^Other replicas held the missed writes and have delivered them \(hinted handoff\)$/,
    (t) => settings(t).hintedHandoff && t.members.every(({ disk }) => disk.leaderlessDisk?.hints.length === 0),
  ],
  [
    /^(r\d) is back, but stores no new writes$/,
    (t, [, who = ""]) => t.member(parseFirstReplicaId(who)).conditions.refusesWrites,
  ],
  [/^No hint is waiting$/, (t) => t.members.every(({ disk }) => disk.leaderlessDisk?.hints.length === 0)],
  [/^The replicas periodically compare their data \(anti-entropy\)$/, (t) => settings(t).antiEntropy],
  [/^A stale item is repaired when a client reads it \(read repair\)$/, (t) => settings(t).readRepair !== "off"],
  [
    /^Missed writes are not repaired automatically$/,
    (t) => settings(t).readRepair === "off" && !settings(t).antiEntropy,
  ],
  [
    new RegExp(`^(${NAMES}) (?:is|are) missing some writes$`),
    (t, [, who = ""]) => parseReplicaIds(who).every((id) => lacks(t, id)),
  ],
  [/^What if the replicas compared their data$/, (t) => !settings(t).antiEntropy],
  // Lost writes.
  [/^(\d+) acknowledged writes? (?:was|were) lost$/, (t, [, many]) => t.lost === Number(many)],
  [/^No replica has the data any more$/, (t) => t.lost > 0],
  [/^Two writes to one item conflicted, and only one was kept$/, (t) => t.lost > 0],
  [/^What decides which write wins$/, (t) => t.lost > 0],
  [/^(r\d)'s client (?:cannot find its own write|still finds what it deleted)$/, () => true],
  [/^(r\d) answered, but had not received the write$/, () => true],
  [
    /^(r\d) has an older write with a later timestamp, because a clock was wrong$/,
    (t) => t.run.state.commands.some(({ command }) => command.kind === "clock"),
  ],
  // Both sides of a partition wrote the same item.
  [
    /^One \w+ has (two|three|four|five) conflicting versions$|^Who can still find it$/,
    (t) => !t.hasCut && t.wroteApart(ALL, ALL),
  ],
  [
    /^(\w+) and (\w+) each wrote one(?: during the partition)?$/,
    (t, [, one = "", other = ""]) => t.wroteApart(one, other),
  ],
  [/^Both are kept$|^All of them are kept$/, (t) => settings(t).conflictRule === "siblings"],
  [/^Their vectors are averaged$/, (t) => settings(t).conflictRule === "mean"],
  [/^The newest model wins$/, (t) => settings(t).conflictRule === "newestModel"],
  [/^The last write wins$/, (t) => ["lastWrite", "newestModel"].includes(settings(t).conflictRule)],
  // A healthy cluster.
  [/^There is no leader$|^Any replica accepts writes$/, (t) => t.dead === 0 && allSave(t)],
  [
    /^A write is acknowledged once (\w+) replicas? ha(?:s|ve) it$/,
    (t, [, many]) => (many === "all" ? t.required === t.total : matchesNumberWord(many, t.required)),
  ],
  [/^What is lost if one dies$|^What if the network is partitioned$/, (t) => t.dead === 0],
  [/^What if replicas checked with each other first$/, (t) => !settings(t).askBeforeWriting],
  [/^Can you guess what happens next$/, () => true],
  [/^(r\d) is back and accepting writes$/, (t, [, who = ""]) => t.isAwake(parseFirstReplicaId(who))],
  [/^The partition has healed$|^Nothing was lost$/, (t) => !t.hasCut && t.lost === 0],
  [
    /^(r\d)'s clock is wrong(?:, so an older write may win)?$/,
    (t, [, who = ""]) => dependsOnClocks(t) && t.hasWrongClock(parseFirstReplicaId(who)),
  ],
  [/^When two writes conflict, the older one may win$|^What if the clock were correct$/, dependsOnClocks],
  [
    /^Writes are acknowledged within their own region$|^A search in another region may miss them$|^What if a region is isolated$/,
    (t) => t.isRegional,
  ],
  [
    /^A search may miss an acknowledged write$/,
    ({ config }) => config.writeQuorum + config.readQuorum <= config.replicaCount,
  ],
  [
    /^(\w+) replicas? (?:has|have) it at first, and a search may ask (another|others)$/,
    ({ config }, [, saved, whom]) =>
      matchesNumberWord(saved, config.writeQuorum) && (whom === "another") === (config.readQuorum === 1),
  ],
  [
    /^What if a search asked (\w+) replicas?$/,
    ({ config }, [, many]) => matchesNumberWord(many, config.replicaCount - config.writeQuorum + 1),
  ],
  ...MEMBERSHIP_CLAIMS,
  [
    /^The replicas exchange their data first, so that no write is lost$/,
    (t) => t.run.state.group?.requests[0] !== undefined,
  ],
  [
    /^The replicas must exchange their data first, but a partition prevents it$/,
    (t) => t.run.state.group?.requests[0] !== undefined && t.hasCut,
  ],
];
