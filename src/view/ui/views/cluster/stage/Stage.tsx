/**
 * The stage: the app's main view of the cluster. React renders its containers, menus, tags and legend, while `../../../drawing/figures`
 * updates replicas, links and messages on every frame.
 */

import { selectSupports } from "../../../../store/featureSupport.ts";
import { hasLessonText } from "../../../../store/lessons/lessonText.ts";
import { isPreviewShown } from "../../../../store/search/searchPanel.ts";
import "./stage.css";
import "./figures.css";
import "./nodes.css";
import "./labels.css";
import "./clients.css";
import "./peers.css";
import "./controller.css";
import "./tags.css";
import { useCallback, useEffect, useState } from "react";
import { plural } from "../../../../../base/formatText.ts";
import { getCompareBlockedReason, selectLessonProgress } from "../../../../store/lessons/lessonProgress.ts";
import { filterVoters } from "../../../../store/membership/membershipView.ts";
import { lazyComponent } from "../../../shared/controls/lazyComponent.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import type { FigureTarget } from "../gestures/figureInput.ts";
import { Legend, PresenterLegend } from "./Legend.tsx";
import { offerPressToLesson } from "./lessonPress.ts";
import { PartitionTag } from "./PartitionTag.tsx";
import { ReplicaOutlines } from "./ReplicaOutlines.tsx";
import { useStageFigure } from "./useStageFigure.ts";

/** Loaded on the first click, because the menu code would be a fifth of the initial bundle. */
const FigureMenu = lazyComponent("The menu", () => import("./StageMenu.tsx"), {
  getCloser: ({ isOpen, onClose }) => (isOpen ? onClose : undefined),
});

const LessonPins = lazyComponent("The lesson overlay", () => import("../../../teaching/lessons/LessonMarkers.tsx"));

const AnswerBadge = lazyComponent("The search badge", () => import("./AnswerBadge.tsx"), { isQuiet: true });
const ConflictTag = lazyComponent("The conflict marker", () => import("./ConflictTag.tsx"));

export function Stage() {
  const services = useServices();
  const { store } = services;
  const [target, setTarget] = useState<FigureTarget>();
  const [isOpen, setOpen] = useState(false);
  const replicaCount = useViewState((state) => filterVoters(state.replicas).length);
  const isLesson = useViewState((state) => selectLessonProgress(state) !== undefined);
  const showsProtocolMarks = useViewState((state) => state.showsProtocolMarks);
  const presentsLesson = useViewState((state) => state.isPresenting && hasLessonText(state));
  const isWatched = useViewState(isPreviewShown);
  // The mark of a conflict opens the conflict view, so it is hidden without that view and while a question is open.
  const hasConflict = useViewState(
    (state) =>
      state.conflict !== undefined &&
      selectSupports(state, "conflictView") &&
      getCompareBlockedReason(state) === undefined,
  );
  const openMenu = useCallback(
    (figure: FigureTarget) => {
      const state = store.getState();
      const { selection, element } = figure;
      if (offerPressToLesson(services, element, selection.kind === "replica" ? selection.replicaId : undefined)) return;
      // Menus act on the real run, so close any what-if preview.
      store.getState().resetWhatIf();
      state.select(selection);
      setTarget(figure);
      setOpen(true);
    },
    [services, store],
  );
  const close = useCallback(() => setOpen(false), []);
  useEffect(() => {
    target?.element.setAttribute("aria-expanded", String(isOpen));
    return () => target?.element.setAttribute("aria-expanded", "false");
  }, [target, isOpen]);
  const { refs, layout, legendSources } = useStageFigure(openMenu);
  const legendProps = { ...legendSources, hasLogs: layout?.sizes.rows.log !== 0 };
  return (
    <>
      <section className="stage" aria-label="Stage" ref={refs.viewport}>
        <div className="stage-window">
          <div className="stage-plane" ref={refs.container}>
            <div
              className="stage-figure no-focus-ring"
              ref={refs.surface}
              role="group"
              tabIndex={-1}
              aria-label={`Cluster of ${plural(replicaCount, "replica")}`}
            />
            <canvas className="stage-flights" ref={refs.canvas} />
            {layout?.announcedReplicas.length ? <ReplicaOutlines layout={layout} /> : null}
            <PartitionTag layout={layout} />
            {hasConflict && layout !== undefined && !layout.sizes.isFollowing ? <ConflictTag layout={layout} /> : null}
            {isLesson && layout !== undefined ? <LessonPins layout={layout} /> : null}
            {isWatched && layout !== undefined ? <AnswerBadge layout={layout} /> : null}
          </div>
        </div>
        {target === undefined ? null : <FigureMenu target={target} isOpen={isOpen} onClose={close} />}
      </section>
      {presentsLesson && !isWatched ? <PresenterLegend {...legendProps} isDetailed={showsProtocolMarks} /> : null}
      {showsProtocolMarks && !presentsLesson ? <Legend {...legendProps} /> : null}
    </>
  );
}
