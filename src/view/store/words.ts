/** Events in plain words, for the feed, the time axis and screen readers, and the importance of events. */
import { nameOf } from "../../base/ids.ts";
import { formatClock } from "../../base/instants.ts";
import type { ClientEvent, ClusterEvent, ReplicaEvent, WorldEvent } from "../../model/protocol/events.ts";
import type { Version, WriteOperation } from "../../model/protocol/item.ts";
import { doneSentence, type WordContext } from "./commandWords.ts";
import { count, duration, plural } from "./format.ts";
import { itemWords, writtenName } from "./itemWords.ts";
import { leftOutSentence } from "./leftOutWords.ts";
import { memberSentence, membersWords, orderEndSentence } from "./memberWords.ts";

export type { WordContext } from "./commandWords.ts";

/** Importance of an event. `turn`: it changes the headline. `step`: the feed shows it. `routine`: hidden at first. */
export type Weight = "turn" | "step" | "routine";

/** A version in words: "entry 42 of term 3". Without a leader: "the write that r2 took at 3.214 s by its clock". */
export function versionWordsIn({ term, logIndex, stamp }: Version): string {
  if (stamp !== undefined)
    return `the write that ${nameOf(stamp.coordinator)} took at ${formatClock(stamp.at)} by its clock`;
  return `entry ${logIndex} of term ${term}`;
}

function operationWords(operation: WriteOperation, context: WordContext): string {
  return `${operation.kind} of ${itemWords(operation.id, context, writtenName(operation))}`;
}

type Fact<Kind extends ReplicaEvent["kind"]> = Extract<ReplicaEvent, { readonly kind: Kind }>;

function refusalWords(who: string, { candidate, term, reason, preVote }: Fact<"voteRefused">): string {
  const asker = nameOf(candidate);
  const why = {
    logBehind: `${asker}'s log is behind`,
    alreadyVoted: `${who} has voted in term ${term} already`,
    staleTerm: `${asker}'s term is over`,
    leaderAlive: `${who} still hears a leader`,
    quarantined: `${who}'s own log is damaged`,
  };
  return `${who} refused ${asker}'s ${preVote ? "pre-vote" : "vote"}: ${why[reason]}`;
}

function stepDownWords(who: string, { term, newTerm, reason, was }: Fact<"steppedDown">): string {
  const act =
    was === "leader" ? `${who}, leader of term ${term}, steps down` : `${who} gives up its election in term ${term}`;
  const why = {
    higherTerm: `it heard of term ${newTerm}`,
    noQuorum: "it hears no majority",
    leaderFound: "another won",
    removed: "it is removed",
  };
  return `${act}: ${why[reason]}`;
}

function undoneWords(undone: number): string {
  return undone === 0
    ? "none of them applied since it started"
    : `${plural(undone, "applied entry", "applied entries")} undone`;
}

function rollbackWords(who: string, { from, to, undone }: Fact<"rolledBack">): string {
  if (from === to) return `${who} rolled back entry ${from}${undone > 0 ? ", which it had applied" : ""}`;
  return `${who} rolled back entries ${from} to ${to}: ${undoneWords(undone)}`;
}

