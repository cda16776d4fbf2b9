/** The run's hash ring, and the shards on each machine. */

import type { ReactNode } from "react";
import { selectLessonProgress } from "../../../store/lessonProgress.ts";
import { DiagramFrame } from "../../controls/DiagramFrame.tsx";
import { useView } from "../../hooks/appContext.ts";
import { useReportViewReady } from "../../hooks/useViewReady.ts";
import { HostTable } from "./HostTable.tsx";
import { buildHashRing } from "./hashRing.ts";
import { RingFigure } from "./RingFigure.tsx";
import { hidesTakenArcs, showsModulo } from "./ringReveal.ts";
import "./hashRing.css";

function Ring(): ReactNode {
  const frame = useView(({ sharded }) => sharded);
  const config = useView((state) => state.config);
  const progress = useView(selectLessonProgress);
  useReportViewReady(config !== undefined);
  if (config === undefined) return null;
  if (frame?.config.placement !== "ring") {
    return <p className="centre rows quiet">This cluster does not use consistent hashing, so it has no ring.</p>;
  }
  const ring = buildHashRing(frame, config);
  const hasModulo = showsModulo(progress);
  return (
    <div className="hash-ring">
      <div className="hash-ring-frame" data-compared={hasModulo ? "" : undefined}>
        <RingFigure ring={hidesTakenArcs(progress) ? { ...ring, takenArcs: [] } : ring} />
        <HostTable ring={ring} hasModulo={hasModulo} />
      </div>
    </div>
  );
}

export default function HashRingDiagram(): ReactNode {
  return (
    <DiagramFrame name="Hash ring" title="Hash ring">
      <Ring />
    </DiagramFrame>
  );
}
