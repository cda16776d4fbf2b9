/** Finds the steps that the message diagram draws, but at which Next step does not stop. */
import { deepEqual } from "../../../base/equality.ts";
import type { ItemMessage, ItemStep } from "../../protocol/following/followedItem.ts";
import type { ItemTrace } from "./itemTrace.ts";

export function isReply({ role }: ItemMessage): boolean {
  return role === "stored" || role === "answer";
}

/** True if a replica only receives or sends a reply that no client waits for. */
export function isUnawaitedReply({ operations, flights }: ItemTrace, step: ItemStep): boolean {
  if (step.kind !== "replica" || step.hasBecomeLeader || !deepEqual(step.before, step.after)) return false;
  const messages = [step.received ?? [], step.sent].flat();
  if (messages.length === 0 || !messages.every(isReply)) return false;
  const pendingOperations = [...operations.values()]
    .map(({ operation }) => operation)
    .filter(({ isBackground, outcome }) => !isBackground && outcome === "pending");
  if (step.sent.length > 0) return pendingOperations.length === 0;
  // A client no longer waits for this replica once its answer is in flight.
  const answers = [...flights.values()].filter(({ message }) => message.from === step.replicaId);
  return pendingOperations.every(
    ({ requestId, replicaId }) =>
      replicaId !== step.replicaId || answers.some(({ message }) => message.requestId === requestId),
  );
}
