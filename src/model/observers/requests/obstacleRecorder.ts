/** Records during a run what stands between each client and an acknowledged write, so that a wait can be split into phases. */
import { assertDefined } from "../../../base/assert.ts";
import { deepEqual } from "../../../base/equality.ts";
import { type ClientId, clientSlotOf, type ReplicaId } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import type { ClientState } from "../../client/state.ts";
import { isDisconnectNoticed } from "../../cluster/controllerFacts.ts";
import type { LocalCluster } from "../../cluster/run.ts";
import type { ClusterState } from "../../cluster/state.ts";
import { silenceTimeoutOf } from "../../protocol/config/effectiveConfig.ts";
import type { ClusterEvent } from "../../protocol/events/events.ts";
import { filterCoordinators } from "../../protocol/leaderless/clientCoordinators.ts";
import type { OutagePhase, PhaseKind, TimeSpan } from "../../protocol/requests/causes.ts";
import { combineObservers, type Observer } from "../combineObservers.ts";
import { WriteAccess } from "../writes/writeAccess.ts";
import {
  findClientActivity,
  findClusterObstacles,
  isStuck,
  type Obstacle,
  type ReachableReplicas,
} from "../writes/writeObstacles.ts";
import { type ObstacleChange, splitWait, type WaitEnding } from "./outagePhases.ts";

/** A write makes two changes. Beyond this many for one client, the cause of a wait is unknown. */
const MAX_CHANGES = 200_000;

interface Absence {
  readonly since: Micros;
  /** True if a working controller would have heard of it at once. */
  readonly isAnnounced: boolean;
}

interface ClientRecord {
  readonly changes: ObstacleChange[];
  readonly waitEndings: WaitEnding[];
  /** As of the cluster's last change. Empty while some replica serves the client. */
  obstacles: readonly Obstacle[];
  reach: ReachableReplicas;
  /** The absent replicas that the obstacles have named. */
  readonly absences: Map<ReplicaId, Absence>;
}

/** Almost all changes are between two lists of one obstacle, so all changes share those lists. */
const singleObstacles = new Map<PhaseKind, readonly Obstacle[]>();

function singleObstacleOf(kind: PhaseKind): readonly Obstacle[] {
  const cached = singleObstacles.get(kind);
  if (cached !== undefined) return cached;
  const obstacles = [{ kind }];
  singleObstacles.set(kind, obstacles);
  return obstacles;
}

/** Follows one cluster or shard from its current time on. */
export class ObstacleRecorder {
  readonly observer: Observer;
  readonly #state: ClusterState;
  readonly #access: WriteAccess;
  readonly #records: readonly ClientRecord[];
  readonly #kinds = new Set<PhaseKind>();

  constructor(cluster: LocalCluster) {
    const { state } = cluster;
    this.#state = state;
    this.#records = state.clients.map(() => ({
      changes: [],
      waitEndings: [],
      obstacles: [],
      absences: new Map(),
      reach: { serving: [], servingSince: state.now, answering: [] },
    }));
    this.#access = new WriteAccess(cluster, (at) => {
      for (const client of state.clients) this.#review(client, at);
    });
    const ownObserver: Observer = {
      client: (id, { at }) => this.#record(id, at),
      fact: (event) => this.#noteEndings(event),
    };
    this.observer = combineObservers([this.#access.observer, ownObserver]);
  }

  /** Divides a time in which `client` waited. */
  split(client: ClientId, wait: TimeSpan): readonly OutagePhase[] {
    this.#access.flush();
    const { changes, waitEndings } = this.#recordOf(client);
    const first = changes.findLastIndex(({ at }) => at <= wait.from);
    return splitWait(changes.slice(Math.max(0, first)), waitEndings, wait);
  }

  /** The kinds of obstacle that any client has met so far. */
  listKinds(): readonly PhaseKind[] {
    this.#access.flush();
    return [...this.#kinds];
  }

  #recordOf(client: ClientId): ClientRecord {
    return assertDefined(this.#records[clientSlotOf(client)], "the record of a client");
  }

  #noteEndings({ at, fact }: ClusterEvent): void {
    for (const record of this.#records) {
      if (fact.kind === "declaredDown")
        this.#endAbsence(record, fact.replicaId, at, fact.cause === "disconnect" ? "disconnect" : undefined);
      if (fact.kind === "inSyncChanged") for (const id of fact.removed) this.#endAbsence(record, id, at, "followerLag");
    }
  }

  #endAbsence({ absences, waitEndings }: ClientRecord, replica: ReplicaId, at: Micros, kind: WaitEnding["kind"]): void {
    const absence = absences.get(replica);
    if (absence === undefined) return;
    absences.delete(replica);
    const { controller, heartbeatInterval, electionTimeout } = this.#state.config.cluster;
    const timeout = kind === "followerLag" ? controller?.maxLag : controller && silenceTimeoutOf(controller);
    const isRestarted = kind === undefined && (this.#state.controller?.timersSince ?? 0) > absence.since;
    // A timeout takes effect with the next heartbeat and its round trip.
    const isOverdue = at - absence.since > (timeout ?? electionTimeout.max) + 2 * heartbeatInterval;
    // A controller that hears nobody declares nobody down, however long a replica stays away.
    const endingKind = kind === "replicaRestart" && isOverdue ? undefined : kind;
    waitEndings.push({ at, replica, kind: endingKind, wasProlonged: absence.isAnnounced || isRestarted || isOverdue });
  }

  #review(client: ClientState, at: Micros): void {
    const [state, access, record] = [this.#state, this.#access, this.#recordOf(client.id)];
    const connectedReplicas = state.replicas.filter(({ id }) => access.areConnected(client.id, id));
    const reachableReplicas = connectedReplicas.filter((replica) => access.isRunning(replica));
    const coordinators = filterCoordinators(state.config.cluster, client, reachableReplicas, ({ id }) => id);
    const ableIds = reachableReplicas.filter((replica) => access.canServe(replica)).map(({ id }) => id);
    const servingIds = coordinators.some(({ id }) => ableIds.includes(id)) ? ableIds : [];
    for (const { id } of reachableReplicas) this.#endAbsence(record, id, at, "replicaRestart");
    record.reach = {
      serving: servingIds,
      servingSince: servingIds.every((id) => record.reach.serving.includes(id)) ? record.reach.servingSince : at,
      answering: connectedReplicas
        .filter((replica) => reachableReplicas.includes(replica) || (!replica.alive && replica.refusesConnections))
        .map(({ id }) => id),
    };
    record.obstacles = servingIds.length > 0 ? [] : findClusterObstacles(state, access, coordinators);
    for (const { kind, replica } of record.obstacles) {
      this.#kinds.add(kind);
      if (replica === undefined || record.absences.has(replica)) continue;
      record.absences.set(replica, { since: at, isAnnounced: isDisconnectNoticed(state, replica) });
    }
    this.#record(client.id, at);
  }

  #record(id: ClientId, at: Micros): void {
    const state = this.#state;
    const { changes, obstacles: ofCluster, reach } = this.#recordOf(id);
    if (changes.length > MAX_CHANGES) return;
    const client = assertDefined(state.clients[clientSlotOf(id)], "a client");
    let obstacles = ofCluster;
    if (isStuck(state, client, reach)) obstacles = [...ofCluster, { kind: "stickyClient" }];
    else if (reach.serving.length > 0) obstacles = singleObstacleOf(findClientActivity(state, client, reach, at));
    if (changes.length === MAX_CHANGES) changes.push({ at, obstacles: [] });
    else if (!deepEqual(changes.at(-1)?.obstacles, obstacles)) changes.push({ at, obstacles });
  }
}
