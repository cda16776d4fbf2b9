/** With the election timers off, lets the user choose who times out, check a prediction, and start again. */

import { type ReactNode, useCallback, useRef, useState, useSyncExternalStore } from "react";
import { nameOf, type ReplicaId } from "../../../../../base/ids.ts";
import type { Frame } from "../../../../../model/protocol/frame.ts";
import { dispatchCommand } from "../../../../controllers/dispatchCommand.ts";
import { intention } from "../../../../controllers/intentions/intention.ts";
import { undoTimeouts } from "../../../../controllers/replication/undoTimeouts.ts";
import { selectStory } from "../../../../narration/selectStory.ts";
import { selectRuleBadge } from "../../../../narration/settingBadges.ts";
import { hasExecuted, selectStoryHistory } from "../../../../narration/storyHistory.ts";
import { Button } from "../../../shared/controls/Button.tsx";
import { LinkButton } from "../../../shared/controls/LinkButton.tsx";
import { lazyComponent } from "../../../shared/controls/lazyComponent.tsx";
import { useEqualViewState, useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { timeOutReplica } from "../../cluster/stage/timeOutEntry.ts";
import { canPredict } from "./canPredict.ts";
import { selectCandidateIds } from "./exerciseState.ts";
import type { PredictionDialogProps } from "./PredictionDialog.tsx";
import "./candidateBar.css";

const PredictionDialog = lazyComponent<PredictionDialogProps>("The votes", () => import("./PredictionDialog.tsx"), {
  getCloser: ({ onClose }) => onClose,
});

function VotesButton({ onChoose }: Pick<PredictionDialogProps, "onChoose">): ReactNode {
  const { frames } = useServices();
  const isOffered = useSyncExternalStore(
    useCallback((onFrame: () => void) => frames.subscribe(onFrame), [frames]),
    () => frames.latest !== undefined && canPredict(frames.latest),
  );
  const [frame, setFrame] = useState<Frame>();
  if (frame !== undefined && !isOffered) setFrame(undefined);
  return isOffered ? (
    <>
      <Button aria-haspopup="dialog" onClick={() => setFrame(frames.latest)}>
        Who can win?
      </Button>
      {frame && <PredictionDialog frame={frame} onChoose={onChoose} onClose={() => setFrame(undefined)} />}
    </>
  ) : null;
}

const pauseAndTimeOut = intention(async (turn, candidateId: ReplicaId) => {
  await turn.run.pause();
  await timeOutReplica(turn, candidateId);
});

export function CandidateBar(): ReactNode {
  const services = useServices();
  const candidateIds = useEqualViewState(selectCandidateIds);
  const isChoosing = candidateIds.length > 0;
  const question = useViewState((state) => selectStory(state).question);
  const hasTimedOut = useViewState((state) => hasExecuted(selectStoryHistory(state), ({ kind }) => kind === "timeOut"));
  const disabledRule = useViewState((state) => selectRuleBadge(state)?.text);
  const runId = useViewState((state) => state.runId);
  const group = useRef<HTMLFieldSetElement>(null);
  const choose = async (candidateId: ReplicaId): Promise<void> => {
    await pauseAndTimeOut(services, candidateId);
    // The step buttons may be in a side panel.
    document.querySelector<HTMLElement>('.step-buttons > [data-kind="main"]')?.focus();
  };
  const startAgain = (): void => {
    group.current?.focus();
    void undoTimeouts(services);
  };
  const turnTimersOn = () => dispatchCommand(services, { kind: "setElectionTimers", electionTimers: undefined });
  return (
    <fieldset
      className="candidate-bar row wrap gap-1 min-w-0 no-focus-ring"
      aria-label="Election"
      tabIndex={-1}
      ref={group}
    >
      {isChoosing ? (
        <>
          {disabledRule === undefined ? null : <p className="full-width">{disabledRule}.</p>}
          <p className="strong full-width">
            {question?.startsWith("Who times out") ? question : "Time out a replica:"}
          </p>
          <div className="candidate-buttons row wrap gap-1 full-width">
            {candidateIds.map((id) => (
              <Button key={id} aria-label={`Time out ${nameOf(id)}`} onClick={() => void choose(id)}>
                {nameOf(id)}
              </Button>
            ))}
          </div>
          <VotesButton key={runId} onChoose={(id) => void choose(id)} />
        </>
      ) : null}
      {hasTimedOut ? <Button onClick={startAgain}>Start again</Button> : null}
      {isChoosing ? <LinkButton onPress={turnTimersOn}>Turn the timers on</LinkButton> : null}
    </fieldset>
  );
}
