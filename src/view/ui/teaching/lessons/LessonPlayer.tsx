/** Shows the current lesson beside the stage. In an iframe, its shortcuts and the links that leave it are disabled. */
import { X } from "lucide-react";
import { useEffect } from "react";
import {
  answerLessonQuestion,
  getLessonToReturnTo,
  goToNextLessonStep,
  goToPreviousLessonStep,
  isReplayLoading,
  REPLAY_LOADING_TEXT,
  restoreLessonRun,
  syncLessonWithRun,
} from "../../../controllers/lessons/lessonPlayback.ts";
import { leaveLessons } from "../../../controllers/runLifecycle.ts";
import { isLessonLoading } from "../../../store/lessons/lectureState.ts";
import {
  canAdvanceScene,
  getNarratedProgress,
  getSceneAnswer,
  getSceneQuestion,
  isExploringLesson,
  isPlayingToStop,
  type LessonProgress,
  selectLessonProgress,
} from "../../../store/lessons/lessonProgress.ts";
import { isEmbedded } from "../../shared/browser/embedUrl.ts";
import { focusNarration } from "../../shared/browser/useFocusRecovery.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { IconButton } from "../../shared/controls/IconButton.tsx";
import { LinkButton } from "../../shared/controls/LinkButton.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { WhatIfAnswer } from "../whatIf/WhatIfAnswer.tsx";
import { AnswerControls } from "./AnswerControls.tsx";
import LessonNarration, { LessonHeading } from "./LessonNarration.tsx";
import { LessonPanel } from "./LessonPanel.tsx";
import { LessonSearchResults } from "./LessonSearchResults.tsx";
import { LessonWhatIf } from "./LessonWhatIf.tsx";
import { LoadingBar } from "./LoadingBar.tsx";
import { getNextLessonName, openNextLesson } from "./lessonNavigation.ts";
import { installLessonShortcuts } from "./lessonShortcuts.ts";
import { PresentButton } from "./PresentButton.tsx";
import { FollowUpLinks, QuestionOutcome } from "./QuestionOutcome.tsx";
import { SandboxPanel } from "./SandboxPanel.tsx";
import { SavedPlace } from "./SavedPlace.tsx";
import { SceneMetricDisplay } from "./SceneMetricDisplay.tsx";
import { editLessonLogs, openSandbox, tryLessonSuggestion } from "./sandbox.ts";
import { useLessonLayout } from "./sceneView.ts";

/** The progress bar, with buttons to present or leave the lesson. */
function LessonHeader({ progress }: { readonly progress: LessonProgress }) {
  const services = useServices();
  const { scenes } = progress.lesson;
  const positionText = progress.step === "over" ? "The end" : `scene ${progress.sceneIndex + 1} of ${scenes.length}`;
  return (
    <>
      <p className="gap-1 flex grow">
        <span className="sr-only">{positionText}</span>
        {scenes.map((scene, index) => (
          <span
            key={`${index} ${scene.say}`}
            className="lesson-dot grow rounded"
            aria-hidden="true"
            data-done={index <= progress.sceneIndex ? "" : undefined}
          />
        ))}
      </p>
      <PresentButton />
      {isEmbedded() ? null : (
        <IconButton
          name="Leave the lesson"
          title="Leave the lesson"
          Icon={X}
          onClick={() => void leaveLessons(services)}
        />
      )}
    </>
  );
}

/** The toolbar shows the mode and the write quorum, which would give away questions about these measures. */
const MEASURES_REVEALED_BY_TOOLBAR: ReadonlySet<string> = new Set(["copies", "writeTime", "downAtSave"]);

function shouldHideSettings(progress: LessonProgress): boolean {
  return progress.step === "asking" && MEASURES_REVEALED_BY_TOOLBAR.has(getSceneQuestion(progress)?.measure.of ?? "");
}

/** Goes to the next step or, at the end, to the next lesson or the lesson list. */
function NextButton({ progress }: { readonly progress: LessonProgress }) {
  const services = useServices();
  const canReturn = useViewState((state) => getLessonToReturnTo(state) !== undefined);
  const isLast = useViewState((state) => getNextLessonName(state) === undefined);
  const isFinished = progress.step === "over";
  if (!isFinished && !canAdvanceScene(progress)) return null;
  const nextLabel = isLast ? "All lessons" : "Next lesson";
  return (
    <Button
      className="large lesson-next"
      kind="main"
      onClick={() => (isFinished ? openNextLesson : goToNextLessonStep)(services)}
    >
      {isFinished ? nextLabel : canReturn ? "Continue the lesson" : "Next"}{" "}
      <span aria-hidden="true">
        <kbd>↵</kbd>
      </span>
    </Button>
  );
}

/** Links to go back, open the sandbox, skip the question, or skip ahead to the next stop. */
function NavigationLinks({ progress }: { readonly progress: LessonProgress }) {
  const services = useServices();
  const { step } = progress;
  const isApproachingStop = isPlayingToStop(progress);
  const links: readonly (readonly [say: string, isOpen: boolean, go: () => void])[] = [
    ["Back", progress.sceneIndex > 0 || step === "answered" || step === "over", () => goToPreviousLessonStep(services)],
    ["What if…", !isEmbedded() && !isApproachingStop, () => void openSandbox(services)],
    ["Just watch", step === "asking", () => answerLessonQuestion(services, undefined)],
    [
      step === "watching" ? "Skip to the answer" : "Skip to the next scene",
      isApproachingStop,
      () => goToNextLessonStep(services),
    ],
  ];
  return links.map(([label, isOpen, onPress]) =>
    isOpen ? (
      <LinkButton key={label} isStandalone onPress={onPress}>
        {label}
      </LinkButton>
    ) : null,
  );
}

