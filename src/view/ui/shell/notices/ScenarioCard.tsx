/** A card with the loaded scenario's title, which expands to show its description. */
import { ChevronDown, ChevronUp, X } from "lucide-react";
import { useState } from "react";
import { leaveLessons } from "../../../controllers/runLifecycle.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { IconButton } from "../../shared/controls/IconButton.tsx";
import { lazyComponent } from "../../shared/controls/lazyComponent.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";

const ScenarioDescription = lazyComponent("The description", () => import("./ScenarioDescription.tsx"));

/** Renders nothing if no scenario is loaded or the user has hidden the card. */
export function ScenarioCard() {
  const services = useServices();
  const scenario = useViewState((state) => (state.isScenarioCardHidden ? undefined : state.scenario));
  const [isOpen, setOpen] = useState(false);
  if (scenario === undefined) return null;
  const hide = () => services.store.getState().hideScenarioCard();
  return (
    <aside className="card scenario-card stack gap-0 one-column box pad-y-1 pad-x-2" aria-label="Scenario">
      <div className="row justify-between">
        <button
          type="button"
          className="row strong grow min-w-0 tap-target"
          aria-expanded={isOpen}
          aria-controls="scenario-card-about"
          onClick={() => setOpen(!isOpen)}
        >
          <span className={isOpen ? undefined : "truncate"}>{scenario.title}</span>
          {isOpen ? <ChevronDown size={16} aria-hidden="true" /> : <ChevronUp size={16} aria-hidden="true" />}
        </button>
        <div className="scenario-card-buttons row">
          <Button onClick={() => void leaveLessons(services)}>Leave</Button>
          <IconButton className="flex-none" name="Dismiss this note" Icon={X} size={16} onClick={hide} />
        </div>
      </div>
      {isOpen ? (
        <section
          className="scenario-card-about muted scroll-y"
          id="scenario-card-about"
          aria-label="About"
          // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard.
          tabIndex={0}
        >
          <ScenarioDescription name={scenario.name} about={scenario.about} />
        </section>
      ) : null}
    </aside>
  );
}
