/** The banner above a run that was opened from the drill's table: its failure, its figures and the way back. */
import { ArrowLeft } from "lucide-react";
import { type ReactNode, useEffect, useRef } from "react";
import { isDrillRunChanged, showDrill } from "../../controllers/drillNavigation.ts";
import { Button } from "../controls/Button.tsx";
import { useServices, useView } from "../hooks/appContext.ts";
import "./drillRun.css";

export default function DrillRunCard(): ReactNode {
  const services = useServices();
  const lesson = useView((state) => state.lesson);
  const isChanged = useView(isDrillRunChanged);
  const heading = useRef<HTMLHeadingElement>(null);
  // The pressed cell is gone. On a heading, unlike on a button, Space still pauses the run.
  useEffect(() => heading.current?.focus(), []);
  if (lesson?.drillResult === undefined) return null;
  return (
    <section className="drill-run line-below" aria-label="Run from the failover drill">
      <h2 ref={heading} className="strong" tabIndex={-1}>
        {lesson.title}
      </h2>
      <p className="small quiet">
        <span className="drill-run-about">{lesson.about} </span>
        <span className="strong ink">
          {isChanged ? "The drill’s figures apply only to the run as it was opened." : lesson.drillResult}
        </span>
      </p>
      <Button onClick={() => void showDrill(services)}>
        <ArrowLeft size={16} aria-hidden="true" />
        Back to the table
      </Button>
    </section>
  );
}
