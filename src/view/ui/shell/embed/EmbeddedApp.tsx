/**
 * The reduced app shown in an iframe (`?embed=1`), designed for 800×450: the stage, its narration or lesson, and a link
 * to the full app. It uses no browser storage, so it works where that is blocked.
 */

import { ExternalLink, Pause, Play } from "lucide-react";
import { useEffect, useState } from "react";
import { isDiagramName } from "../../../../model/protocol/lessons/diagrams.ts";
import { selectItemStory } from "../../../narration/following/itemStory.ts";
import { isComputingRun } from "../../../narration/selectStory.ts";
import { selectStepStory } from "../../../narration/steps/stepStory.ts";
import { selectLessonProgress, selectMessageDiagramSpan } from "../../../store/lessons/lessonProgress.ts";
import { isPuzzleOpen } from "../../../store/lessons/puzzle.ts";
import { isShardOverview } from "../../../store/shards/shardSelection.ts";
import { selectOffersStep, selectShownPlaying } from "../../../store/timeline/pendingActions.ts";
import { isSteppedView } from "../../../store/views.ts";
import { actionById } from "../../shared/actions/actions.ts";
import { performAction } from "../../shared/actions/performAction.ts";
import { useTheme } from "../../shared/browser/theme.ts";
import { useFocusRecovery } from "../../shared/browser/useFocusRecovery.ts";
import { useViewport } from "../../shared/browser/useViewport.ts";
import { ErrorBoundary } from "../../shared/controls/ErrorBoundary.tsx";
import { lazyComponent } from "../../shared/controls/lazyComponent.tsx";
import { NextStepButton } from "../../shared/controls/StepOffer.tsx";
import { useEqualViewState, useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { useRootAttribute } from "../../shared/hooks/useRootAttribute.ts";
import LessonPlayer from "../../teaching/lessons/LessonPlayer.tsx";
import PuzzlePanel from "../../teaching/puzzle/PuzzlePanel.tsx";
import { Stage } from "../../views/cluster/stage/Stage.tsx";
import { Headline, StoryHeadline } from "../../views/cluster/storyPanel/Headline.tsx";
import { Diagram } from "../../views/Diagram.tsx";
import { CandidateBar } from "../../views/logs/prediction/CandidateBar.tsx";
import { isExercise, selectLogsCaption } from "../../views/logs/prediction/exerciseState.ts";
import EmbeddingMap from "../../views/map/EmbeddingMap.tsx";
import StepBar from "../../views/parts/stepping/StepBar.tsx";
import Dialogs from "../dialogs/Dialogs.tsx";
import { FailureBanner } from "../notices/FailureBanner.tsx";
import { LiveRegion } from "../notices/LiveRegion.tsx";
import { NoticeCard } from "../notices/NoticeCard.tsx";
import { RandomFaultsBadge } from "../notices/RandomFaultsBadge.tsx";
import { SidePanel } from "../panels/SidePanel.tsx";
import { HealButton } from "./HealButton.tsx";
import "./embed.css";
import { toFullPageUrl } from "../../shared/browser/embedUrl.ts";
import { Button } from "../../shared/controls/Button.tsx";
import ShardGrid from "../../views/cluster/shards/ShardGrid.tsx";
import { BackToShards, ShardHeadline } from "../../views/cluster/shards/ShardNarration.tsx";
import ShardMap from "../../views/map/shardMap/ShardMap.tsx";
import { installEmbeddedInput } from "./embeddedInput.ts";

const Spacetime = lazyComponent("The message diagram", () => import("../../views/spacetime/Spacetime.tsx"));
const MessageDiagram = lazyComponent("The lesson’s diagram", () => import("../../teaching/lessons/MessageDiagram.tsx"));

/** The button for play and pause. It does not appear during a lesson, which has its own buttons. */
function PlayButton() {
  const services = useServices();
  const isPlaying = useViewState(selectShownPlaying);
  return (
    <Button className="play-button" kind="main" onClick={() => void performAction(actionById("playPause"), services)}>
      {isPlaying ? <Pause size={16} aria-hidden="true" /> : <Play size={16} aria-hidden="true" />}
      {isPlaying ? "Pause" : "Play"}
    </Button>
  );
}

/** The lesson, the current step, or else the story of the run. */
function Narration({ isTaught, isSharded }: { readonly isTaught: boolean; readonly isSharded: boolean }) {
  const stepStory = useEqualViewState((state) => selectStepStory(state) ?? selectItemStory(state));
  const exerciseStory = useEqualViewState((state) =>
    state.view === "logs" && isExercise(state) ? selectLogsCaption(state) : undefined,
  );
  if (isTaught) return <LessonPlayer />;
  if (exerciseStory !== undefined)
    return (
      <>
        <StoryHeadline story={{ headline: exerciseStory.headline, reason: exerciseStory.reason }} />
        <CandidateBar />
      </>
    );
  if (stepStory !== undefined) return <StoryHeadline story={stepStory} />;
  return isSharded ? <ShardHeadline /> : <Headline />;
}

function MainView() {
  const view = useViewState((state) => state.view);
  const isOfShards = useViewState(isShardOverview);
  const isOfMessages = useViewState((state) => selectMessageDiagramSpan(state) !== undefined);
  if (isDiagramName(view)) return <Diagram name={view} />;
  if (view === "map") return isOfShards ? <ShardMap /> : <EmbeddingMap />;
  if (isOfShards) return <ShardGrid />;
  if (view !== "stage") return <Spacetime isNarrow />;
  return isOfMessages ? <MessageDiagram /> : <Stage />;
}

export default function EmbeddedApp() {
  const services = useServices();
  const isTaught = useViewState(
    (state) => selectLessonProgress(state) !== undefined || state.loadingScenario?.lesson !== undefined,
  );
  const isPuzzle = useViewState(isPuzzleOpen);
  // A history is of no use without reads and writes, so its Write panel takes the place of the story.
  const isWriting = useViewState(({ layout }) => layout.sidePanel === "write");
  const view = useViewState((state) => state.view);
  const isMap = view === "map";
  const isFollowing = useViewState(({ layout }) => layout.isFollowing);
  const isFree = !isTaught && !isPuzzle && !isWriting;
  const hasSteps = isFree && (isFollowing || isSteppedView(view));
  const offersStep = useViewState(selectOffersStep);
  const isSharded = useViewState(({ sharded }) => sharded !== undefined);
  const isOfShards = useViewState(isShardOverview);
  useRootAttribute("computing", useViewState(isComputingRun) ? "" : undefined);
  const [fullPageUrl] = useState(() => toFullPageUrl(location.href));
  useTheme();
  useFocusRecovery([view, isOfShards, isWriting].join());
  useViewport();
  useEffect(() => installEmbeddedInput(services), [services]);
  return (
    <div className="embed stack gap-0" data-steps={hasSteps ? "" : undefined}>
      <main className="app-stage" data-picture={isMap ? "map" : "stage"}>
        <h1 className="sr-only">Replicascope</h1>
        <ErrorBoundary name="The picture">
          <MainView />
        </ErrorBoundary>
        <FailureBanner />
      </main>
      <section className="embed-side column min-h-0" aria-label="What happens">
        {isWriting ? (
          <SidePanel />
        ) : isPuzzle ? (
          <PuzzlePanel />
        ) : (
          <Narration isTaught={isTaught} isSharded={isSharded} />
        )}
        <div className="stage-notes">
          <NoticeCard />
        </div>
        {hasSteps ? <StepBar /> : null}
        <section className="gap-3 pad-y-1 pad-x-4 row wrap flex-none" aria-label="This run">
          {isFree && !hasSteps ? <PlayButton /> : null}
          {isFree && offersStep ? <NextStepButton /> : null}
          {isTaught ? null : <HealButton />}
          {isTaught && isSharded && !isOfShards ? <BackToShards /> : null}
          <RandomFaultsBadge />
          <a className="row gap-1 text-main tap-target" href={fullPageUrl} target="_blank" rel="noopener">
            Open full page
            <ExternalLink size={14} aria-hidden="true" />
            <span className="sr-only">, in a new tab</span>
          </a>
        </section>
      </section>
      <Dialogs />
      <LiveRegion />
    </div>
  );
}
