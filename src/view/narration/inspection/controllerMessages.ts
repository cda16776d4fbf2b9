/** The messages between the replicas and the controller. */

import { formatDuration } from "../../../base/formatTime.ts";
import { hasLeader } from "../../../model/protocol/config/clusterTraits.ts";
import type { AssignmentRequest, ControllerMessage } from "../../../model/protocol/controller/controller.ts";
import type { MessageKinds } from "./messageKind.ts";
import { formatInstant, formatMembers, formatPosition } from "./recordText.ts";

function formatRequest(request: AssignmentRequest): string {
  switch (request.kind) {
    case "setInSync":
      return `in sync: ${formatMembers(...request.inSync)}`;
    case "setMembers":
      return `voters: ${formatMembers(...request.members.voters)}`;
    case "transfer":
      return `appoint ${formatMembers(request.to)}`;
    case "promote":
      return "appoint me";
  }
}

export const CONTROLLER_MESSAGES: MessageKinds<ControllerMessage["kind"]> = {
  ping: {
    name: () => "Ping",
    label: ({ request }) => (request ? "change request" : "I’m alive"),
    fields: ({ currentTerm, isLeader, logEnd, knownVersion, request }, { assignment, from }) => [
      ["term", currentTerm, assignment?.term],
      ["sender leads", isLeader, assignment?.leader === from],
      ["assignment", knownVersion, assignment?.version],
      ["log ends at", formatPosition(logEnd)],
      ["request", request && formatRequest(request)],
    ],
    rule: ({ request }, { cluster: { controller } }) => [
      "The controller answers with its assignment: the leader, the term and the in-sync set.",
      controller &&
        `It may declare a silent replica down ${formatDuration(controller.failoverAfter)} after its ${controller.silenceFrom ? "first missed" : "last"} ping.`,
      request && "A request applies only to the assignment that it names.",
    ],
  },
  pingReply: {
    name: () => "Ping reply",
    label: ({ assignment }) => `${formatMembers(assignment.leader)} leads`,
    fields: ({ assignment: { term, leader, inSync, version }, down }, { replica }) => [
      ["term", term, replica?.currentTerm],
      ["leader", formatMembers(leader), replica?.status && formatMembers(replica.status.leaderId)],
      ["in-sync set", formatMembers(...inSync), replica?.status?.awaited && formatMembers(...replica.status.awaited)],
      ["declared down", formatMembers(...down)],
      ["assignment", version],
    ],
    rule: (_, { cluster: { controller } }) => [
      "A replica adopts a later term, and leads that term if the controller has appointed it.",
      controller?.lease !== undefined && "A reply in its own term renews a leader’s lease.",
      controller &&
        controller.demoteAfter > 0 &&
        `A deposed leader ignores the news for ${formatDuration(controller.demoteAfter)}.`,
    ],
  },
  connectionClosed: {
    name: () => "Connection closed",
    label: () => "process ended",
    fields: ({ closedAt }, { assignment }) => [
      ["closed at", formatInstant(closedAt)],
      ["leader", undefined, formatMembers(assignment?.leader)],
    ],
    rule: (_, { cluster }) => [
      hasLeader(cluster)
        ? "The controller declares a replica down as soon as its connection closes, unless it has heard of a restart."
        : "A replica forwards no more searches to a peer that has announced its shutdown, until that peer answers again.",
      cluster.controller?.lease !== undefined && "For a leader, it waits out the lease instead.",
    ],
  },
};
