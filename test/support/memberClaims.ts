/** What stories claim about the members of a group, each looked up in the cluster itself. */
import { majorityOf, type ReplicaId } from "../../src/base/ids.ts";
import { membershipOf, membersNow } from "../../src/model/cluster/group.ts";
import { electoratesOf, firstMembers, isMajorityOf, type Members } from "../../src/model/protocol/members.ts";
import { type ClusterTruth, idIn, idsIn, numberIn } from "./clusterTruth.ts";
import { type Claim, isNumber } from "./storyClaims.ts";

const NAMES = "r\\d(?:(?:, | and )r\\d)*";

const placeOf = (t: ClusterTruth, who: string) => membershipOf(t.run.state, idIn(who));
const orderOf = (t: ClusterTruth) => t.run.state.group?.orders[0];
const isChanging = (t: ClusterTruth) => orderOf(t)?.kind === "members";
const isGrouped = (t: ClusterTruth) => t.run.state.group !== undefined;
const upOf = (t: ClusterTruth) => t.members.filter(({ alive }) => alive).map(({ id }) => id);

function isOrdered(t: ClusterTruth, way: "joining" | "leaving", who: string): boolean {
  const order = orderOf(t);
  return order?.kind === "members" && idsIn(who).every((id) => order[way].includes(id));
}

function knownTo(t: ClusterTruth, id: ReplicaId | undefined): Members {
  const { state } = t.run;
  return (id && t.member(id).status.members) ?? firstMembers(state.config.cluster.replicaCount);
}

const heardBy = (t: ClusterTruth, leader: ReplicaId) =>
  t.run.state.members.map(({ id }) => id).filter((id) => t.isAwake(id) && t.linked(leader, id));
const hasMost = (t: ClusterTruth, id: ReplicaId) => isMajorityOf(electoratesOf(knownTo(t, id)), heardBy(t, id));

/** Number of voters that have to work, so that a leader can be chosen and can save. */
const mustOf = (t: ClusterTruth) => Math.max(t.majority, t.required);
const isSpare = (t: ClusterTruth, word = "") =>
  t.dead === 0 && (word.toLowerCase() === "none" ? 0 : numberIn(word)) === t.total - mustOf(t);

function disagree(t: ClusterTruth): boolean {
  const now = membersNow(t.run.state);
  const isOther = ({ voters, outgoing }: Members) => outgoing !== undefined || `${voters}` !== `${now.voters}`;
  return isOther(now) || t.run.state.members.some(({ id, alive }) => alive && isOther(knownTo(t, id)));
}

