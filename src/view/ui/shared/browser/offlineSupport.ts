/** Caches the app for offline use, and tells the user about new versions. */
import { hasVersionChanged, rememberVersion } from "../../../storage/lastVersion.ts";
import type { ViewState, ViewStore } from "../../../store/viewStore.ts";

const UPDATE_AVAILABLE_MESSAGE = "A new version is available. Reload the page to use it.";
const UPDATED_MESSAGE = "Replicascope has been updated since your last visit.";

/**
 * Calls `notify`, which shows `text`, once no lesson, presentation or other notice is open. If another notice replaces the
 * text, as the one at the end of a lesson does, the text comes back after it.
 */
function notifyWhenIdle(store: ViewStore, text: string, notify: () => void): void {
  const notifyIfIdle = ({ notice, scenario, isPresenting }: ViewState, previous?: ViewState) => {
    if (notice !== undefined) return;
    if (previous?.notice?.text === text) stop();
    else if (scenario === undefined && !isPresenting) notify();
  };
  const stop = store.subscribe(notifyIfIdle);
  notifyIfIdle(store.getState());
}

/** Shows a notice once when this tab has started with a newer version than on the last visit. */
function notifyIfUpdated(store: ViewStore): void {
  const remember = () => rememberVersion(import.meta.url);
  if (hasVersionChanged(import.meta.url)) {
    notifyWhenIdle(store, UPDATED_MESSAGE, () => {
      store.getState().notify(UPDATED_MESSAGE);
      remember();
    });
  } else {
    remember();
  }
}

/** Registers the service worker in production builds. Browsers allow this only over HTTPS or on localhost. */
export async function enableOfflineSupport(store: ViewStore): Promise<void> {
  if (import.meta.env.MODE !== "production" || !("serviceWorker" in navigator)) return;
  const { serviceWorker } = navigator;
  notifyIfUpdated(store);
  // The message lists the files of the version just cached. If this script is not among them, that version is newer.
  serviceWorker.addEventListener("message", ({ data }: MessageEvent<unknown>) => {
    if (Array.isArray(data) && !data.includes(import.meta.url)) {
      notifyWhenIdle(store, UPDATE_AVAILABLE_MESSAGE, () =>
        store.getState().notifyUntilDismissed(UPDATE_AVAILABLE_MESSAGE),
      );
    }
  });
  try {
    await serviceWorker.register("./offline.js");
  } catch (error) {
    console.warn("This browser cannot save the page for offline use.", error);
    return;
  }
  document.addEventListener("visibilitychange", () => {
    if (document.hidden) return;
    const updateCheck = serviceWorker.getRegistration().then((registration) => registration?.update());
    // The update check fails when offline, which is harmless.
    updateCheck.catch(() => undefined);
  });
}
