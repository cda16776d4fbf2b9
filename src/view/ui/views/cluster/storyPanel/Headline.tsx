/** The story of the run as a headline: what happened, why, the next question, and a button that answers it. */

import { performStoryAction } from "../../../../controllers/storyActions.ts";
import { type Story, type StoryButton, selectStory } from "../../../../narration/selectStory.ts";
import { formatStoryText } from "../../../../narration/storyPhrases.ts";
import { useEqualViewState, useServices } from "../../../shared/hooks/appContext.ts";
import { usePublishStory } from "../../../shared/hooks/shownStory.ts";
import { useReplacesStepOffer } from "../../../shared/hooks/useReplacesStepOffer.ts";

function StepButton({
  step: { label, action },
  className,
}: {
  readonly step: StoryButton;
  readonly className: string;
}) {
  const services = useServices();
  return (
    <button type="button" className={className} onClick={() => void performStoryAction(services, action)}>
      {label}
    </button>
  );
}

/** The story of a run as a headline, with a button for the next step. */
export function StoryHeadline({ story }: { readonly story: Story }) {
  const reason = formatStoryText(story);
  const { headline, secondaryButton, causesButton, question, button, note } = story;
  useReplacesStepOffer(button?.action.kind === "play");
  usePublishStory({ ...story, reason });
  return (
    <div className="headline stack justify-start grow scroll-y">
      <h2 className="headline-sentence bold balanced">{headline}</h2>
      <p className="headline-reason">
        {reason} {secondaryButton === undefined ? null : <StepButton step={secondaryButton} className="link-button" />}
        {secondaryButton && causesButton && " · "}
        {causesButton && <StepButton step={causesButton} className="link-button" />}
      </p>
      {question === undefined ? null : <p className="strong">{question}</p>}
      {button === undefined ? null : <StepButton step={button} className="button" />}
      {note === undefined ? null : <p>{note}</p>}
    </div>
  );
}

/** The headline for an unsharded cluster. */
export function Headline() {
  return <StoryHeadline story={useEqualViewState(selectStory)} />;
}
