/** The story on the stage: what happened, why, the next question, and a button that answers the question. */
import "./steps.css";
import type { ReactNode } from "react";
import { takeStep } from "../../page/steps.ts";
import { type Step, type Story, storyOf } from "../../words/story.ts";
import { useServices, useView } from "../appContext.ts";
import { LinkButton } from "../controls/LinkButton.tsx";
import { part } from "../controls/part.tsx";
import { FirstLesson } from "../course/FirstLesson.tsx";
import { useKeptStory } from "../numbers/keptStory.ts";
import { MovedWords } from "../numbers/MovedWords.tsx";
import { keyLabel } from "../performAction.ts";
import { useShownStory } from "../shownStory.ts";
import { keepWordsFitted } from "./fitWords.ts";

const StoryDrag = part("The number of this question", () => import("../numbers/StoryDrag.tsx"), { isQuiet: true });

/** A note for people who know a former version of the page, which showed more. */
function ShowsLess() {
  const showAll = useView((state) => state.showAll);
  return (
    <p className="steps-note">
      The page shows less now. <LinkButton onPress={() => showAll(true)}>{keyLabel("i")}</LinkButton> shows everything.
    </p>
  );
}

/** A link that shows the suggestions for next steps again, after a person has closed them with Escape. */
export function WhatNext() {
  const { store } = useServices();
  return (
    <div className="steps-next">
      <LinkButton onPress={() => store.setState({ endsSteps: false })}>What next?</LinkButton>
    </div>
  );
}

interface StoryStepsProps {
  readonly story: Story;
  /** Content below the next step. */
  readonly below: ReactNode;
  /** A link that replaces the next step after it was closed. */
  readonly instead?: ReactNode;
}

/** A story with its next step. On a phone, the sentence is above the stage and the button below it. */
export function StorySteps({ story, below, instead }: StoryStepsProps) {
  const services = useServices();
  const { sentence, reason, more, question, step, note, otherStep } = story;
  const linkTo = (one: Step | undefined) =>
    one === undefined ? null : (
      <>
        {" "}
        <LinkButton onPress={() => takeStep(services, one.action)}>{one.label}</LinkButton>
      </>
    );
  useShownStory(instead === undefined ? story : { sentence, reason });
  return (
    <section className="steps" aria-label="What happens" ref={keepWordsFitted}>
      <div className="steps-told">
        <MovedWords title="steps-sentence" more="steps-reason">
          <h2 className="steps-sentence">{sentence}</h2>
          <p className="steps-reason">
            {reason}
            {linkTo(more)}
          </p>
        </MovedWords>
      </div>
      {instead ?? (
        <div className="steps-next">
          {step?.action.kind === "again" ? <StoryDrag cause={step.action.at} question={question} /> : null}
          {question === undefined || step?.action.kind === "again" ? null : (
            <p className="steps-question">{question}</p>
          )}
          {step === undefined ? null : (
            <button type="button" className="steps-button" onClick={() => void takeStep(services, step.action)}>
              {step.label}
              {step.key === undefined ? null : <kbd>{keyLabel(step.key)}</kbd>}
            </button>
          )}
          {note === undefined ? null : (
            <p className="steps-note">
              {note}
              {linkTo(otherStep)}
            </p>
          )}
          {below}
        </div>
      )}
    </section>
  );
}

/** The story of the run and its next step. */
export function Steps() {
  const story = useKeptStory(storyOf);
  const isFresh = useView(({ undoRuns, lesson }) => undoRuns.length === 0 && lesson === undefined);
  const saysLess = useView((state) => state.saysLess && !state.showsAll);
  const endsSteps = useView((state) => state.endsSteps);
  const below = (
    <>
      {isFresh ? <FirstLesson /> : null}
      {saysLess ? <ShowsLess /> : null}
    </>
  );
  return <StorySteps story={story} below={below} instead={endsSteps ? <WhatNext /> : undefined} />;
}
