/** Buttons that stories offer. Each function returns a button with its label and its effect. */
import { type Address, type ClientId, majorityOf, nameOf, type ReplicaId } from "../../base/ids.ts";
import { ZERO } from "../../base/units.ts";
import { killOf, type PersonalCommand } from "../../model/protocol/commands.ts";
import type { ClusterConfig } from "../../model/protocol/config.ts";
import type { ClusterEvent } from "../../model/protocol/events.ts";
import { leaderlessOf } from "../../model/protocol/inForce.ts";
import type { ClientSummary, ReplicaSummary } from "../store/runFacts.ts";
import type { Step } from "./shape.ts";
import { shopsOf } from "./wording.ts";

type Commands = readonly [PersonalCommand, ...PersonalCommand[]];

function ordering(label: string, ...commands: Commands): Step {
  return { label, action: { kind: "give", commands } };
}

/** A button for commands whose effect takes seconds of virtual time. The run then plays at real speed. */
function orderingAtRealSpeed(label: string, ...commands: Commands): Step {
  return { label, action: { kind: "give", commands, isReal: true } };
}

/** A button for a change of members. A copy takes a tenth of a second, so the run then plays slowly. */
export function changingMembers(label: string, ...commands: Commands): Step {
  return { label, action: { kind: "give", commands, isSlow: true } };
}

/** A button that lets a new server take the place of this one. A leader hands over before it leaves. */
export function replacing(replicaId: ReplicaId): Step {
  return changingMembers(`Replace ${nameOf(replicaId)}`, { kind: "replaceReplica", replicaId, handOver: true });
}

/** A button that removes a server from its group. */
export function removing(replicaId: ReplicaId): Step {
  return changingMembers(`Remove ${nameOf(replicaId)}`, { kind: "removeReplica", replicaId });
}

/** A button that takes an order back. */
export function callingOff(order: number): Step {
  return ordering("Call off", { kind: "cancelOrder", order });
}

/** A button that makes one server the whole group, as a last resort. */
export function goingOnAlone(replicaId: ReplicaId): Step {
  return ordering(`Go on with ${nameOf(replicaId)} alone`, { kind: "forceNewCluster", replicaId });
}

/** A button for the two rules with which servers that hear a leader take no notice of one that asks for votes. */
export function ignoringCandidates(): Step {
  const on = (rule: "preVote" | "checkQuorum") => ({ kind: "setRule", rule, on: true }) as const;
  return ordering("Let the others ignore it", on("checkQuorum"), on("preVote"));
}

/** A button that kills a server. */
export function killing(replicaId: ReplicaId, label = `Kill ${nameOf(replicaId)}`): Step {
  return ordering(label, killOf(replicaId));
}

/** A button that starts a dead server. */
export function starting(replicaId: ReplicaId): Step {
  return ordering(`Start ${nameOf(replicaId)} again`, { kind: "restart", replicaId });
}

/** A button that ends the pause of a server. */
export function resuming(replicaId: ReplicaId): Step {
  return ordering(`Let ${nameOf(replicaId)} go on`, { kind: "resume", replicaId });
}

/** A button that lets a server accept copies again. */
export function accepting(replicaId: ReplicaId): Step {
  return ordering(`Let ${nameOf(replicaId)} take copies again`, { kind: "acceptWrites", replicaId });
}

/** A button that makes a server the leader without an election, as a last resort. */
export function forcing(replicaId: ReplicaId): Step {
  return ordering(`Make ${nameOf(replicaId)} the leader`, { kind: "promote", replicaId });
}

/** A button that ends all cuts of the network. */
export function healing(): Step {
  return ordering("Heal the network", { kind: "heal" });
}

/** A button that cuts off a server, together with the shop beside it. */
export function cuttingOff(replicaId: ReplicaId, clients: readonly ClientSummary[]): Step {
  const group: readonly Address[] = [replicaId, ...shopsOf(replicaId, clients).map(({ clientId }) => clientId)];
  return orderingAtRealSpeed(`Cut ${nameOf(replicaId)} off`, { kind: "partition", groups: [group] });
}

/** A button that cuts off the servers of a region, together with the shops beside them. */
export function cuttingOffRegion(replicas: readonly ReplicaId[], clients: readonly ClientSummary[]): Step {
  const shops = clients.filter(({ home }) => replicas.includes(home)).map(({ clientId }) => clientId);
  return orderingAtRealSpeed("Cut that region off", { kind: "partition", groups: [[...replicas, ...shops]] });
}

/** A button for the setting with which one copy is enough for a write. */
export function acknowledgingAtOnce(): Step {
  return ordering("Say “saved” at once", { kind: "setMode", mode: "asynchronous" });
}

/** A button for the setting with which every write waits for copies on a majority of servers. */
export function waitingForCopies({ replicaCount, writeQuorum, readQuorum, mode }: ClusterConfig): Step {
  const majority = majorityOf(replicaCount);
  const label = `Wait for ${majority} copies`;
  const quorum: PersonalCommand = { kind: "setQuorum", writeQuorum: majority, readQuorum };
  if (mode === "quorum") return ordering(label, quorum);
  const setMode: PersonalCommand = { kind: "setMode", mode: "quorum" };
  return writeQuorum === majority ? ordering(label, setMode) : ordering(label, setMode, quorum);
}

