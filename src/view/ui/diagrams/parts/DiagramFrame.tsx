/** The compact cluster, the heading and the outer box of a diagram that replaces the stage. */

import { type ReactNode, useEffect, useRef } from "react";
import { isLessonLoading } from "../../../store/lectureState.ts";
import { isLessonOpen, selectSceneDiagram } from "../../../store/lessonProgress.ts";
import { isPuzzleOpen } from "../../../store/puzzle.ts";
import { CompactCluster, type ReplicaDetails } from "../../compactCluster/CompactCluster.tsx";
import { ClockedSection } from "../../controls/ClockedSection.tsx";
import { CloseViewButton } from "../../controls/CloseViewButton.tsx";
import { useView } from "../../hooks/appContext.ts";
import "./diagramFrame.css";

interface DiagramFrameProps extends ReplicaDetails {
  /** The accessible name of the region. */
  readonly name: string;
  readonly title: string;
  /** A short explanation or legend beside the title. */
  readonly note?: ReactNode;
  readonly children: ReactNode;
}

export function DiagramFrame({ name, title, note, detail, figure, children }: DiagramFrameProps) {
  const isScene = useView((state) => selectSceneDiagram(state) === state.picture);
  const region = useRef<HTMLElement>(null);
  // A lesson keeps the focus on its own text, also in the render between a diagram's scene and the next picture.
  const takesFocus = useRef(
    useView((state) => !isLessonOpen(state) && !isLessonLoading(state) && !isPuzzleOpen(state)),
  );
  useEffect(() => {
    if (takesFocus.current) region.current?.focus({ preventScroll: true });
  }, []);
  return (
    <ClockedSection
      className="diagram unringed"
      aria-label={name}
      ref={region}
      tabIndex={-1}
      data-scene={isScene ? "" : undefined}
    >
      <div className="diagram-content column">
        <div className="compact-bar">
          <CompactCluster detail={detail} figure={figure} />
          {isScene ? null : <CloseViewButton />}
        </div>
        <header className="diagram-header">
          <h2 className="diagram-title bold breaks">{title}</h2>
          {note}
        </header>
        {children}
      </div>
    </ClockedSection>
  );
}
