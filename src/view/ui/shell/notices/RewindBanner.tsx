/** The banner shown after the run has been rewound to a guarantee violation. */

import { Undo2 } from "lucide-react";
import { useEffect, useRef } from "react";
import { formatClock } from "../../../../base/formatTime.ts";
import { returnToLive } from "../../../controllers/guarantees/showViolation.ts";
import { describeGuarantee, rewordViolation } from "../../../narration/guarantees/guaranteeText.ts";
import { selectLossFigures } from "../../../store/writes/lostWrites.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";

/** Names the violated guarantee, and offers a button that returns to the user's previous position. */
export default function RewindBanner() {
  const services = useServices();
  const shownViolation = useViewState((state) => state.shownViolation);
  const isAtViolation = useViewState((state) => state.virtualNow === state.shownViolation?.at && !state.isPlaying);
  const message = useViewState((state) => {
    const { verdicts, shownViolation: violation } = state;
    const current = verdicts.find(({ name }) => name === violation?.verdict)?.message;
    return rewordViolation(current || (violation?.message ?? ""), selectLossFigures(state));
  });
  const button = useRef<HTMLButtonElement>(null);
  // The button gets the focus, so that users who use the keyboard can return immediately.
  useEffect(() => {
    if (shownViolation !== undefined) button.current?.focus();
  }, [shownViolation]);
  if (shownViolation === undefined) return null;
  const { verdict, at, from } = shownViolation;
  return (
    <section className="row box wrap justify-between gap-4 pad-y-1 pad-x-4" aria-labelledby="look-back-title">
      <div className="grow-wide">
        <h2 id="look-back-title">
          {isAtViolation ? "Paused at" : "Replaying from"} {formatClock(at)}, just after the violation of “
          {describeGuarantee(verdict).guarantee.replace(/\.$/, "")}”
        </h2>
        <p className="small muted">{message}</p>
      </div>
      <Button ref={button} kind="main" onClick={() => void returnToLive(services)}>
        <Undo2 size={16} aria-hidden="true" />
        Return to the run at {formatClock(from)}
      </Button>
    </section>
  );
}
