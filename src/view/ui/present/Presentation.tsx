/** The part of the page below the stage during a presentation: text, answers and buttons. */
import { NotebookText, QrCodeIcon, X } from "lucide-react";
import { useEffect } from "react";
import { takeStep } from "../../page/steps.ts";
import { isTaught, isWhatIf, playOf, sceneQuestion, whyHeld } from "../../store/course.ts";
import { useServices, useView } from "../appContext.ts";
import { IconButton } from "../controls/IconButton.tsx";
import { LinkButton } from "../controls/LinkButton.tsx";
import { CourseFigure } from "../course/CourseFigure.tsx";
import { Found } from "../course/Found.tsx";
import { LessonDrag } from "../course/LessonDrag.tsx";
import { InOtherMode } from "../course/Outcome.tsx";
import { WhatIfButtons } from "../course/WhatIf.tsx";
import { askWhatIf } from "../course/whatIf.ts";
import { useKeptStory } from "../numbers/keptStory.ts";
import StoryDrag from "../numbers/StoryDrag.tsx";
import "../course/course.css";
import type { Story } from "../../words/story.ts";
import { Button } from "../controls/Button.tsx";
import { useCustomerStory } from "../customer/useCustomerStory.ts";
import { stopPresenting } from "../layers.ts";
import { Crowd } from "./Crowd.tsx";
import { classStory, isWithoutLesson } from "./freeRun.ts";
import { Hands, Refutation } from "./Hands.tsx";
import { canDrawMoves, Moves } from "./Moves.tsx";
import type { LectureView } from "./messages.ts";
import { AnswerCount, RoomScreen } from "./PhonesInRoom.tsx";
import { carryOutPress, countHands, voteAgain } from "./presses.ts";
import { openLecturerWindow } from "./start.ts";
import { TermLine } from "./TermLine.tsx";
import { ElapsedTime } from "./Times.tsx";
import { TurnChart } from "./TurnChart.tsx";
import { usePresentation } from "./usePresentation.ts";
import "./hands.css";
import "./present.css";

function Steps({ lecture }: { readonly lecture: LectureView }) {
  const services = useServices();
  const { next, otherVote } = lecture;
  const play = useView(playOf);
  const answered = play?.step === "answered" ? sceneQuestion(play) : undefined;
  const isHeld = useView((state) => whyHeld(state) !== undefined);
  return (
    <div className="present-steps rows fixed to-middle">
      {next === "" ? null : (
        <Button className="large" kind="main" onClick={() => carryOutPress(services, "next")}>
          {next}
        </Button>
      )}
      {otherVote === "" ? null : <LinkButton onPress={() => voteAgain(services)}>{otherVote}</LinkButton>}
      {answered === undefined ? null : <InOtherMode question={answered} />}
      {isHeld ? <LinkButton onPress={() => askWhatIf(services)}>X: what if …</LinkButton> : null}
    </div>
  );
}

/** The question of a run without a lesson with the button that answers it, and the way to the run's next turn. */
function StorySteps({ story: { question, step, note } }: { readonly story: Story }) {
  const services = useServices();
  const nextTurn = () => carryOutPress(services, "next");
  return (
    <div className="present-story rows fixed to-middle">
      {step?.action.kind === "again" ? <StoryDrag cause={step.action.at} question={question} /> : null}
      {question === undefined || step?.action.kind === "again" ? null : <p className="strong balanced">{question}</p>}
      {step === undefined ? (
        <>
          {note === undefined ? null : <p className="small quiet balanced">{note}</p>}
          <Button className="large" kind={note === undefined ? "main" : undefined} onClick={nextTurn}>
            Next turn
          </Button>
        </>
      ) : (
        <>
          <Button kind="main" onClick={() => void takeStep(services, step.action)}>
            {step.label} <kbd>Enter</kbd>
          </Button>
          <LinkButton onPress={nextTurn}>Next turn</LinkButton>
        </>
      )}
    </div>
  );
}

/** The answers with their counts; after two votes with phones, who changed to what. */
function Counted({ lecture }: { readonly lecture: LectureView }) {
  const services = useServices();
  const moves = { options: lecture.options, moves: lecture.room?.moves ?? [] };
  if (canDrawMoves(moves)) return <Moves {...moves} />;
  return <Hands lecture={lecture} isPublic onCount={(place, hands) => countHands(services, place, hands)} />;
}

