/**
 * The promises of a cluster: the verdicts that have to hold with its mode, rules and read policy. A fault such as a
 * wiped disk ends promises for good, and so does a rule that was off, since its effects stay in the logs.
 */
import { isReplica, majorityOf } from "../../base/ids.ts";
import { after, later, type Micros, toMillis, ZERO } from "../../base/units.ts";
import {
  type ClusterConfig,
  type ClusterKind,
  kindOfCluster,
  type LinkQuality,
  type MessageClass,
  type NetworkConfig,
  type Rules,
} from "../protocol/config.ts";
import { longestLatency } from "../protocol/latency.ts";
import type { VerdictName } from "../protocol/verdict.ts";
import { firstOf, whyNotPromisedByPeers } from "./peerPromises.ts";
import { RULE_BREAKS } from "./ruleBreaks.ts";

/** Reasons, in words, why past faults end promises: the first fault of each kind, or empty if there was none. */
export interface Withdrawals {
  /** A promotion or a lost vote may have made a second leader. */
  elections: string;
  /** Stored data may be lost or damaged. */
  storage: string;
  /** Logs may differ at an index with the same term. */
  logs: string;
  /** A clock is wrong, or stamps of one that was are still in the future; only in a cluster without a leader. */
  clocks: string;
  /** A replica was away for longer than a delete is remembered; only in a cluster without a leader. */
  absence: string;
  /** The rule for conflicts has changed, and not every replica has the earlier deletes; only without a leader. */
  blindness: string;
  /** True once members have changed. Removed replicas may then answer from the past, unless R is a majority. */
  haveMembersChanged: boolean;
  /** For each verdict, the rule that is or was off and can break it for ever, as a reason in words. */
  readonly rules: Map<VerdictName, string>;
}

export type FaultKind = Exclude<keyof Withdrawals, "rules" | "haveMembersChanged">;

/** The withdrawals of a run without faults: no promise has ended. */
export function noWithdrawals(): Withdrawals {
  return {
    elections: "",
    storage: "",
    logs: "",
    clocks: "",
    absence: "",
    blindness: "",
    haveMembersChanged: false,
    rules: new Map(),
  };
}

/**
 * Records the safety rules that are off, if damage without them is lasting. The promises that need such a rule then end
 * for the rest of the run, even if it is switched on again.
 */
export function noteRules(withdrawals: Withdrawals, rules: Rules): void {
  for (const { rule, breaks, lasting } of RULE_BREAKS) {
    if (!lasting || rules[rule]) continue;
    for (const name of breaks) {
      if (!withdrawals.rules.has(name)) withdrawals.rules.set(name, `the rule ${rule} is off or was`);
    }
  }
}

/** The reason why a committed entry may be lost in this mode; empty if it may not. */
function unsafeMode({ mode, writeQuorum, replicaCount, synchronousDegrades }: ClusterConfig): string {
  if (mode === "asynchronous") return "asynchronous replication";
  if (mode === "quorum" && writeQuorum < majorityOf(replicaCount)) return `W=${writeQuorum}, below a majority`;
  return mode === "synchronous" && synchronousDegrades ? "synchronous replication that may degrade" : "";
}

/** The reason why a quorum read may miss an acknowledged write; empty if it may not. */
function narrowQuorum(config: ClusterConfig, writeCopies: number, haveMembersChanged: boolean): string {
  const { readQuorum, replicaCount, rules } = config;
  if (!rules.quorumReadWaits) return "the rule quorumReadWaits is off";
  if (haveMembersChanged && readQuorum < majorityOf(replicaCount)) {
    return `R=${readQuorum} replicas need not include one that knows the members`;
  }
  return writeCopies + readQuorum > replicaCount ? "" : `R=${readQuorum} replicas need not include one that has it`;
}

function freshness(config: ClusterConfig, writeCopies: number, { haveMembersChanged }: Withdrawals): string {
  switch (config.readPolicy) {
    case "linearizable":
      return config.rules.readConfirmation ? "" : "the rule readConfirmation is off";
    case "quorum":
      return narrowQuorum(config, writeCopies, haveMembersChanged);
    case "any":
    case "session":
    case "bounded":
    case "leader":
      return `the read policy ${config.readPolicy}`;
  }
}

function writeCopies({ mode, writeQuorum, replicaCount }: ClusterConfig): number {
  return mode === "synchronous" ? replicaCount : writeQuorum;
}

/** The longest times that replicas need to exchange messages. */
interface Pace {
  /** Time for one message between two replicas, including the receiver's work on it. */
  readonly message: Micros;
  /** Time for a message and its answer. */
  readonly answer: Micros;
  /** Time for a request for a vote and its answer, which is sent once the vote is on disk. */
  readonly vote: Micros;
}

function replicaLinks({ quality, overrides }: NetworkConfig): readonly LinkQuality[] {
  const own = overrides.filter(({ from, to }) => isReplica(from) && isReplica(to));
  return [quality, ...own.map((override) => override.quality)];
}

/** The longest latency of one way for this class of messages, without reordering. */
function directWay({ latency, latencyByClass }: LinkQuality, messageClass: MessageClass): Micros {
  return longestLatency(latencyByClass?.[messageClass] ?? latency);
}