function replicaSentence(who: string, fact: ReplicaEvent): string {
  switch (fact.kind) {
    case "electionStarted":
      return fact.preVote
        ? `${who} asks whether it could win term ${fact.term}`
        : `${who} asks for votes in term ${fact.term}`;
    case "voteGranted":
      return fact.preVote
        ? `${who} would vote for ${nameOf(fact.candidate)} in term ${fact.term}`
        : `${who} votes for ${nameOf(fact.candidate)} in term ${fact.term}`;
    case "voteRefused":
      return refusalWords(who, fact);
    case "becameLeader":
      return fact.votes.length === 0
        ? `${who} leads term ${fact.term} without an election`
        : `${who} leads term ${fact.term} with ${plural(fact.votes.length, "vote")}`;
    case "steppedDown":
      return stepDownWords(who, fact);
    case "leaderHeard":
      return `${who} follows ${nameOf(fact.leader)} in term ${fact.term}`;
    case "rolledBack":
      return rollbackWords(who, fact);
    case "logFolded":
      return `${who} folded its log up to entry ${fact.lastIncludedIndex} into a snapshot`;
    case "letterKept":
      return `${who} keeps a write for ${nameOf(fact.for)}, which has not confirmed it in time`;
    case "lettersHandedOver":
      return `${who} gave ${nameOf(fact.to)} ${plural(fact.letters, "write")} that it had kept`;
    case "versionDropped":
      return `${who} dropped the oldest version of ${fact.id}: too many stand beside each other`;
    case "recordThrownAway":
      return `${who} found a damaged record and threw it away; the others still have that item`;
    case "snapshotOffered":
      return `${who} sends ${nameOf(fact.to)} a snapshot: ${plural(fact.items, "item")} up to entry ${fact.lastIncludedIndex}`;
    case "snapshotInstalled":
      return `${who} took in the snapshot: ${plural(fact.items, "item")} up to entry ${fact.lastIncludedIndex}${fact.undone > 0 ? `, ${undoneWords(fact.undone)}` : ""}`;
    case "writeRefused":
      if (fact.leader === undefined) return `${who} refused a write: it does not lead and knows no leader`;
      if (nameOf(fact.leader) === who) return `${who} refused a write: it hands leadership over`;
      return `${who} refused a write: ${nameOf(fact.leader)} leads`;
    case "logFull":
      return `${who} refused a write: its log is full`;
    case "degraded":
      return fact.on
        ? `${who} stops waiting for silent replicas: one copy is enough for now`
        : `${who} waits for all copies again`;
    case "inboxFull":
      return `${who} dropped a message: too many wait already`;
    case "promoted":
      return `${who} takes term ${fact.term} for its own, without asking anybody`;
    case "transferStarted":
      return `${who} hands over to ${nameOf(fact.to)}, and takes no more writes meanwhile`;
    case "transferFailed":
      return `${nameOf(fact.to)} did not take over in time: ${who} leads on and takes writes again`;
    case "damageFound":
      return `${who} found record ${fact.index} damaged: it neither serves nor votes until a leader has sent it everything`;
    case "quarantineEnded":
      return `${who} is whole again: it serves and votes`;
    case "readsFull":
      return `${who} forgot its oldest waiting read: too many wait`;
    default:
      return memberSentence(who, fact);
  }
}

function answerWords(who: string, fact: Extract<ClientEvent, { readonly kind: "answered" }>): string {
  const by = nameOf(fact.by);
  const took = duration(fact.latency);
  if (fact.question === "get") return `${by} answered ${who}'s read ${fact.found > 0 ? "" : "with nothing "}in ${took}`;
  return `${by} answered ${who}'s search with ${fact.found === 0 ? "nothing" : plural(fact.found, "item")} in ${took}`;
}

function clientSentence(who: string, fact: ClientEvent, context: WordContext): string {
  switch (fact.kind) {
    case "writeAcknowledged":
      return `${who}'s ${operationWords(fact.operation, context)} is acknowledged after ${duration(fact.latency)}: ${versionWordsIn(fact.version)}`;
    case "writeUnknown":
      return `${who} was not told whether its ${operationWords(fact.operation, context)} took effect: outcome unknown, not failed`;
    case "writeFailed":
      return `${who}'s ${operationWords(fact.operation, context)} failed: nothing was written`;
    case "redirected":
      return fact.to === undefined
        ? `${nameOf(fact.by)} could not tell ${who} who leads`
        : `${nameOf(fact.by)} sent ${who} on to ${nameOf(fact.to)}`;
    case "connectionRefused":
      return `${nameOf(fact.by)} is down: its machine refused ${who}'s request`;
    case "answered":
      return answerWords(who, fact);
    case "unanswered":
      return `${who}'s ${fact.question === "get" ? "read" : "search"} got no answer`;
    case "skipped":
      return `${who} skipped a ${fact.what}: too many of its operations are open`;
  }
}

