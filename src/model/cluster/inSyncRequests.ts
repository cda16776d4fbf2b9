/** Reads a leader's open request to the controller from its state, for chronicles. */
import type { Micros } from "../../base/units.ts";
import type { AssignmentRequest } from "../protocol/controller/controller.ts";
import type { InSyncRequest } from "../protocol/controller/controllerChronicle.ts";
import { findRemovalReason } from "../replica/inSyncSet.ts";
import { type AnyReplica, hasLog } from "./replicaRuntime.ts";

export function openRequestOf(replica: AnyReplica): AssignmentRequest | undefined {
  return hasLog(replica) ? replica.controller?.request : undefined;
}

/** The request that a leader has just made, with its reasons, which no message carries. */
export function captureInSyncRequest(replica: AnyReplica, at: Micros): InSyncRequest | undefined {
  if (!hasLog(replica) || replica.controller === undefined) return undefined;
  const { controller, peers } = replica;
  const { request, assignment } = controller;
  if (request?.kind !== "setInSync" || assignment === undefined) return undefined;
  const removals: InSyncRequest["removals"] = assignment.inSync
    .filter((id) => !request.inSync.includes(id))
    .map((follower) => {
      const progress = peers.find(({ id }) => id === follower);
      return {
        follower,
        reason: progress ? (findRemovalReason(replica, controller, progress, at) ?? "surplus") : "leaving",
      };
    });
  return { version: assignment.version, inSync: request.inSync, removals };
}
