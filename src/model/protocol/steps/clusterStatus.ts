/** The facts about a cluster that a message diagram draws on its lines: leaders, terms and faults. */
import type { ControllerId, ReplicaId } from "../../../base/ids.ts";
import type { DisconnectedLink } from "../frame.ts";
import type { Role } from "../replication/step.ts";

export interface MemberStatus {
  readonly address: ReplicaId | ControllerId;
  readonly state: "up" | "down" | "paused";
  readonly role: Role | "controller";
  readonly term: number;
}

export interface ClusterStatus {
  /** The controller, if there is one, and the replicas that have not left the cluster. */
  readonly members: readonly MemberStatus[];
  readonly disconnectedLinks: readonly DisconnectedLink[];
}