function worldSentence(event: ClusterEvent, fact: WorldEvent, context: WordContext): string {
  switch (fact.kind) {
    case "commandDone":
      return doneSentence(fact, event.at, context);
    case "replicaAdded":
      return `${nameOf(fact.replicaId)} starts with an empty disk`;
    case "replicaLeft":
      return `${nameOf(fact.replicaId)} has left for good`;
    case "membersTold":
      return `The operator tells all replicas: ${membersWords(fact.configuration.members)}`;
    case "orderEnded":
      return orderEndSentence(fact);
    case "cutEnded":
      return "One cut of the network is over, others last";
    case "commandIgnored":
      return `${fact.problem.isLate ? "" : "Nothing changed: "}${fact.problem.message}`;
    case "stepLeftOut":
      return leftOutSentence(fact.command, fact.holds);
    case "verdictBroken":
      return `${fact.promised ? "A promise is broken" : "Not promised, and it happened"}: ${fact.message.replace(/\.$/, "")}`;
    case "networkFull":
      return `The network is full: ${count(fact.limit)} messages are under way, new ones are dropped`;
    case "storeDiffers":
      return `The store of ${nameOf(fact.replicaId)} differs from its log, a defect of this program: its recall is unknown`;
    case "writeLost":
      return `The acknowledged write of ${itemWords(fact.id, context)} is lost: ${versionWordsIn(fact.version)}${fact.to === undefined ? "" : ` gave way to ${versionWordsIn(fact.to)}`}`;
  }
}

/** An event as one sentence without a full stop. */
export function sentenceOf(event: ClusterEvent, context: WordContext): string {
  switch (event.source) {
    case "replica":
      return replicaSentence(nameOf(event.replicaId), event.fact);
    case "client":
      return clientSentence(nameOf(event.clientId), event.fact, context);
    case "world":
      return worldSentence(event, event.fact, context);
  }
}

const weights: Record<ReplicaEvent["kind"] | ClientEvent["kind"] | WorldEvent["kind"], Weight> = {
  electionStarted: "turn",
  voteGranted: "step",
  voteRefused: "step",
  becameLeader: "turn",
  steppedDown: "turn",
  leaderHeard: "step",
  rolledBack: "turn",
  logFolded: "step",
  snapshotOffered: "step",
  snapshotInstalled: "step",
  writeRefused: "routine",
  logFull: "step",
  degraded: "turn",
  readsFull: "step",
  inboxFull: "step",
  promoted: "turn",
  transferStarted: "step",
  transferFailed: "turn",
  membersWritten: "turn",
  membersCommitted: "step",
  membersUndone: "turn",
  roundEnded: "step",
  changeDone: "routine",
  changeRefused: "turn",
  removalHeard: "step",
  membersTold: "turn",
  replicaAdded: "step",
  replicaLeft: "step",
  orderEnded: "turn",
  damageFound: "turn",
  quarantineEnded: "turn",
  letterKept: "step",
  lettersHandedOver: "step",
  recordThrownAway: "turn",
  versionDropped: "step",
  verdictBroken: "turn",
  networkFull: "step",
  storeDiffers: "turn",
  writeAcknowledged: "routine",
  writeUnknown: "step",
  writeFailed: "step",
  redirected: "routine",
  connectionRefused: "routine",
  answered: "routine",
  unanswered: "routine",
  skipped: "routine",
  commandDone: "turn",
  cutEnded: "turn",
  commandIgnored: "step",
  stepLeftOut: "step",
  writeLost: "turn",
};

/** The importance of an event, for its look in the feed. */
export function weightOf({ fact }: ClusterEvent): Weight {
  if (fact.kind === "rolledBack" && fact.undone === 0) return "step";
  if (fact.kind === "commandDone" && fact.command.kind === "write") return "step";
  return weights[fact.kind];
}

/** True for an event that is shown as a loss: in red and with a cross, for colour alone must not carry the meaning. */
export function isLoss({ fact }: ClusterEvent): boolean {
  return fact.kind === "writeLost" || (fact.kind === "verdictBroken" && fact.promised);
}