function Tools() {
  const services = useServices();
  const lecture = useView(({ presenting }) => presenting?.lecture);
  const hasRoom = useView(({ presenting }) => presenting?.room !== undefined);
  return (
    <>
      {hasRoom ? (
        <IconButton
          name="Show the code of the room"
          title="The code of the room (S)"
          Icon={QrCodeIcon}
          onClick={() => carryOutPress(services, "code")}
        />
      ) : null}
      <IconButton
        name="Open the lecturer’s window"
        title="The lecturer’s window (L)"
        Icon={NotebookText}
        onClick={() => lecture !== undefined && void openLecturerWindow(lecture)}
      />
      <IconButton
        name="End the presentation"
        title="End the presentation (Escape)"
        Icon={X}
        onClick={() => stopPresenting(services)}
      />
    </>
  );
}

/** The presentation: the part of the page below the stage, and the black screen that can cover everything. */
export default function Presentation() {
  const services = useServices();
  const isFree = useView(isWhatIf);
  const customer = useCustomerStory();
  /** The text about the customer whose shop is open. During a lesson, the text of the lesson is shown instead. */
  const told = useView(isTaught) ? undefined : customer;
  const ofRun = useKeptStory((state) => (isWithoutLesson(state) ? classStory(state) : undefined));
  const story = ofRun && (told ?? ofRun);
  const lecture = usePresentation(story?.step);
  const isCovered = lecture?.isBlack === true || lecture?.room?.showsCode === true;
  // Elements behind the black screen or the code cannot have the focus.
  useEffect(() => {
    const stage = isCovered ? document.querySelector(".app-stage") : null;
    stage?.setAttribute("inert", "");
    return () => stage?.removeAttribute("inert");
  }, [isCovered]);
  if (lecture === undefined) return null;
  const { title, more, talkingSince, isBlack, isVoting, options, room } = lecture;
  const isChangeable = isFree || story !== undefined;
  const hasAnswers = isChangeable || options.length > 0;
  // A refutation needs a row of its own. Its link alone does not, and so the stage keeps its size.
  const isRefuted = lecture.refutation !== "";
  const refutation = <Refutation lecture={lecture} onTry={() => carryOutPress(services, "try")} />;
  return (
    <>
      <section
        className="present column fixed line-above"
        aria-label="Presentation"
        inert={isCovered}
        data-story={story === undefined ? undefined : ""}
      >
        {room === null ? null : <Crowd room={room} />}
        <div className="present-main row gap-4 grow low">
          <div className="grow breaks">
            <div role="status">
              <h1 className="present-title bold balanced" data-alone={hasAnswers ? undefined : ""}>
                {told?.sentence ?? title}
              </h1>
              <p className="pad-y-1 small quiet balanced">{told?.reason ?? more}</p>
            </div>
            <CourseFigure />
            {isRefuted ? null : refutation}
            {talkingSince === null ? null : (
              <p className="large bold">
                <ElapsedTime since={talkingSince} name="Talking for" />
              </p>
            )}
          </div>
          <Found />
          {hasAnswers ? (
            <div className="present-choices grow">
              {isChangeable ? <WhatIfButtons isNarrow={!isFree} /> : <Counted lecture={lecture} />}
            </div>
          ) : null}
          {room !== null && (isVoting || room.isPlaying === true) ? <AnswerCount room={room} /> : null}
          {story === undefined ? <Steps lecture={lecture} /> : <StorySteps story={story} />}
        </div>
        {isRefuted ? refutation : null}
        <LessonDrag />
        <div className="row">
          <TermLine />
          <Tools />
        </div>
      </section>
      <TurnChart />
      {room?.showsCode === true && !isBlack ? <RoomScreen room={room} /> : null}
      {isBlack ? (
        <button
          type="button"
          className="present-black unringed"
          aria-label="The screen is black. Show the lecture again."
          onClick={() => carryOutPress(services, "black")}
        />
      ) : null}
    </>
  );
}
