/** Predicts who would answer a client's search now, and why. Messages take time, so the real answer may differ. */
import { type Address, type ClientId, majorityOf, nameOf, type ReplicaId } from "../../base/ids.ts";
import { type ClusterConfig, type ClusterKind, kindOfCluster, type ReadPolicy } from "../../model/protocol/config.ts";
import type { ClientFrame, Frame, ReplicaFrame } from "../../model/protocol/frame.ts";
import { compareVersions } from "../../model/protocol/item.ts";
import { isConnected } from "./clusterShape.ts";
import { duration, names } from "./format.ts";
import { frameNow, votersAmong } from "./roster.ts";

const POLICY_WORDS: Readonly<Record<ReadPolicy, string>> = {
  any: "any replica may answer",
  session: "a replica answers once it has applied the client’s last write",
  bounded: "a replica answers while it is fresh enough",
  leader: "the leader answers",
  linearizable: "the leader answers once a majority confirms that it leads",
  quorum: "all replicas are asked, the first R answers count, and whoever has applied furthest of them answers",
};

interface Answering {
  readonly words: (cluster: ClusterConfig) => string;
  readonly answer: (facts: PolicyFacts, client: ClientFrame) => PolicyAnswer;
}

const ANSWERING: Readonly<Record<ClusterKind, Answering>> = {
  led: { words: ({ readPolicy }) => `By the read policy: ${POLICY_WORDS[readPolicy]}.`, answer: byPolicy },
  leaderless: {
    words: () => "All replicas are asked, the first R answers count, and of each item the newest version.",
    answer: (facts, client) => byFirst(facts, client, newestOfAll),
  },
};

/** A sentence about how a client's search is answered in this cluster. */
export function answeringWords(cluster: ClusterConfig): string {
  return ANSWERING[kindOfCluster(cluster)].words(cluster);
}

/** The replica that would answer a client's search now, or the reason why no replica would. */
export interface PolicyAnswer {
  readonly replicaId: ReplicaId | undefined;
  readonly reason: string;
  /** "yes" when the client has to wait for more recent data; "perhaps" when messages on their way decide that. */
  readonly waits: "no" | "perhaps" | "yes";
}

type PolicyFacts = Pick<Frame, "config" | "virtualNow" | "replicas" | "clients" | "cuts" | "store" | "group">;

/** The reason why a client asks a replica that is not the nearest one. */
function whyElsewhere({ store }: PolicyFacts, { clientId, home }: ClientFrame, asked: string): string {
  const me = nameOf(clientId);
  switch (store?.config.routing) {
    case "random":
      return `${me} asks any copy, last ${asked}`;
    case "leastBusy":
      return `${me} asks the copy on the least busy machine, last ${asked}`;
    default:
      return `${me} has had no answer from ${nameOf(home)} lately and asks ${asked}`;
  }
}

function reaches({ cuts }: PolicyFacts, a: Address, b: Address): boolean {
  return a === b || isConnected(cuts, a, b);
}

/** True when a replica runs, is not paused, and has no damaged log. */
function serves({ alive, status }: ReplicaFrame): boolean {
  return alive && !status.conditions.paused && !status.quarantined;
}

function nobody(reason: string): PolicyAnswer {
  return { replicaId: undefined, reason, waits: "no" };
}

/** The replica at which a read stays: a machine that refuses it sends the client on to the next one at once. */
function afterRefusals(facts: PolicyFacts, { clientId, readsAt }: ClientFrame): ReplicaId {
  const { replicas } = facts;
  const first = Math.max(
    0,
    replicas.findIndex(({ replicaId }) => replicaId >= readsAt),
  );
  const inTurn = [...replicas.slice(first), ...replicas.slice(0, first)];
  const taker = inTurn.find(({ replicaId, refuses }) => refuses !== true || !reaches(facts, clientId, replicaId));
  return taker?.replicaId ?? readsAt;
}

