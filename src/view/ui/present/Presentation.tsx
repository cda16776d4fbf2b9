/** The part of the page below the stage during a presentation: text, answers and buttons. */
import { NotebookText, X } from "lucide-react";
import { useEffect } from "react";
import { takeStep } from "../../page/steps.ts";
import { isTaught, isWhatIf, playOf, sceneQuestion, whyHeld } from "../../store/course.ts";
import { useServices, useView } from "../appContext.ts";
import { IconButton } from "../controls/IconButton.tsx";
import { LinkButton } from "../controls/LinkButton.tsx";
import { CourseFigure } from "../course/CourseFigure.tsx";
import { Found } from "../course/Found.tsx";
import { InOtherMode } from "../course/Outcome.tsx";
import { WhatIfButtons } from "../course/WhatIf.tsx";
import { askWhatIf } from "../course/whatIf.ts";
import "../course/course.css";
import type { Step } from "../../words/story.ts";
import { useCustomerStory } from "../customer/useCustomerStory.ts";
import { stopPresenting } from "../layers.ts";
import { Hands } from "./Hands.tsx";
import type { LectureView } from "./messages.ts";
import { carryOutPress, countHands, voteAgain } from "./presses.ts";
import { openLecturerWindow } from "./start.ts";
import { TermLine } from "./TermLine.tsx";
import { ElapsedTime } from "./Times.tsx";
import { usePresentation } from "./usePresentation.ts";
import "./hands.css";
import "./present.css";

/** A button that shows the same question in another mode of replication, if the lesson has this option. */
function Besides() {
  const play = useView(playOf);
  const question = play?.step === "answered" ? sceneQuestion(play) : undefined;
  return question?.again === undefined ? null : <InOtherMode question={question} />;
}

/** A button that leaves the lesson to try something in its run. */
function AskWhatIf() {
  const services = useServices();
  const isHeld = useView((state) => whyHeld(state) !== undefined);
  if (!isHeld) return null;
  return <LinkButton onPress={() => askWhatIf(services)}>X: what if …</LinkButton>;
}

function Steps({ lecture }: { readonly lecture: LectureView }) {
  const services = useServices();
  const { next, otherVote } = lecture;
  return (
    <div className="present-steps rows fixed to-middle">
      {next === "" ? null : (
        <button type="button" className="button large" data-kind="main" onClick={() => carryOutPress(services, "next")}>
          {next}
        </button>
      )}
      {otherVote === "" ? null : <LinkButton onPress={() => voteAgain(services)}>{otherVote}</LinkButton>}
      <Besides />
      <AskWhatIf />
    </div>
  );
}

function Tools() {
  const services = useServices();
  const lecture = useView(({ presenting }) => presenting?.lecture);
  return (
    <>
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

/**
 * The answers to the open question. After the person has left the lesson to try something, there are buttons that
 * change the run instead, and in a shop the next step of the customer's story.
 */
function Answers({ lecture, step }: { readonly lecture: LectureView; readonly step: Step | undefined }) {
  const services = useServices();
  const isFree = useView(isWhatIf);
  if (isFree) return <WhatIfButtons />;
  if (step === undefined)
    return <Hands lecture={lecture} onCount={(place, hands) => countHands(services, place, hands)} />;
  return (
    <button type="button" className="button" onClick={() => void takeStep(services, step.action)}>
      {step.label}
    </button>
  );
}

/** The presentation: the part of the page below the stage, and the black screen that can cover everything. */
export default function Presentation() {
  const services = useServices();
  const lecture = usePresentation();
  const isFree = useView(isWhatIf);
  const customer = useCustomerStory();
  /** The text about the customer whose shop is open. During a lesson, the text of the lesson is shown instead. */
  const told = useView(isTaught) ? undefined : customer;
  const isDark = lecture?.isBlack === true;
  // Elements behind the black screen cannot have the focus.
  useEffect(() => void document.querySelector(".app-stage")?.toggleAttribute("inert", isDark), [isDark]);
  if (lecture === undefined) return null;
  const { title, more, talkingSince, isBlack, options } = lecture;
  const hasAnswers = isFree || told?.step !== undefined || options.length > 0;
  return (
    <>
      <section className="present column fixed line-above" aria-label="Presentation" inert={isBlack}>
        <div className="row gap-4 grow low">
          <div className="grow breaks">
            <div role="status">
              <h1 className="present-title bold balanced" data-alone={hasAnswers ? undefined : ""}>
                {told?.sentence ?? title}
              </h1>
              <p className="pad-y-1 small quiet balanced">{told?.reason ?? more}</p>
            </div>
            <CourseFigure />
            {talkingSince === null ? null : (
              <p className="large bold">
                <ElapsedTime since={talkingSince} name="Talking for" />
              </p>
            )}
          </div>
          <Found />
          {hasAnswers ? (
            <div className="grow">
              <Answers lecture={lecture} step={told?.step} />
            </div>
          ) : null}
          <Steps lecture={lecture} />
        </div>
        <div className="row">
          <TermLine />
          <Tools />
        </div>
      </section>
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
