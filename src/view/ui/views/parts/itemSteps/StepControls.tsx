/** The buttons that step through the followed item's events, below a suggestion if its write is stuck. */
import { type ReactNode, useRef } from "react";
import { NEXT_STEP_HORIZON } from "../../../../../model/protocol/following/followedItem.ts";
import { dispatchCommand } from "../../../../controllers/dispatchCommand.ts";
import { stepItem } from "../../../../controllers/itemSteps.ts";
import { hasNoNextStep, selectItemSuggestion } from "../../../../narration/following/itemStory.ts";
import { formatShortDuration } from "../../../../store/format.ts";
import { useAction } from "../../../shared/controls/ActionButton.tsx";
import { Button } from "../../../shared/controls/Button.tsx";
import { useEqualView, useServices, useView } from "../../../shared/hooks/appContext.ts";

function Suggestion({ onDone }: { readonly onDone: () => void }): ReactNode {
  const services = useServices();
  const { question, step } = useEqualView(selectItemSuggestion) ?? {};
  if (step?.action.kind !== "give") return null;
  const [first, ...more] = step.action.commands;
  const perform = (): void => {
    onDone();
    void dispatchCommand(services, first, { more, name: step.label });
  };
  return (
    <div className="row apart">
      <p className="strong">{question}</p>
      <Button className="fixed" onClick={perform}>
        {step.label}
      </Button>
    </div>
  );
}

export function StepControls(): ReactNode {
  const services = useServices();
  const isPlaying = useView(({ playing }) => playing);
  const isAtEnd = useView(hasNoNextStep);
  const canGoBack = useView(({ followed }) => (followed?.stepCount ?? 0) > (followed?.isAtStep ? 1 : 0));
  const playPause = useAction("playPause");
  const next = useRef<HTMLButtonElement>(null);
  return (
    <div className="rows gap-1">
      <p className={isAtEnd ? "note" : "only-read"} role="status">
        {isAtEnd ? `There is no further step within ${formatShortDuration(NEXT_STEP_HORIZON)}.` : ""}
      </p>
      <Suggestion onDone={() => next.current?.focus()} />
      <div className="row">
        <Button aria-disabled={!canGoBack} onClick={() => canGoBack && void stepItem(services, "back")}>
          Back
        </Button>
        <Button ref={next} className="grow" kind="main" onClick={() => void stepItem(services, "next")}>
          Next step
        </Button>
        <Button onClick={playPause.perform}>{isPlaying ? "Pause" : "Play"}</Button>
      </div>
    </div>
  );
}
