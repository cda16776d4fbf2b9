/** Buttons that several stories offer. Each function returns a button with its label and its effect. */
import { type Address, majorityOf, nameOf, type ReplicaId } from "../../base/ids.ts";
import { killOf, type PersonalCommand } from "../../model/protocol/commands.ts";
import type { ClusterConfig } from "../../model/protocol/config.ts";
import type { ClusterEvent } from "../../model/protocol/events.ts";
import type { ClientSummary, ReplicaSummary } from "../store/runFacts.ts";
import type { Next, Step } from "./shape.ts";
import { shopsOf } from "./wording.ts";

type Commands = readonly [PersonalCommand, ...PersonalCommand[]];

/** A button that gives commands. */
export function giving(label: string, ...commands: Commands): Step {
  return { label, action: { kind: "give", commands } };
}

/** A button for commands whose effect takes seconds of virtual time. The run then plays at real speed. */
export function givingAtRealSpeed(label: string, ...commands: Commands): Step {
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
  return giving("Call off", { kind: "cancelOrder", order });
}

/** A button that makes one server the whole group, as a last resort. */
export function goingOnAlone(replicaId: ReplicaId): Step {
  return giving(`Go on with ${nameOf(replicaId)} alone`, { kind: "forceNewCluster", replicaId });
}

/** A button that kills a server. */
export function killing(replicaId: ReplicaId, label = `Kill ${nameOf(replicaId)}`): Step {
  return giving(label, killOf(replicaId));
}

/** A button that starts a dead server. */
export function starting(replicaId: ReplicaId): Step {
  return giving(`Start ${nameOf(replicaId)} again`, { kind: "restart", replicaId });
}

/** A button that ends the pause of a server. */
export function resuming(replicaId: ReplicaId): Step {
  return giving(`Let ${nameOf(replicaId)} go on`, { kind: "resume", replicaId });
}

/** A button that brings back a server which is down or paused. */
export function waking({ replicaId, alive }: ReplicaSummary): Step {
  return alive ? resuming(replicaId) : starting(replicaId);
}

/** A button that lets a server accept copies again. */
export function accepting(replicaId: ReplicaId): Step {
  return giving(`Let ${nameOf(replicaId)} take copies again`, { kind: "acceptWrites", replicaId });
}

/** A button that ends all cuts of the network. */
export function healing(): Step {
  return giving("Heal the network", { kind: "heal" });
}

/** A button that cuts off a server, together with the shop beside it. */
export function cuttingOff(replicaId: ReplicaId, clients: readonly ClientSummary[]): Step {
  const group: readonly Address[] = [replicaId, ...shopsOf(replicaId, clients).map(({ clientId }) => clientId)];
  return givingAtRealSpeed(`Cut ${nameOf(replicaId)} off`, { kind: "partition", groups: [group] });
}

/** A button that cuts off the servers of a region, together with the shops beside them. */
export function cuttingOffRegion(replicas: readonly ReplicaId[], clients: readonly ClientSummary[]): Step {
  const shops = clients.filter(({ home }) => replicas.includes(home)).map(({ clientId }) => clientId);
  return givingAtRealSpeed("Cut that region off", { kind: "partition", groups: [[...replicas, ...shops]] });
}

/** A button for the setting with which every write waits for copies on a majority of servers. */
export function waitingForCopies({ replicaCount, writeQuorum, readQuorum, mode }: ClusterConfig): Step {
  const majority = majorityOf(replicaCount);
  const label = `Wait for ${majority} copies`;
  const quorum: PersonalCommand = { kind: "setQuorum", writeQuorum: majority, readQuorum };
  if (mode === "quorum") return giving(label, quorum);
  const setMode: PersonalCommand = { kind: "setMode", mode: "quorum" };
  return writeQuorum === majority ? giving(label, setMode) : giving(label, setMode, quorum);
}

/** A button that searches on `replicaId` for items similar to the product that was saved in the event `sequence`. */
export function searchingFor(label: string, replicaId: ReplicaId, sequence: number): Step {
  return { label, action: { kind: "search", replicaId, sequence } };
}

/** A button that shows the answer of `server` to a shop; undefined means the server that the shop itself asks. */
export function askingInstead(label: string, server: ReplicaId | undefined): Step {
  return { label, action: { kind: "ask", server } };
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

/** The question about a lost change, which is answered by the event of its loss. */
export function askingHow(loss: ClusterEvent): Next {
  return { question: "How could that happen?", step: explaining("Show how", loss) };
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
