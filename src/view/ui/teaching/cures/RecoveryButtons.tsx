/** Ends an outage or applies a cure in a lesson's sandbox, where the load diagram hides the replicas' menus. */
import { CureButtons } from "./CureButtons.tsx";
import { FaultButton, isStopped, useVoters } from "./FaultButton.tsx";

export function RecoveryButtons() {
  const stopped = useVoters().find(isStopped);
  return (
    <>
      {stopped === undefined ? null : <FaultButton replica={stopped} />}
      <div className="wide">
        <CureButtons isCompact />
      </div>
    </>
  );
}
