/** The story column of a diagram. Render it next to the `DiagramFrame` while `hasDiagramStory` is true. */

import type { ReactNode } from "react";
import type { ShownStory } from "../../../../store/notices/noticeState.ts";
import { useCurrentStory } from "../../../shared/hooks/diagramLag.ts";
import { usePublishStory } from "../../../shared/hooks/shownStory.ts";
import "./diagramStory.css";

interface DiagramStoryProps extends ShownStory {
  readonly note?: string | undefined;
  /** The buttons that answer the question. */
  readonly children?: ReactNode;
}

export function DiagramStory({ note, children, ...story }: DiagramStoryProps) {
  const shownStory = useCurrentStory(story);
  usePublishStory(shownStory);
  return (
    <section
      className="diagram-story column"
      aria-label="What happens"
      data-withheld={shownStory === story ? undefined : ""}
    >
      <div className="diagram-story-text flex-none">
        <h2 className="diagram-story-title bold balanced no-focus-ring">{shownStory.headline}</h2>
        <p className="muted">{shownStory.reason}</p>
      </div>
      {story.question === undefined ? null : <p className="diagram-story-question strong">{story.question}</p>}
      {children}
      {note === undefined ? null : <p className="diagram-story-note muted">{note}</p>}
    </section>
  );
}
