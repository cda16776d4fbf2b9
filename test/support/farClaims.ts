/** What stories say of servers that are far away, looked up in the cluster and in the saves that it has made. */
import { present } from "../../src/base/assert.ts";
import type { ReplicaId } from "../../src/base/ids.ts";
import { nextBelow, type RngState } from "../../src/base/rng.ts";
import { millis } from "../../src/base/units.ts";
import { standsBeside } from "../../src/model/cluster/group.ts";
import type { Command } from "../../src/model/protocol/commands.ts";
import { leaderlessOf } from "../../src/model/protocol/inForce.ts";
import { duration } from "../../src/view/store/format.ts";
import { type ClusterTruth, idIn, idsIn, numberIn, type Saved } from "./clusterTruth.ts";
import type { Claim } from "./storyClaims.ts";

/** A server that moves away, or comes back. */
export function moving(rng: RngState, ids: readonly ReplicaId[]): Command {
  const replicaId = present(ids[nextBelow(rng, ids.length)], "a server");
  return { kind: "distance", replicaId, extra: millis(present([0, 20, 40, 80][nextBelow(rng, 4)], "a distance")) };
}

const distanceOf = (t: ClusterTruth, id: ReplicaId) => t.member(id).conditions.distance ?? 0;
const farIn = (t: ClusterTruth) =>
  t.members.filter(({ id, alive }) => alive && distanceOf(t, id) > 0).map(({ id }) => id);

/** Whether the servers that stayed have enough copies, and answers, among themselves. */
function nearSuffice(t: ClusterTruth): boolean {
  const near = t.members.filter(({ id }) => t.isAwake(id) && distanceOf(t, id) === 0);
  const [leader] = t.leaders;
  if (leader !== undefined) {
    const copying = near.filter(
      ({ id, conditions }) => id === leader || (!conditions.refusesWrites && t.term(id) <= t.term(leader)),
    );
    return distanceOf(t, leader) === 0 && copying.length >= t.needed(leader);
  }
  const { askBeforeWriting, conflictRule } = leaderlessOf(t.config);
  const answers = askBeforeWriting || conflictRule !== "lastWrite" ? t.config.readQuorum : 0;
  return (
    near.filter(({ conditions }) => !conditions.refusesWrites).length >= t.config.writeQuorum && near.length >= answers
  );
}

/** Whether a shop of `where` has waited as long as `now` says for a save since the last move, and as `was` says before. */
function hasWaited(t: ClusterTruth, where: string, now: string, was: string | undefined): boolean {
  const { state } = t.run;
  const [named] = idsIn(where);
  const shops = state.clients.filter(({ home }) => {
    const beside = standsBeside(state, home);
    return named === undefined ? distanceOf(t, beside) === 0 : beside === named;
  });
  const saves = t.saved.filter(({ client }) => shops.some(({ id }) => id === client));
  const moved = state.commands.findLast(({ command }) => command.kind === "distance")?.at ?? 0;
  const changed = state.commands.at(-1)?.at ?? 0;
  const took = (words: string) => (save: Saved) => duration(save.latency) === words.replace(/\s/, " ");
  return (
    saves.filter(({ at, latency }) => at - latency >= moved).some(took(now)) &&
    (was === undefined || saves.filter(({ at }) => at <= changed).some(took(was)))
  );
}

const TIME = "([\\d.]+\\sm?s)";

export const FAR_CLAIMS: readonly Claim[] = [
  [
    /^(r\d) is far away, and every save goes through it$/,
    (t, [, who = ""]) => t.leaders[0] === idIn(who) && farIn(t).includes(idIn(who)) && t.saves(idIn(who)),
  ],
  [
    /^(?:(r\d(?: and r\d)?)|(\w+) servers) (?:is|are) far away(, and every save waits for it)?$/,
    (t, [, who, many = "", waits]) =>
      (who === undefined ? numberIn(many) === farIn(t).length : idsIn(who).join() === farIn(t).join()) &&
      (waits === undefined || (t.someoneSaves && !nearSuffice(t))),
  ],
  [/^No save is done without them$/, (t) => t.someoneSaves && !nearSuffice(t)],
  [/^The others save without (?:it|them)$/, (t) => t.someoneSaves && nearSuffice(t)],
  [
    new RegExp(`^(A|At a near shop a|At r\\d's shop (?:a|it))(?: save)? takes ${TIME}(?:, was ${TIME})?$`),
    (t, [, where = "", now = "", was]) => hasWaited(t, where, now, was),
  ],
  [/^Messages to and from there take longer$|^What if all were near again$/, (t) => farIn(t).length > 0],
  [/^What if (r\d) were near again$/, (t, [, who = ""]) => farIn(t).includes(idIn(who))],
  [/^What if a save waited for all servers$/, (t) => !t.unled && t.required < t.total],
  [
    /^Votes travel far, so a server may give up before they are back$/,
    (t) => {
      const alive = t.members.filter((member) => member.alive).map(({ id }) => id);
      const inTime = (one: ReplicaId) =>
        alive.filter((id) => id === one || 2 * (distanceOf(t, id) + distanceOf(t, one)) < t.config.electionTimeout.min);
      return t.leaders.length === 0 && alive.every((one) => inTime(one).length < t.majority);
    },
  ],
];