/** A note that the texts describe the lesson's original run, while the answers come from the changed run. */
function ChangedRunNote() {
  const services = useServices();
  return (
    <p>
      You changed this run. The answers have been updated, but the lesson’s text may no longer match.{" "}
      <LinkButton onPress={() => restoreLessonRun(services)}>Restore the original run</LinkButton>
    </p>
  );
}

function Hint({ progress }: { readonly progress: LessonProgress }) {
  const hint = progress.step === "asking" ? (getSceneQuestion(progress)?.hint ?? "") : "";
  if (hint === "") return null;
  return (
    <details className="lesson-hint">
      <summary className="link-button">Hint</summary>
      <p>{hint}</p>
    </details>
  );
}

/** The run's answer to a question, with links to try more; after the last scene, a suggestion with a link. */
function FollowUp({ progress }: { readonly progress: LessonProgress }) {
  const services = useServices();
  const [question, truth] = [getSceneQuestion(progress), getSceneAnswer(progress)];
  const { tryThis, firstStep } = progress.lesson.metadata;
  if (progress.step === "over" && tryThis !== "" && !isEmbedded())
    return (
      <p className="large">
        Try this: <LinkButton onPress={() => tryLessonSuggestion(services)}>{tryThis}</LinkButton>
        {firstStep === undefined ? null : " (plays the run)"}
      </p>
    );
  if (progress.step !== "answered" || question === undefined || truth === undefined) return null;
  const outcome = { question, truth, guess: progress.guesses[progress.sceneIndex] };
  return (
    <>
      <QuestionOutcome {...outcome} />
      {isEmbedded() ? null : <FollowUpLinks {...outcome} />}
    </>
  );
}

/** The editor's run can show who wins and what is deleted, so the link waits until the lesson is over. */
function EditLogsLink({ progress }: { readonly progress: LessonProgress }) {
  const services = useServices();
  const at = progress.lesson.metadata.editLogsAt;
  if (at === undefined || progress.step !== "over" || isEmbedded()) return null;
  return (
    <p className="large">
      <LinkButton onPress={() => editLessonLogs(services, at)}>Edit this lesson’s logs…</LinkButton>
    </p>
  );
}

function ActiveLesson({ progress }: { readonly progress: LessonProgress }) {
  const question = progress.step === "asking" ? getSceneQuestion(progress) : undefined;
  const name = useViewState(({ scenario }) => scenario?.name);
  // Focus a new lesson, except in an iframe, where that would steal the focus from the host page.
  useEffect(() => {
    if (name !== undefined && !isEmbedded() && document.activeElement?.closest("[role=dialog]") === null)
      focusNarration();
  }, [name]);
  const narration = (
    <>
      <SavedPlace />
      <WhatIfAnswer
        className="stack gap-3"
        title="lesson-title what-if-title bold balanced"
        detail="large muted balanced"
      >
        <LessonNarration />
        <SceneMetricDisplay />
        <LessonSearchResults />
        <Hint progress={progress} />
        <FollowUp progress={progress} />
        <EditLogsLink progress={progress} />
        {progress.isChanged ? <ChangedRunNote /> : null}
      </WhatIfAnswer>
      {isEmbedded() ? null : <LessonWhatIf />}
    </>
  );
  return (
    <LessonPanel
      name="Lesson"
      step={progress.step}
      stepKey={`${progress.sceneIndex} ${progress.step}`}
      coversToolbar={shouldHideSettings(progress)}
      head={<LessonHeader progress={progress} />}
      narration={narration}
    >
      {question === undefined ? null : <AnswerControls key={progress.sceneIndex} question={question} />}
      <div className="row wrap gap-4">
        <NextButton progress={progress} />
        <div className="row wrap gap-4">
          <NavigationLinks progress={progress} />
        </div>
      </div>
    </LessonPanel>
  );
}

function LoadingLesson() {
  const question = useViewState(({ loadingScenario }) => loadingScenario?.lesson?.metadata.question ?? "");
  const text = useViewState(isReplayLoading)
    ? { title: REPLAY_LOADING_TEXT, detail: "" }
    : { title: question, detail: "Loading the lesson…" };
  const narration = (
    <>
      <LessonHeading {...text} />
      <LoadingBar />
    </>
  );
  return <LessonPanel name="Lesson" step="opening" narration={narration} />;
}

/** Renders the active lesson, its sandbox, or a placeholder while it loads. */
export default function LessonPlayer() {
  const services = useServices();
  const progress = useViewState(selectLessonProgress);
  const isAwaited = useViewState(({ isAwaitingView }) => isAwaitingView);
  const isFree = useViewState(isExploringLesson);
  const isLoading = useViewState(isLessonLoading);
  const isPlayed = progress !== undefined;
  useLessonLayout();
  useEffect(() => (isPlayed ? syncLessonWithRun(services) : undefined), [services, isPlayed]);
  useEffect(() => (isEmbedded() ? undefined : installLessonShortcuts(services)), [services]);
  if (isLoading) return <LoadingLesson />;
  if (progress !== undefined) return <ActiveLesson progress={getNarratedProgress(progress, isAwaited)} />;
  return isFree ? <SandboxPanel /> : <LoadingLesson />;
}
