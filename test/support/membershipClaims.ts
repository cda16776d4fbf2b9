/** Pairs each narration sentence about membership changes with a check that it is true. */
import { majorityOf, type ReplicaId } from "../../src/base/ids.ts";
import { committedMembers, membershipOf } from "../../src/model/cluster/membership.ts";
import {
  initialMembers,
  isMajorityOf,
  type Members,
  voterSetsOf,
} from "../../src/model/protocol/membership/membership.ts";
import { type ClusterOracle, parseFirstReplicaId, parseNumberWord, parseReplicaIds } from "./clusterOracle.ts";
import { matchesNumberWord, type NarrationClaim } from "./narrationChecker.ts";

const NAMES = "r\\d(?:(?:, | and )r\\d)*";

const placeOf = (t: ClusterOracle, who: string) => membershipOf(t.run.state, parseFirstReplicaId(who));
const pendingRequest = (t: ClusterOracle) => t.run.state.group?.requests[0];
const isChanging = (t: ClusterOracle) => pendingRequest(t)?.kind === "members";
const isGrouped = (t: ClusterOracle) => t.run.state.group !== undefined;
const upOf = (t: ClusterOracle) => t.members.filter(({ alive }) => alive).map(({ id }) => id);

function isOrdered(t: ClusterOracle, way: "joining" | "leaving", who: string): boolean {
  const order = pendingRequest(t);
  return order?.kind === "members" && parseReplicaIds(who).every((id) => order[way].includes(id));
}

function knownTo(t: ClusterOracle, id: ReplicaId | undefined): Members {
  const { state } = t.run;
  return (id && t.member(id).status.members) ?? initialMembers(state.config.cluster.replicaCount);
}

const heardBy = (t: ClusterOracle, leader: ReplicaId) =>
  t.run.state.replicas.map(({ id }) => id).filter((id) => t.isAwake(id) && t.linked(leader, id));
const hasMajority = (t: ClusterOracle, id: ReplicaId) => isMajorityOf(voterSetsOf(knownTo(t, id)), heardBy(t, id));

/** Enough voters both to elect a leader and to acknowledge writes. */
const votersNeeded = (t: ClusterOracle) => Math.max(t.majority, t.required);
const isSpare = (t: ClusterOracle, word = "") => t.dead === 0 && parseNumberWord(word) === t.total - votersNeeded(t);

function disagree(t: ClusterOracle): boolean {
  const now = committedMembers(t.run.state);
  const isOther = ({ voters, outgoing }: Members) => outgoing !== undefined || `${voters}` !== `${now.voters}`;
  return isOther(now) || t.run.state.replicas.some(({ id, alive }) => alive && isOther(knownTo(t, id)));
}

