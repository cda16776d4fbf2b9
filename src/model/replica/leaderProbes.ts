/** Answers clients that are looking for the leader. A probe that the replica cannot answer yet is held until it can. */
import type { Address, ReplicaId } from "../../base/ids.ts";
import type { LeaderProbe } from "../protocol/network/messages.ts";
import type { ReplicaState } from "./state.ts";
import { type StepContext, send } from "./stepContext.ts";

/** Keeps a client's question in place of its last one. It is answered at the end of the step, or later. */
export function holdLeaderProbe({ state }: StepContext, client: Address, { tried }: LeaderProbe): void {
  state.leaderQuestions.set(client, tried);
}

/** The leader that this replica knows, except for a leader that is handing over or taking over. */
function knownLeader({ role, handover, takeover, leaderId }: ReplicaState): ReplicaId | undefined {
  return role === "leader" && (handover ?? takeover) !== undefined ? undefined : leaderId;
}

/** Called after every step: names the leader to the clients that have tried another one, or that ask the leader. */
export function answerLeaderProbes(context: StepContext): void {
  const { state } = context;
  if (state.leaderQuestions.size === 0) return;
  const leader = knownLeader(state);
  if (leader === undefined) return;
  for (const [client, triedReplica] of state.leaderQuestions) {
    if (leader === triedReplica && leader !== state.id) continue;
    state.leaderQuestions.delete(client);
    send(context, client, { kind: "leaderName", leader, term: state.currentTerm });
  }
}
