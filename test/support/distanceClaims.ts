/** Checks narration about distant replicas against the cluster's state and its recorded write latencies. */
import { assertDefined } from "../../src/base/assert.ts";
import { formatDuration } from "../../src/base/formatTime.ts";
import type { ReplicaId } from "../../src/base/ids.ts";
import { type RngState, randomIntBelow } from "../../src/base/rng.ts";
import { millis } from "../../src/base/units.ts";
import { currentHomeReplica } from "../../src/model/cluster/membership.ts";
import type { Command } from "../../src/model/protocol/commands.ts";
import { leaderlessConfigOf } from "../../src/model/protocol/config/effectiveConfig.ts";
import {
  type ClusterOracle,
  parseFirstReplicaId,
  parseNumberWord,
  parseReplicaIds,
  type RecordedAck,
} from "./clusterOracle.ts";
import type { NarrationClaim } from "./narrationChecker.ts";

/** Moves a random replica further away, or back. */
export function randomDistanceCommand(rng: RngState, ids: readonly ReplicaId[]): Command {
  const replicaId = assertDefined(ids[randomIntBelow(rng, ids.length)], "a replica");
  return {
    kind: "distance",
    replicaId,
    extra: millis(assertDefined([0, 20, 40, 80][randomIntBelow(rng, 4)], "a distance")),
  };
}

const distanceOf = (t: ClusterOracle, id: ReplicaId) => t.member(id).conditions.extraLatency ?? 0;
const farIn = (t: ClusterOracle) =>
  t.members.filter(({ id, alive }) => alive && distanceOf(t, id) > 0).map(({ id }) => id);

/** Whether the nearby replicas alone can form the quorums for a write. */
function nearSuffice(t: ClusterOracle): boolean {
  const near = t.members.filter(({ id }) => t.isAwake(id) && distanceOf(t, id) === 0);
  const [leader] = t.leaders;
  if (leader !== undefined) {
    const copying = near.filter(
      ({ id, conditions }) => id === leader || (!conditions.refusesWrites && t.term(id) <= t.term(leader)),
    );
    return distanceOf(t, leader) === 0 && copying.length >= t.needed(leader);
  }
  const { askBeforeWriting, conflictRule } = leaderlessConfigOf(t.config);
  const answers = askBeforeWriting || conflictRule !== "lastWrite" ? t.config.readQuorum : 0;
  return (
    near.filter(({ conditions }) => !conditions.refusesWrites).length >= t.config.writeQuorum && near.length >= answers
  );
}

/** Whether a client at `where` saw a write latency of `now` since the last move, and of `was` earlier. */
function hasWaited(t: ClusterOracle, where: string, now: string, was: string | undefined): boolean {
  const { state } = t.run;
  const [named] = parseReplicaIds(where);
  const shops = state.clients.filter(({ homeReplica }) => {
    const beside = currentHomeReplica(state, homeReplica);
    return named === undefined ? distanceOf(t, beside) === 0 : beside === named;
  });
  const saves = t.saved.filter(({ client }) => shops.some(({ id }) => id === client));
  const moved = state.commands.findLast(({ command }) => command.kind === "distance")?.at ?? 0;
  const changed = state.commands.at(-1)?.at ?? 0;
  const took = (words: string) => (save: RecordedAck) => formatDuration(save.latency) === words.replace(/\s/, " ");
  return (
    saves.filter(({ at, latency }) => at - latency >= moved).some(took(now)) &&
    (was === undefined || saves.filter(({ at }) => at <= changed).some(took(was)))
  );
}

const TIME = "([\\d.]+\\sm?s)";

export const DISTANCE_CLAIMS: readonly NarrationClaim[] = [
  [
    /^(r\d) is far away, and every write goes through it$/,
    (t, [, who = ""]) =>
      t.leaders[0] === parseFirstReplicaId(who) &&
      farIn(t).includes(parseFirstReplicaId(who)) &&
      t.saves(parseFirstReplicaId(who)),
  ],
  [
    /^(?:(r\d(?: and r\d)?)|(\w+) replicas) (?:is|are) far away(, and every write waits for it)?$/,
    (t, [, who, many = "", waits]) =>
      (who === undefined
        ? parseNumberWord(many) === farIn(t).length
        : parseReplicaIds(who).join() === farIn(t).join()) &&
      (waits === undefined || (t.someoneSaves && !nearSuffice(t))),
  ],
  [/^Writes need at least one of them$|^Writes must wait longer$/, (t) => t.someoneSaves && !nearSuffice(t)],
  [/^Writes don't wait for (?:it|them)$/, (t) => t.someoneSaves && nearSuffice(t)],
  [
    new RegExp(
      `^(A|For a nearby client, a|For r\\d's client, (?:a|it))(?: write)? takes ${TIME}(?: \\(was ${TIME}\\))?$`,
    ),
    (t, [, where = "", now = "", was]) => hasWaited(t, where, now, was),
  ],
  [/^Messages take longer over that distance$|^What if they were nearby again$/, (t) => farIn(t).length > 0],
  [/^What if (r\d) were nearby again$/, (t, [, who = ""]) => farIn(t).includes(parseFirstReplicaId(who))],
  [/^What if writes waited for every replica$/, (t) => !t.unled && t.required < t.total],
  [
    /^Votes travel so far that a candidate may time out before they arrive$/,
    (t) => {
      const alive = t.members.filter((member) => member.alive).map(({ id }) => id);
      const inTime = (one: ReplicaId) =>
        alive.filter((id) => id === one || 2 * (distanceOf(t, id) + distanceOf(t, one)) < t.config.electionTimeout.min);
      return t.leaders.length === 0 && alive.every((one) => inTime(one).length < t.majority);
    },
  ],
];
