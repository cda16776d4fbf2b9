import { hasDiagramStory } from "../../../store/diagramStory.ts";
import { isWatchingDrillRun } from "../../../store/layout/layers.ts";
import { hasLessonText } from "../../../store/lessons/lessonText.ts";
import { selectOffersStep } from "../../../store/timeline/pendingActions.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { isPageView, isStandaloneView } from "../../../store/views.ts";
import { LARGE_VIEWPORT } from "../../shared/browser/breakpoints.ts";
import { lazyComponent } from "../../shared/controls/lazyComponent.tsx";
import { useViewState } from "../../shared/hooks/appContext.ts";
import { useMediaQuery } from "../../shared/hooks/useMediaQuery.ts";
import { NoticeCard } from "./NoticeCard.tsx";
import { RunLoadingCard } from "./ProgressCard.tsx";
import { ScenarioCard } from "./ScenarioCard.tsx";

/** The progress of building search indexes. Only large indexes take long enough for it to be visible. */
const IndexingCard = lazyComponent("The indexing progress", () => import("./IndexingCard.tsx"));

const RewindBanner = lazyComponent("The violation’s banner", () => import("./RewindBanner.tsx"));
const StepOffer = lazyComponent("The step buttons", () => import("../../shared/controls/StepOffer.tsx"), {
  isQuiet: true,
});

/** Lessons and puzzles set their own pace. A view without a text column would have to shrink for the offer. */
function showsStepOffer(state: ViewState): boolean {
  return selectOffersStep(state) && !hasLessonText(state) && (hasDiagramStory(state) || !isStandaloneView(state.view));
}

/** Messages and progress beside the stage. Nothing hides a message, but the other cards give way. */
export function StageCards() {
  const showsViolation = useViewState((state) => state.shownViolation !== undefined);
  const hasNotice = useViewState((state) => state.notice !== undefined);
  const isOpening = useViewState((state) => state.loadProgress !== undefined);
  const isIndexing = useViewState((state) => state.indexProgress !== undefined);
  const isLesson = useViewState(hasLessonText);
  const hidesScenario = useViewState((state) => isPageView(state.view) || isWatchingDrillRun(state));
  const isFree = !showsViolation && !isOpening && !isIndexing;
  // A small viewport has room for only one card.
  const isLarge = useMediaQuery(LARGE_VIEWPORT);
  const offersStep = useViewState(showsStepOffer) && isFree && (isLarge || !hasNotice);
  const hasScenario = isFree && !hasNotice && !isLesson && !hidesScenario && (isLarge || !offersStep);
  return (
    <div className="stage-notes">
      <RunLoadingCard />
      {isIndexing ? <IndexingCard /> : null}
      {showsViolation ? <RewindBanner /> : null}
      {/* This element always exists: screen readers do not announce one that appears with its message. */}
      <div className="notice-place" role="status">
        {hasNotice ? <NoticeCard /> : null}
      </div>
      {hasScenario ? <ScenarioCard /> : null}
      {offersStep ? <StepOffer /> : null}
    </div>
  );
}
