/** What the stories of a cluster with a leader claim, each looked up in the cluster itself. */
import { modelUsedBy } from "../../src/model/client/workload.ts";
import { type ClusterTruth, idIn, idsIn } from "./clusterTruth.ts";
import { MEMBER_CLAIMS } from "./memberClaims.ts";
import { type Claim, isNumber } from "./storyClaims.ts";

const NAMES = "r\\d(?:(?:, | and )r\\d)*";
const N = "(\\w+)";

/** "r2 is down and r3 is cut off": whether that is so, seen from `centre`. */
export function isAway(t: ClusterTruth, words: string, isWith: (id: number) => boolean): boolean {
  const clauses = [
    ...words.matchAll(new RegExp(`(${NAMES}) (is|are|refuses?) (down|paused|cut off|damaged|copies)`, "g")),
  ];
  return (
    clauses.length > 0 &&
    clauses.every(([, who = "", , what]) =>
      idsIn(who).every((id) => {
        const { conditions, status } = t.member(id);
        if (what === "down") return !t.isAlive(id);
        if (what === "paused") return t.isPaused(id);
        if (what === "damaged") return status.quarantined;
        if (what === "copies") return conditions.refusesWrites;
        return t.isAlive(id) && !isWith(id);
      }),
    )
  );
}

const withLeader = (t: ClusterTruth) => (id: number) =>
  t.leaders[0] !== undefined && t.linked(t.leaders[0], idIn(`r${id}`));
const isCutOff = (t: ClusterTruth, who: string) =>
  t.isAlive(idIn(who)) && t.reach(idIn(who)).length < t.members.filter(({ alive }) => alive).length;
const noLeader = (t: ClusterTruth) => t.leaders.length === 0;
const electable = (t: ClusterTruth) => t.members.some(({ id }) => t.canWin(id));
const newest = (t: ClusterTruth, who: string) => t.leaders[0] === idIn(who);
const saving = (t: ClusterTruth) => t.leaders.some((id) => t.saves(id));
/** The leader works, and everybody else with it. */
const isWhole = (t: ClusterTruth) =>
  t.members.every(({ id }) => t.canVote(id)) && t.leaders[0] !== undefined && t.reach(t.leaders[0]).length === t.total;

const regionOf = (t: ClusterTruth, id: number | undefined) =>
  t.config.regions.find(({ replicas }) => replicas.some((one) => one === id));

