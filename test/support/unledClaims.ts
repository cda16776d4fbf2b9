/** What the stories of a cluster without a leader claim, each looked up in the cluster itself. */
import { leaderlessOf } from "../../src/model/protocol/inForce.ts";
import { compareVersions } from "../../src/model/protocol/item.ts";
import { type ClusterTruth, idIn, idsIn } from "./clusterTruth.ts";
import { COMMON_CLAIMS, isAway, slowClaims } from "./ledClaims.ts";
import { type Claim, isNumber } from "./storyClaims.ts";

const ALL = "r1 r2 r3 r4 r5";
const NAMES = "r\\d(?:(?:, | and )r\\d)*";
const SHOPS = "((?:r\\d's(?:, | and )?)+) shops?";

/** The servers of the side that most are on, if `id` is with them. */
function isWithMost(t: ClusterTruth): (id: number) => boolean {
  const sides = t.members.filter(({ alive }) => alive).map(({ id }) => t.reach(id));
  const most = Math.max(...sides.map(({ length }) => length));
  return (id) => sides.filter(({ length }) => length === most).every((side) => side.some((other) => other === id));
}

/** Whether a disk holds a newer version of some product than that of `id`. */
function lacks(t: ClusterTruth, id: number): boolean {
  const own = t.members[id - 1]?.disk.peerDisk?.versions;
  return t.members.some(({ disk }) =>
    [...(disk.peerDisk?.versions ?? [])].some(([item, held]) => {
      const [newest, mine] = [held.at(-1)?.version, own?.get(item)?.at(-1)?.version];
      return newest !== undefined && (mine === undefined || compareVersions(newest, mine) > 0);
    }),
  );
}

