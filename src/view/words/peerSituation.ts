/** Determines which shops can save in a cluster without a leader. */
import type { ClientId, ReplicaId } from "../../base/ids.ts";
import type { ClusterConfig } from "../../model/protocol/config.ts";
import { asksBeforeWriting, leaderlessOf } from "../../model/protocol/inForce.ts";
import { isConnected } from "../store/clusterShape.ts";
import type { ClientSummary, ReplicaSummary } from "../store/runFacts.ts";
import { isAwake, reachOf, type Situation } from "./situation.ts";

/** A server as the coordinator of a write (it asks the other servers for copies), and the help that it would get. */
interface Taker {
  readonly replicaId: ReplicaId;
  /** Number of servers that can store a copy, the coordinator included. Only those of {@link countingFor} count. */
  readonly copies: number;
  /** Number of those servers that answer the coordinator, itself included. */
  readonly answers: number;
}

/** The chance of one shop to save a change now. */
export interface ShopOutlook {
  readonly clientId: ClientId;
  /** The best server that the shop can reach for a write; undefined if the shop reaches no server. */
  readonly best: Taker | undefined;
  readonly canSave: boolean;
  /** True when the server beside the shop does not answer, so that the shop has to ask another one. */
  readonly asksElsewhere: boolean;
}

function canSaveAt(config: ClusterConfig, { copies, answers }: Taker): boolean {
  return copies >= config.writeQuorum && (!asksBeforeWriting(config) || answers >= config.readQuorum);
}

/** The servers whose copies and answers count for a write that `taker` coordinates: of all regions, or of its own. */
function countingFor(situation: Situation, taker: ReplicaSummary): readonly ReplicaSummary[] {
  const { config } = situation;
  const own =
    leaderlessOf(config).quorumOf === "all"
      ? undefined
      : config.regions.find(({ replicas }) => replicas.includes(taker.replicaId));
  return reachOf(situation, taker).filter(
    (one) => isAwake(one) && (own === undefined || own.replicas.includes(one.replicaId)),
  );
}

function takerOf(situation: Situation, replica: ReplicaSummary): Taker {
  const counting = countingFor(situation, replica);
  const copies = counting.filter(({ conditions }) => !conditions.refusesWrites).length;
  return { replicaId: replica.replicaId, copies, answers: counting.length };
}

function outlookOf(situation: Situation, takers: readonly Taker[], { clientId, home }: ClientSummary): ShopOutlook {
  const { config, facts } = situation;
  const reached = takers.filter(({ replicaId }) => isConnected(facts.cuts, clientId, replicaId));
  const able = reached.find((taker) => canSaveAt(config, taker));
  return {
    clientId,
    best: able ?? reached.toSorted((one, other) => other.copies - one.copies || other.answers - one.answers)[0],
    canSave: able !== undefined,
    asksElsewhere: !reached.some(({ replicaId }) => replicaId === home),
  };
}

/** The servers that can save a write, whether a shop reaches them or not. */
export function savingPeers(situation: Situation): readonly ReplicaSummary[] {
  return situation.alive.filter(
    (replica) => isAwake(replica) && canSaveAt(situation.config, takerOf(situation, replica)),
  );
}

/** True when every server that works can save a write, and at least one server works. */
export function everybodySaves(situation: Situation): boolean {
  const awake = situation.alive.filter(isAwake);
  return awake.length > 0 && awake.every((replica) => canSaveAt(situation.config, takerOf(situation, replica)));
}

/** For each shop, the chance to save a change now at any server that the shop reaches. */
export function outlooksOf(situation: Situation): readonly ShopOutlook[] {
  const takers = situation.alive.filter(isAwake).map((replica) => takerOf(situation, replica));
  return situation.facts.clients.map((client) => outlookOf(situation, takers, client));
}
