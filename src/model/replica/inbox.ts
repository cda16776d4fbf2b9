/** The queue of inputs that wait for a busy replica, with its priorities and its timeout. */
import { type Micros, ZERO } from "../../base/units.ts";
import { COORDINATION_TIMEOUT } from "../protocol/leaderless/leaderless.ts";
import type { Effect, ReplicaInput } from "../protocol/replication/step.ts";
import type { MachineState } from "./machineState.ts";

/** Maximum number of inputs that wait at a replica. Beyond it the oldest is dropped, as by a full socket. */
export const INBOX_LIMIT = 10_000;

function isClientRead({ input }: { readonly input: ReplicaInput }): boolean {
  return input.kind === "message" && input.message.kind === "readRequest";
}

/** True if the next input is a read that has to let the replica's own timers go first. */
export function isNextLowPriority({ inbox, config }: MachineState): boolean {
  return config.queueOrder === "readsLast" && inbox[0] !== undefined && isClientRead(inbox[0]);
}

export function enqueueInput({ inbox, config }: MachineState, input: ReplicaInput, at: Micros): readonly Effect[] {
  const queuedInput = { at, input };
  const hasPriorities = config.queueOrder === "readsLast";
  // Other inputs never overtake each other, even if some were queued behind reads before priorities were turned on.
  if (hasPriorities && !isClientRead(queuedInput))
    inbox.splice(inbox.findLastIndex((entry) => !isClientRead(entry)) + 1, 0, queuedInput);
  else inbox.push(queuedInput);
  if (inbox.length <= INBOX_LIMIT) return [];
  inbox.splice(hasPriorities ? Math.max(0, inbox.findIndex(isClientRead)) : 0, 1);
  return [{ kind: "report", event: { kind: "inboxFull" } }];
}

/** With `dropsLateWrites`: true for a coordinator's write that has waited for longer than the coordinator does. */
export function isLateWrite({ config }: MachineState, queuedInput: MachineState["inbox"][number], at: Micros): boolean {
  const { input } = queuedInput;
  if (config.leaderless?.dropsLateWrites !== true || input.kind !== "message") return false;
  return (
    input.message.kind === "store" && input.message.reason === "write" && at - queuedInput.at >= COORDINATION_TIMEOUT
  );
}

/** Drops the reads at the head of the queue that have reached the queue timeout, and returns their number. */
export function dropExpiredReads({ inbox, config: { queueTimeout = ZERO } }: MachineState, at: Micros): number {
  if (queueTimeout === 0) return 0;
  const firstKept = inbox.findIndex((queuedInput) => !isClientRead(queuedInput) || at - queuedInput.at < queueTimeout);
  return inbox.splice(0, firstKept < 0 ? inbox.length : firstKept).length;
}
