/** The buttons that step through the run. For a followed item, they stand below a suggestion if its write is stuck. */

import { type ReactNode, useRef, useState } from "react";
import { formatDuration } from "../../../../../base/formatTime.ts";
import { NEXT_STEP_HORIZON } from "../../../../../model/protocol/steps/steps.ts";
import { dispatchCommand } from "../../../../controllers/dispatchCommand.ts";
import { type StepSubject, takeStep } from "../../../../controllers/steps/steps.ts";
import { hasNoNextStep, selectItemSuggestion } from "../../../../narration/following/itemStory.ts";
import { selectSupports } from "../../../../store/featureSupport.ts";
import { awaitsFirstWrite } from "../../../../store/following/followedItem.ts";
import { selectShownPlaying } from "../../../../store/timeline/pendingActions.ts";
import type { ViewState } from "../../../../store/viewStore.ts";
import { isMessageDiagram } from "../../../../store/views.ts";
import { useAction } from "../../../shared/controls/ActionButton.tsx";
import { Button } from "../../../shared/controls/Button.tsx";
import { LinkButton } from "../../../shared/controls/LinkButton.tsx";
import { useEqualViewState, useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { useReplacesStepOffer } from "../../../shared/hooks/useReplacesStepOffer.ts";
import "./steppingPanel.css";

function Suggestion({ onDone }: { readonly onDone: () => void }): ReactNode {
  const services = useServices();
  const { question, button } = useEqualViewState(selectItemSuggestion) ?? {};
  if (button?.action.kind !== "sendCommands") return null;
  const [first, ...extraCommands] = button.action.commands;
  const perform = (): void => {
    onDone();
    void dispatchCommand(services, first, { extraCommands, name: button.label });
  };
  return (
    <div className="row justify-between">
      <p className="strong">{question}</p>
      <Button className="flex-none" onClick={perform}>
        {button.label}
      </Button>
    </div>
  );
}

/** True if a fault may cause an election, and no suggestion needs the space. */
function offersAllSteps(state: ViewState): boolean {
  const hasFault =
    state.disconnectedLinks.length > 0 || state.replicas.some(({ alive, role }) => !alive || role === "candidate");
  return hasFault && selectSupports(state, "timeOut") && selectItemSuggestion(state) === undefined;
}

function DiagramToggle(): ReactNode {
  const isOpen = useViewState(({ view }) => isMessageDiagram(view));
  const { perform } = useAction("view-spacetime");
  return (
    <Button aria-pressed={isOpen} onClick={perform}>
      Diagram
    </Button>
  );
}

export function StepControls({ hasItem = false }: { readonly hasItem?: boolean }): ReactNode {
  const [showsAll, setShowsAll] = useState(false);
  const panel = useViewState(({ layout }) => layout.sidePanel);
  // The inspected message or replica may have nothing to do with the item.
  const isInspecting = panel === "inspector";
  const hasChoice = useViewState((state) => hasItem && (isInspecting || offersAllSteps(state))) || showsAll;
  const subject: StepSubject = hasItem && !showsAll ? "item" : "cluster";
  const followsItem = subject === "item";
  const services = useServices();
  const isPlaying = useViewState(selectShownPlaying);
  useReplacesStepOffer();
  const isAtEnd = useViewState((state) => (followsItem ? hasNoNextStep(state) : state.stepOutcome?.isAtEnd));
  const canGoBack = useViewState(({ followedItem, virtualNow }) =>
    followsItem ? (followedItem?.stepCount ?? 0) > (followedItem?.isAtStep ? 1 : 0) : virtualNow > 0,
  );
  const isWriteNext = useViewState(
    ({ followedItem }) => followsItem && panel === "write" && awaitsFirstWrite(followedItem),
  );
  const itemNote = isInspecting ? "Next step follows your item. " : "Next step skips votes. ";
  const playPause = useAction("playPause");
  const next = useRef<HTMLButtonElement>(null);
  return (
    <div className="stack gap-1">
      <p className={isAtEnd ? "note" : "sr-only"} role="status">
        {isAtEnd ? `There is no further step within ${formatDuration(NEXT_STEP_HORIZON)}.` : ""}
      </p>
      {followsItem ? <Suggestion onDone={() => next.current?.focus()} /> : null}
      {hasChoice ? (
        <p className="note">
          {showsAll ? "Next step shows everything. " : itemNote}
          <LinkButton onPress={() => setShowsAll(!showsAll)}>
            {showsAll ? "Only this item" : "Show everything"}
          </LinkButton>
        </p>
      ) : null}
      <div className="step-buttons row wrap gap-1">
        <Button aria-disabled={!canGoBack} onClick={() => canGoBack && void takeStep(services, "back", subject)}>
          Back
        </Button>
        <Button
          ref={next}
          kind={isWriteNext ? undefined : "main"}
          onClick={() => void takeStep(services, "next", subject)}
        >
          Next step
        </Button>
        <Button onClick={playPause.perform}>{isPlaying ? "Pause" : "Play"}</Button>
        {hasItem ? <DiagramToggle /> : null}
      </div>
    </div>
  );
}