/** The replica that the client asks now, or the reason why that replica gives no answer. */
function askedBy(facts: PolicyFacts, client: ClientFrame): ReplicaFrame | PolicyAnswer {
  const { clientId } = client;
  const readsAt = afterRefusals(facts, client);
  const replica = facts.replicas.find(({ replicaId }) => replicaId === readsAt);
  if (replica === undefined) return nobody(`There is no replica ${nameOf(readsAt)}.`);
  const connected = reaches(facts, clientId, readsAt);
  if (connected && serves(replica)) return replica;
  const why = !replica.alive
    ? "is down"
    : !connected
      ? "it does not reach"
      : replica.status.conditions.paused
        ? "is paused"
        : "has a damaged log";
  const patience = duration(facts.config.workload.clientTimeout);
  return nobody(
    `${nameOf(clientId)} asks ${nameOf(readsAt)}, which ${why}: after ${patience} without an answer it will ask another.`,
  );
}

function atLeader(facts: PolicyFacts, client: ClientFrame, confirmed: boolean): PolicyAnswer {
  const me = nameOf(client.clientId);
  const leaders = facts.replicas
    .filter((replica) => serves(replica) && replica.status.role === "leader")
    .filter(({ replicaId }) => reaches(facts, client.clientId, replicaId))
    .sort((one, other) => other.status.currentTerm - one.status.currentTerm);
  const leader = leaders[0];
  if (leader === undefined) return nobody(`${me} reaches no leader, so nobody answers.`);
  const followers = facts.replicas.filter(
    (replica) => serves(replica) && reaches(facts, leader.replicaId, replica.replicaId),
  );
  const name = nameOf(leader.replicaId);
  const needed = majorityOf(facts.replicas.length);
  if (confirmed && followers.length < needed) {
    return nobody(
      `${name} reaches ${followers.length} of the ${needed} that must confirm that it leads, so it does not answer.`,
    );
  }
  return {
    replicaId: leader.replicaId,
    reason: `${name} answers, since it leads term ${leader.status.currentTerm}.`,
    waits: "no",
  };
}

/** The replicas whose answers count, with the one that the client asked in front. */
type Took = readonly [ReplicaFrame, ...ReplicaFrame[]];

/** The answer that `together` makes of the first R answers, if the replica that the client asks reaches so many. */
function byFirst(
  facts: PolicyFacts,
  client: ClientFrame,
  together: (facts: PolicyFacts, took: Took, answering: number) => PolicyAnswer,
): PolicyAnswer {
  const { readQuorum } = facts.config.cluster;
  const coordinator = askedBy(facts, client);
  if ("reason" in coordinator) return coordinator;
  const { replicaId } = coordinator;
  const answering = facts.replicas.filter((replica) => serves(replica) && reaches(facts, replicaId, replica.replicaId));
  if (answering.length < readQuorum) {
    return nobody(
      `${nameOf(replicaId)} reaches ${answering.length} of the ${readQuorum} replicas that must answer, so nobody does.`,
    );
  }
  const others = answering.filter((replica) => replica !== coordinator);
  return together(facts, [coordinator, ...others.slice(0, readQuorum - 1)], answering.length);
}

function furthestOf({ config }: PolicyFacts, took: Took, answering: number): PolicyAnswer {
  const { readQuorum, rules } = config.cluster;
  const best = took.reduce((one, other) =>
    compareVersions(other.status.appliedTo, one.status.appliedTo) > 0 ? other : one,
  );
  const name = nameOf(took[0].replicaId);
  const ids = took.map(({ replicaId }) => replicaId);
  const furthest = `${nameOf(best.replicaId)} has applied furthest of them`;
  const who =
    readQuorum === 1
      ? `${name} answers by itself: one answer is enough.`
      : answering === readQuorum
        ? `${name} asks all, and only ${names(ids)} can answer; ${furthest}.`
        : `${name} asks all, and the first ${readQuorum} answers count: if those are of ${names(ids)}, ${furthest}.`;
  const mayWait = rules.quorumReadWaits && took.some((replica) => hasMore(replica, best));
  const wait = mayWait ? " A log among them holds more than that, so they wait until one has applied it." : "";
  return { replicaId: best.replicaId, reason: `${who}${wait}`, waits: mayWait ? "perhaps" : "no" };
}

