/** Pairs each narration sentence for a leader-based cluster with a check that it is true. */

import { nameOf } from "../../src/base/ids.ts";
import { modelUsedBy } from "../../src/model/client/workload.ts";
import { type ClusterOracle, parseFirstReplicaId, parseReplicaIds } from "./clusterOracle.ts";
import { FAILING_CLIENT_CLAIMS } from "./failingClientClaims.ts";
import { FAULT_CLAIMS } from "./faultClaims.ts";
import { MANUAL_ELECTION_CLAIMS } from "./manualElectionClaims.ts";
import { MEMBERSHIP_CLAIMS } from "./membershipClaims.ts";
import { matchesNumberWord, type NarrationClaim } from "./narrationChecker.ts";
import { OUTCOME_CLAIMS } from "./outcomeClaims.ts";
import { REGION_CLAIMS } from "./regionClaims.ts";

const NAMES = "r\\d(?:(?:, | and )r\\d)*";
const N = "(\\w+)";

/** True if no message passes between the named replicas and any other live voter. */
function areIsolated(t: ClusterOracle, who: string): boolean {
  const named = parseReplicaIds(who);
  return t.members.every(
    ({ id, alive }) => !alive || named.includes(id) || named.every((one) => !t.carries(one, id) && !t.carries(id, one)),
  );
}

function findLastLeaderTerm({ events }: ClusterOracle): number {
  return Math.max(0, ...events.map(({ fact }) => (fact.kind === "becameLeader" ? fact.term : 0)));
}

/** True if `term` had several candidates, and nobody has led since it began. */
function wasSplit(t: ClusterOracle, term: number): boolean {
  const starts = t.events.filter(({ fact }) => fact.kind === "electionStarted" && !fact.preVote && fact.term === term);
  return starts.length > 1 && findLastLeaderTerm(t) < term;
}

/** Checks the words with which `sentence` says that the replica `who` has lost links. */
function isSeparated(t: ClusterOracle, who: string, sentence: string): boolean {
  if (!isCutOff(t, who)) return false;
  if (sentence.includes("is isolated")) return areIsolated(t, who);
  return !sentence.includes("lacks a majority") || t.reach(parseFirstReplicaId(who)).length < t.majority;
}

/** Checks a list of faults such as "r2 is down and r3 is paused". `isWith` says which replicas are reachable. */
export function matchesReportedFaults(t: ClusterOracle, words: string, isWith: (id: number) => boolean): boolean {
  const clauses = [
    ...words.matchAll(
      new RegExp(`(${NAMES}) (is|are|rejects?) (down|paused|isolated|partly disconnected|corrupted|writes)`, "g"),
    ),
  ];
  return (
    clauses.length > 0 &&
    clauses.every(([, who = "", , what]) =>
      parseReplicaIds(who).every((id) => {
        const { conditions, status } = t.member(id);
        if (what === "down") return !t.isAlive(id);
        if (what === "paused") return t.isPaused(id);
        if (what === "corrupted") return status.isQuarantined;
        if (what === "writes") return conditions.refusesWrites;
        return t.isAlive(id) && !isWith(id) && areIsolated(t, who) === (what === "isolated");
      }),
    )
  );
}

const withLeader = (t: ClusterOracle) => (id: number) =>
  t.leaders[0] !== undefined && t.linked(t.leaders[0], parseFirstReplicaId(`r${id}`));
const isCutOff = (t: ClusterOracle, who: string) =>
  t.isAlive(parseFirstReplicaId(who)) &&
  t.reach(parseFirstReplicaId(who)).length < t.members.filter(({ alive }) => alive).length;
