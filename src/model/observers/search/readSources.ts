/**
 * Finds the replicas whose answers made up a read by id. A reply names only one replica, and a new field would change
 * the run hash, so the rest of a read quorum is reconstructed from the coordinator's messages.
 */
import { deepClone } from "../../../base/deepClone.ts";
import { isReplica, type ReplicaId, slotOf } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import { committedMembers } from "../../cluster/membership.ts";
import type { ClusterView } from "../../cluster/observer.ts";
import type { InFlightMessage } from "../../cluster/world.ts";
import { hasLeader } from "../../protocol/config/clusterTraits.ts";
import { asksBeforeWriting } from "../../protocol/config/effectiveConfig.ts";
import type { Message } from "../../protocol/network/messages.ts";
import type { RequestId } from "../../protocol/replication/log.ts";
import { quorumRulesOf } from "../../protocol/replication/quorumRules.ts";
import type { StepRecord } from "../../protocol/replication/replicaWork.ts";
import type { Observer } from "../combineObservers.ts";

/** Per coordinator. Beyond it the oldest request is forgotten, and its reply names only one replica. */
const MAX_OPEN_REQUESTS = 1_024;

/** A request for which the coordinator asks other replicas about one item. */
interface OpenRequest {
  readonly requestId: RequestId;
  readonly itemId: string;
  readonly isRead: boolean;
  readonly arrivedAt: Micros;
  /** The coordinator's number for its round of messages; undefined while the request is queued. */
  round: number | undefined;
  /** In order of arrival, starting with the coordinator. */
  readonly responders: ReplicaId[];
}

interface Coordinator {
  readonly incarnation: number | undefined;
  openRequests: OpenRequest[];
  newestRound: number;
}

/** The round that a message to another replica belongs to. A search has no item. */
function findRound(message: Message): { readonly round: number; readonly itemId?: string | undefined } | undefined {
  if (message.kind === "askNearest") return { round: message.operation };
  if (message.kind === "askVersions") return { round: message.operation, itemId: message.known[0]?.[0] };
  if (message.kind !== "readProbe" || message.question.kind !== "get") return undefined;
  return { round: message.readId, itemId: message.question.id };
}

export interface SavedReadSources {
  readonly coordinators: Map<ReplicaId, Coordinator>;
  /** The quorums of the replies in flight, by the id of the flight. */
  readonly quorums: ReadonlyMap<number, readonly ReplicaId[]>;
}

export function listFlights({ queue }: ClusterView): readonly InFlightMessage[] {
  return queue.unordered().filter((queued) => queued.kind === "message");
}

export class ReadSources {
  readonly #cluster: ClusterView;
  readonly #coordinators: Map<ReplicaId, Coordinator>;
  readonly #quorums = new WeakMap<Message, readonly ReplicaId[]>();

