/** Adapts the page to a projector for a puzzle, which has its own text in place of slides. */
import { useEffect } from "react";
import { enterFullscreen } from "../../shared/actions/fullscreen.ts";
import { useServices } from "../../shared/hooks/appContext.ts";
import { leaveFullscreen, onFullscreenExit } from "./presentationLifecycle.ts";
import { useProjector } from "./usePresentation.ts";
import { keepScreenOn } from "./wakeLock.ts";

export function ProjectorMode(): null {
  const services = useServices();
  useProjector();
  useEffect(keepScreenOn, []);
  useEffect(() => {
    enterFullscreen();
    const stop = onFullscreenExit(() => services.store.getState().stopPresenting());
    return () => {
      stop();
      // Stay in full screen if the presentation continues with another run.
      if (!services.store.getState().isPresenting) void leaveFullscreen();
    };
  }, [services]);
  return null;
}