/** What is said with a leader and without. */
export const COMMON_CLAIMS: readonly Claim[] = [
  [/^All (\w+) servers are down: nobody can save$/, (t, [, all]) => t.dead === t.total && isNumber(all, t.total)],
  [/^The only server is down: nobody can save$|^What does it still know$/, (t) => t.dead === 1 && t.total === 1],
  [/^Memory is gone when a server dies$|^Its disk stays$/, () => true],
  [/^What do they still know$/, (t) => t.dead === t.total],
  [/^How can the shops save again$/, (t) => t.nobodySaves || t.clients.some((client) => !t.shopCanSave(client))],
  [/^What does (r\d) know when it comes back$/, (t, [, who = ""]) => !t.isAlive(idIn(who))],
  [/^What does (r\d) know when it goes on$/, (t, [, who = ""]) => t.isPaused(idIn(who))],
  [/^What happens when (r\d) comes back$/, (t, [, who = ""]) => isCutOff(t, who)],
  [/^What does a search on (r\d) find now$/, (t, [, who = ""]) => isCutOff(t, who)],
  [/^Wait until the others have saved the next product$/, (t) => t.hasCut && t.someoneSaves],
  [/^The next search may find it$/, () => true],
  [/^They give way to what the leader has$/, (t) => t.lacking > 0],
  [/^Nothing brings it back$/, (t) => t.lost > 0],
  [/^How could that happen$/, (t) => t.gone > 0],
  [/^(?:The search did not find|The search still found|The search found an old) “.*”$/, (t) => t.lost > 0],
  [/^(?:It was saved|That it was deleted was saved|Its newest change was saved), and is lost$/, (t) => t.lost > 0],
  [/^Every product gets a new embedding, one by one$/, (t) => (t.run.state.workload.reembedding?.left.length ?? 0) > 0],
  [/^Wait until every product has one$/, (t) => (t.run.state.workload.reembedding?.left.length ?? 0) > 0],
  [
    /^The shops use two different embedding models$/,
    (t) => new Set(t.clients.map((id) => modelUsedBy(t.run.state.workload, id))).size === 2,
  ],
  [/^What if all used the new one$/, (t) => t.run.state.workload.secondModel.length < t.clients.length],
  [
    /^(?:Old and new ones|Their embeddings) cannot be compared: a search may miss products$/,
    (t) => t.run.state.workload.secondModel.length > 0,
  ],
  [/^(\d+) saved changes? (?:is|are) lost already$/, (t, [, many]) => t.gone === Number(many)],
  [/^(r\d)'s shops? (?:is|are) cut off with it$/, () => true],
  [/^A story runs here: more happens by itself$/, () => true],
  [/^What if nothing more happened$/, () => true],
];

/** What is said of slow servers and links. `savesQuickly` is true when no change needs a slow server. */
export function slowClaims(savesQuickly: (t: ClusterTruth) => boolean): readonly Claim[] {
  return [
    [
      new RegExp(`^(?:(${NAMES})|(\\w+) servers) (?:is|are) slow(, and so is saving)?$`),
      (t, [, who, many, isHeld]) => {
        const slow = t.members.filter(({ id }) => t.isSlow(id)).map(({ id }) => id);
        const named = who === undefined ? isNumber(many, slow.length) : idsIn(who).every((id) => slow.includes(id));
        return named && (isHeld === undefined) === savesQuickly(t);
      },
    ],
    [/^Saving does not wait for (?:it|them)$|^The others are enough for a change$/, savesQuickly],
    [/^It leads, so every change passes through it$/, (t) => t.leaders[0] !== undefined && t.isSlow(t.leaders[0])],
    [/^Changes wait for an answer from there$/, (t) => !savesQuickly(t)],
    [/^(.*) shops? may wait longer for an answer$/, (t, [, homes = ""]) => idsIn(homes).every((id) => t.isSlow(id))],
    [
      /^The link between (r\d) and (r\d|its shop) is slow$/,
      (t, [, one = "", other = ""]) =>
        (other === "its shop" ? t.shopsIn(one) : [idIn(other)]).some((end) => t.isSlowLink(idIn(one), end)),
    ],
    [/^(\w+) links are slow$/, (t, [, many]) => isNumber(many, t.slowLinks)],
    [/^Servers and links are slow$/, (t) => t.slowLinks > 0 && t.members.some(({ id }) => t.isSlow(id))],
    [/^Every message there takes longer$/, (t) => t.slowLinks > 0],
    [/^What if nothing were slow$/, (t) => t.slowLinks > 0 || t.members.some(({ id }) => t.isSlow(id))],
  ];
}

/** True when the leader is quick, and gets enough copies from quick servers. */
function leadsQuickly(t: ClusterTruth): boolean {
  const [leader] = t.leaders;
  if (leader === undefined || t.isSlow(leader)) return false;
  const slow = t.reach(leader).filter((id) => t.isSlow(id) && !t.member(id).conditions.refusesWrites);
  return t.copies(leader) - slow.length >= t.needed(leader);
}

export const LED_CLAIMS: readonly Claim[] = [
  ...MEMBER_CLAIMS,
  ...COMMON_CLAIMS,
  ...slowClaims(leadsQuickly),
  // Nobody leads.
  [
    new RegExp(`^${N} of ${N} servers (?:is|are) down: nobody can save$`),
    (t, [, down, all]) => isNumber(down, t.dead) && isNumber(all, t.total) && t.nobodySaves,
  ],
  [
    new RegExp(`^(${NAMES}) cannot vote: nobody can save$`),
    (t, [, who = ""]) => noLeader(t) && idsIn(who).every((id) => !t.canVote(id)),
  ],
  [
    /^(\w+) servers cannot vote: nobody can save$/,
    (t, [, many]) => noLeader(t) && isNumber(many, t.members.filter(({ id }) => !t.canVote(id)).length),
  ],
  [/^No side of the cut has enough votes: nobody can save$/, (t) => t.hasCut && noLeader(t) && !electable(t)],
  [
    /^A leader needs (\w+) votes of (\w+)(?:, all on one side|, and (\w+) servers? (?:is|are) left)?$/,
    (t, [, needed, all, left]) =>
      isNumber(needed, t.majority) &&
      isNumber(all, t.total) &&
      (left === undefined || isNumber(left, t.total - t.dead)),
  ],
  [/^One that is down, paused or damaged gives none$/, () => true],
  [
    /^Only a leader can repair (?:the others|them, and nobody is whole enough to lead)$/,
    (t) => t.members.some(({ status }) => status.quarantined),
  ],
  [/^What it lacks itself is lost$/, () => true],
  [/^The servers choose (?:a new|their first) leader$/, (t) => noLeader(t) && electable(t)],
  [new RegExp(`^(${NAMES}) (?:is|are) down$`), (t, [, who = ""]) => idsIn(who).every((id) => !t.isAlive(id))],
  [
    /^The only server is about to lead$|^Nobody can save until then$|^Does it need anybody else$|^Watch it$/,
    (t) => t.total === 1 && noLeader(t),
  ],
  [/^The only server cannot lead: nobody can save$/, (t) => t.total === 1 && noLeader(t)],
  [/^It is paused, or damaged with no copy to repair it$/, (t) => t.members.every(({ id }) => !t.canVote(id))],
  [/^The others choose a new leader$/, (t) => noLeader(t) && electable(t)],
  [/^Nobody can save until one leads$/, (t) => t.nobodySaves],
  [
    /^(r\d) asks for votes, and needs (\w+) of (\w+)$/,
    (t, [, who = "", needed, all]) =>
      t.member(idIn(who)).status.role === "candidate" && isNumber(needed, t.majority) && isNumber(all, t.total),
  ],
  [
    new RegExp(`^(${NAMES}) ask for votes at once$`),
    (t, [, who = ""]) => idsIn(who).every((id) => ["candidate", "preCandidate"].includes(t.member(id).status.role)),
  ],
  [
    /^(r\d) asks the others whether it could win$/,
    (t, [, who = ""]) => t.member(idIn(who)).status.role === "preCandidate",
  ],
  [/^Perhaps nobody gets enough$/, () => true],
  [/^Who (?:takes over|will it be)$/, (t) => t.leaders.every((id) => !t.isAwake(id))],
  [/^Watch them vote$/, electable],
  // Leaders that are cut off, paused, or not alone.
  [
    /^(r\d) is cut off, and still says “saved”$/,
    (t, [, who = ""]) =>
      t.isLeading(idIn(who)) &&
      isCutOff(t, who) &&
      t.saves(idIn(who)) &&
      t.clients.some((id) => t.linked(id, idIn(who))),
  ],
  [
    /^(r\d) is cut off, from the shops too$/,
    (t, [, who = ""]) => isCutOff(t, who) && t.clients.every((id) => !t.linked(id, idIn(who))),
  ],
  [
    /^(r\d) (?:is cut off, and )?cannot say “saved”$/,
    (t, [, who = ""]) => t.isLeading(idIn(who)) && isCutOff(t, who) && !t.saves(idIn(who)),
  ],
  [/^Nothing is lost$/, (t) => t.gone === 0],
  [/^(r\d) waits for (\w+) cop(?:y|ies) now$/, (t, [, who = "", many]) => newest(t, who) && isNumber(many, t.required)],
  [
    /^((?:r\d's(?:, | and )?)+) shops? (?:has|have) to wait$/,
    (t, [, homes = ""]) => {
      const named = t.shopsIn(homes);
      return t.clients.every((id) => (named.includes(id) ? !t.shopCanSave(id) : t.shopCanSave(id) && !t.isWaiting(id)));
    },
  ],
  [/^The others hear nothing from (r\d|it), and (?:soon )?choose a new leader$/, electable],
  [
    /^The cut works one way only: others hear (r\d), and it does not hear them$/,
    (t, [, who = ""]) =>
      t.members.some(({ id, alive }) => alive && t.carries(idIn(who), id) && !t.carries(id, idIn(who))),
  ],
  [
    /^The others are too few to choose a new leader$/,
    (t) => t.members.every(({ id }) => t.isLeading(id) || !t.canWin(id)),
  ],
  [/^Who leads the others now$/, (t) => t.leaders.length === 1],
  [
    /^The leader (r\d) is paused: nobody can save$/,
    (t, [, who = ""]) => t.isLeading(idIn(who)) && t.isPaused(idIn(who)) && t.nobodySaves,
  ],
  [
    /^The servers vote anew, though (r\d) leads$/,
    (t, [, who = ""]) =>
      newest(t, who) &&
      t.members.some(({ id, status }) => status.role !== "follower" && t.canWin(id) && t.term(id) > t.term(idIn(who))),
  ],
  [/^Who leads next$/, () => true],
  [new RegExp(`^(${NAMES}) both lead$`), (t, [, who = ""]) => idsIn(who).every((id) => t.isLeading(id))],
  [
    new RegExp(`^(${NAMES}) lead at once$`),
    (t, [, who = ""]) => new Set(idsIn(who).map((id) => t.term(id))).size === 1,
  ],
  [/^That must never happen$|^What does that break$/, () => true],
  [/^A safety rule is off, a disk forgot a vote, or a leader was made by hand$/, () => true],
  [/^(r\d) leads, and is paused$/, (t, [, who = ""]) => newest(t, who) && t.isPaused(idIn(who))],
  [/^(r\d) still leads too$/, (t, [, who = ""]) => t.isLeading(idIn(who)) && !newest(t, who)],
  [
    /^(r\d) has not heard that (r\d) was chosen$/,
    (t, [, who = "", other = ""]) => t.term(idIn(who)) < t.term(idIn(other)),
  ],
  [/^What happens when (r\d) goes on$/, (t, [, who = ""]) => t.isPaused(idIn(who))],
  [/^What does (r\d) do when it goes on$/, (t, [, who = ""]) => t.isPaused(idIn(who))],
  [/^The rule is off that makes servers refuse an old leader$/, (t) => !t.config.rules.rejectStaleTerms],
  [/^(r\d) leads$/, (t, [, who = ""]) => newest(t, who)],
  [/^(r\d) does not know it yet$/, (t, [, who = ""]) => t.isLeading(idIn(who)) && !newest(t, who)],
  [
    /^(r\d) led before, and hears of (r\d) in a moment$/,
    (t, [, who = "", next = ""]) => t.isLeading(idIn(who)) && newest(t, next) && t.linked(idIn(who), idIn(next)),
  ],
  [/^What does (r\d) do then$|^Watch (r\d)$/, (t) => t.leaders.length > 1],
  [/^(r\d) is paused, and (r\d) took over$/, (t, [, who = "", next = ""]) => t.isPaused(idIn(who)) && newest(t, next)],
  [
    /^(r\d) led before, and does not know that it is over$/,
    (t, [, who = ""]) => t.isLeading(idIn(who)) && !newest(t, who),
  ],
  [
    /^(r\d) leads now, and (r\d) does not know it$/,
    (t, [, who = "", other = ""]) => newest(t, who) && t.term(idIn(other)) < t.term(idIn(who)),
  ],
  [
    /^Wait until (r\d) has saved the next change$/,
    (t, [, who = ""]) =>
      t.leaders.length > 1 &&
      t.lacking === 0 &&
      t.saves(idIn(who)) &&
      t.clients.some((shop) => t.linked(shop, idIn(who))),
  ],
  [/^Neither can say “saved”$/, (t) => t.leaders.length > 1 && t.nobodySaves],
  [
    /^A change needs (\w+) cop(?:y|ies), and (r\d) (?:has (only) its own|gets only (\w+))$/,
    (t, [, needed, who = "", own, many]) =>
      isNumber(needed, t.needed(idIn(who))) &&
      (own === undefined ? isNumber(many, t.copies(idIn(who))) : t.copies(idIn(who)) === 1),
  ],
  // Somebody is away, and the leader goes on or cannot.
  [/^(r\d.*): nobody can save$/, (t, [, who = ""]) => isAway(t, who, withLeader(t)) && t.nobodySaves],
  [
    /^(\w+) of (\w+) servers are away(: nobody can save)?$/,
    (t, [, , all, nobody]) => isNumber(all, t.total) && (nobody === undefined || t.nobodySaves),
  ],
  [
    new RegExp(`^${NAMES} (?:is|are|refuses?) (?:down|paused|cut off|damaged|copies)`),
    (t, { input }) => isAway(t, input, withLeader(t)),
  ],
  [/^Saving goes on$/, saving],
  [/^(r\d) took over$/, (t, [, who = ""]) => newest(t, who) && t.hasReplacedTheDead(idIn(who))],
  [/^Each saved change had a copy on another server$/, (t) => t.gone === 0],
  [
    /^That was luck: (r\d) said “saved” before (others|most) had a copy$/,
    (t, [, who = "", whom]) => {
      const needed = t.neededAtDeathOf(idIn(who));
      return needed < t.majority && (needed === 1) === (whom === "others");
    },
  ],
  [/^(r\d) says “saved” as soon as it has a change itself$/, (t, [, who = ""]) => newest(t, who) && t.saves(idIn(who))],
  [
    /^A change needs (\w+) cop(?:y|ies), and (\w+) servers? can keep them$/,
    (t, [, needed, many]) =>
      t.leaders[0] !== undefined && isNumber(needed, t.needed(t.leaders[0])) && isNumber(many, t.copies(t.leaders[0])),
  ],
  [
    /^(.*) shops? waits? for an answer, and then asks? another server$/,
    (t, [, homes = ""]) => t.shopsIn(homes).some((shop) => t.isWaiting(shop)),
  ],
  [
    /^(.*) shops? cannot reach (r\d), and (?:has|have) to wait$/,
    (t, [, homes = "", who = ""]) => newest(t, who) && t.shopsIn(homes).some((shop) => !t.shopCanSave(shop)),
  ],
  [/^What does (r\d) lack by now$/, (t, [, who = ""]) => t.member(idIn(who)).conditions.refusesWrites],
  [
    /^The leader sends it everything again$|^Then it takes part$/,
    (t) => t.members.some(({ status }) => status.quarantined),
  ],
  // What is lost.
  [/^(\d+) saved changes? (?:is|are) gone$/, (t, [, many]) => t.gone === Number(many)],
  [
    /^(\d+) saved changes? (?:is|are) gone: only (r\d) had (?:it|them)$/,
    (t, [, many, who = ""]) => t.gone === Number(many) && t.hadAlone(idIn(who)),
  ],
  [/^(r\d) was chosen meanwhile$/, (t, [, who = ""]) => t.term(idIn(who)) > 0],
  [
    /^A server that comes back follows (r\d)'s list, and drops what is not in it$/,
    (t, [, who = ""]) => t.term(idIn(who)) > 0,
  ],
  [/^Yet the shops had been told “saved”$|^Yet the shops were told “saved”$/, (t) => t.gone > 0],
  [
    /^What if it had waited for (one|two) more cop(?:y|ies)$/,
    (t, [, more]) => t.wasSavedWith((needed) => isNumber(more, t.majority - needed)),
  ],
  [
    /^(r\d) leads now, and lacks (\d+) saved changes?$/,
    (t, [, who = "", many]) => newest(t, who) && t.lacking === Number(many),
  ],
  [
    new RegExp(`^Only (${NAMES}) (?:has|have) (?:it|them)$`),
    (t, [, who = ""]) => t.lacking > 0 && t.hasAlone(idsIn(who)),
  ],
  [new RegExp(`^Do(?:es)? (${NAMES}) bring (?:it|them) back$`), (t) => t.lacking > 0],
  // What was asked for.
  [
    /^(r\d) hands over to (r\d), and takes no changes$/,
    (t, [, who = "", to = ""]) => t.member(idIn(who)).status.handsOverTo === idIn(to),
  ],
  [/^(r\d) needs everything that (r\d) has, and then the votes of most$/, (t) => t.leaders.length > 0],
  [/^Does that take long$|^Watch them hand over$/, () => true],
  [/^(r\d) takes no changes: it does not lead$/, () => true],
  [/^It sent (r\d)'s shop on to (r\d)$|^It knows no leader either, so (r\d)'s shop has to ask around$/, () => true],
  [/^What if every server took changes$/, (t) => !t.unled],
  [/^(r\d)'s shop (?:does not find what it saved|still finds what it deleted)$/, () => true],
  [/^(r\d) answered, and (?:did not have it yet|no longer has it)$/, () => true],
  [/^What if searches waited for it$/, (t) => t.config.readPolicy === "any"],
  // Everybody takes part.
  [/^(\w+) servers keep the same data$/, (t, [, all]) => isNumber(all, t.total) && isWhole(t)],
  [/^They run in this page$|^You can break them$/, isWhole],
  [/^What is lost if one dies$/, (t) => t.dead === 0],
  [
    /^One server keeps everything$|^What it saves is on one disk only$|^What can the shops do if it dies$/,
    (t) => t.total === 1,
  ],
  [
    /^(r\d) tells a shop “saved” once (\w+) servers? have a copy$/,
    (t, [, who = "", many]) => newest(t, who) && isNumber(many, t.required),
  ],
  [/^(r\d) says “saved” before others have a copy$/, (t, [, who = ""]) => newest(t, who) && t.required === 1],
  [/^The copies follow a moment later$/, (t) => t.required === 1],
  [/^What if (?:it waited for copies|r\d is cut off(?: just then)?|r\d did not wait for that)$/, isWhole],
  [/^Every change waits for all (\w+) servers$/, (t, [, all]) => isNumber(all, t.required) && t.required === t.total],
  [/^The slowest one decides how long a shop waits$/, (t) => t.required === t.total],
  [/^What if (?:fewer copies were enough|one of them dies)$/, (t) => t.required === t.total],
  [
    /^(r\d) is back, and (?:leads (again|now)|gets what it missed)$/,
    (t, [, who = "", when]) =>
      t.isAlive(idIn(who)) &&
      newest(t, who) === (when !== undefined) &&
      (when === undefined || t.timesLed(idIn(who)) > 1 === (when === "again")),
  ],
  [/^The network is whole, and nothing is lost$/, (t) => !t.hasCut && t.gone === 0],
  [/^Only (r\d) takes changes$|^The others keep copies$/, isWhole],
  [
    /^Something breaks again and again, by itself$|^Each fault is mended after a while$|^Does everything recover when that ends$/,
    (t) => t.run.state.gameDay !== undefined,
  ],
  // In regions.
  [
    /^Every change waits ([\d.]+) ms for (\w+)$/,
    (t, [, wait, name]) => {
      const [home, region] = [regionOf(t, t.leaders[0]), t.config.regions.find((other) => other.name === name)];
      const near = home?.replicas.length ?? 0;
      // One way takes 10 to 15 ms everywhere.
      return Number(wait) === 25 && region !== home && near < t.required;
    },
  ],
  [
    /^(r\d) leads from another region, and needs a copy there$/,
    (t, [, who = ""]) => newest(t, who) && (regionOf(t, idIn(who))?.replicas.length ?? 0) < t.required,
  ],
  [/^(r\d) leads from (\w+)$/, (t, [, who = "", name]) => newest(t, who) && regionOf(t, idIn(who))?.name === name],
  [
    /^The copies are near$|^(\w+) copies are enough, and they are in one region$/,
    (t) => (regionOf(t, t.leaders[0])?.replicas.length ?? 0) >= t.required,
  ],
  [/^What if that (?:far )?region goes dark$/, (t) => t.config.regions.length > 1 && !t.hasCut],
];