const noLeader = (t: ClusterOracle) => t.leaders.length === 0;
const electable = (t: ClusterOracle) => t.members.some(({ id }) => t.canWin(id));
const newest = (t: ClusterOracle, who: string) => t.leaders[0] === parseFirstReplicaId(who);
/** There is a leader, it reaches every replica, and all of them can vote. */
const isHealthy = (t: ClusterOracle) =>
  t.members.every(({ id }) => t.canVote(id)) && t.leaders[0] !== undefined && t.reach(t.leaders[0]).length === t.total;

const regionOf = (t: ClusterOracle, id: number | undefined) =>
  t.config.regions.find(({ replicas }) => replicas.some((one) => one === id));

/** Claims shared by leader-based and leaderless clusters. */
export const COMMON_CLAIMS: readonly NarrationClaim[] = [
  ...REGION_CLAIMS,
  ...FAILING_CLIENT_CLAIMS,
  ...FAULT_CLAIMS,
  [
    /^Writes have stopped: all (\w+) replicas are down$/,
    (t, [, all]) => t.dead === t.total && matchesNumberWord(all, t.total),
  ],
  [/^Writes have stopped: the only replica is down$|^What will it remember$/, (t) => t.dead === 1 && t.total === 1],
  [/^Writes have stopped: every replica is down$/, (t) => t.run.state.replicas.every(({ alive }) => !alive)],
  [/^A crash erases a replica's memory, but its disk survives$/, () => true],
  [/^What will they remember$/, (t) => t.dead === t.total],
  [/^How can writes resume$/, (t) => t.nobodySaves || t.clients.some((client) => !t.shopCanSave(client))],
  [
    /^What has (r\d) missed$/,
    (t, [, who = ""]) => {
      const id = parseFirstReplicaId(who);
      return !t.isAlive(id) || t.isPaused(id) || t.member(id).conditions.refusesWrites;
    },
  ],
  [/^What happens when the partition heals$/, (t) => t.members.some(({ id }) => isCutOff(t, `r${id}`))],
  [/^What does a search there find$/, (t) => t.leaders.some((id) => isCutOff(t, `r${id}`))],
  [/^What does a search on (r\d) find$/, (t, [, who = ""]) => isCutOff(t, who)],
  [/^Wait until the other side adds or updates an item$/, (t) => t.hasCut && t.someoneSaves],
  [/^The next search may find it$/, () => true],
  [/^The new leader's log replaces them$/, (t) => t.lacking > 0],
  [/^It cannot be recovered$/, (t) => t.lost > 0],
  [/^How could that happen$/, (t) => t.gone > 0],
  [/^(?:The search did not find|The search still found|The search found a stale) “.*”$/, (t) => t.lost > 0],
  [/^The (?:write|deletion|latest update) was acknowledged and then lost$/, (t) => t.lost > 0],
  [
    /^The items are being re-embedded one by one$/,
    (t) => (t.run.state.workload.reembedding?.remaining.length ?? 0) > 0,
  ],
  [/^Wait for re-embedding to finish$/, (t) => (t.run.state.workload.reembedding?.remaining.length ?? 0) > 0],
  [
    /^The clients use two different embedding models$/,
    (t) => new Set(t.clients.map((id) => modelUsedBy(t.run.state.workload, id))).size === 2,
  ],
  [/^What if they all used the new model$/, (t) => t.run.state.workload.secondModel.length < t.clients.length],
  [
    /^(?:Old and new|Their) embeddings cannot be compared, so a search may miss items$/,
    (t) => t.run.state.workload.secondModel.length > 0,
  ],
  [
    /^(\d+) acknowledged writes? (?:has|have) already been lost$/,
    (t, [, many]) => t.gone - t.awaitingRollback === Number(many),
  ],
  [/^(r\d)'s clients? will be isolated with it$/, () => true],
  [/^A script is running, with more events to come$/, () => true],
  [/^What if the script stopped$/, () => true],
];

/** Claims about slow replicas and links. `savesQuickly` is true if writes do not depend on a slow replica. */
export function slowClaims(savesQuickly: (t: ClusterOracle) => boolean): readonly NarrationClaim[] {
  return [
    [
      new RegExp(`^(?:(${NAMES})|(\\w+) replicas) (?:is|are) slow(, and so are writes)?$`),
      (t, [, who, many, isHeld]) => {
        const slow = t.members.filter(({ id }) => t.isSlow(id)).map(({ id }) => id);
        const named =
          who === undefined
            ? matchesNumberWord(many, slow.length)
            : parseReplicaIds(who).every((id) => slow.includes(id));
        return named && (isHeld === undefined) === savesQuickly(t);
      },
    ],
    [/^Writes continue without (?:it|them)$|^The other replicas form a quorum$/, savesQuickly],
    [/^It is the leader, so every write goes through it$/, (t) => t.leaders[0] !== undefined && t.isSlow(t.leaders[0])],
    [/^Writes must wait for a slow replica to respond$/, (t) => !savesQuickly(t)],
    [
      /^(.*) clients? may wait longer for an answer$/,
      (t, [, homes = ""]) => parseReplicaIds(homes).every((id) => t.isSlow(id)),
    ],
    [
      /^The link between (r\d) and (r\d|its client) is slow$/,
      (t, [, one = "", other = ""]) =>
        (other === "its client" ? t.shopsIn(one) : [parseFirstReplicaId(other)]).some((end) =>
          t.isSlowLink(parseFirstReplicaId(one), end),
        ),
    ],
    [/^(\w+) links are slow$/, (t, [, many]) => matchesNumberWord(many, t.slowLinks)],
    [/^Some replicas and links are slow$/, (t) => t.slowLinks > 0 && t.members.some(({ id }) => t.isSlow(id))],
    [/^Messages take longer on a slow link$/, (t) => t.slowLinks > 0],
    [/^What if nothing were slow$/, (t) => t.slowLinks > 0 || t.members.some(({ id }) => t.isSlow(id))],
  ];
}

/** True if the leader is not slow and can reach a quorum without slow replicas. */
function leadsQuickly(t: ClusterOracle): boolean {
  const [leader] = t.leaders;
  if (leader === undefined || t.isSlow(leader)) return false;
  const slow = t.reach(leader).filter((id) => t.isSlow(id) && !t.member(id).conditions.refusesWrites);
  return t.copies(leader) - slow.length >= t.needed(leader);
}

export const LEADER_BASED_CLAIMS: readonly NarrationClaim[] = [
  ...MEMBERSHIP_CLAIMS,
  ...OUTCOME_CLAIMS,
  ...MANUAL_ELECTION_CLAIMS,
  ...COMMON_CLAIMS,
  ...slowClaims(leadsQuickly),
  // No leader.
  [
    new RegExp(`^Writes have stopped: ${N} of ${N} replicas (?:is|are) down$`),
    (t, [, down, all]) => matchesNumberWord(down, t.dead) && matchesNumberWord(all, t.total) && t.nobodySaves,
  ],
  [
    new RegExp(`^Writes have stopped: (${NAMES}) cannot vote$`),
    (t, [, who = ""]) => noLeader(t) && parseReplicaIds(who).every((id) => !t.canVote(id)),
  ],
  [
    /^Writes have stopped: (\w+) replicas cannot vote$/,
    (t, [, many]) => noLeader(t) && matchesNumberWord(many, t.members.filter(({ id }) => !t.canVote(id)).length),
  ],
  [/^Writes have stopped: no side has a majority$/, (t) => t.hasCut && noLeader(t) && !electable(t)],
  [
    /^A leader needs (\w+) of (\w+) votes(?:, all on one side|, but only (\w+) replicas? (?:is|are) left)?$/,
    (t, [, needed, all, left]) =>
      matchesNumberWord(needed, t.majority) &&
      matchesNumberWord(all, t.total) &&
      (left === undefined || matchesNumberWord(left, t.total - t.dead)),
  ],
  [/^Replicas that are down, paused or corrupted cannot vote$/, () => true],
  [
    /^Only a leader can repair (?:the others|them, but none is healthy enough to lead)$/,
    (t) => t.members.some(({ status }) => status.isQuarantined),
  ],
  [/^Any writes it is missing will be lost$/, () => true],
  [/^The replicas are electing (?:a new|their first) leader$/, (t) => noLeader(t) && electable(t)],
  [new RegExp(`^(${NAMES}) (?:is|are) down$`), (t, [, who = ""]) => parseReplicaIds(who).every((id) => !t.isAlive(id))],
  [
    /^The only replica is about to become leader$|^Writes must wait until then$|^Does it need any other votes$|^Watch the election$/,
    (t) => t.total === 1 && noLeader(t),
  ],
  [/^Writes have stopped: the only replica cannot lead$/, (t) => t.total === 1 && noLeader(t)],
  [
    /^It is either paused, or corrupted with no replica to repair it$/,
    (t) => t.members.every(({ id }) => !t.canVote(id)),
  ],
  [/^The followers hold an election$/, (t) => noLeader(t) && electable(t)],
  [/^Writes must wait for a new leader$/, (t) => t.nobodySaves],
  [
    /^(r\d) is a candidate and needs (\w+) of (\w+) votes$/,
    (t, [, who = "", needed, all]) =>
      t.member(parseFirstReplicaId(who)).status.role === "candidate" &&
      matchesNumberWord(needed, t.majority) &&
      matchesNumberWord(all, t.total),
  ],
  [
    new RegExp(`^(${NAMES}) are competing for votes$`),
    (t, [, who = ""]) =>
      parseReplicaIds(who).every((id) => ["candidate", "preCandidate"].includes(t.member(id).status.role)),
  ],
  [
    /^(r\d) is checking whether it could win \(pre-vote\)$/,
    (t, [, who = ""]) => t.member(parseFirstReplicaId(who)).status.role === "preCandidate",
  ],
  [/^The vote may be split$/, () => true],
  [/^The vote was split in term (\d+)$/, (t, [, term]) => wasSplit(t, Number(term))],
  [
    /^(\d+) elections have failed, the last by a split vote$/,
    (t, [, count]) => wasSplit(t, findLastLeaderTerm(t) + Number(count)),
  ],
  [
    /^Random timeouts usually let one candidate start first$/,
    ({ config: { electionTimeout } }) => electionTimeout.max > electionTimeout.min,
  ],
  [/^Who (?:takes over|will it be)$/, (t) => t.leaders.every((id) => !t.isAwake(id))],
  [/^Watch them vote$|^Each election starts a new term$/, electable],
  // Isolated, paused or competing leaders.
  [
    /^(r\d) (?:is isolated|is partly disconnected|lacks a majority) but still acknowledges writes$/,
    (t, [all, who = ""]) =>
      t.isLeading(parseFirstReplicaId(who)) &&
      isSeparated(t, who, all) &&
      t.saves(parseFirstReplicaId(who)) &&
      t.clients.some((id) => t.linked(id, parseFirstReplicaId(who))),
  ],
  [
    /^(r\d) (?:is isolated|is partly disconnected|lacks a majority) and no client can reach it$/,
    (t, [all, who = ""]) =>
      isSeparated(t, who, all) && t.clients.every((id) => !t.linked(id, parseFirstReplicaId(who))),
  ],
  [
    /^(Nothing is lost, but )?(r\d) (?:(?:is isolated|is partly disconnected|lacks a majority) and )?cannot acknowledge writes$/,
    (t, [all, noLoss, who = ""]) =>
      (noLoss === undefined || t.gone === 0) &&
      t.isLeading(parseFirstReplicaId(who)) &&
      isSeparated(t, who, all) &&
      !t.saves(parseFirstReplicaId(who)),
  ],
  [/^Nothing was lost$/, (t) => t.gone === 0],
  [/^A write now needs (\w+) replicas?$/, (t, [, many]) => matchesNumberWord(many, t.required)],
  [
    /^Nothing is lost, but ((?:r\d's(?:, | and )?)+) clients? must wait$/,
    (t, [, homes = ""]) => {
      const named = t.shopsIn(homes);
      return t.gone === 0 && t.clients.every((id) => named.includes(id) !== t.shopCanSave(id));
    },
  ],
  [/^The followers no longer hear from it, so they hold an election$/, electable],
  [
    /^(The|Some) followers no longer hear from (r\d), so they hold an election$/,
    (t, [, which, who = ""]) => {
      const leader = parseFirstReplicaId(who);
      const isHeard = t.members.some(({ id, alive }) => alive && id !== leader && t.carries(leader, id));
      return electable(t) && isHeard === (which === "Some");
    },
  ],
  [
    /^The partition is one-way: followers hear (r\d), but their replies are dropped$/,
    (t, [, who = ""]) =>
      t.members.some(
        ({ id, alive }) => alive && t.carries(parseFirstReplicaId(who), id) && !t.carries(id, parseFirstReplicaId(who)),
      ),
  ],
  [
    /^Too few followers are left to elect a new leader$/,
    (t) => t.members.every(({ id }) => t.isLeading(id) || !t.canWin(id)),
  ],
  [
    /^No follower that has lost (r\d) reaches enough voters to replace it$/,
    (t, [, who = ""]) => t.members.every(({ id }) => t.linked(id, parseFirstReplicaId(who)) || !t.canWin(id)),
  ],
  [/^Who becomes their leader$/, (t) => t.leaders.length === 1],
  [
    /^Writes have stopped: the leader (r\d) is paused$/,
    (t, [, who = ""]) => t.isLeading(parseFirstReplicaId(who)) && t.isPaused(parseFirstReplicaId(who)) && t.nobodySaves,
  ],
  [
    /^An election has started although (r\d) is still leader$/,
    (t, [, who = ""]) =>
      newest(t, who) &&
      t.members.some(
        ({ id, status }) => status.role !== "follower" && t.canWin(id) && t.term(id) > t.term(parseFirstReplicaId(who)),
      ),
  ],
  [/^Who will win$/, () => true],
  [
    new RegExp(`^(${NAMES}) both act as leader$`),
    (t, [, who = ""]) => parseReplicaIds(who).every((id) => t.isLeading(id)),
  ],
  [
    new RegExp(`^Split brain: (${NAMES}) are leaders in one term$`),
    (t, [, who = ""]) => new Set(parseReplicaIds(who).map((id) => t.term(id))).size === 1,
  ],
  [/^Which guarantees still hold$/, () => true],
  [/^A safety rule is off, a disk lost a vote, or a promotion was forced$/, () => true],
  [/^The leader (r\d) is paused$/, (t, [, who = ""]) => newest(t, who) && t.isPaused(parseFirstReplicaId(who))],
  [/^(r\d) still acts as leader$/, (t, [, who = ""]) => t.isLeading(parseFirstReplicaId(who)) && !newest(t, who)],
  [
    /^(r\d) has not heard that (r\d) was elected$/,
    (t, [, who = "", other = ""]) => t.term(parseFirstReplicaId(who)) < t.term(parseFirstReplicaId(other)),
  ],
  [/^What happens when (r\d) resumes$/, (t, [, who = ""]) => t.isPaused(parseFirstReplicaId(who))],
  [/^What does (r\d) do when it resumes$/, (t, [, who = ""]) => t.isPaused(parseFirstReplicaId(who))],
  [/^The rule that makes replicas reject a deposed leader is off$/, (t) => !t.config.rules.rejectStaleTerms],
  [/^(r\d) is (?:now )?the leader$/, (t, [, who = ""]) => newest(t, who)],
  [
    /^(r\d) was elected, but (r\d) still acts as leader$/,
    (t, [, elected = "", who = ""]) => newest(t, elected) && t.isLeading(parseFirstReplicaId(who)) && !newest(t, who),
  ],
  [
    /^(r\d) is about to learn that (r\d) has replaced it$/,
    (t, [, who = "", next = ""]) =>
      t.isLeading(parseFirstReplicaId(who)) &&
      newest(t, next) &&
      t.linked(parseFirstReplicaId(who), parseFirstReplicaId(next)),
  ],
  [/^What does (r\d) do then$|^Watch (r\d)$/, (t) => t.leaders.length > 1],
  [
    /^(r\d) is paused, and (r\d) took over$/,
    (t, [, who = "", next = ""]) => t.isPaused(parseFirstReplicaId(who)) && newest(t, next),
  ],
  [
    /^(r\d) still thinks it is the leader$/,
    (t, [, who = ""]) => t.isLeading(parseFirstReplicaId(who)) && !newest(t, who),
  ],
  [
    /^It doesn't know that (r\d) is now leader$/,
    (t, [, who = ""]) => newest(t, who) && t.leaders.some((id) => t.term(id) < t.term(parseFirstReplicaId(who))),
  ],
  [
    /^Wait until (r\d) acknowledges the next write$/,
    (t, [, who = ""]) =>
      t.leaders.length > 1 &&
      t.lacking === 0 &&
      t.saves(parseFirstReplicaId(who)) &&
      t.clients.some((shop) => t.linked(shop, parseFirstReplicaId(who))),
  ],
  [/^Neither has a quorum$/, (t) => t.leaders.length > 1 && t.nobodySaves],
  [
    /^A write needs (\w+) replicas?, and (r\d) (?:is (alone)|can only write to (\w+))$/,
    (t, [, needed, who = "", own, many]) =>
      matchesNumberWord(needed, t.needed(parseFirstReplicaId(who))) &&
      (own === undefined
        ? matchesNumberWord(many, t.copies(parseFirstReplicaId(who)))
        : t.copies(parseFirstReplicaId(who)) === 1),
  ],
  // Unavailable replicas.
  [
    /^Writes have stopped: (r\d.*)$/,
    (t, [, who = ""]) => matchesReportedFaults(t, who, withLeader(t)) && t.nobodySaves,
  ],
  [/^(\w+) of (\w+) replicas are unavailable$/, (t, [, , all]) => matchesNumberWord(all, t.total)],
  [/^Writes have stopped: too few replicas are available$/, (t) => t.nobodySaves],
  [
    new RegExp(`^${NAMES} (?:is|are|rejects?) (?:down|paused|isolated|partly disconnected|corrupted|writes)`),
    (t, { input }) => matchesReportedFaults(t, input, withLeader(t)),
  ],
  [/^Writes continue$/, (t) => 2 * t.clients.filter((id) => t.shopCanSave(id)).length > t.clients.length],
  [
    /^Only (?:(\d) clients|(c\d(?: and c\d)?)) can write$/,
    (t, [, many, who]) => {
      const able = t.clients.filter((id) => t.shopCanSave(id));
      return who === undefined ? able.length === Number(many) : able.map(nameOf).join(" and ") === who;
    },
  ],
  [/^No client can write$/, (t) => t.clients.every((id) => !t.shopCanSave(id))],
  [/^(r\d) is the new leader$/, (t, [, who = ""]) => newest(t, who) && t.hasReplacedTheDead(parseFirstReplicaId(who))],
  [
    /^Writes (are|were) acknowledged \(confirmed to the client\) only once (\w+) replicas ha(?:ve|d) them$/,
    (t, [, tense, many]) => t.gone === 0 && matchesNumberWord(many, t.required) === (tense === "are"),
  ],
  [
    /^That was luck: (r\d) acknowledged writes before (any follower|a majority) had them$/,
    (t, [, who = "", whom]) => {
      const needed = t.neededAtDeathOf(parseFirstReplicaId(who));
      return needed < t.majority && (needed === 1) === (whom === "any follower");
    },
  ],
  [
    /^(r\d) acknowledges writes without waiting for a follower$/,
    (t, [, who = ""]) => newest(t, who) && t.saves(parseFirstReplicaId(who)),
  ],
  [
    /^A write needs (\w+) replicas, and (\w+) are available$/,
    (t, [, needed, many]) =>
      t.leaders[0] !== undefined &&
      matchesNumberWord(needed, t.needed(t.leaders[0])) &&
      matchesNumberWord(many, t.copies(t.leaders[0])),
  ],
  [
    /^(.*) clients? will time out and then try another replica$/,
    (t, [, homes = ""]) => t.shopsIn(homes).some((shop) => t.isWaiting(shop)),
  ],
  [
    /^(.*) clients? cannot reach (r\d) and must wait$/,
    (t, [, homes = "", who = ""]) => newest(t, who) && t.shopsIn(homes).some((shop) => !t.shopCanSave(shop)),
  ],
  [
    /^The leader is sending the data again to repair the corruption$/,
    (t) => t.members.some(({ status }) => status.isQuarantined),
  ],
  // Lost writes.
  [/^(\d+) acknowledged writes? (?:was|were) lost$/, (t, [, many]) => t.gone === Number(many)],
  [/^(\d+) acknowledged writes? (?:is|are) at risk$/, (t, [, many]) => t.awaitingRollback === Number(many)],
  [
    /^Only (r\d) (?:had (?:it|them)|has (?:it|them)(?=, and))(, and the new leader's log wins)?$/,
    (t, [, who = "", replaced]) =>
      t.hadAlone(parseFirstReplicaId(who)) &&
      (replaced === undefined ||
        t.run.state.replicas.some(({ id }) => id !== parseFirstReplicaId(who) && t.timesLed(id) > 0)),
  ],
  [
    /^What if (r\d) had waited$/,
    (t, [, who = ""]) => t.hadAlone(parseFirstReplicaId(who)) && t.wasSavedWith((needed) => needed === 1),
  ],
  [/^The clients were told that their writes had succeeded$/, (t) => t.gone > 0],
  [
    /^What if writes had waited for (one|two) more replicas?$/,
    (t, [, more]) => t.wasSavedWith((needed) => matchesNumberWord(more, t.majority - needed)),
  ],
  [
    /^The new leader (r\d) is missing (\d+) acknowledged writes?$/,
    (t, [, who = "", many]) => newest(t, who) && t.lacking === Number(many),
  ],
  [
    new RegExp(`^Only (${NAMES}) (?:has|have) (?:it|them)$`),
    (t, [, who = ""]) => t.lacking > 0 && t.hasAlone(parseReplicaIds(who)),
  ],
  [new RegExp(`^Can (${NAMES}) bring (?:it|them) back$`), (t) => t.lacking > 0],
  // User requests.
  [
    /^Writes wait while (r\d) transfers leadership to (r\d)$/,
    (t, [, who = "", to = ""]) => t.member(parseFirstReplicaId(who)).status.handsOverTo === parseFirstReplicaId(to),
  ],
  [/^(r\d) must catch up with (r\d) and then win an election$/, (t) => t.leaders.length > 0],
  [/^How long does that take$|^Watch the transfer$/, () => true],
  [/^(r\d) rejected the write because it is not the leader$/, () => true],
  [
    /^It redirected (r\d)'s client to (r\d)$|^It doesn't know who the leader is, so (r\d)'s client must try other replicas$/,
    () => true,
  ],
  [/^What if every replica accepted writes$/, (t) => !t.unled],
  [/^(r\d)'s client (?:cannot find its own write|still finds what it deleted)$/, () => true],
  [/^(r\d) answered, but (?:did not have the write yet|no longer has the write)$/, () => true],
  [/^What if searches waited for it$/, (t) => t.config.readPolicy === "any"],
  // A healthy cluster.
  [/^(\w+) replicas hold the same vectors$/, (t, [, all]) => matchesNumberWord(all, t.total) && isHealthy(t)],
  [/^Each is a full copy of a database$|^They run in this page$|^You can break them$/, isHealthy],
  [/^What is lost if one dies$/, (t) => t.dead === 0],
  [
    /^One replica holds all the data$|^Each write is stored on only one disk$|^What can clients do if it dies$/,
    (t) => t.total === 1,
  ],
  [
    /^(r\d) waits for (\w+) followers? before acknowledging a write$/,
    (t, [, who = "", many]) => newest(t, who) && matchesNumberWord(many, t.required - 1),
  ],
  [/^(r\d) now acknowledges writes immediately$/, (t, [, who = ""]) => newest(t, who) && t.required === 1],
  [/^The followers get them later$/, (t) => t.required === 1],
  [/^What if (?:it waited for a majority|r\d is isolated|the network fails in between)$/, isHealthy],
  [
    /^Every write waits for all (\w+) replicas$/,
    (t, [, all]) => matchesNumberWord(all, t.required) && t.required === t.total,
  ],
  [/^The slowest replica determines how long a client waits$/, (t) => t.required === t.total],
  [/^What if (?:a majority were enough|one of them dies)$/, (t) => t.required === t.total],
  [
    /^(r\d) is back and is the leader (again|now)$/,
    (t, [, who = "", when]) => newest(t, who) && t.timesLed(parseFirstReplicaId(who)) > 1 === (when === "again"),
  ],
  [/^(r\d) is back and has caught up$/, (t, [, who = ""]) => t.hasEntriesFromBeforeRestart(parseFirstReplicaId(who))],
  [
    new RegExp(`^(${NAMES}) (?:is back and catching up|(?:is|are|is back but) behind the leader)$`),
    (t, [, who = ""]) => parseReplicaIds(who).every((id) => t.isBehind(id)),
  ],
  [/^The partition has healed$/, (t) => !t.hasCut && t.gone === 0],
  [/^Only (r\d) accepts writes$|^The followers copy its log(?:, and delete whatever conflicts with it)?$/, isHealthy],
  [
    /^Random faults are being injected$|^Each fault is repaired after a while$|^Does the cluster recover when they stop$/,
    (t) => t.run.state.gameDay !== undefined,
  ],
  // Regions.
  [
    /^Every write waits ([\d.]+) ms for (\w+)$/,
    (t, [, wait, name]) => {
      const [home, region] = [regionOf(t, t.leaders[0]), t.config.regions.find((other) => other.name === name)];
      const near = home?.replicas.length ?? 0;
      // One way takes 10 to 15 ms everywhere.
      return Number(wait) === 25 && region !== home && near < t.required;
    },
  ],
  [
    /^(r\d) needs a replica outside its own region to reach a quorum$/,
    (t, [, who = ""]) => newest(t, who) && (regionOf(t, parseFirstReplicaId(who))?.replicas.length ?? 0) < t.required,
  ],
  [
    /^Sync waits for every replica, so the farthest one from (r\d) sets the pace$/,
    (t, [, who = ""]) => newest(t, who) && t.required === t.members.length,
  ],
  [
    /^(r\d) is the leader in (\w+)$/,
    (t, [, who = "", name]) => newest(t, who) && regionOf(t, parseFirstReplicaId(who))?.name === name,
  ],
  [
    /^Its quorum is nearby$|^(\w+) replicas are enough, and they are in one region$/,
    (t) => (regionOf(t, t.leaders[0])?.replicas.length ?? 0) >= t.required,
  ],
  [/^What if that region is isolated$/, (t) => t.config.regions.length > 1 && !t.hasCut],
];
