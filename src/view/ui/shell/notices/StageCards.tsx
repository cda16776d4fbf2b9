import { isWatchingDrillRun } from "../../../store/layout/layers.ts";
import { hasLessonText } from "../../../store/lessons/lessonText.ts";
import { isPageView } from "../../../store/views.ts";
import { lazyComponent } from "../../shared/controls/lazyComponent.tsx";
import { useViewState } from "../../shared/hooks/appContext.ts";
import { NoticeCard } from "./NoticeCard.tsx";
import { RunLoadingCard } from "./ProgressCard.tsx";
import { RewindBanner } from "./RewindBanner.tsx";
import { ScenarioCard } from "./ScenarioCard.tsx";

/** The progress of building search indexes. Only large indexes take long enough for it to be visible. */
const IndexingCard = lazyComponent("The indexing progress", () => import("./IndexingCard.tsx"));

/** Messages and progress beside the stage, of which only one is visible at a time. A computation hides no message. */
export function StageCards() {
  const showsViolation = useViewState((state) => state.shownViolation !== undefined);
  const hasNotice = useViewState((state) => state.notice !== undefined);
  const isOpening = useViewState((state) => state.loadProgress !== undefined);
  const isIndexing = useViewState((state) => state.indexProgress !== undefined);
  const isLesson = useViewState(hasLessonText);
  const hidesScenario = useViewState((state) => isPageView(state.view) || isWatchingDrillRun(state));
  const isFree = !showsViolation && !isOpening && !isIndexing;
  return (
    <div className="stage-notes">
      {isOpening ? <RunLoadingCard /> : null}
      {isIndexing ? <IndexingCard /> : null}
      {showsViolation ? <RewindBanner /> : null}
      {/* This element always exists: screen readers do not announce one that appears with its message. */}
      <div className="notice-place" role="status">
        {hasNotice && !showsViolation ? <NoticeCard /> : null}
      </div>
      {isFree && !hasNotice && !isLesson && !hidesScenario ? <ScenarioCard /> : null}
    </div>
  );
}
