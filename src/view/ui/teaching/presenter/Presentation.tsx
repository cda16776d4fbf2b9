/** The presenter panel below the stage, with the text, answers and controls that the class sees. */
import { useEffect } from "react";
import { performStoryAction } from "../../../controllers/storyActions.ts";
import { isLessonLoading } from "../../../store/lessons/lectureState.ts";
import {
  getLessonPauseReason,
  getSceneQuestion,
  isExploringLesson,
  isLessonOpen,
  selectLessonProgress,
} from "../../../store/lessons/lessonProgress.ts";
import { LinkButton } from "../../shared/controls/LinkButton.tsx";
import { useServices, useView } from "../../shared/hooks/appContext.ts";
import { LessonSearchResults } from "../lessons/LessonSearchResults.tsx";
import { OtherModeLink } from "../lessons/QuestionOutcome.tsx";
import { SandboxButtons } from "../lessons/SandboxPanel.tsx";
import { SceneMetricDisplay } from "../lessons/SceneMetricDisplay.tsx";
import { openSandbox } from "../lessons/sandbox.ts";
import { UnbrokenText } from "../lessons/UnbrokenText.tsx";
import StoryWhatIf from "../whatIf/StoryWhatIf.tsx";
import { useRealRunView } from "../whatIf/useRealRunView.ts";
import "../lessons/lesson.css";
import type { Story } from "../../../narration/selectStory.ts";
import { getUpcomingShopKey } from "../../../store/lessons/staleMarks.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { useCustomerStory } from "../../shared/hooks/useCustomerStory.ts";
import { LoadingBar } from "../lessons/LoadingBar.tsx";
import { CustomerSummary } from "./CustomerSummary.tsx";
import { ExerciseActions } from "./ExerciseActions.tsx";
import { ExerciseChart } from "./ExerciseChart.tsx";
import { JoinScreen, ResponseCount } from "./JoinCode.tsx";
import { ElapsedTime } from "./LectureClock.tsx";
import { PresentationFooter } from "./PresentationFooter.tsx";
import { handlePresenterInput, setHandCount, toggleSecondVote } from "./presenterActions.ts";
import { usePresentation } from "./usePresentation.ts";
import { CommonMistakeNote, fillsOneColumn, VoteCountList } from "./VoteCountList.tsx";
import { canDrawVoteFlow, VoteFlowChart } from "./VoteFlowChart.tsx";
import type { LectureView } from "./windowChannel.ts";
import { getPresentedStory, isWithoutLesson } from "./withoutLesson.ts";
import "./votes.css";
import "./present.css";
import "./presentedLesson.css";

function LessonControls({ lecture }: { readonly lecture: LectureView }) {
  const services = useServices();
  const { next, otherVote, talkingSince } = lecture;
  const progress = useView((state) => (isLessonLoading(state) ? undefined : selectLessonProgress(state)));
  const answered = progress?.step === "answered" ? getSceneQuestion(progress) : undefined;
  const canMark = useView((state) => getUpcomingShopKey(state) !== undefined);
  const isHeld = useView((state) => getLessonPauseReason(state) !== undefined);
  return (
    <div className="present-steps rows fixed to-middle">
      {talkingSince === null ? null : (
        <p className="medium bold">
          <ElapsedTime since={talkingSince} name="Discussion time" />
        </p>
      )}
      {next === "" ? null : (
        <Button className="large" kind="main" onClick={() => handlePresenterInput(services, "next")}>
          {next}
        </Button>
      )}
      {otherVote === "" ? null : <LinkButton onPress={() => toggleSecondVote(services)}>{otherVote}</LinkButton>}
      {canMark ? (
        <LinkButton onPress={() => handlePresenterInput(services, "tell")}>{lecture.room?.tell}</LinkButton>
      ) : null}
      {answered === undefined ? null : <OtherModeLink question={answered} />}
      {isHeld && progress !== undefined ? (
        <LinkButton onPress={() => openSandbox(services)}>X: what if…</LinkButton>
      ) : null}
    </div>
  );
}

/** Controls for a run without a lesson: the story's question and action, and a jump to the next key event. */
function StoryControls({ story: { question, step, note } }: { readonly story: Story }) {
  const services = useServices();
  const goToNextEvent = () => handlePresenterInput(services, "next");
  return (
    <div className="present-story rows fixed to-middle">
      {step?.action.kind === "again" ? <StoryWhatIf cause={step.action.at} question={question} /> : null}
      {question === undefined || step?.action.kind === "again" ? null : <p className="strong balanced">{question}</p>}
      {step === undefined ? (
        <>
          {note === undefined ? null : <p className="small quiet balanced">{note}</p>}
          <Button className="large" kind={note === undefined ? "main" : undefined} onClick={goToNextEvent}>
            Next event
          </Button>
        </>
      ) : (
        <>
          <Button kind="main" onClick={() => void performStoryAction(services, step.action)}>
            {step.label} <kbd>Enter</kbd>
          </Button>
          <LinkButton onPress={goToNextEvent}>Next event</LinkButton>
        </>
      )}
    </div>
  );
}

