import type { ReplicaId } from "../../../base/ids.ts";
import type { ClusterConfig } from "../config/config.ts";
import { replicasToAcknowledge } from "../config/effectiveConfig.ts";
import { votersOf } from "../membership/membership.ts";
import type { RoleAssignment } from "./controller.ts";

/** If the in-sync set is as large as the mode asks for, a follower outside it may well have the whole log. */
export function getInSyncStatus(
  id: ReplicaId,
  { inSync, members }: RoleAssignment,
  cluster: ClusterConfig,
): "in sync" | "not waited for" | "not in sync" {
  if (inSync.includes(id)) return "in sync";
  return inSync.length >= replicasToAcknowledge(cluster, votersOf(members).length) ? "not waited for" : "not in sync";
}