export const MEMBERSHIP_CLAIMS: readonly NarrationClaim[] = [
  // After a crash.
  [
    new RegExp(`^(${NAMES}) remain$`),
    (t, [, who = ""]) => t.someoneSaves && `${parseReplicaIds(who)}` === `${upOf(t)}`,
  ],
  [/^(r\d) may never come back$/, (t, [, who = ""]) => !t.isAlive(parseFirstReplicaId(who))],
  [
    /^One more failure would stop writes$/,
    (t) => t.leaders[0] !== undefined && upOf(t).length === t.needed(t.leaders[0]),
  ],
  [/^What if (r\d) (?:never comes back|were removed)$/, (t, [, who = ""]) => !t.isAlive(parseFirstReplicaId(who))],
  // A membership request is in progress.
  [/^(r\d) is waiting to join$|^(r\d) is catching up as a learner$/, (t, { input }) => isOrdered(t, "joining", input)],
  [/^A learner cannot vote until it has caught up$|^Watch it catch up$/, isChanging],
  [/^What changes once (r\d) can vote$/, (t, [, who = ""]) => placeOf(t, who) !== "voter"],
  [
    /^The new replica (r\d) is not responding$/,
    (t, [, who = ""]) =>
      isOrdered(t, "joining", who) && t.leaders.every((id) => !heardBy(t, id).includes(parseFirstReplicaId(who))),
  ],
  [/^It cannot catch up until it responds$|^Will they agree$/, isChanging],
  [/^A membership change is in progress$|^A majority must agree first$|^Who will the members be$/, isChanging],
  [new RegExp(`^(${NAMES}) (?:is|are) being removed$`), (t, [, who = ""]) => isOrdered(t, "leaving", who)],
  [/^Old and new majorities must agree$/, (t) => knownTo(t, t.leaders[0]).outgoing !== undefined],
  [
    /^Joint consensus needs (\w+) of (\w+) old members and (\w+) of (\w+) new members$/,
    (t, [, ...numbers]) => {
      const { voters, outgoing = [] } = knownTo(t, t.leaders[0]);
      const right = [outgoing, voters].flatMap(({ length }) => [majorityOf(length), length]);
      return numbers.every((word, at) => parseNumberWord(word) === right[at]);
    },
  ],
  [
    /^A rolling restart is in progress$|^Will the clients notice$|^Watch the clients$|^How can it continue$/,
    (t) => pendingRequest(t)?.kind === "restarts",
  ],
  [
    /^The rolling restart is waiting$|^Stopping another replica would leave no quorum$/,
    (t) => {
      const order = pendingRequest(t);
      return order?.kind === "restarts" && order.isBlocked === true;
    },
  ],
  [/^The rolling restart has stalled$/, (t) => pendingRequest(t)?.kind === "restarts" && t.hasCut],
  [
    /^The restart waits until (r\d) has caught up$/,
    (t, [, who = ""]) => {
      const order = pendingRequest(t);
      return order?.kind === "restarts" && order.stopped.at(-1) === parseFirstReplicaId(who);
    },
  ],
  [
    /^The rolling restart is complete$|^Clients saw (?:no write outage|write outages of [\d.]+ m?s in total)$|^Some clients are still waiting to write$/,
    (t) => isGrouped(t) && pendingRequest(t) === undefined && t.dead === 0,
  ],
  [/^Writes need every replica$/, (t) => votersNeeded(t) === t.total],
  [/^All replicas are up at the moment$/, (t) => t.dead === 0],
  [/^(r\d) is restarting$/, (t, [, who = ""]) => !t.isAlive(parseFirstReplicaId(who))],
  // Replicas disagree about the membership, or lack a majority.
  [
    /^The replicas don't agree on the membership yet$|^Each replica counts votes using its own list of members$/,
    disagree,
  ],
  [/^There is no leader, and replicas disagree on membership$/, (t) => t.leaders.length === 0 && disagree(t)],
  [
    new RegExp(`^(${NAMES}) are leaders at the same time$`),
    (t, [, who = ""]) => `${parseReplicaIds(who)}` === `${t.leaders}`,
  ],
  [/^Each has a majority in its own list of members$/, (t) => t.leaders.every((id) => hasMajority(t, id))],
  [
    /^The leader (r\d) cannot reach a majority$/,
    (t, [, who = ""]) => t.isLeading(parseFirstReplicaId(who)) && !hasMajority(t, parseFirstReplicaId(who)),
  ],
  [
    /^It needs (\w+) of (\w+) members, but (?:only )?(\w+) responds?$/,
    (t, [, needed, all, answering]) =>
      t.leaders.some((leader) =>
        voterSetsOf(knownTo(t, leader)).some(
          (voters) =>
            matchesNumberWord(all, voters.length) &&
            matchesNumberWord(needed, majorityOf(voters.length)) &&
            matchesNumberWord(
              answering?.replace("none", "no"),
              heardBy(t, leader).filter((id) => voters.includes(id)).length,
            ),
        ),
      ),
  ],
  [/^What if more replicas responded$|^How will this end$|^Watch the replicas$/, isGrouped],
  [
    new RegExp(`^Of (\\w+) replicas, only (${NAMES}) (?:is|are) left$`),
    (t, [, all, who = ""]) => `${parseReplicaIds(who)}` === `${upOf(t)}` && matchesNumberWord(all, t.total),
  ],
  [/^A majority is (\w+) replicas$/, (t, [, many]) => matchesNumberWord(many, t.majority)],
  [/^That is too few to elect a leader or change the membership$/, (t) => upOf(t).length < t.majority],
  [/^What if the others never come back$|^Writes that only the others had will be lost$/, (t) => t.dead > 0],
  // After the change.
  [
    new RegExp(`^(${NAMES}) can now vote$`),
    (t, [, who = ""]) => parseReplicaIds(who).every((id) => placeOf(t, `r${id}`) === "voter"),
  ],
  [
    /^Quorum: (\d+) of (\d+)$/,
    (t, [, needed, all]) => matchesNumberWord(all, t.total) && matchesNumberWord(needed, votersNeeded(t)),
  ],
  [
    /^With (\w+) replicas?, the cluster tolerates (\w+) failures?$/,
    (t, [, all, spare]) => matchesNumberWord(all, t.total) && isSpare(t, spare),
  ],
  [/^The cluster tolerates (\w+) failures?$/, (t, [, spare]) => isSpare(t, spare)],
  [/^That is the same as with (\w+) replicas?$/, (t, [, fewer]) => matchesNumberWord(fewer, t.total - 1)],
  [
    new RegExp(`^(${NAMES}) (?:has|have) been removed$|^A new replica has replaced (r\\d) and has all the data$`),
    (t, { input }) => parseReplicaIds(input).every((id) => t.members.every((voter) => voter.id !== id)),
  ],
  [/^The leader (r\d) was removed$/, (t, [, who = ""]) => ["removed", "left"].includes(placeOf(t, who))],
  [/^What if one dies now$/, (t) => t.dead === 0],
  [
    /^What if someone restarts (r\d)$/,
    (t, [, who = ""]) => placeOf(t, who) === "removed" && !t.isAlive(parseFirstReplicaId(who)),
  ],
  [
    /^(r\d) doesn't know that it was removed$/,
    (t, [, who = ""]) => placeOf(t, who) === "removed" && t.isAlive(parseFirstReplicaId(who)),
  ],
  [
    /^It keeps requesting votes$|^Replicas that have a leader ignore it$|^What will stop it$/,
    ({ config: { rules } }) => rules.preVote || rules.checkQuorum,
  ],
  [
    /^It keeps requesting votes, which forces the leader to step down each time$|^What if the members ignored it$/,
    ({ config: { rules } }) => !rules.preVote && !rules.checkQuorum,
  ],
  [/^(r\d) cannot vote yet$/, (t, [, who = ""]) => placeOf(t, who) !== "voter"],
  [
    /^The change needed (\w+) of (\w+) replicas, but only (\w+) responded$/,
    (_, [, needed = "", all = "", did = ""]) =>
      parseNumberWord(needed) === majorityOf(parseNumberWord(all)) && parseNumberWord(did) < parseNumberWord(needed),
  ],
  [
    /^The leader rejected the membership change$|^The membership is unchanged$|^What if a new replica caught up first$/,
    (t) => isGrouped(t) && !isChanging(t),
  ],
];
