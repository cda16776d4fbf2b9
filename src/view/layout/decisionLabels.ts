/** Short labels for the controller's decisions in message diagrams. */
import { nameOf } from "../../base/ids.ts";
import type { ChronicleEvent } from "../../model/protocol/chronicle.ts";
import type { ClusterEvent } from "../../model/protocol/events.ts";

export function labelDecision({ fact }: ClusterEvent): string | undefined {
  switch (fact.kind) {
    case "leaderAppointed":
      return `appoints ${nameOf(fact.leader)}`;
    case "inSyncChanged":
      return `in sync: ${fact.inSync.map(nameOf).join(" ") || "none"}`;
    case "declaredDown":
      return `${nameOf(fact.replicaId)} down`;
    case "declaredUp":
      return `${nameOf(fact.replicaId)} up`;
    default:
      return undefined;
  }
}

/** Empty for an event without a decision. */
export function labelDecisions({ facts }: ChronicleEvent): string {
  return facts.flatMap((fact) => labelDecision(fact) ?? []).join(", ");
}
