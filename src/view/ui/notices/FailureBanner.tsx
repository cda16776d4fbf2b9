/** The banner after an exception has stopped the run, with details for a bug report and a button to restart. */
import { OctagonAlert } from "lucide-react";
import { useState } from "react";
import { nameOf } from "../../../base/ids.ts";
import { formatClock } from "../../../base/instants.ts";
import { type Failure, WORKER_ENDED } from "../../../model/protocol/frame.ts";
import { restartRun } from "../../page/runChanges.ts";
import { useServices, useView } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";
import { copyToClipboard } from "../controls/clipboard.ts";

/** The text about an exception for a bug report: the seed, the instant, the replica, and the stack trace. */
function failureDetails({ replicaId, at, seed, message, trace }: Failure): string {
  const who = replicaId === undefined ? "the event loop" : nameOf(replicaId);
  return [`Replicascope: ${who} failed at virtual ${formatClock(at)}, seed ${seed}`, message, ...trace].join("\n");
}

function CopyButton({ failure }: { readonly failure: Failure }) {
  const [label, setLabel] = useState("Copy details");
  const copy = async () => {
    try {
      await copyToClipboard(failureDetails(failure));
      setLabel("Copied");
    } catch {
      setLabel("Copying was refused");
    }
  };
  return <Button onClick={() => void copy()}>{label}</Button>;
}

/** The banner over the stage after an exception has stopped the run; empty without one. */
export function FailureBanner() {
  const services = useServices();
  const failure = useView((state) => state.failure);
  if (failure === undefined) return null;
  const who = failure.replicaId === undefined ? "The event loop" : `Replica ${nameOf(failure.replicaId)}`;
  return (
    <section className="failure rows raised round pad-y-3 pad-x-4" role="alert" aria-labelledby="failure-title">
      <h2 className="large" id="failure-title">
        <OctagonAlert size={18} aria-hidden="true" /> {who} failed at virtual {formatClock(failure.at)}. The run stands
        still.
      </h2>
      <p className="failure-message small breaks mono scrolls">{failure.message}</p>
      <p className="note">
        {failure.message.endsWith(WORKER_ENDED)
          ? "The browser took it away, as it does when memory runs out. The same run can begin again."
          : `This is a defect of Replicascope. Seed ${failure.seed} and what you did bring it back.`}
      </p>
      <div className="buttons">
        <Button kind="main" onClick={() => void restartRun(services)}>
          Restart this run
        </Button>
        <CopyButton failure={failure} />
      </div>
    </section>
  );
}
