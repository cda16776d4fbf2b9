import type { ReactNode } from "react";
import { stepItem } from "../../../../controllers/itemSteps.ts";
import { Button } from "../../../shared/controls/Button.tsx";
import { useServices } from "../../../shared/hooks/appContext.ts";

export function StepControls(): ReactNode {
  const services = useServices();
  return (
    <div className="row">
      <Button onClick={() => void stepItem(services, "back")}>Back</Button>
      <Button className="grow" kind="main" onClick={() => void stepItem(services, "next")}>
        Next step
      </Button>
      <Button onClick={() => void services.session.play()}>Play</Button>
    </div>
  );
}