/** A button that searches on `replicaId` for items similar to the product that was saved in the event `sequence`. */
export function searchingFor(label: string, replicaId: ReplicaId, sequence: number): Step {
  return { label, action: { kind: "search", replicaId, sequence } };
}

/** A button that shows the answer of `server` to a shop; undefined means the server that the shop itself asks. */
export function askingInstead(label: string, server: ReplicaId | undefined): Step {
  return { label, action: { kind: "ask", server } };
}

/** A button for the setting with which a search waits until the server has everything that the same shop has saved. */
export function waitingForOwn({ stalenessBound }: ClusterConfig): Step {
  return ordering("Let searches wait", { kind: "setPolicy", readPolicy: "session", stalenessBound });
}

/** A button that changes these shops to the second embedding model, which the other shops already use. */
export function reembedding(clients: readonly ClientId[]): Step {
  return orderingAtRealSpeed("Give all shops the new one", { kind: "reembed", clients, perSecond: 20 });
}

/** A button that ends a game day, and with it the random faults. */
export function endingFaults(): Step {
  return ordering("End the faults", { kind: "setGameDay", plan: undefined });
}

/** A button that removes the commands that a scenario's script would still give. */
export function endingStory(): Step {
  return { label: "End the story here", action: { kind: "endScript" } };
}

/** A button that corrects the clock of a server. */
export function settingClock(replicaId: ReplicaId): Step {
  return ordering(`Set the clock of ${nameOf(replicaId)}`, { kind: "clock", replicaId, offset: ZERO, drift: 0 });
}

/** A button that gives these servers and links their usual speed again; undefined if both lists are empty. */
export function quickening(
  servers: readonly ReplicaSummary[],
  links: readonly (readonly [Address, Address])[],
): Step | undefined {
  const ofServers = servers.map(({ replicaId }): PersonalCommand => ({ kind: "slow", replicaId, factor: 1 }));
  const ofLinks = links.flatMap(([from, to]): readonly PersonalCommand[] => [
    { kind: "setLink", from, to, quality: undefined },
    { kind: "setLink", from: to, to: from, quality: undefined },
  ]);
  const [first, ...others] = [...ofServers, ...ofLinks];
  return first && ordering("Make everything quick", first, ...others);
}

/** A button that brings far servers back to the others. */
export function bringingBack(first: ReplicaSummary, ...others: readonly ReplicaSummary[]): Step {
  const back = ({ replicaId }: ReplicaSummary): PersonalCommand => ({ kind: "distance", replicaId, extra: ZERO });
  const who = others.length === 0 ? nameOf(first.replicaId) : "them";
  return ordering(`Bring ${who} back`, back(first), ...others.map(back));
}

/** A button for the setting with which every write waits for a copy on each server. */
export function waitingForAllCopies(): Step {
  return ordering("Wait for all copies", { kind: "setMode", mode: "synchronous" });
}

/** A button that makes the servers compare their data regularly and send each other newer versions. */
export function comparing(config: ClusterConfig): Step {
  const settings = { ...leaderlessOf(config), antiEntropy: true };
  return ordering("Let the servers compare", { kind: "setLeaderless", settings });
}

/** A button for the setting with which a server asks the others for their versions before it writes. */
export function askingFirst(config: ClusterConfig): Step {
  const settings = { ...leaderlessOf(config), askBeforeWriting: true };
  return ordering("Ask before each change", { kind: "setLeaderless", settings });
}

/** A button for the setting with which a search waits for the answers of `readQuorum` servers. */
export function askingMore({ writeQuorum }: ClusterConfig, readQuorum: number): Step {
  return ordering(`Let ${readQuorum} servers answer`, { kind: "setQuorum", writeQuorum, readQuorum });
}

/** A button that compares the rules for conflicting texts of a product. */
export function comparingRules(label = "See who finds it"): Step {
  return { label, key: "q", action: { kind: "compareRules" } };
}

/** A button that changes to a cluster without a leader, in which every server accepts writes. */
export function doingWithoutLeader(): Step {
  return { label: "Let every server take them", action: { kind: "choose", mode: "leaderless" } };
}

/** A button that shows in the space-time diagram why an event happened. */
export function explaining(label: string, { at, sequence }: ClusterEvent): Step {
  return { label, action: { kind: "why", question: { kind: "fact", at, sequence } } };
}

/** A button that opens the list of promises, kept and broken ones. */
export function showingPromises(): Step {
  return { label: "Show the promises", action: { kind: "open", dialog: "verdicts" } };
}

/** A button that opens the table with the answers of all servers to the present search. */
export function comparingAnswers(): Step {
  return { label: "See all servers’ answers", action: { kind: "open", dialog: "answers" } };
}

/** A button that opens the list of lessons. */
export function openingLessons(): Step {
  return { label: "Open the lessons", action: { kind: "open", dialog: "lessons" } };
}

/** A button that continues a paused run, which then answers the story's question. */
export const GOING_ON: Step = { label: "Let time go on", action: { kind: "play" } };

/** A button that plays the run faster than at the speed `rate`, where 1 is real speed. */
export function hurrying(rate: number): Step {
  return rate < 1
    ? { label: "Go on at real speed", action: { kind: "play", rate: 1 } }
    : { label: "Go on ten times as fast", action: { kind: "play", rate: 10 * rate } };
}
