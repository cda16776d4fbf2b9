/** The ways to leave a sent search, or to shorten the wait for its answer. */
import type { ReactNode } from "react";
import { performStoryAction } from "../../../../controllers/storyActions.ts";
import { useAction } from "../../../shared/controls/ActionButton.tsx";
import { LinkButton } from "../../../shared/controls/LinkButton.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";

export function SentSearchLinks({ isPending }: { readonly isPending: boolean }): ReactNode {
  const services = useServices();
  const isPlaying = useViewState((state) => state.isPlaying);
  // In slow motion, a timeout takes most of a minute.
  const isSlow = useViewState((state) => state.playbackRate < 1);
  const { perform: play } = useAction("playPause");
  const speedUp = (): Promise<void> => performStoryAction(services, { kind: "play", rate: 1 });
  return (
    <p className="row wrap justify-between">
      <LinkButton isStandalone onPress={() => services.store.getState().setSentSearch(undefined)}>
        Back to the preview
      </LinkButton>
      {isPending && (isSlow || !isPlaying) ? (
        <LinkButton isStandalone onPress={isPlaying ? speedUp : play}>
          {isPlaying ? "Wait at real speed" : "Play to get the answer"}
        </LinkButton>
      ) : null}
    </p>
  );
}
