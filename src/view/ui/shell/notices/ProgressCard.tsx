/** Cards that show the progress of a long computation, such as replaying a run before it opens. */
import { type ReactNode, useState } from "react";
import { plural } from "../../../../base/formatText.ts";
import { formatElapsed } from "../../../store/format.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";

interface ProgressCardProps {
  /** A name such as "Computing a run". Screen readers announce only this, not each step of the progress. */
  readonly name: string;
  /** The first word of the visible text. */
  readonly verb: string;
  readonly text: string;
  readonly completed: number;
  readonly total: number;
  /** The name of the progress bar for screen readers. */
  readonly progressLabel: string;
  /** The button that cancels the computation. */
  readonly children: ReactNode;
}

/** A card with the progress of a long computation as text and as a bar, with a button that cancels it. */
export function ProgressCard({ name, verb, text, completed, total, progressLabel, children }: ProgressCardProps) {
  return (
    <section className="card opening row gap-3 box pad-y-1 pad-x-2" aria-label={name}>
      <p className="sr-only" role="status">
        {name}
      </p>
      <div className="grow">
        <p aria-hidden="true">
          {verb} {text}
        </p>
        <progress className="full-width block" max={Math.max(1, total)} value={completed} aria-label={progressLabel} />
      </div>
      {children}
    </section>
  );
}

/** The card with the progress of a run that is being computed before it opens; empty otherwise. */
export function RunLoadingCard() {
  const services = useServices();
  const current = useViewState((state) => state.loadProgress);
  const hasBacklog = useViewState((state) => state.hasBacklog);
  // The card stays between two replays, because the page is not done yet.
  const [progress, setProgress] = useState(current);
  if (progress !== current && (current !== undefined || !hasBacklog)) setProgress(current);
  const waitingCount = useViewState((state) => state.waitingCount);
  if (progress === undefined) return null;
  const { reachedAt, end } = progress;
  const waiting = waitingCount === 0 ? "" : `, then ${plural(waitingCount, "more action")}`;
  const text = `${formatElapsed(reachedAt)} of ${formatElapsed(end)}${waiting}`;
  return (
    <ProgressCard
      name="Computing a run"
      verb="Computing"
      progressLabel="Computation progress"
      text={text}
      completed={reachedAt}
      total={end}
    >
      <Button onClick={() => services.intentions.cancel()}>Cancel</Button>
    </ProgressCard>
  );
}
