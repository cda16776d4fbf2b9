/** A replica's pings, which also carry its requests to the controller. */
import { CONTROLLER } from "../../base/ids.ts";
import { addTime, minTime } from "../../base/units.ts";
import type { AssignmentRequest } from "../protocol/controller/controller.ts";
import { BLANK_SNAPSHOT_INDEX } from "../protocol/replication/log.ts";
import type { ControllerSession } from "./controllerSession.ts";
import { lastLogVersion } from "./log.ts";
import { ownDuration, type ReplicaState } from "./state.ts";
import { type StepContext, send } from "./stepContext.ts";

function isEmpty({ log }: ReplicaState): boolean {
  return log.snapshot.lastIncludedIndex === BLANK_SNAPSHOT_INDEX;
}

export function sendPing(context: StepContext, session: ControllerSession): void {
  const { state, at } = context;
  session.nextPingAt = addTime(
    at,
    ownDuration(state, minTime(state.config.heartbeatInterval, session.config.pingInterval)),
  );
  if (isEmpty(state)) session.emptyPingAt = at;
  send(context, CONTROLLER, {
    kind: "ping",
    startedAt: session.startedAt,
    sentAt: at,
    currentTerm: state.currentTerm,
    isLeader: state.role === "leader",
    isEmpty: isEmpty(state),
    restoredAt: session.restoredAt,
    logEnd: lastLogVersion(state.log),
    knownVersion: session.assignment?.version ?? 0,
    request: session.request,
    ...(session.vouchedAt !== undefined && { vouchedAt: session.vouchedAt }),
  });
}

export function askController(context: StepContext, session: ControllerSession, request: AssignmentRequest): void {
  session.request = request;
  sendPing(context, session);
}

/** A replaced disk takes no data until the controller has removed it from the in-sync set and told it the term. */
export function awaitsRegistration(state: ReplicaState, session: ControllerSession): boolean {
  return session.assignment === undefined && (isEmpty(state) || session.restoredAt !== undefined);
}
