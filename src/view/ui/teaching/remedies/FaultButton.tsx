/** The button that starts or ends an outage in the load diagram. */

import { createKillCommand, type UserCommand } from "../../../../model/protocol/commands.ts";
import { dispatchCommand } from "../../../controllers/dispatchCommand.ts";
import { displayName } from "../../../names/shownNames.ts";
import type { ReplicaSummary } from "../../../store/runState.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";

export function useVoters(): readonly ReplicaSummary[] {
  return useViewState((state) => state.replicas).filter(({ membership = "voter" }) => membership === "voter");
}

export const isStopped = ({ alive, conditions }: ReplicaSummary) => !alive || conditions.paused;

function chooseFaultStep({ replicaId, alive, conditions }: ReplicaSummary): readonly [verb: string, UserCommand] {
  if (!alive) return ["Restart", { kind: "restart", replicaId }];
  return conditions.paused ? ["Resume", { kind: "resume", replicaId }] : ["Kill", createKillCommand(replicaId)];
}

export function FaultButton({ replica }: { readonly replica: ReplicaSummary }) {
  const services = useServices();
  const [verb, command] = chooseFaultStep(replica);
  return (
    <Button kind="main" onClick={() => void dispatchCommand(services, command)}>
      {verb} {displayName(replica.replicaId)}
    </Button>
  );
}
