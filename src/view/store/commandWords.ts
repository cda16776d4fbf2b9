/** Commands of a person, the script or a game day in plain words, for the feed and for screen readers. */

import { type Address, nameOf, type ReplicaId } from "../../base/ids.ts";
import { formatClock } from "../../base/instants.ts";
import { type Micros, micros, toMillis } from "../../base/units.ts";
import { withCapital } from "../../base/wording.ts";
import type { Command, GameDay, GameDayFault, PersonalCommand } from "../../model/protocol/commands.ts";
import type {
  ClusterKind,
  LinkQuality,
  ReadPolicy,
  ReplicationMode,
  Rules,
  SearchIndexConfig,
} from "../../model/protocol/config.ts";
import type { WorldEvent } from "../../model/protocol/events.ts";
import type { Leadership } from "../../model/protocol/frame.ts";
import { longestLatency, shortestLatency } from "../../model/protocol/latency.ts";
import type { Routing } from "../../model/protocol/shards.ts";
import { duration, list, names, percent, plural } from "./format.ts";
import { itemWords, type NameContext, writtenName } from "./itemWords.ts";
import { leaderlessValue } from "./leaderlessWords.ts";
import { operatorSentence, orderSentence } from "./memberWords.ts";

/** Facts that a sentence may need besides its event. */
export interface WordContext extends NameContext {
  readonly leaderships: readonly Leadership[];
  /** Kind of the cluster. Absent: a cluster with a leader. */
  readonly kind?: ClusterKind | undefined;
}

/** Phrases for a replica that starts or stops refusing writes while it continues otherwise. */
const REFUSING: Readonly<Record<ClusterKind, { readonly begins: string; readonly ends: string }>> = {
  led: { begins: "refuses replicated writes, and still votes", ends: "accepts replicated writes again" },
  leaderless: { begins: "refuses to store writes, and still answers", ends: "stores writes again" },
};

export const POLICY_NAMES: Record<ReadPolicy, string> = {
  any: "any replica",
  session: "session",
  bounded: "bounded staleness",
  leader: "the leader",
  linearizable: "linearizable",
  quorum: "quorum R",
};

export const RULE_WORDS: Record<keyof Rules, string> = {
  logUpToDateCheck: "votes only for logs that are up to date",
  commitCurrentTermOnly: "only entries of the current term commit by counting",
  logConsistencyCheck: "log consistency check",
  rejectStaleTerms: "requests of older terms are refused",
  keepVoteForTerm: "one vote per term",
  readConfirmation: "read confirmation",
  quorumReadWaits: "quorum reads wait",
  preVote: "pre-vote",
  checkQuorum: "check-quorum",
  persistTermAndVote: "term and vote are kept on disk",
  persistLog: "the log is kept on disk",
  checksum: "every record has a checksum",
  oneChangeAtATime: "one change of members at a time",
  commitBeforeChange: "a leader commits before it changes members",
  learnersFirst: "a newcomer learns before it votes",
  strictReconfigCheck: "no change that leaves too few who answer",
};

/** The term in which `replicaId` was the leader at `at`; undefined when it was not. */
function termLed({ leaderships }: WordContext, replicaId: ReplicaId, at: Micros): number | undefined {
  const led = leaderships.filter((span) => span.replicaId === replicaId && span.from <= at);
  return led.findLast((span) => span.to === undefined || span.to >= at)?.term;
}

/** The latency in one direction: "10 ms", "10 to 15 ms". */
export function latencyWords({ latency }: LinkQuality): string {
  const [low, high] = [shortestLatency(latency), longestLatency(latency)];
  return low === high ? duration(low) : `${toMillis(low)} to ${duration(high)}`;
}

/** The quality of a link: "10 to 15 ms one way, 2 % lost". */
function qualityWords(quality: LinkQuality): string {
  const parts = [`${latencyWords(quality)} one way`];
  if (quality.loss > 0) parts.push(`${percent(quality.loss)} lost`);
  if (quality.duplication > 0) parts.push(`${percent(quality.duplication)} twice`);
  if (quality.reordering > 0) parts.push(`${percent(quality.reordering)} out of order`);
  return parts.join(", ");
}