  readonly observer: Observer = { replica: (id, record, flight) => this.#observe(id, record, flight) };

  constructor(cluster: ClusterView, saved?: SavedReadSources) {
    this.#cluster = cluster;
    this.#coordinators = saved === undefined ? new Map() : deepClone(saved.coordinators, () => false);
    for (const { id, message } of listFlights(cluster)) {
      const quorum = saved?.quorums.get(id);
      if (quorum !== undefined) this.#quorums.set(message, quorum);
    }
  }

  save(): SavedReadSources {
    const quorums = new Map<number, readonly ReplicaId[]>();
    for (const { id, message } of listFlights(this.#cluster)) {
      const quorum = this.#quorums.get(message);
      if (quorum !== undefined) quorums.set(id, quorum);
    }
    return { coordinators: deepClone(this.#coordinators, () => false), quorums };
  }

  /** The replicas behind a reply to a client, in order of id. */
  list(reply: Message | undefined): readonly ReplicaId[] {
    if (reply?.kind !== "clientReply" || reply.answer.kind !== "answered") return [];
    return this.#quorums.get(reply) ?? [reply.answer.answeredBy];
  }

  #observe(id: ReplicaId, { at, effects }: StepRecord, flight: InFlightMessage | undefined): void {
    const incarnation = this.#cluster.replicas[slotOf(id)]?.incarnation;
    let coordinator = this.#coordinators.get(id);
    if (coordinator === undefined || coordinator.incarnation !== incarnation) {
      coordinator = { incarnation, openRequests: [], newestRound: -1 };
      this.#coordinators.set(id, coordinator);
    }
    if (flight !== undefined) this.#receive(id, coordinator, flight, at);
    for (const effect of effects) {
      if (effect.kind === "send") this.#send(id, coordinator, effect.message);
      else if (effect.kind === "report" && effect.event.kind === "readsExpired") {
        const limit = at - (this.#cluster.config.cluster.queueTimeout ?? 0);
        coordinator.openRequests = coordinator.openRequests.filter(
          ({ isRead, round, arrivedAt }) => !isRead || round !== undefined || arrivedAt > limit,
        );
      }
    }
  }

  #receive(id: ReplicaId, { openRequests }: Coordinator, { from, message }: InFlightMessage, arrivedAt: Micros): void {
    if (message.kind === "readProbeReply" || message.kind === "heldVersions") {
      const round = message.kind === "heldVersions" ? message.operation : message.readId;
      const responders = openRequests.findLast((request) => request.round === round)?.responders;
      if (isReplica(from) && responders?.includes(from) === false) responders.push(from);
    } else if (message.kind === "readRequest" || message.kind === "writeRequest") {
      const itemId = this.#findAskedItem(message);
      if (itemId === undefined) return;
      const isRead = message.kind === "readRequest";
      openRequests.push({
        requestId: message.requestId,
        itemId,
        isRead,
        arrivedAt,
        round: undefined,
        responders: [id],
      });
      if (openRequests.length > MAX_OPEN_REQUESTS) openRequests.shift();
    }
  }

  /** A leaderless write can begin with the same messages as a read, and must not be mistaken for one. */
  #findAskedItem(request: Extract<Message, { kind: "readRequest" | "writeRequest" }>): string | undefined {
    const { cluster } = this.#cluster.config;
    const isLeaderless = !hasLeader(cluster);
    if (request.kind === "writeRequest")
      return isLeaderless && asksBeforeWriting(cluster) ? request.operation.id : undefined;
    const { question, policy } = request;
    return question.kind === "get" && (isLeaderless || policy === "quorum") ? question.id : undefined;
  }

  #send(id: ReplicaId, coordinator: Coordinator, message: Message): void {
    const { openRequests } = coordinator;
    if (message.kind === "clientReply") {
      const index = openRequests.findIndex(({ requestId }) => requestId === message.requestId);
      const [request] = index < 0 ? [] : openRequests.splice(index, 1);
      if (request?.isRead && request.round !== undefined) this.#quorums.set(message, this.#listCounted(id, request));
      return;
    }
    const startedRound = findRound(message);
    if (startedRound === undefined || startedRound.round <= coordinator.newestRound) return;
    coordinator.newestRound = startedRound.round;
    // A busy replica takes the requests for one item in their order of arrival.
    const request = openRequests.find(({ round, itemId }) => round === undefined && itemId === startedRound.itemId);
    if (request !== undefined) request.round = startedRound.round;
  }

  /** Answers that arrive after the quorum is complete do not count, even if the reply has not left yet. */
  #listCounted(id: ReplicaId, { responders }: OpenRequest): readonly ReplicaId[] {
    const rules = quorumRulesOf(
      { ...this.#cluster.config.cluster, readPolicy: "quorum" },
      committedMembers(this.#cluster),
      { excluded: this.#cluster.replicas.find((replica) => replica.id === id)?.conditions.excluded },
    );
    const countedReplicas = rules
      .readQuorum(id)
      .flatMap(({ electorate, needed }) =>
        responders.filter((replica) => electorate.includes(replica)).slice(0, needed),
      );
    return [...new Set(countedReplicas)].sort((a, b) => a - b);
  }
}
