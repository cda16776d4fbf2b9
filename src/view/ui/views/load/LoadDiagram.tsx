/** The replicas' queues and the chart of the load. It shows how retries keep a cluster overloaded. */

import type { SessionReader } from "../../../../model/protocol/session.ts";
import { describeClientLimit } from "../../../narration/overload/overloadStories.ts";
import { hasDiagramStory } from "../../../store/diagramStory.ts";
import { isExploringLesson } from "../../../store/lessons/lessonProgress.ts";
import { isEmbedded } from "../../shared/browser/embedUrl.ts";
import { useViewState } from "../../shared/hooks/appContext.ts";
import { useRunQuery } from "../../shared/hooks/useRunQuery.ts";
import { useUnsupportedReason } from "../../shared/hooks/useUnsupportedReason.ts";
import { DiagramFrame } from "../parts/diagramFrame/DiagramFrame.tsx";
import { LoadChart } from "./LoadChart.tsx";
import { OverloadSandboxStory, OverloadStory, UnsupportedStory } from "./OverloadStory.tsx";
import { QueueCounts, QueueLegend, QueueMarks } from "./QueueDetail.tsx";
import "./overload.css";

const DIAGRAM_NAME = "Queues and load";

const fetchLoad = (session: SessionReader) => session.query("load");

function MeasuredLoad({ hasStory }: { readonly hasStory: boolean }) {
  const { answer, problem } = useRunQuery(fetchLoad);
  const isExploring = useViewState(isExploringLesson);
  const limit = useViewState(({ config }) => answer && config && describeClientLimit(answer, config.workload));
  return (
    <>
      <DiagramFrame
        name={DIAGRAM_NAME}
        title="Requests per second"
        note={answer && <QueueLegend queues={answer.queues} />}
        detail={(id) => answer && <QueueCounts queues={answer.queues} id={id} />}
        figure={(id) => answer && <QueueMarks queues={answer.queues} id={id} />}
      >
        {answer === undefined ? (
          <p className="stack place-centre grow muted" role="status">
            {problem ?? "Replaying the run…"}
          </p>
        ) : (
          <>
            <LoadChart samples={answer.samples} />
            <p className={limit === undefined ? "sr-only" : "warning"} role="status">
              {limit}
            </p>
            {isExploring ? <OverloadSandboxStory load={answer} /> : null}
          </>
        )}
      </DiagramFrame>
      {hasStory ? <OverloadStory load={answer} /> : null}
    </>
  );
}

export default function LoadDiagram() {
  const unsupportedReason = useUnsupportedReason("overload");
  const hasStory = useViewState(hasDiagramStory) && !isEmbedded();
  if (unsupportedReason === undefined) return <MeasuredLoad hasStory={hasStory} />;
  return (
    <>
      <DiagramFrame name={DIAGRAM_NAME} title={DIAGRAM_NAME}>
        <p role="status">{unsupportedReason}</p>
      </DiagramFrame>
      {hasStory ? <UnsupportedStory /> : null}
    </>
  );
}
