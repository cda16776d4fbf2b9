/** The banner over the stage while the run is shown again at an earlier instant, where a promise broke. */
import { Undo2 } from "lucide-react";
import { useEffect, useRef } from "react";
import { formatClock } from "../../../base/instants.ts";
import { returnToLive } from "../../page/lookBack.ts";
import { verdictWords } from "../../store/verdict.ts";
import { useServices, useView } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";

/** The banner with the broken promise and a button that returns to where the person was; empty otherwise. */
export function LookBackBanner() {
  const services = useServices();
  const lookBack = useView((state) => state.lookBack);
  const isHere = useView((state) => state.virtualNow === state.lookBack?.at && !state.playing);
  const message = useView(
    ({ verdicts, lookBack: shown }) => verdicts.find(({ name }) => name === shown?.verdict)?.message,
  );
  const button = useRef<HTMLButtonElement>(null);
  // The button gets the focus, so that people who use the keyboard can return immediately.
  useEffect(() => {
    if (lookBack !== undefined) button.current?.focus();
  }, [lookBack]);
  if (lookBack === undefined) return null;
  const { verdict, at, from } = lookBack;
  return (
    <section className="row box wrap apart gap-4 pad-y-1 pad-x-4" aria-labelledby="look-back-title">
      <div className="spreads">
        <h2 id="look-back-title">
          {isHere ? "Standing at" : "Shown again from"} {formatClock(at)}, right after what broke “
          {verdictWords(verdict).promise.replace(/\.$/, "")}”
        </h2>
        <p className="small quiet">{message || lookBack.message}</p>
      </div>
      <Button ref={button} kind="main" onClick={() => void returnToLive(services)}>
        <Undo2 size={16} aria-hidden="true" />
        Return to the run, at {formatClock(from)}
      </Button>
    </section>
  );
}
