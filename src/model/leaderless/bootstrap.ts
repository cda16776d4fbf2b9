/**
 * What a replica must do before it serves anybody. With `bootstrap`, one that has lost its disk streams the data back.
 * With `neededToStart`, one that starts must reach the metadata's leader.
 */
import type { Address } from "../../base/ids.ts";
import { type Micros, ZERO } from "../../base/units.ts";
import { leaderlessConfigOf } from "../protocol/config/effectiveConfig.ts";
import type { Message } from "../protocol/network/messages.ts";
import { listReadReplicas } from "./quorums.ts";
import { fetchFromOthers } from "./rangeStreaming.ts";
import type { LeaderlessState } from "./state.ts";
import { type StepContext, send } from "./stepContext.ts";

/** A learner needs no bootstrap, because its membership change streams the data. */
export function startBootstrap(state: LeaderlessState, at: Micros): void {
  const { config, id, startedEmpty } = state;
  if (!leaderlessConfigOf(config).bootstrap || !startedEmpty || at === ZERO || !listReadReplicas(config).includes(id))
    return;
  fetchFromOthers(state, at);
  state.isBootstrapping = state.fetches.length > 0;
}

/** The bootstrap ends once a stream is complete, and each of the others is complete or has timed out. */
export function finishBootstrap(state: LeaderlessState): void {
  const streams = state.fetches.filter(({ from }) => listReadReplicas(state.config).includes(from));
  const hasData = streams.length === 0 || streams.some(({ isStored }) => isStored);
  if (!hasData || streams.some(({ isStored, attempts }) => !isStored && attempts <= 1)) return;
  state.isBootstrapping = false;
  if (state.fetchesFor === undefined) state.fetches = [];
}

export function isServing({ isBootstrapping, conditions }: LeaderlessState): boolean {
  return !isBootstrapping && conditions.isStarting !== true;
}

/** Refuses clients, and ignores the reads of other coordinators. Returns false for any other message. */
export function rejectRequest(context: StepContext, from: Address, message: Message): boolean {
  if (message.kind !== "writeRequest" && message.kind !== "readRequest")
    return message.kind === "askNearest" || (message.kind === "askVersions" && message.under === undefined);
  // A bootstrapping replica has not opened its port, whereas a starting one accepts the request and fails it.
  const kind = context.state.isBootstrapping ? "refused" : "noMetadataLeader";
  send(context, from, { kind: "clientReply", requestId: message.requestId, answer: { kind } });
  return true;
}
