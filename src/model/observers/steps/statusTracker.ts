/** Tracks the leaders, terms and faults of a cluster from event to event. */
import { keepIfEqual } from "../../../base/equality.ts";
import { CONTROLLER, type ReplicaId, slotOf } from "../../../base/ids.ts";
import { hasLeft } from "../../cluster/membership.ts";
import type { LocalCluster } from "../../cluster/run.ts";
import type { ClusterState } from "../../cluster/state.ts";
import { isVacant, type ReplicaRecord } from "../../cluster/world.ts";
import type { ClusterEvent } from "../../protocol/events/events.ts";
import type { RaftStateSummary } from "../../protocol/replication/replicaWork.ts";
import type { ClusterStatus, MemberStatus } from "../../protocol/steps/clusterStatus.ts";
import { listDisconnectedLinks } from "../buildFrame.ts";

type RoleAndTerm = Pick<RaftStateSummary, "role" | "currentTerm">;

/**
 * When an observer learns that an event has ended, the next replica has already taken its step. The tracker therefore
 * keeps its own record of roles and terms. Call `read` for the previous event before you note the next event.
 */
export class StatusTracker {
  readonly #state: ClusterState;
  /** The role and the term of each replica, and the process that had them. */
  readonly #roles = new Map<ReplicaId, RoleAndTerm & { readonly incarnation: number | undefined }>();
  #status: ClusterStatus = { members: [], disconnectedLinks: [] };
  #isOutdated = true;

  constructor({ state, replicas }: LocalCluster) {
    this.#state = state;
    for (const [id, replica] of replicas) this.noteReplica(id, replica);
  }

  noteReplica(id: ReplicaId, { role, currentTerm }: RoleAndTerm): void {
    const previous = this.#roles.get(id);
    const incarnation = this.#state.replicas[slotOf(id)]?.incarnation;
    if (previous?.role === role && previous.currentTerm === currentTerm && previous.incarnation === incarnation) return;
    this.#roles.set(id, { role, currentTerm, incarnation });
    this.#isOutdated = true;
  }

  noteFact({ source }: ClusterEvent): void {
    this.#isOutdated ||= source === "world";
  }

  /** Returns the same object for as long as nothing changes. */
  read(): ClusterStatus {
    if (!this.#isOutdated) return this.#status;
    const state = this.#state;
    const replicas = state.replicas.filter(({ id }) => !hasLeft(state, id)).map((replica) => this.#describe(replica));
    const members = [...describeController(state), ...replicas];
    this.#status = keepIfEqual(this.#status, { members, disconnectedLinks: listDisconnectedLinks(state) });
    this.#isOutdated = false;
    return this.#status;
  }

  #describe({ id, alive, incarnation, conditions, status }: ReplicaRecord): MemberStatus {
    const noted = this.#roles.get(id);
    const { role, currentTerm: term } = noted?.incarnation === incarnation ? noted : status;
    if (alive) return { address: id, state: conditions.paused ? "paused" : "up", role, term };
    // A replica that stops keeps its term on disk, but no longer leads.
    return { address: id, state: "down", role: role === "peer" ? role : "follower", term };
  }
}

/** A controller whose members have no leader counts as down. */
function describeController({ controller }: ClusterState): readonly MemberStatus[] {
  if (controller === undefined) return [];
  const state = controller.status === "up" && isVacant(controller) ? "down" : controller.status;
  return [{ address: CONTROLLER, state, role: "controller", term: 0 }];
}