/** The longest time of one way. Reordering holds a message back by up to the longest latency. */
function longestWay(link: LinkQuality, messageClass: MessageClass): Micros {
  return after(directWay(link, messageClass), link.reordering > 0 ? longestLatency(link.latency) : ZERO);
}

function paceOf({ processingCost, diskSync }: ClusterConfig, network: NetworkConfig): Pace {
  const links = replicaLinks(network);
  const wayOf = (messageClass: MessageClass) =>
    after(links.map((link) => longestWay(link, messageClass)).reduce(later, network.minimumLatency), processingCost);
  const [request, reply] = [wayOf("request"), wayOf("reply")];
  const answer = after(request, reply);
  return { message: later(request, reply), answer, vote: after(answer, diskSync) };
}

/** The reason why heartbeats may not arrive, or not be answered, in time; empty if they always are. */
function lateHeartbeats(cluster: ClusterConfig, network: NetworkConfig): string {
  const { electionTimeout, heartbeatInterval, processingCost, quorumCheck, replicaCount, rules } = cluster;
  const links = replicaLinks(network);
  if (links.some((link) => link.loss > 0)) return "messages are lost";
  if (links.some((link) => link.bandwidth !== undefined)) return "messages may have to wait for bandwidth";
  if (!rules.preVote) return "the rule preVote is off";
  const { message, answer } = paceOf(cluster, network);
  if (heartbeatInterval + message >= electionTimeout.min) {
    return `heartbeats may come ${toMillis(after(heartbeatInterval, message))} ms apart, no less than the shortest election timeout`;
  }
  if ((replicaCount - 1) * processingCost >= heartbeatInterval) {
    return "a leader needs a whole heartbeat interval for the answers to one heartbeat";
  }
  if (!rules.checkQuorum) return "";
  if (quorumCheck === "interval") {
    const apart = after(heartbeatInterval, answer);
    if (apart < electionTimeout.min) return "";
    return `answers to a leader may come ${toMillis(apart)} ms apart, no less than the shortest election timeout`;
  }
  if (answer >= electionTimeout.max) {
    return `a leader may wait ${toMillis(answer)} ms for an answer, no less than the longest election timeout`;
  }
  return "";
}

function livelihood(cluster: ClusterConfig, network: NetworkConfig): string {
  const { electionTimeout, rules } = cluster;
  if (!rules.checkQuorum) return "the rule checkQuorum is off";
  const late = lateHeartbeats(cluster, network);
  if (late !== "") return late;
  const oneWay = replicaLinks(network)
    .map((link) => directWay(link, "request"))
    .reduce(later, network.minimumLatency);
  if (electionTimeout.max - electionTimeout.min < 10 * oneWay) return "the timeout's range is below ten times one way";
  const { vote } = paceOf(cluster, network);
  if (vote < electionTimeout.min) return "";
  return `a vote may take ${toMillis(vote)} ms, no less than the shortest election timeout`;
}

type WhyNot = (name: VerdictName, cluster: ClusterConfig, withdrawals: Withdrawals, network: NetworkConfig) => string;

const WHY_NOT_PROMISED: Readonly<Record<ClusterKind, WhyNot>> = {
  led: whyNotPromisedByLeader,
  leaderless: whyNotPromisedByPeers,
};

/** The reason why a cluster with these settings and past faults does not promise `name`; empty if it does. */
export function whyNotPromised(
  name: VerdictName,
  cluster: ClusterConfig,
  network: NetworkConfig,
  withdrawals: Withdrawals,
): string {
  return WHY_NOT_PROMISED[kindOfCluster(cluster)](name, cluster, withdrawals, network);
}

function whyNotPromisedByLeader(
  name: VerdictName,
  cluster: ClusterConfig,
  withdrawals: Withdrawals,
  network: NetworkConfig,
): string {
  const { elections, storage, logs, rules } = withdrawals;
  const rule = rules.get(name) ?? "";
  const safe = firstOf(unsafeMode(cluster), elections, storage, logs, rule);
  switch (name) {
    case "ElectionSafety":
      return firstOf(elections, rule);
    case "LeaderAppendOnly":
      return firstOf(elections, logs, rule);
    case "LogMatching":
      return firstOf(logs, elections, rule);
    case "AcknowledgedWritesKept":
    case "LeaderCompleteness":
    case "StateMachineSafety":
    case "NoDirtyReads":
      return safe;
    case "Liveness":
      return firstOf(livelihood(cluster, network), elections, storage, logs, rule);
    case "LeaderStability":
      return firstOf(lateHeartbeats(cluster, network), elections, rule);
    case "FreshReads":
      return firstOf(safe, freshness(cluster, writeCopies(cluster), withdrawals));
    case "ReadYourWrites":
      return firstOf(
        safe,
        cluster.readPolicy === "session" ? "" : freshness(cluster, writeCopies(cluster), withdrawals),
      );
    case "MonotonicReads":
    case "Linearizability":
      // A W above the majority delays only the acknowledgement: a read can see the write once a majority has it.
      return firstOf(safe, freshness(cluster, majorityOf(cluster.replicaCount), withdrawals));
    case "ReadYourWritesInRegion":
    case "MonotonicReadsInRegion":
    case "FreshReadsInRegion":
    case "DeletedStaysDeleted":
    case "Convergence":
      return "it is judged only where nobody leads";
  }
}