function sidesWords(groups: readonly (readonly Address[])[]): string {
  const [first, second] = groups;
  if (first === undefined || groups.every((group) => group.length === 0)) return "You cut nothing";
  if (second === undefined) return `You cut ${names(first)} off from the rest`;
  return `You cut the network: ${groups.map((group) => names(group)).join(" | ")}`;
}

function crashWords(replicaId: ReplicaId, at: Micros, context: WordContext): string {
  const term = termLed(context, replicaId, at);
  return `You killed ${nameOf(replicaId)}${term === undefined ? "" : `, leader of term ${term}`}`;
}

const MODE_WORDS: Readonly<Record<ReplicationMode, string>> = {
  asynchronous: "a write is acknowledged at one copy",
  quorum: "a write is acknowledged at W copies",
  synchronous: "a write is acknowledged at all copies",
  leaderless: "any replica takes a write, and acknowledges it at W copies",
};

function ratesWords({ rates }: Extract<Command, { kind: "setRates" }>): string {
  const parts = [
    plural(rates.writesPerSecond, "write"),
    plural(rates.readsPerSecond, "read"),
    plural(rates.searchesPerSecond, "search", "searches"),
  ];
  return `Clients now ask for ${list(parts)} a second`;
}

function costsWords({ processingCost, diskSync }: Extract<Command, { kind: "setCosts" }>): string {
  return `An operation now costs ${duration(processingCost)} of work, and a disk takes ${duration(diskSync)} to sync`;
}

function indexWords(index: SearchIndexConfig | undefined): string {
  if (index === undefined) return "Every replica now searches exactly";
  const { m, efConstruction, ef, replicas } = index;
  const who = replicas === "all" ? "Every replica" : names(replicas);
  const verb = replicas === "all" || replicas.length === 1 ? "searches" : "search";
  return `${who} now ${verb} with an HNSW index: M ${m}, efConstruction ${efConstruction}, ef ${ef}`;
}

/** The number of shards that a search asks (`nprobe`), in words: "the 2 nearest shards". */
export function nprobeWords(nprobe: number | undefined): string {
  if (nprobe === undefined) return "every shard";
  return nprobe === 1 ? "the nearest shard alone" : `the ${nprobe} nearest shards`;
}

/** The copy of a shard that a client asks, in words. */
export const ROUTING_WORDS: Readonly<Record<Routing, string>> = {
  nearest: "the nearest copy, or the others by turns",
  random: "any copy",
  leastBusy: "the copy on the least busy machine",
  next: "the nearest copy, or always the next one",
};

/** The fault that a game day repeats, without the name of the replica. */
export function gameDayFaultWords(fault: GameDayFault): string {
  switch (fault.kind) {
    case "crash":
      return "kill a replica";
    case "pause":
      return "pause a replica";
    case "slow":
      return `make a replica ${fault.factor} times as slow`;
    case "refuseWrites":
      return "let a replica refuse writes";
    case "isolate":
      return "cut a replica off";
  }
}

function gameDayWords(plan: GameDay | undefined): string {
  if (plan === undefined) return "You ended the game day";
  return `You began a game day: ${gameDayFaultWords(plan.fault)} every ${duration(plan.every)}, for ${duration(plan.lasts)}`;
}

/** A step in the move of a copy to another machine; undefined for a command that names no copy. */
function movingSentence(command: Command): string | undefined {
  if (!("replicaId" in command)) return undefined;
  const who = nameOf(command.replicaId);
  if (command.kind === "crash") return `${who} stops, for it moves to another machine`;
  if (command.kind === "restart") return `${who} has moved, and starts`;
  return `The leader is to move: it is asked to hand over to ${who}`;
}

/** A random fault of a game day, or its end; undefined where the usual sentence about the command fits. */
function gameDaySentence(command: Command): string | undefined {
  if (command.kind === "heal") return "the network is healed";
  if (!("replicaId" in command)) return undefined;
  const who = nameOf(command.replicaId);
  switch (command.kind) {
    case "crash":
      return `${who} is killed`;
    case "restart":
      return `${who} starts again`;
    case "pause":
      return `${who} pauses, as in a long garbage collection`;
    case "resume":
      return `${who} goes on`;
    case "isolate":
      return `${who} is cut off from everybody`;
    case "slow":
      return command.factor === 1 ? `${who} is at full speed again` : `${who} is slow`;
    default:
      return undefined;
  }
}