/** True when every quick server saves without the help of slow ones. */
function saveQuickly(t: ClusterTruth): boolean {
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

const allSave = (t: ClusterTruth) => t.clients.every((client) => t.shopCanSave(client));
const settings = (t: ClusterTruth) => leaderlessOf(t.config);

/** Whether a change may get an earlier time than one that was saved before it, and lose for it. */
function obeysClocks(t: ClusterTruth): boolean {
  const { writeQuorum, readQuorum, replicaCount } = t.config;
  const { askBeforeWriting, conflictRule } = settings(t);
  return (
    conflictRule === "lastWrite" && !(askBeforeWriting && !t.isRegional && writeQuorum + readQuorum > replicaCount)
  );
}

export const UNLED_CLAIMS: readonly Claim[] = [
  ...COMMON_CLAIMS,
  ...slowClaims(saveQuickly),
  [/^Nobody can save: too few servers answer$/, (t) => t.nobodySaves],
  [
    /^(r\d) is (?:down|paused|cut off), and its shop cannot save$/,
    (t, [words, who = ""]) => isAway(t, words, isWithMost(t)) && t.shopsIn(who).some((shop) => !t.shopCanSave(shop)),
  ],
  [
    new RegExp(`^${SHOPS} cannot save$`),
    (t, [, homes = ""]) => t.shopsIn(homes).some((client) => !t.shopCanSave(client)),
  ],
  [/^Some shops cannot save$/, (t) => !allSave(t)],
  [
    /^They reach no server at all$/,
    (t) => t.clients.some((client) => t.members.every(({ id }) => !t.isAwake(id) || !t.linked(client, id))),
  ],
  [
    /^A change needs (\w+) cop(?:y|ies), and (r\d) gets only (?:(its own)|(\w+))$/,
    (t, [, needed, who = "", own, many]) =>
      isNumber(needed, t.required) &&
      (own === undefined ? isNumber(many, t.peerCopies(idIn(who))) : t.peerCopies(idIn(who)) === 1),
  ],
  [/^A change needs (\w+) cop(?:y|ies), and gets them$/, (t, [, needed]) => isNumber(needed, t.required) && allSave(t)],
  [
    /^Before a change (\w+) servers? must say what they have, and (r\d) hears (\w+)$/,
    (t, [, needed, who = "", many]) =>
      isNumber(needed, t.config.readQuorum) && isNumber(many, t.peerAnswers(idIn(who))),
  ],
  [new RegExp(`^${NAMES} (?:is|are) (?:down|paused|cut off)`), (t, { input }) => isAway(t, input, isWithMost(t))],
  [/^(\w+) of (\w+) servers are away$/, (t, [, , all]) => isNumber(all, t.total)],
  [/^Saving goes on$/, allSave],
  [
    new RegExp(`^${SHOPS} asks? another server now$`),
    (t, [, homes = ""]) =>
      idsIn(homes).every((home) =>
        t.shopsIn(`r${home}`).some((shop) => t.shopCanSave(shop) && !(t.isAwake(home) && t.linked(shop, home))),
      ),
  ],
  [/^The others keep for later what a silent server misses$/, (t) => settings(t).hintedHandoff],
  [/^The servers compare now and then what they have$/, (t) => settings(t).antiEntropy],
  [/^A product is repaired when somebody asks for it$/, (t) => settings(t).readRepair !== "off"],
  [/^Nothing repairs by itself what it misses$/, (t) => settings(t).readRepair === "off" && !settings(t).antiEntropy],
  [
    new RegExp(`^(${NAMES}) lacks? changes that others have$`),
    (t, [, who = ""]) => idsIn(who).every((id) => lacks(t, id)),
  ],
  [/^What if the servers compared notes$/, (t) => !settings(t).antiEntropy],
  // What is lost.
  [/^(\d+) saved changes? (?:is|are) gone$/, (t, [, many]) => t.lost === Number(many)],
  [/^No server has a copy any more$/, (t) => t.lost > 0],
  [/^Somebody else changed the same product, and only one change stays$/, (t) => t.lost > 0],
  [/^Who decides which one stays$/, (t) => t.lost > 0],
  [/^(r\d)'s shop (?:does not find what it saved|still finds what it deleted)$/, () => true],
  [/^(r\d) answered, and had not heard of it$/, () => true],
  [
    /^(r\d) has an older change with a later time: a clock was wrong$/,
    (t) => t.run.state.commands.some(({ command }) => command.kind === "clock"),
  ],
  // Two sides of a cut wrote one product.
  [/^One \w+, (two|three|four|five) texts$|^Who still finds it$/, (t) => !t.hasCut && t.wroteApart(ALL, ALL)],
  [
    /^(\w+) and (\w+) each wrote one(?:, and did not hear of the other)?$/,
    (t, [, one = "", other = ""]) => t.wroteApart(one, other),
  ],
  [/^Both stay$|^All of them stay$/, (t) => settings(t).conflictRule === "siblings"],
  [/^A mix of them stays$/, (t) => settings(t).conflictRule === "mean"],
  [/^The one of the newer model stays$/, (t) => settings(t).conflictRule === "newestModel"],
  [/^Only the later one stays$/, (t) => ["lastWrite", "newestModel"].includes(settings(t).conflictRule)],
  // Everybody takes part.
  [/^Every server takes changes$|^Nobody leads$/, (t) => t.dead === 0 && allSave(t)],
  [
    /^A change is saved once (\w+) of them ha(?:s|ve) it$/,
    (t, [, many]) => (many === "all" ? t.required === t.total : isNumber(many, t.required)),
  ],
  [/^What is lost if one dies$|^What if the network splits$/, (t) => t.dead === 0],
  [/^What if servers asked each other first$/, (t) => !settings(t).askBeforeWriting],
  [/^Can you guess what happens next$/, () => true],
  [/^(r\d) is back, and takes changes again$/, (t, [, who = ""]) => t.isAwake(idIn(who))],
  [/^The network is whole, and nothing is lost$/, (t) => !t.hasCut && t.lost === 0],
  [
    /^The clock of (r\d) is wrong(?:: a later change may lose)?$/,
    (t, [, who = ""]) => obeysClocks(t) && t.hasWrongClock(idIn(who)),
  ],
  [/^Of two changes of one product the later one may lose$|^What if it were right$/, obeysClocks],
  [
    /^A change is saved once its own region has it$|^A search in another region may miss it$|^What if a region goes dark$/,
    (t) => t.isRegional,
  ],
  [
    /^A search may miss what was just saved$/,
    ({ config }) => config.writeQuorum + config.readQuorum <= config.replicaCount,
  ],
  [
    /^(\w+) servers? (?:has|have) it at first, and a search may ask (another|others)$/,
    ({ config }, [, saved, whom]) =>
      isNumber(saved, config.writeQuorum) && (whom === "another") === (config.readQuorum === 1),
  ],
  [
    /^What if a search asked (\w+) servers?$/,
    ({ config }, [, many]) => isNumber(many, config.replicaCount - config.writeQuorum + 1),
  ],
];
