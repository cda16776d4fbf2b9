/** How far the table is, with a button that cancels, continues or retries it. */
import type { ReactNode } from "react";
import { hasManyShards } from "../../../../drill/drillPlan.ts";
import type { DrillTable } from "../../../../drill/drillTypes.ts";
import { LinkButton } from "../../shared/controls/LinkButton.tsx";
import { useServices } from "../../shared/hooks/appContext.ts";
import { getDrillSession } from "./drillSession.ts";
import type { Progress } from "./drillState.ts";

const BUTTON_LABELS = { running: "Cancel", cancelled: "Continue", failed: "Try again" } as const;

export function DrillProgress({ progress }: { readonly progress: Progress<DrillTable> }): ReactNode {
  const drill = getDrillSession(useServices());
  if (progress.status === "complete") return null;
  const { finishedRuns, totalRuns, columns, seeds } = progress.value;
  const count = `${finishedRuns} of ${totalRuns} runs`;
  // With one seed, a cell's first result is final.
  const provisional = seeds > 1 ? ", so figures in italics are provisional" : "";
  const duration = columns.some(hasManyShards) ? ", which can take minutes" : "";
  return (
    <div className="drill-progress row wrap small">
      {progress.status === "failed" ? (
        <p className="strong" role="alert">
          The drill stopped after {count}: {progress.error}
        </p>
      ) : (
        <>
          <progress aria-label="Finished runs" value={finishedRuns} max={totalRuns} />
          <p className="muted tabular-nums">
            {progress.status === "running" ? `${count}${provisional}${duration}` : `Cancelled after ${count}`}
          </p>
        </>
      )}
      <LinkButton onPress={() => (progress.status === "running" ? drill.cancelTable() : drill.continueTable())}>
        {BUTTON_LABELS[progress.status]}
      </LinkButton>
    </div>
  );
}
