/** Ends an outage or applies a remedy in a lesson's sandbox, where the load diagram hides the replicas' menus. */

import { FaultButton, isStopped, useVoters } from "./FaultButton.tsx";
import { RemedyButtons } from "./RemedyButtons.tsx";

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
