/** The story of the run as a headline: what happened, why, the next question, and a button that answers it. */
import { takeStep } from "../../page/steps.ts";
import { type Step, type Story, storyOf } from "../../words/story.ts";
import { useEqualView, useServices } from "../appContext.ts";
import { useShownStory } from "../shownStory.ts";

function StepButton({ step: { label, action }, className }: { readonly step: Step; readonly className: string }) {
  const services = useServices();
  return (
    <button type="button" className={className} onClick={() => void takeStep(services, action)}>
      {label}
    </button>
  );
}

/** The story of a run as a headline, with a button for the next step. */
export function StoryHeadline({ story }: { readonly story: Story }) {
  const { sentence, reason, more, question, step, note } = story;
  useShownStory(story);
  return (
    <div className="headline rows starts grow scroller">
      <h2 className="headline-sentence bold balanced">{sentence}</h2>
      <p className="headline-reason">
        {reason} {more === undefined ? null : <StepButton step={more} className="link-button" />}
      </p>
      {question === undefined ? null : <p className="strong">{question}</p>}
      {step === undefined ? null : <StepButton step={step} className="button" />}
      {note === undefined ? null : <p>{note}</p>}
    </div>
  );
}

/** The headline with the story of the open run, for a store without shards. */
export function Headline() {
  return <StoryHeadline story={useEqualView(storyOf)} />;
}
