/** The number that the story offers after a loss: the copies that "saved" could have waited for. */
import { useEffect } from "react";
import type { Micros } from "../../../base/units.ts";
import { offerDrag } from "../../page/dragNumbers.ts";
import { copiesOffer } from "../../page/sameAgain.ts";
import { lossCounts } from "../../store/losses.ts";
import { useServices, useView } from "../appContext.ts";
import { DragSentence } from "./DragSentence.tsx";
import { useKeptStory } from "./keptStory.ts";

interface StoryDragProps {
  /** The instant of the cut or kill that led to the loss. */
  readonly cause: Micros;
  /** The story's own question, for a run that cannot offer the number. */
  readonly question: string | undefined;
}

export default function StoryDrag({ cause, question }: StoryDragProps) {
  const services = useServices();
  const lost = useKeptStory((state) => (state.preview === undefined ? lossCounts(state).total : undefined));
  const isOffered = useView(({ dragging }) => dragging !== undefined);
  // The runs end at the instant of the last loss. The facts of a preview, as when a presentation begins, make no offer.
  useEffect(() => {
    const offer = lost === undefined ? undefined : copiesOffer(services.store.getState(), cause);
    return offer && offerDrag(services, offer);
  }, [services, cause, lost]);
  return isOffered ? <DragSentence /> : <p className="steps-question strong balanced">{question}</p>;
}
