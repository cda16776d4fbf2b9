/** The story while a leader could take writes, but sticky clients do not send it any. */
import { nameOf } from "../../../base/ids.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import { isResponsive } from "../clusterHealth.ts";
import type { ControllerContext } from "../controller/controllerContext.ts";
import { createHealButton, createRecoverButton } from "../storyButtons.ts";
import { suggestWaiting } from "../storyContext.ts";
import type { Story } from "../storyTypes.ts";

export function narrateHeldClients(context: ControllerContext, leader: ReplicaSummary): Story | undefined {
  const {
    controller: { heldClients = [] },
    state,
  } = context;
  const heldClient = heldClients.find(({ isReconnecting }) => !isReconnecting) ?? heldClients[0];
  if (heldClient === undefined) return undefined;
  const isTotalOutage = heldClients.length >= state.clients.length;
  const explainedFailures = isTotalOutage ? "writeOutage" : "someFailures";
  const [leaderName, formerLeaderName] = [nameOf(leader.replicaId), nameOf(heldClient.replicaId)];
  if (heldClient.isReconnecting)
    return {
      explainedFailures,
      headline: `${leaderName} is the leader, but ${isTotalOutage ? "no client has" : "not all clients have"} reconnected.`,
      reason: `Their connection to ${formerLeaderName} has closed. These clients wait longer after each failed attempt to reconnect.`,
      ...suggestWaiting(context, "When do they find the leader?", "Watch the clients."),
    };
  const replica = state.replicas.find(({ replicaId }) => replicaId === heldClient.replicaId);
  const question = "What makes them move?";
  const button =
    replica && !isResponsive(replica)
      ? createRecoverButton(replica)
      : state.disconnectedLinks.length > 0 && createHealButton();
  return {
    explainedFailures,
    headline: `${leaderName} is the leader, but ${isTotalOutage ? "the" : "some"} clients stay with ${formerLeaderName}.`,
    reason: `These clients are sticky: they look for a new leader only when ${formerLeaderName} refuses them. Silence is not enough.`,
    ...(button ? { question, button } : suggestWaiting(context, question, `Watch ${formerLeaderName}.`)),
  };
}