/** A command that was carried out, in the words that fit its giver: a person, the script, a game day or the operator. */
export function doneSentence(
  { command, by }: Extract<WorldEvent, { kind: "commandDone" }>,
  at: Micros,
  context: WordContext,
): string {
  const usual = commandSentence(command, at, context);
  switch (by) {
    case "gameDay":
      return `Game day: ${gameDaySentence(command) ?? usual}`;
    case "time":
      return command.kind === "resume" ? `${nameOf(command.replicaId)} goes on: its pause is over` : usual;
    case "script":
      return usual.replace(/^You /, "The story ");
    case "move":
      return movingSentence(command) ?? usual;
    case "order":
      return operatorSentence(command) ?? usual;
    default:
      return usual;
  }
}

function linkWords(from: Address, to: Address, quality: LinkQuality | undefined): string {
  const link = `${nameOf(from)} to ${nameOf(to)}`;
  return quality === undefined ? `${link} is like the rest of the network again` : `${link}: ${qualityWords(quality)}`;
}

type ReplicaFault = Extract<Command, { readonly replicaId: unknown }>;

function clockWords(who: string, { offset, drift }: Extract<Command, { kind: "clock" }>): string {
  if (offset === 0 && drift === 0) return `You set ${who}'s clock right`;
  const ahead = offset === 0 ? "" : ` ${duration(micros(Math.abs(offset)))} ${offset > 0 ? "ahead" : "behind"}`;
  const rate =
    drift === 0 ? "" : `${ahead === "" ? "" : " and"} ${percent(Math.abs(drift))} ${drift > 0 ? "fast" : "slow"}`;
  return `You set ${who}'s clock${ahead}${rate}`;
}

function diskWords(who: string, { syncTime, lies }: Extract<Command, { kind: "disk" }>): string {
  if (lies) return `${who}'s disk now lies: it says "synced" before it is`;
  return syncTime === 0 ? `${who}'s disk is healthy again` : `${who}'s disk now takes ${duration(syncTime)} to sync`;
}

function faultWords(command: ReplicaFault, at: Micros, context: WordContext): string {
  const who = nameOf(command.replicaId);
  switch (command.kind) {
    case "crash":
      return crashWords(command.replicaId, at, context);
    case "restart":
      return `You started ${who} again`;
    case "wipe":
      return `You started ${who} with an empty disk`;
    case "pause":
      return command.lasts === undefined
        ? `You paused ${who}, as a long garbage collection does`
        : `You paused ${who} for ${duration(command.lasts)}, as a long garbage collection does`;
    case "resume":
      return `You let ${who} go on`;
    case "slow":
      return command.factor === 1
        ? `${who} works at full speed again`
        : `You made ${who} ${command.factor} times as slow`;
    case "refuseWrites":
      return `${who} now ${REFUSING[context.kind ?? "led"].begins}`;
    case "acceptWrites":
      return `${who} ${REFUSING[context.kind ?? "led"].ends}`;
    case "clock":
      return clockWords(who, command);
    case "disk":
      return diskWords(who, command);
    case "distance":
      return command.extra === 0
        ? `You brought ${who} back to the others`
        : `You moved ${who} away: its messages take ${duration(command.extra)} longer`;
    case "corrupt":
      return `You damaged a record on ${who}'s disk; nobody has noticed`;
    case "promote":
      return `You promoted ${who} without an election`;
    case "transfer":
      return `You asked the leader to hand over to ${who}`;
    case "isolate":
      return `You cut ${who} off from everybody`;
    case "removeReplica":
      return `You ordered that ${who} leaves the group`;
    case "replaceReplica":
      return `You ordered that a new replica takes the place of ${who}`;
    case "forceNewCluster":
      return `You let ${who} go on as the whole group`;
  }
}

