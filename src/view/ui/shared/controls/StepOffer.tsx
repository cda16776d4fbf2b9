/** An action leaves a paused run paused. These buttons then offer the way on. */
import type { ReactNode } from "react";
import { useRootAttribute } from "../hooks/useRootAttribute.ts";
import { useAction } from "./ActionButton.tsx";
import { Button } from "./Button.tsx";
import "./stepOffer.css";

export function NextStepButton(): ReactNode {
  return <Button onClick={useAction("step").perform}>Next step</Button>;
}

export default function StepOffer(): ReactNode {
  const { perform: play } = useAction("playPause");
  useRootAttribute("offer", "");
  return (
    <div className="step-offer row wrap" role="group" aria-label="The run is paused">
      <p className="muted">Paused</p>
      <NextStepButton />
      <Button aria-label="Play from here" onClick={play}>
        Play
      </Button>
    </div>
  );
}
