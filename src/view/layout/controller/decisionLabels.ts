/** Short labels for the controller's decisions in message diagrams. */

import type { ClusterEvent } from "../../../model/protocol/events/events.ts";
import { displayName } from "../../names/shownNames.ts";

export function labelDecision({ fact }: ClusterEvent): string | undefined {
  switch (fact.kind) {
    case "leaderAppointed":
      return `appoints ${displayName(fact.leader)}`;
    case "inSyncChanged":
      return `in sync: ${fact.inSync.map(displayName).join(" ") || "none"}`;
    case "declaredDown":
      return `${displayName(fact.replicaId)} down`;
    case "declaredUp":
      return `${displayName(fact.replicaId)} up`;
    default:
      return undefined;
  }
}