/** The answer without a leader: the newest version of each item in the first R answers. */
function newestOfAll({ config }: PolicyFacts, took: Took): PolicyAnswer {
  const { readQuorum } = config.cluster;
  const [{ replicaId }] = took;
  const name = nameOf(replicaId);
  const reason =
    readQuorum === 1
      ? `${name} answers by itself: one answer is enough.`
      : `${name} asks all, and puts the first ${readQuorum} answers together: of each item the newest version counts.`;
  // The contributions of the other replicas are not known yet.
  return { replicaId, reason, waits: readQuorum === 1 ? "no" : "perhaps" };
}

/** True when the log of `replica` has entries that `best` has not applied. */
function hasMore({ lastLogTerm, lastLogIndex }: ReplicaFrame, best: ReplicaFrame): boolean {
  return compareVersions({ term: lastLogTerm, logIndex: lastLogIndex }, best.status.appliedTo) > 0;
}

/** Predicts the replica that would answer a search of this client now, and the reason. */
export function policyAnswer(frame: PolicyFacts, clientId: ClientId): PolicyAnswer {
  const now = frameNow(frame);
  // Only voters answer. A client that asks another replica is sent on.
  const facts = { ...now, replicas: votersAmong(now.replicas) };
  const client = facts.clients.find((known) => known.clientId === clientId);
  if (client === undefined) return nobody(`There is no client ${nameOf(clientId)}.`);
  return ANSWERING[kindOfCluster(facts.config.cluster)].answer(facts, client);
}

function byPolicy(facts: PolicyFacts, client: ClientFrame): PolicyAnswer {
  const { clientId } = client;
  const { readPolicy } = facts.config.cluster;
  if (readPolicy === "leader" || readPolicy === "linearizable") {
    return atLeader(facts, client, readPolicy === "linearizable");
  }
  if (readPolicy === "quorum") return byFirst(facts, client, furthestOf);
  const found = askedBy(facts, client);
  if ("reason" in found) return found;
  const [name, me] = [nameOf(found.replicaId), nameOf(clientId)];
  const place = found.replicaId === client.home ? `${me} stands beside ${name}` : whyElsewhere(facts, client, name);
  const wait = waitWords(facts, found, client);
  const reason = wait === undefined ? `${place}, and ${POLICY_WORDS[readPolicy]}.` : `${place}. ${wait}`;
  return { replicaId: found.replicaId, reason, waits: wait === undefined ? "no" : "yes" };
}

/** The reason why a client has to wait for `replica`; undefined when it answers immediately. */
function waitWords(
  { config, virtualNow }: PolicyFacts,
  replica: ReplicaFrame,
  client: ClientFrame,
): string | undefined {
  const { readPolicy, stalenessBound } = config.cluster;
  const { appliedTo, freshUntil } = replica.status;
  const [name, me] = [nameOf(replica.replicaId), nameOf(client.clientId)];
  // A negative index means that the replica lacks even the initial data, which has index 0.
  if (appliedTo.logIndex < 0) return `${name} begins with an empty disk and waits for a snapshot, so ${me} waits.`;
  if (readPolicy === "session") {
    if (compareVersions(appliedTo, client.lastWrite) >= 0) return undefined;
    return `${name} has not applied ${me}’s own last write yet, so ${me} waits.`;
  }
  if (readPolicy !== "bounded" || freshUntil >= virtualNow) return undefined;
  const bound = duration(stalenessBound);
  return `${name} does not know that it was in step within the last ${bound}, so ${me} waits.`;
}
