/** With `declareDownAfter`, a coordinator refuses a request if too few replicas are up, as Cassandra does. */

import type { Address } from "../../base/ids.ts";
import type { RequestId } from "../protocol/replication/log.ts";
import { countsAsDown } from "../protocol/replication/step.ts";
import { hasReadQuorum, hasWriteQuorum, listReadReplicas, listWriteReplicas } from "./quorums.ts";
import { type StepContext, send } from "./stepContext.ts";

/** Refuses a request, and returns true, if the replicas that count as up cannot form the quorums that it needs. */
export function refuseIfUnavailable(
  context: StepContext,
  client: Address,
  requestId: RequestId,
  needs: { readonly read: boolean; readonly write: boolean },
): boolean {
  const { state, at } = context;
  if (state.conditions.silentPeers === undefined) return false;
  const upReplicas = listWriteReplicas(state.config).filter((id) => !countsAsDown(state.conditions, id, at));
  const isUnavailable =
    (needs.read && !hasReadQuorum(state, listReadReplicas(state.config), upReplicas)) ||
    (needs.write && !hasWriteQuorum(state, upReplicas));
  if (isUnavailable) send(context, client, { kind: "clientReply", requestId, answer: { kind: "unavailable" } });
  return isUnavailable;
}
