import type { AppServices } from "../hooks/appContext.ts";

/** Some browsers refuse without a user gesture. Pressing F tries again. */
export function enterFullscreen(): void {
  if (document.fullscreenElement === null) document.documentElement.requestFullscreen?.().catch(() => undefined);
}

/** Starts the presentation. A second call ends it, unless full screen has been left and can be restored. */
export function togglePresentation(services: AppServices): void {
  if (!services.store.getState().isPresenting) services.store.getState().startPresenting();
  else if (document.fullscreenEnabled && document.fullscreenElement === null) enterFullscreen();
  else services.store.getState().stopPresenting();
}
