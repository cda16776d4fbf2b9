/** How far the table is, with a button that cancels, continues or retries it. */
import type { ReactNode } from "react";
import { hasManyShards } from "../../../../drill/drillPlan.ts";
import type { DrillTable } from "../../../../drill/drillTypes.ts";
import { LinkButton } from "../../shared/controls/LinkButton.tsx";
import { useServices } from "../../shared/hooks/appContext.ts";
import { getDrillSession } from "./drillSession.ts";
import type { Work } from "./drillState.ts";

const BUTTON_LABELS = { running: "Cancel", cancelled: "Continue", failed: "Try again" } as const;

export function DrillProgress({ work }: { readonly work: Work<DrillTable> }): ReactNode {
  const drill = getDrillSession(useServices());
  if (work.status === "complete") return null;
  const { finishedRuns, totalRuns, columns, seeds } = work.value;
  const count = `${finishedRuns} of ${totalRuns} runs`;
  // With one seed, a cell's first result is final.
  const provisional = seeds > 1 ? ", so figures in italics are provisional" : "";
  const duration = columns.some(hasManyShards) ? ", which can take minutes" : "";
  return (
    <div className="drill-progress row wrap small">
      {work.status === "failed" ? (
        <p className="strong" role="alert">
          The drill stopped after {count}: {work.error}
        </p>
      ) : (
        <>
          <progress aria-label="Finished runs" value={finishedRuns} max={totalRuns} />
          <p className="quiet digits">
            {work.status === "running" ? `${count}${provisional}${duration}` : `Cancelled after ${count}`}
          </p>
        </>
      )}
      <LinkButton onPress={() => (work.status === "running" ? drill.cancelTable() : drill.continueTable())}>
        {BUTTON_LABELS[work.status]}
      </LinkButton>
    </div>
  );
}
