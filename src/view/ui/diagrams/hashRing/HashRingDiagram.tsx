/** Replaces the stage in a lesson about consistent hashing: the run's hash ring, and the shards on each machine. */
import { selectLessonProgress } from "../../../store/lessonProgress.ts";
import { useView } from "../../hooks/appContext.ts";
import { useReportViewReady } from "../../hooks/useViewReady.ts";
import { HostTable } from "./HostTable.tsx";
import { buildHashRing } from "./hashRing.ts";
import { RingFigure } from "./RingFigure.tsx";
import { hidesTakenArcs, showsModulo } from "./ringReveal.ts";
import "./hashRing.css";

export default function HashRingDiagram() {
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
    <section className="hash-ring" aria-label="Hash ring">
      <div className="hash-ring-frame" data-compared={hasModulo ? "" : undefined}>
        <RingFigure ring={hidesTakenArcs(progress) ? { ...ring, takenArcs: [] } : ring} />
        <HostTable ring={ring} hasModulo={hasModulo} />
      </div>
    </section>
  );
}
