/** "Time out now", for a replica's menu, its inspector and the command palette. */

import { dispatchCommand } from "../../../../controllers/dispatchCommand.ts";
import { endScriptedElections } from "../../../../controllers/replication/undoTimeouts.ts";
import { takeStep } from "../../../../controllers/steps/steps.ts";
import { selectUnsupportedReason } from "../../../../store/featureSupport.ts";
import { isVotingMember } from "../../../../store/membership/membershipView.ts";
import type { ReplicaSummary } from "../../../../store/runState.ts";
import type { ViewState } from "../../../../store/viewStore.ts";
import type { MenuEntry } from "./menuEntry.ts";

function explainBlockedTimer(replica: ReplicaSummary): string | undefined {
  if (!replica.alive) return "It is down.";
  if (replica.conditions.paused) return "Its process is paused.";
  if (replica.role === "leader") return "A leader has no election timer.";
  if (replica.isQuarantined) return "It must repair its log first.";
  return isVotingMember(replica) ? undefined : "Only a voter can start an election.";
}

export function timeOutEntry(replica: ReplicaSummary, state: ViewState): MenuEntry {
  return {
    id: "timeOut",
    name: "Time out now",
    perform: async (services) => {
      await endScriptedElections(services);
      const isAccepted = await dispatchCommand(services, { kind: "timeOut", replicaId: replica.replicaId });
      // The timer fires in a later event of this instant, which a paused run would not show.
      if (isAccepted) await takeStep(services, "next", { commandTarget: replica.replicaId }, { onlyIfPaused: true });
    },
    unavailableReason: selectUnsupportedReason(state, "timeOut") ?? explainBlockedTimer(replica),
  };
}
