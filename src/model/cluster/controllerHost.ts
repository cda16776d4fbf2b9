/** Runs the controller in the simulation's own thread, like a client, and applies its faults. */
import { assertDefined } from "../../base/assert.ts";
import { feedInteger, feedUint32 } from "../../base/hash.ts";
import { CONTROLLER, isReplica, nameOf } from "../../base/ids.ts";
import type { ControllerStatus } from "../protocol/controller/controller.ts";
import { type ControllerCommand, FAULTS } from "../protocol/faults/faultTable.ts";
import { dropOnArrival, HashTag, recordTraceLine, sendMessage } from "./applyEffects.ts";
import { stepController } from "./controller.ts";
import { feedEffect } from "./hashInput.ts";
import { reportWorldEvent } from "./reportEvents.ts";
import type { ClusterState } from "./state.ts";
import { type Problem, problem } from "./valueChecks.ts";
import { type HostedController, type InFlightMessage, isVacant, type World } from "./world.ts";

function processMessage(
  state: ClusterState,
  controller: HostedController,
  { id, from, message }: InFlightMessage,
): void {
  if (!isReplica(from) || (message.kind !== "ping" && message.kind !== "connectionClosed")) return;
  const { hash, now } = state;
  feedUint32(hash, HashTag.controller);
  feedInteger(hash, now);
  feedUint32(hash, id);
  const { term, inSync } = controller.assignment;
  for (const effect of stepController(controller, state.config.cluster, from, message, now)) {
    if (effect.kind === "report") reportWorldEvent(state, now, effect.event);
    else {
      feedEffect(hash, effect);
      sendMessage(state, CONTROLLER, effect.to, effect.message, now);
    }
  }
  if (controller.assignment.term !== term || controller.assignment.inSync !== inSync) controller.reassignedAt = now;
  if (controller.assignment.term !== term)
    controller.wasSuccessorInSync = inSync.includes(controller.assignment.leader);
}

export function deliverToController(state: ClusterState, flight: InFlightMessage): void {
  const controller = assertDefined(state.controller, "a controller");
  state.now = flight.deliverAt;
  if (controller.status === "down" || isVacant(controller)) {
    dropOnArrival(state, flight);
    return;
  }
  state.counters.messagesDelivered += 1;
  state.counters.eventsProcessed += 1;
  recordTraceLine(state, state.now, CONTROLLER, flight);
  state.observer?.controllerReceived?.(flight);
  if (controller.status === "up") processMessage(state, controller, flight);
  else controller.inbox = [...controller.inbox.filter(({ from }) => from !== flight.from), flight];
}

function validateTransition(name: string, status: ControllerStatus, kind: ControllerCommand["kind"]): Problem {
  const { from, to } = FAULTS[kind];
  if (from.includes(status)) return undefined;
  return problem("do", `${name} is ${status === to ? "already " : ""}${status === "up" ? "running" : status}.`);
}

export function validateControllerCommand({ controller }: World, { kind, member }: ControllerCommand): Problem {
  const { status, placement } = assertDefined(controller, "a controller");
  const members = placement?.group.members ?? [];
  if (member === undefined) {
    const isRebuilt =
      kind === "restartController" && status === "up" && members.some((candidate) => candidate.status === "wiped");
    return isRebuilt ? undefined : validateTransition("The controller", status, kind);
  }
  const ownStatus = members.find(({ address }) => nameOf(address) === `controller${member}`)?.ownStatus;
  if (ownStatus === undefined)
    return problem("member", `The controller has no member number ${member} on a machine of its own.`);
  return validateTransition(`The controller’s member ${member}`, ownStatus, kind);
}

type Handler = (controller: HostedController, state: ClusterState, command: ControllerCommand) => void;

function takeInbox(controller: HostedController): readonly InFlightMessage[] {
  const { inbox } = controller;
  controller.inbox = [];
  return inbox;
}

/** What each command does to the whole controller, besides changing its status. */
const HANDLERS: Readonly<Record<ControllerCommand["kind"], Handler>> = {
  crashController: takeInbox,
  restartController: takeInbox,
  pauseController: takeInbox,
  resumeController: (controller, state) => {
    for (const flight of takeInbox(controller)) processMessage(state, controller, flight);
  },
};

export function applyControllerCommand(state: ClusterState, command: ControllerCommand): void {
  if (command.member !== undefined) return;
  const controller = assertDefined(state.controller, "a controller");
  controller.status = FAULTS[command.kind].to ?? controller.status;
  HANDLERS[command.kind](controller, state, command);
}
