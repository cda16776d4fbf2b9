/** Lets the browser store the page for use without a network, and tells people about new versions. */
import { isOtherVersion, rememberVersion } from "../storage/lastVersion.ts";
import type { ViewState, ViewStore } from "../store/viewStore.ts";

const NEWS = "A newer version is there. This tab keeps its own until you load it again.";
const TAKEN = "This is a newer Replicascope than at your last visit.";

/**
 * Calls `say`, which shows `text`, once no lesson, presentation or other notice is open. If another notice replaces the
 * text, as the one at the end of a lesson does, the text comes back after it.
 */
function tell(store: ViewStore, text: string, say: () => void): void {
  const look = ({ notice, lesson, presents }: ViewState, before?: ViewState) => {
    if (notice !== undefined) return;
    if (before?.notice?.text === text) stop();
    else if (lesson === undefined && !presents) say();
  };
  const stop = store.subscribe(look);
  look(store.getState());
}

/** Shows a notice once when this tab has started with a newer version than on the last visit. */
function tellTaken(store: ViewStore): void {
  const remember = () => rememberVersion(import.meta.url);
  if (isOtherVersion(import.meta.url)) {
    tell(store, TAKEN, () => {
      store.getState().notify(TAKEN);
      remember();
    });
  } else {
    remember();
  }
}

/** Registers the service worker of the built page, which browsers allow only over https and on the same computer. */
export async function keepOffline(store: ViewStore): Promise<void> {
  if (import.meta.env.MODE !== "production" || !("serviceWorker" in navigator)) return;
  const { serviceWorker } = navigator;
  tellTaken(store);
  // The message contains the files of the version that was just stored. If the code of this page is not among them,
  // that version is a newer one.
  serviceWorker.addEventListener("message", ({ data }: MessageEvent<unknown>) => {
    if (Array.isArray(data) && !data.includes(import.meta.url)) {
      tell(store, NEWS, () => store.getState().notifyToStay(NEWS));
    }
  });
  try {
    await serviceWorker.register("./offline.js");
  } catch (error) {
    console.warn("This browser does not keep the page for when there is no network.", error);
    return;
  }
  document.addEventListener("visibilitychange", () => {
    if (document.hidden) return;
    const looked = serviceWorker.getRegistration().then((registration) => registration?.update());
    // Without a network this request fails, and the present version stays.
    looked.catch(() => undefined);
  });
}
