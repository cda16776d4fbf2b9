/** The card beside a run that was opened from the drill's table: its failure, its figures and the way back. */
import { ArrowLeft } from "lucide-react";
import type { ReactNode } from "react";
import { showDrill } from "../../controllers/drillNavigation.ts";
import { Button } from "../controls/Button.tsx";
import { useServices, useView } from "../hooks/appContext.ts";

export default function DrillRunCard(): ReactNode {
  const services = useServices();
  const lesson = useView((state) => state.lesson);
  if (lesson?.drillResult === undefined) return null;
  return (
    <section className="drill-run row gap-4" aria-label="Run from the failover drill">
      <Button onClick={() => void showDrill(services)}>
        <ArrowLeft size={16} aria-hidden="true" />
        Back to the table
      </Button>
    </section>
  );
}
