/** Ends an outage or applies a cure in a lesson's sandbox, where the load diagram hides the replicas' menus. */
import { RemedyButtons } from "./CureButtons.tsx";
import { FaultButton, isStopped, useVoters } from "./FaultButton.tsx";

export function RecoveryButtons() {
  const stoppedVoter = useVoters().find(isStopped);
  return (
    <>
      {stoppedVoter === undefined ? null : <FaultButton replica={stoppedVoter} />}
      <div className="full-width">
        <RemedyButtons isCompact />
      </div>
    </>
  );
}
