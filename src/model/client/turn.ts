/** The turn of a client: its requests, and the outcome of its operations. */

import type { ReplicaId } from "../../base/ids.ts";
import { type Micros, NEVER } from "../../base/units.ts";
import { type ClusterKind, kindOfCluster, type RunConfig } from "../protocol/config.ts";
import type { ClientEvent } from "../protocol/events.ts";
import type { OperationFrame } from "../protocol/frame.ts";
import type { Message } from "../protocol/messages.ts";
import { noteKnown } from "./silence.ts";
import { type ClientOperation, type ClientState, operationFrame } from "./state.ts";

export type ClientEffect =
  | { readonly kind: "send"; readonly to: ReplicaId; readonly message: Message }
  | { readonly kind: "report"; readonly event: ClientEvent };

/** The way in which clients write to one kind of cluster. */
interface Writing {
  /** True if a write goes to the replica that acknowledged the last write; else it goes to the nearest replica. */
  readonly followsLeader: boolean;
  /** True if a write request says how long its client waits for the answer. */
  readonly tellsDeadline: boolean;
}

const WRITING: Readonly<Record<ClusterKind, Writing>> = {
  led: { followsLeader: true, tellsDeadline: false },
  leaderless: { followsLeader: false, tellsDeadline: true },
};

export interface ClientTurn {
  readonly state: ClientState;
  readonly at: Micros;
  readonly config: RunConfig;
  readonly effects: ClientEffect[];
}

export function writingIn({ config }: ClientTurn): Writing {
  return WRITING[kindOfCluster(config.cluster)];
}

export function report(turn: ClientTurn, event: ClientEvent): void {
  turn.effects.push({ kind: "report", event });
}

function requestOf(turn: ClientTurn, operation: ClientOperation): Message {
  const { requestId, ask } = operation;
  if (ask.kind === "write") {
    const request = { kind: "writeRequest", requestId, operation: ask.operation } as const;
    const { tellsDeadline } = writingIn(turn);
    return tellsDeadline ? { ...request, waits: { since: turn.at, until: operation.deadline } } : request;
  }
  const policy = turn.config.cluster.readPolicy;
  return { kind: "readRequest", requestId, question: ask.question, policy, atLeast: turn.state.session };
}

export function sendTo(turn: ClientTurn, operation: ClientOperation, target: ReplicaId): void {
  noteKnown(turn.state.known, target);
  operation.target = target;
  operation.sentAt = turn.at;
  operation.awaiting = true;
  operation.mayBeWritten ||= repeatsMessages(turn.config);
  operation.retryAt = NEVER;
  turn.effects.push({ kind: "send", to: target, message: requestOf(turn, operation) });
  note(turn, operation, "open");
}

/** Records the operation as the client's latest, which the page shows. */
function note(turn: ClientTurn, operation: ClientOperation, outcome: OperationFrame["outcome"]): void {
  turn.state.last = operationFrame(operation, outcome, outcome === "open" ? undefined : turn.at);
}

export function close(turn: ClientTurn, operation: ClientOperation, outcome: OperationFrame["outcome"]): void {
  const { state } = turn;
  state.open = state.open.filter((other) => other !== operation);
  state.unknown = state.unknown.filter((other) => other !== operation);
  note(turn, operation, outcome);
}

/** True if the network may deliver a message twice. A write may then take effect even after a refusal. */
function repeatsMessages({ network }: RunConfig): boolean {
  return network.quality.duplication > 0 || network.overrides.some(({ quality }) => quality.duplication > 0);
}
