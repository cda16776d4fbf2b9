/** The story on the stage: what happened, why, the next question, and a button that answers the question. */
import { useReplacesStepOffer } from "../../../shared/hooks/useReplacesStepOffer.ts";
import "./steps.css";
import type { ReactNode } from "react";
import { performStoryAction } from "../../../../controllers/storyActions.ts";
import { type Story, type StoryButton, selectStory } from "../../../../narration/selectStory.ts";
import { formatStoryText } from "../../../../narration/storyPhrases.ts";
import { formatShortcut } from "../../../shared/actions/performAction.ts";
import { LinkButton } from "../../../shared/controls/LinkButton.tsx";
import { lazyComponent } from "../../../shared/controls/lazyComponent.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { usePublishStory } from "../../../shared/hooks/shownStory.ts";
import { FirstLessonLink } from "../../../teaching/lessons/FirstLessonLink.tsx";
import { useRealRunView } from "../../../teaching/whatIf/useRealRunView.ts";
import { WhatIfAnswer } from "../../../teaching/whatIf/WhatIfAnswer.tsx";
import { keepTextFitted } from "./fitText.ts";

const StoryWhatIf = lazyComponent("The what-if control", () => import("../../../teaching/whatIf/StoryWhatIf.tsx"), {
  isQuiet: true,
});

/** Brings back the suggested next step after the user has dismissed it with Escape. */
export function WhatNextLink() {
  const { store } = useServices();
  return (
    <div className="steps-next">
      <LinkButton onPress={() => store.getState().askForSuggestion()}>What next?</LinkButton>
    </div>
  );
}

interface StoryLayoutProps {
  readonly story: Story;
  /** Content below the next step. */
  readonly footer: ReactNode;
  /** A link that replaces the next step after it was closed. */
  readonly fallback?: ReactNode;
  /** True for a story about the search panel, whose next step stays visible below that panel. */
  readonly isOfSearch?: boolean;
}

/** A story with its next step. On a phone, the sentence is above the stage and the button below it. */
export function StoryLayout({ story, footer, fallback, isOfSearch = false }: StoryLayoutProps) {
  const services = useServices();
  const reason = formatStoryText(story);
  const { headline, secondaryButton, causesButton, question, button: step, note, alternativeButton } = story;
  // Such a note only points to the search panel's tabs, which are in sight.
  const isNoteRedundant = isOfSearch && step === undefined && alternativeButton === undefined;
  const linkTo = (button: StoryButton | undefined, separator = " ") =>
    button === undefined ? null : (
      <>
        {separator}
        <LinkButton onPress={() => performStoryAction(services, button.action)}>{button.label}</LinkButton>
      </>
    );
  const isStepInSight = useViewState(({ view, layout }) => view === "stage" && (isOfSearch || !layout.sidePanel));
  useReplacesStepOffer(step?.action.kind === "play" && fallback === undefined && isStepInSight);
  usePublishStory({ ...story, reason, question: fallback === undefined ? question : undefined });
  return (
    <section className="steps" aria-label="What happens" ref={keepTextFitted}>
      <div className="steps-narration">
        <WhatIfAnswer title="steps-sentence" detail="steps-reason">
          <h2 className="steps-sentence">{headline}</h2>
          <p className="steps-reason">
            {reason}
            {linkTo(secondaryButton)}
            {linkTo(causesButton, secondaryButton && " · ")}
          </p>
        </WhatIfAnswer>
      </div>
      {fallback ?? (
        <div className="steps-next" data-of-search={isOfSearch ? "" : undefined}>
          {step?.action.kind === "replayWithQuorum" ? (
            <StoryWhatIf causeAt={step.action.at} question={question} />
          ) : null}
          {question === undefined || step?.action.kind === "replayWithQuorum" ? null : (
            <p className="steps-question">{question}</p>
          )}
          {step === undefined ? null : (
            <button
              type="button"
              className="steps-button"
              onClick={() => void performStoryAction(services, step.action)}
            >
              {step.label}
              {step.key === undefined ? null : <kbd>{formatShortcut(step.key)}</kbd>}
            </button>
          )}
          {note === undefined ? null : (
            <p className={isNoteRedundant ? "sr-only" : "steps-note"}>
              {note}
              {linkTo(alternativeButton)}
            </p>
          )}
          {footer}
        </div>
      )}
    </section>
  );
}

/** The story of the run and its next step. */
export function StoryPanel() {
  const story = useRealRunView(selectStory);
  const isFresh = useViewState(({ undoRuns, scenario }) => undoRuns.length === 0 && scenario === undefined);
  const areSuggestionsDismissed = useViewState((state) => state.areSuggestionsDismissed);
  const footer = isFresh ? <FirstLessonLink /> : null;
  return (
    <StoryLayout story={story} footer={footer} fallback={areSuggestionsDismissed ? <WhatNextLink /> : undefined} />
  );
}