/** Shows the vote counts or, after two rounds on phones, how the answers changed. */
function VoteResults({ lecture }: { readonly lecture: LectureView }) {
  const services = useServices();
  const moves = { options: lecture.options, moves: lecture.room?.moves ?? [] };
  if (canDrawVoteFlow(moves)) return <VoteFlowChart {...moves} />;
  return <VoteCountList lecture={lecture} isPublic onCount={(place, hands) => setHandCount(services, place, hands)} />;
}

/** Renders the presenter panel and its overlays, such as the black screen. */
export default function Presentation() {
  const services = useServices();
  const isFree = useView(isExploringLesson);
  const customer = useCustomerStory();
  /** The text about the customer whose shop is open. During a lesson, the text of the lesson is shown instead. */
  const told = useView(isLessonOpen) ? undefined : customer;
  const ofRun = useRealRunView((state) => (isWithoutLesson(state) ? getPresentedStory(state) : undefined));
  const story = ofRun && (told ?? ofRun);
  const lecture = usePresentation(story?.step);
  const isCovered = lecture?.isBlack === true || lecture?.room?.showsCode === true;
  // Keep the focus out of the stage while the black screen or QR code covers it.
  useEffect(() => {
    const stage = isCovered ? document.querySelector(".app-stage") : null;
    stage?.setAttribute("inert", "");
    return () => stage?.removeAttribute("inert");
  }, [isCovered]);
  if (lecture === undefined) return null;
  const { premise, title, more, actions, isBlack, isVoting, options, room: classSession } = lecture;
  const isChangeable = isFree || story !== undefined;
  const hasAnswers = isChangeable || options.length > 0 || actions.length > 0;
  // The explanation of a wrong answer takes the place of the answers, unless it refers to a curve by its number.
  const showsAnswers = hasAnswers && (lecture.refutation === "" || options.some(({ curve }) => curve !== ""));
  // A long remark on the figures beside it stays small, because those figures need the space.
  const isRemark = isChangeable || actions.length > 0 || (lecture.hasSecond && !isVoting && options.length > 0);
  return (
    <>
      <section
        className="present column fixed line-above"
        aria-label="Presentation"
        inert={isCovered}
        data-story={story === undefined ? undefined : ""}
        data-scripted={isChangeable ? undefined : ""}
        data-refuted={lecture.refutation === "" ? undefined : ""}
        data-tall={!isChangeable && fillsOneColumn(options) ? "" : undefined}
      >
        {classSession === null ? null : <CustomerSummary classSession={classSession} />}
        <p className="present-premise" aria-live="polite">
          {premise}
        </p>
        <div className="present-main row gap-4 grow low">
          <div className="present-body">
            <div className="present-text grow breaks">
              <div role="status">
                <h1 className="present-title bold balanced" data-alone={hasAnswers ? undefined : ""}>
                  <UnbrokenText text={told?.sentence ?? title} />
                </h1>
                <div className="present-notes">
                  <p className={isRemark ? "small quiet balanced" : "medium quiet"}>{told?.reason ?? more}</p>
                  <CommonMistakeNote lecture={lecture} onTry={() => handlePresenterInput(services, "try")} />
                </div>
              </div>

              <SceneMetricDisplay />
              <LoadingBar />
            </div>
            <div className="present-evidence">
              <LessonSearchResults />
              {showsAnswers ? (
                <div className="present-choices grow">
                  {isChangeable ? <SandboxButtons /> : <VoteResults lecture={lecture} />}
                  <ExerciseActions actions={actions} />
                </div>
              ) : null}
              {classSession !== null && (isVoting || classSession.isPlaying === true) ? (
                <ResponseCount classSession={classSession} />
              ) : null}
            </div>
          </div>
          {story === undefined ? <LessonControls lecture={lecture} /> : <StoryControls story={story} />}
        </div>
        <PresentationFooter />
      </section>
      <ExerciseChart />
      {classSession?.showsCode === true && !isBlack ? <JoinScreen classSession={classSession} /> : null}
      {isBlack ? (
        <button
          type="button"
          className="present-black unringed"
          aria-label="The screen is black. Show the lecture again."
          onClick={() => handlePresenterInput(services, "black")}
        />
      ) : null}
    </>
  );
}
