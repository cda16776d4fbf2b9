/** The banner after an exception has stopped the run, with details for a bug report and a button to restart. */

import { OctagonAlert } from "lucide-react";
import { useState } from "react";
import { formatClock } from "../../../../base/formatTime.ts";
import { type RunError, WORKER_ENDED } from "../../../../model/protocol/frame.ts";
import { restartRun } from "../../../controllers/runLifecycle.ts";
import { displayName } from "../../../names/shownNames.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { copyToClipboard } from "../../shared/controls/clipboard.ts";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";

/** Formats the seed, time, replica and stack trace for a bug report. */
function formatFailureDetails({ replicaId, at, seed, message, trace }: RunError): string {
  const subject = replicaId === undefined ? "the event loop" : displayName(replicaId);
  return [`Replicascope: ${subject} failed at virtual ${formatClock(at)}, seed ${seed}`, message, ...trace].join("\n");
}

function CopyButton({ failure }: { readonly failure: RunError }) {
  const [label, setLabel] = useState("Copy details");
  const copy = async () => {
    try {
      await copyToClipboard(formatFailureDetails(failure));
      setLabel("Copied");
    } catch {
      setLabel("Could not copy");
    }
  };
  return <Button onClick={() => void copy()}>{label}</Button>;
}

export function FailureBanner() {
  const services = useServices();
  const failure = useViewState((state) => state.runError);
  if (failure === undefined) return null;
  const subject = failure.replicaId === undefined ? "The event loop" : `Replica ${displayName(failure.replicaId)}`;
  return (
    <section className="failure stack raised rounded pad-y-3 pad-x-4" role="alert" aria-labelledby="failure-title">
      <h2 className="large" id="failure-title">
        <OctagonAlert size={18} aria-hidden="true" /> {subject} failed at simulated time {formatClock(failure.at)}. The
        run has stopped.
      </h2>
      <p className="failure-message small wrap-anywhere mono overflow-auto">{failure.message}</p>
      <p className="note">
        {failure.message.endsWith(WORKER_ENDED)
          ? "The browser ended the worker, possibly because memory ran out. You can restart the run."
          : `This is a bug in Replicascope. To reproduce it, repeat your actions with seed ${failure.seed}.`}
      </p>
      <div className="buttons">
        <Button kind="main" onClick={() => void restartRun(services)}>
          Restart run
        </Button>
        <CopyButton failure={failure} />
      </div>
    </section>
  );
}
