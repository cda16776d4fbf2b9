/** "Time out now", for a replica's menu, its inspector and the command palette. */

import { selectUnsupportedReason } from "../../../../store/featureSupport.ts";
import { isVotingMember } from "../../../../store/membership/membershipView.ts";
import type { ReplicaSummary, ViewState } from "../../../../store/viewStore.ts";
import { commandMenuEntry, type MenuEntry } from "./menuEntry.ts";

function whyTimerCannotFire(replica: ReplicaSummary): string | undefined {
  if (!replica.alive) return "It is down.";
  if (replica.conditions.paused) return "Its process is paused.";
  if (replica.role === "leader") return "A leader has no election timer.";
  if (replica.quarantined) return "It must repair its log first.";
  return isVotingMember(replica) ? undefined : "Only a voter can start an election.";
}

export function timeOutEntry(replica: ReplicaSummary, state: ViewState): MenuEntry {
  return {
    ...commandMenuEntry("timeOut", "Time out now", { kind: "timeOut", replicaId: replica.replicaId }),
    unavailable: selectUnsupportedReason(state, "timeOut") ?? whyTimerCannotFire(replica),
  };
}
