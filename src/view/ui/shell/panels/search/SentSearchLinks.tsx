/** The ways to leave a sent search, or to shorten the wait for its answer. */

import type { ReactNode } from "react";
import { performStoryAction } from "../../../../controllers/storyActions.ts";
import { selectShownPlaying } from "../../../../store/timeline/pendingActions.ts";
import { useAction } from "../../../shared/controls/ActionButton.tsx";
import { Button } from "../../../shared/controls/Button.tsx";
import { LinkButton } from "../../../shared/controls/LinkButton.tsx";
import { NextStepButton } from "../../../shared/controls/StepOffer.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { useReplacesStepOffer } from "../../../shared/hooks/useReplacesStepOffer.ts";

export function SentSearchLinks({ isPending }: { readonly isPending: boolean }): ReactNode {
  const services = useServices();
  const isPlaying = useViewState(selectShownPlaying);
  const awaitsPlay = isPending && !isPlaying;
  useReplacesStepOffer(awaitsPlay);
  // In slow motion, a timeout takes most of a minute.
  const isSlow = useViewState((state) => state.playbackRate < 1);
  const { perform: play } = useAction("playPause");
  const speedUp = (): Promise<void> => performStoryAction(services, { kind: "play", rate: 1 });
  return (
    <>
      {awaitsPlay ? (
        <div className="row wrap pad-y-1" role="group" aria-label="The run is paused">
          <p className="full-width">The run is paused, so no answer can arrive.</p>
          <NextStepButton />
          <Button onClick={play}>Play to get the answer</Button>
        </div>
      ) : null}
      <p className="row wrap justify-between">
        <LinkButton isStandalone onPress={() => services.store.getState().setSentSearch(undefined)}>
          Back to the preview
        </LinkButton>
        {isPending && isSlow && isPlaying ? (
          <LinkButton isStandalone onPress={speedUp}>
            Wait at real speed
          </LinkButton>
        ) : null}
      </p>
    </>
  );
}
