/** A lesson's panel below the stage, with the text, answers and controls that the class sees. */

import { isLessonLoading } from "../../../store/lessons/lectureState.ts";
import {
  getLessonPauseReason,
  getSceneQuestion,
  isExploringLesson,
  selectLessonProgress,
} from "../../../store/lessons/lessonProgress.ts";
import { LinkButton } from "../../shared/controls/LinkButton.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { LessonSearchResults } from "../lessons/LessonSearchResults.tsx";
import { OtherModeLink } from "../lessons/QuestionOutcome.tsx";
import { PlayLink, SandboxButtons } from "../lessons/SandboxPanel.tsx";
import { SceneMetricDisplay } from "../lessons/SceneMetricDisplay.tsx";
import { openSandbox } from "../lessons/sandbox.ts";
import { UnbrokenText } from "../lessons/UnbrokenText.tsx";
import "../lessons/lesson.css";
import { getUpcomingShopKey } from "../../../store/lessons/staleMarks.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { LoadingBar } from "../lessons/LoadingBar.tsx";
import { useLessonLayout } from "../lessons/sceneView.ts";
import { CustomerSummary } from "./CustomerSummary.tsx";
import { ExerciseActions } from "./ExerciseActions.tsx";
import { ExerciseChart } from "./ExerciseChart.tsx";
import { ResponseCount } from "./JoinCode.tsx";
import { ElapsedTime } from "./LectureClock.tsx";
import { PresentationFooter } from "./PresentationFooter.tsx";
import { handlePresenterInput, toggleSecondVote } from "./presenterActions.ts";
import { CommonMistakeNote, fillsOneColumn, VoteCountList } from "./VoteCountList.tsx";
import { canDrawVoteFlow, VoteFlowChart } from "./VoteFlowChart.tsx";
import type { LectureView } from "./windowChannel.ts";
import "./votes.css";
import "./present.css";
import "./presentedLesson.css";

function LessonControls({ lecture }: { readonly lecture: LectureView }) {
  const services = useServices();
  const { next, otherVote, talkingSince } = lecture;
  const progress = useViewState((state) => (isLessonLoading(state) ? undefined : selectLessonProgress(state)));
  const answeredQuestion = progress?.step === "answered" ? getSceneQuestion(progress) : undefined;
  const canMark = useViewState((state) => getUpcomingShopKey(state) !== undefined);
  const isPausedByLesson = useViewState((state) => getLessonPauseReason(state) !== undefined);
  const isSandbox = useViewState(isExploringLesson);
  return (
    <div className="present-steps stack flex-none text-centre">
      {talkingSince === null ? null : (
        <p className="medium bold">
          <ElapsedTime startedAt={talkingSince} name="Discussion time" />
        </p>
      )}
      {next === "" ? null : (
        <Button className="large" kind="main" onClick={() => handlePresenterInput(services, "next")}>
          {next}
        </Button>
      )}
      {isSandbox ? <PlayLink /> : null}
      {otherVote === "" ? null : <LinkButton onPress={() => toggleSecondVote(services)}>{otherVote}</LinkButton>}
      {canMark ? (
        <LinkButton onPress={() => handlePresenterInput(services, "tell")}>{lecture.room?.tell}</LinkButton>
      ) : null}
      {answeredQuestion === undefined ? null : <OtherModeLink question={answeredQuestion} />}
      {isPausedByLesson && progress !== undefined ? (
        <LinkButton onPress={() => openSandbox(services)}>X: what if…</LinkButton>
      ) : null}
    </div>
  );
}

/** Shows the vote counts or, after two rounds on phones, how the answers changed. */
function VoteResults({ lecture }: { readonly lecture: LectureView }) {
  const services = useServices();
  const moves = { options: lecture.options, moves: lecture.room?.moves ?? [] };
  if (canDrawVoteFlow(moves)) return <VoteFlowChart {...moves} />;
  return <VoteCountList lecture={lecture} isPublic onCount={services.store.getState().countHands} />;
}

interface SlidesProps {
  /** Undefined until the lecture has started. */
  readonly lecture: LectureView | undefined;
  readonly isCovered: boolean;
}

export function Slides({ lecture, isCovered }: SlidesProps) {
  const services = useServices();
  const isChangeable = useViewState(isExploringLesson);
  useLessonLayout();
  if (lecture === undefined) return null;
  const { premise, title, more, actions, isVoting, options, room: classSession } = lecture;
  const hasAnswers = isChangeable || options.length > 0 || actions.length > 0;
  // The explanation of a wrong answer takes the place of the answers, unless it refers to a curve by its number.
  const showsAnswers = hasAnswers && (lecture.refutation === "" || options.some(({ curve }) => curve !== ""));
  // A long remark on the figures beside it stays small, because those figures need the space.
  const showsRemark = isChangeable || actions.length > 0 || (lecture.hasSecond && !isVoting && options.length > 0);
  return (
    <>
      <section
        className="present column flex-none border-above"
        aria-label="Presentation"
        inert={isCovered}
        data-scripted={isChangeable ? undefined : ""}
        data-refuted={lecture.refutation === "" ? undefined : ""}
        data-tall={!isChangeable && fillsOneColumn(options) ? "" : undefined}
      >
        {classSession === null ? null : <CustomerSummary classSession={classSession} />}
        <p className="present-premise" aria-live="polite">
          {premise}
        </p>
        <div className="present-main row gap-4 grow min-h-0">
          <div className="present-body">
            <div className="present-text grow wrap-anywhere">
              <div role="status">
                <h1 className="present-title bold balanced" data-alone={hasAnswers ? undefined : ""}>
                  <UnbrokenText text={title} />
                </h1>
                <div className="present-notes">
                  <p className={showsRemark ? "small muted balanced" : "medium muted"}>{more}</p>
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
          <LessonControls lecture={lecture} />
        </div>
        <PresentationFooter />
      </section>
      <ExerciseChart />
    </>
  );
}
