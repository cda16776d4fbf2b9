/** The run's hash ring, and the shards on each machine. */

import type { ReactNode } from "react";
import { getCurrentScene, selectLessonProgress } from "../../../store/lessons/lessonProgress.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { useViewState } from "../../shared/hooks/appContext.ts";
import { useReportViewReady } from "../../shared/hooks/useViewReady.ts";
import { DiagramFrame } from "../parts/diagramFrame/DiagramFrame.tsx";
import { HostTable } from "./HostTable.tsx";
import { buildHashRing, layOutRing } from "./hashRing.ts";
import { RingFigure } from "./RingFigure.tsx";
import { hidesReassignedArcs, showsModulo } from "./ringReveal.ts";
import { VirtualNodes } from "./VirtualNodes.tsx";
import "./hashRing.css";

function Ring(): ReactNode {
  const frame = useViewState(({ sharded }) => sharded);
  const config = useViewState((state) => state.config);
  const progress = useViewState(selectLessonProgress);
  useReportViewReady(config !== undefined);
  if (config === undefined) return null;
  if (frame?.config.placement !== "ring") {
    return <p className="place-centre stack muted">This cluster does not use consistent hashing, so it has no ring.</p>;
  }
  const ring = buildHashRing(frame, config);
  const virtualNodes = progress && getCurrentScene(progress)?.virtualNodes;
  if (virtualNodes !== undefined)
    return (
      <div className="hash-ring">
        <VirtualNodes actual={ring} alternative={layOutRing(frame, config, virtualNodes)} />
      </div>
    );
  const hasModulo = showsModulo(progress);
  return (
    <div className="hash-ring">
      <div className="hash-ring-frame" data-compared={hasModulo ? "" : undefined}>
        <RingFigure ring={hidesReassignedArcs(progress) ? { ...ring, reassignedArcs: [] } : ring} />
        <HostTable ring={ring} hasModulo={hasModulo} />
      </div>
    </div>
  );
}

function describePlacement({ sharded }: ViewState): string | undefined {
  if (sharded?.config.placement !== "ring") return undefined;
  const { zones, room } = sharded.config;
  return [
    "A shard’s replicas go to the next machines clockwise.",
    ...(zones === undefined ? [] : ["Machines are skipped to spread them over zones."]),
    ...(room === undefined ? [] : ["Full machines are skipped."]),
  ].join(" ");
}

export default function HashRingDiagram(): ReactNode {
  // A lesson introduces the rule in its own time.
  const note = useViewState((state) =>
    selectLessonProgress(state) === undefined ? describePlacement(state) : undefined,
  );
  return (
    <DiagramFrame name="Hash ring" title="Hash ring" note={note && <p className="muted">{note}</p>}>
      <Ring />
    </DiagramFrame>
  );
}
