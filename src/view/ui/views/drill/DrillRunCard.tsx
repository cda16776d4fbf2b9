/** The banner above a run that was opened from the drill's table: its failure, its figures, their cause and the way back. */
import { ArrowLeft } from "lucide-react";
import { type ReactNode, useEffect, useRef } from "react";
import { showDrill } from "../../../controllers/drillNavigation.ts";
import { selectDrillResult } from "../../../store/drillResult.ts";
import { LARGE_VIEWPORT } from "../../shared/browser/breakpoints.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { useMediaQuery } from "../../shared/hooks/useMediaQuery.ts";
import "./drillRun.css";

export default function DrillRunCard(): ReactNode {
  const services = useServices();
  const scenario = useViewState((state) => state.scenario);
  const result = useViewState(selectDrillResult);
  const isLarge = useMediaQuery(LARGE_VIEWPORT);
  const heading = useRef<HTMLHeadingElement>(null);
  // The pressed cell is gone. On a heading, unlike on a button, Space still pauses the run.
  useEffect(() => heading.current?.focus(), []);
  if (scenario?.drillResult === undefined) return null;
  return (
    <section className="drill-run border-below" aria-label="Run from the failover drill">
      <h2 ref={heading} className="strong" tabIndex={-1}>
        {scenario.title}
      </h2>
      {isLarge || result === undefined ? (
        <p className="drill-run-text small muted">
          {isLarge ? scenario.about : null}{" "}
          <span className="strong text-main">
            {result?.summary ?? "The drill’s figures apply only to the run as it was opened."}
          </span>{" "}
          {result?.cause}
        </p>
      ) : (
        <details className="drill-run-text small muted">
          <summary className="strong text-main">Result: {result.headline}</summary>
          {result.cause ?? scenario.about} {result.summary === result.headline ? null : result.summary}
        </details>
      )}
      <Button onClick={() => void showDrill(services)}>
        <ArrowLeft size={16} aria-hidden="true" />
        Back to the table
      </Button>
    </section>
  );
}
