/** "Time out now", for a replica's menu, its inspector and the command palette. */

import type { ReplicaId } from "../../../../../base/ids.ts";
import { dispatchCommand } from "../../../../controllers/dispatchCommand.ts";
import { intention } from "../../../../controllers/intentions/intention.ts";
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

export const timeOutReplica = intention(async (turn, replicaId: ReplicaId) => {
  await endScriptedElections(turn);
  const isAccepted = await dispatchCommand(turn, { kind: "timeOut", replicaId });
  // The timer fires in a later event of this instant, which a paused run would not show.
  if (isAccepted && !turn.store.getState().isPlaying) await takeStep(turn, "next", { commandTarget: replicaId });
});

export function timeOutEntry(replica: ReplicaSummary, state: ViewState): MenuEntry {
  return {
    id: "timeOut",
    name: "Time out now",
    perform: (services) => timeOutReplica(services, replica.replicaId),
    unavailableReason: selectUnsupportedReason(state, "timeOut") ?? explainBlockedTimer(replica),
  };
}