function messageWords({ action }: Extract<Command, { kind: "message" }>): string {
  switch (action.kind) {
    case "drop":
      return "You dropped a message";
    case "duplicate":
      return "You sent a message twice";
    case "delay":
      return `You held a message back by ${duration(action.by)}`;
  }
}

function writeWords({ client, draft }: Extract<Command, { kind: "write" }>, context: WordContext): string {
  const item = itemWords(draft.id, context, writtenName(draft));
  return `You asked ${nameOf(client)} to ${draft.kind === "put" ? "write" : "delete"} ${item}`;
}

/** A command that was carried out, as one sentence without a full stop. */
export function commandSentence(command: Command, at: Micros, context: WordContext): string {
  if ("replicaId" in command) return faultWords(command, at, context);
  switch (command.kind) {
    case "message":
      return messageWords(command);
    case "search":
      return `You let ${nameOf(command.client)} search`;
    case "partition":
      return sidesWords(command.groups);
    case "heal":
      return "You healed the network";
    case "cut":
      return `You cut the link from ${nameOf(command.from)} to ${nameOf(command.to)}`;
    case "restore":
      return `You restored the link from ${nameOf(command.from)} to ${nameOf(command.to)}`;
    case "setNetwork":
      return `Network: ${qualityWords(command.quality)}`;
    case "setLink":
      return linkWords(command.from, command.to, command.quality);
    case "write":
      return writeWords(command, context);
    case "reembed": {
      const who = names(command.clients);
      const [change, write] = command.clients.length === 1 ? ["changes", "writes"] : ["change", "write"];
      return `${who} ${change} to another embedding model and ${write} every item again, ${command.perSecond} a second`;
    }
    case "retry":
      return "You sent a write again under the same request id";
    case "addReplica":
    case "changeMembers":
    case "restartAll":
    case "cancelOrder":
    case "setMembership":
      return orderSentence(command);
    case "addMachine":
      return "You added a machine";
    case "removeMachine":
      return `You took ${nameOf(command.machine)} out of the store`;
    case "setMode":
      return `You chose ${command.mode}: ${MODE_WORDS[command.mode]}`;
    case "setQuorum":
      return `You set W to ${command.writeQuorum} and R to ${command.readQuorum}`;
    case "setDegrade":
      return command.synchronousDegrades
        ? "Synchronous may now degrade while a replica is silent"
        : "Synchronous no longer degrades";
    case "setPolicy":
      return `Reads and searches now go by the policy: ${POLICY_NAMES[command.readPolicy]}`;
    case "setTimings":
      return `Election timeout ${toMillis(command.electionTimeout.min)} to ${duration(command.electionTimeout.max)}, heartbeat ${duration(command.heartbeatInterval)}`;
    case "setRule":
      return `Rule ${command.on ? "on" : "off"}: ${RULE_WORDS[command.rule]}`;
    case "setRates":
      return ratesWords(command);
    case "setCosts":
      return costsWords(command);
    case "setSearchIndex":
      return indexWords(command.index);
    case "setNprobe":
      return `A search now asks ${nprobeWords(command.nprobe)}`;
    case "setRouting":
      return `Of each shard, a client now asks ${ROUTING_WORDS[command.routing]}`;
    case "setAskAgain":
      return command.askAgainAfter === 0
        ? "A client now asks no second copy"
        : `A client now asks a second copy after ${duration(command.askAgainAfter)}`;
    case "setLeaderless":
      return `From now on ${leaderlessValue(command.settings)}`;
    case "setGameDay":
      return gameDayWords(command.plan);
  }
}

/** The name of a change for the list of branches: "Killed r3, leader of term 2, at 7.000 s". */
export function commandName(command: PersonalCommand, at: Micros, context: WordContext): string {
  // The sentence about these settings lists all eight, which is too long for a name.
  if (command.kind === "setLeaderless") return `Changed the settings without a leader, at ${formatClock(at)}`;
  const words = command.kind === "nextMessage" ? "Meddled with a message" : commandSentence(command, at, context);
  return `${withCapital(words.replace(/^You /, ""))}, at ${formatClock(at)}`;
}