export const MEMBER_CLAIMS: readonly Claim[] = [
  // After a death.
  [new RegExp(`^(${NAMES}) save$`), (t, [, who = ""]) => t.someoneSaves && `${idsIn(who)}` === `${upOf(t)}`],
  [/^(r\d) may never come back$/, (t, [, who = ""]) => !t.isAlive(idIn(who))],
  [
    /^If one more dies, nobody (?:does|saves)$/,
    (t) => t.leaders[0] !== undefined && upOf(t).length === t.needed(t.leaders[0]),
  ],
  [/^What if (r\d) (?:never comes back|did not count)$/, (t, [, who = ""]) => !t.isAlive(idIn(who))],
  // An order is under way.
  [/^(r\d) is to join$|^(r\d) gets its copy$/, (t, { input }) => isOrdered(t, "joining", input)],
  [/^It has no vote yet$|^It counts once it has caught up$|^Watch its edge fill$/, isChanging],
  [/^What changes when (r\d) counts$/, (t, [, who = ""]) => placeOf(t, who) !== "voter"],
  [
    /^(r\d) is to join, and does not answer$/,
    (t, [, who = ""]) => isOrdered(t, "joining", who) && t.leaders.every((id) => !heardBy(t, id).includes(idIn(who))),
  ],
  [/^It cannot get its copy like that$|^The others have to agree to that first$|^Do they$/, isChanging],
  [
    /^The members change$|^Most servers have to agree to that$|^Who belongs in the end$|^Watch the servers$/,
    isChanging,
  ],
  [new RegExp(`^(${NAMES}) (?:is|are) being removed$`), (t, [, who = ""]) => isOrdered(t, "leaving", who)],
  [/^Old and new members decide together$/, (t) => knownTo(t, t.leaders[0]).outgoing !== undefined],
  [
    /^(\w+) of (\w+) old ones must answer, and (\w+) of (\w+) new ones$/,
    (t, [, ...numbers]) => {
      const { voters, outgoing = [] } = knownTo(t, t.leaders[0]);
      const right = [outgoing, voters].flatMap(({ length }) => [majorityOf(length), length]);
      return numbers.every((word, at) => numberIn(word) === right[at]);
    },
  ],
  [
    /^The servers restart, one after another$|^Does a shop notice$|^Watch the shops$/,
    (t) => orderOf(t)?.kind === "restarts",
  ],
  [/^The restart of all servers is held up$|^How can it go on$/, (t) => orderOf(t)?.kind === "restarts" && t.hasCut],
  [
    /^The restart waits until (r\d) has caught up$/,
    (t, [, who = ""]) => {
      const order = orderOf(t);
      return order?.kind === "restarts" && order.stopped.at(-1) === idIn(who);
    },
  ],
  [
    /^The restarts are over$|^A shop could notice a pause: nobody led for [\d.]+ ms$|^No shop had to wait for an election$/,
    (t) => isGrouped(t) && orderOf(t) === undefined && t.dead === 0,
  ],
  [/^A shop can notice each restart: every server is needed$/, (t) => mustOf(t) === t.total],
  [/^All are up at this moment$/, (t) => t.dead === 0],
  [/^(r\d) is down for its turn$/, (t, [, who = ""]) => !t.isAlive(idIn(who))],
  // Servers disagree, or are too few.
  [/^Not all agree yet who belongs$|^Each counts among the members that it knows$/, disagree],
  [/^Nobody leads, and not all agree who belongs$/, (t) => t.leaders.length === 0 && disagree(t)],
  [new RegExp(`^(${NAMES}) lead at the same time$`), (t, [, who = ""]) => `${idsIn(who)}` === `${t.leaders}`],
  [/^Each has a majority of the members that it knows$/, (t) => t.leaders.every((id) => hasMost(t, id))],
  [
    /^(r\d) leads, and hears too few of its members$/,
    (t, [, who = ""]) => t.isLeading(idIn(who)) && !hasMost(t, idIn(who)),
  ],
  [
    /^Of (\w+), (\w+) must answer, and (\w+) do(?:es)?$/,
    (t, [, all, needed, answering]) =>
      t.leaders.some((leader) =>
        electoratesOf(knownTo(t, leader)).some(
          (voters) =>
            isNumber(all, voters.length) &&
            isNumber(needed, majorityOf(voters.length)) &&
            isNumber(answering?.replace("none", "no"), heardBy(t, leader).filter((id) => voters.includes(id)).length),
        ),
      ),
  ],
  [/^What if more of them answered$|^How does that end$|^Watch them$/, isGrouped],
  [
    new RegExp(`^Only (${NAMES}) (?:is|are) left of (\\w+)$`),
    (t, [, who = "", all]) => `${idsIn(who)}` === `${upOf(t)}` && isNumber(all, t.total),
  ],
  [/^(\w+) are a majority$/, (t, [, many]) => isNumber(many, t.majority)],
  [/^That is too few to choose a leader, or to change who belongs$/, (t) => upOf(t).length < t.majority],
  [/^What if the others never come back$|^What only the others had is lost$/, (t) => t.dead > 0],
  // Afterwards.
  [new RegExp(`^(${NAMES}) votes?$`), (t, [, who = ""]) => idsIn(who).every((id) => placeOf(t, `r${id}`) === "voter")],
  [/^Of (\w+), (\w+) must answer$/, (t, [, all, needed]) => isNumber(all, t.total) && isNumber(needed, mustOf(t))],
  [/^(\w+) again: (\w+) may die$/, (t, [, all, spare]) => isNumber(all, t.total) && isSpare(t, spare)],
  [/^(\w+) may die$/, (t, [, spare]) => isSpare(t, spare)],
  [/^That is the same as with (\w+) servers?$/, (t, [, fewer]) => isNumber(fewer, t.total - 1)],
  [
    new RegExp(
      `^(${NAMES}) (?:is|are) removed$|^A new server has taken the place of (r\\d), with a copy of everything$`,
    ),
    (t, { input }) => idsIn(input).every((id) => t.members.every((voter) => voter.id !== id)),
  ],
  [/^(r\d) led, and is removed$/, (t, [, who = ""]) => ["removed", "left"].includes(placeOf(t, who))],
  [/^What if one dies now$/, (t) => t.dead === 0],
  [
    /^What if somebody plugs (r\d) in again$/,
    (t, [, who = ""]) => placeOf(t, who) === "removed" && !t.isAlive(idIn(who)),
  ],
  [
    /^(r\d) is removed, and does not know it$/,
    (t, [, who = ""]) => placeOf(t, who) === "removed" && t.isAlive(idIn(who)),
  ],
  [
    /^It asks for votes for ever$|^Servers that hear a leader give none$|^What ends that$/,
    ({ config: { rules } }) => rules.preVote || rules.checkQuorum,
  ],
  [
    /^It asks for votes again and again, and the leader has to go each time$|^What if the others took no notice$/,
    ({ config: { rules } }) => !rules.preVote && !rules.checkQuorum,
  ],
  [/^(r\d) cannot vote yet$/, (t, [, who = ""]) => placeOf(t, who) !== "voter"],
  [
    /^(\w+) of (\w+) would have had to answer, and only (\w+) did$/,
    (_, [, needed = "", all = "", did = ""]) =>
      numberIn(needed) === majorityOf(numberIn(all)) && numberIn(did) < numberIn(needed),
  ],
  [
    /^The leader has refused the change of members$|^The members stay as they were$|^What if a newcomer got its copy first$/,
    (t) => isGrouped(t) && !isChanging(t),
  ],
];
