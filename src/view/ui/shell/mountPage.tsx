/** Replaces the startup screen with the React app, or with an error message. */

import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import type { ClusterSession, SessionActivity } from "../../../model/protocol/session.ts";
import { IntentionQueue } from "../../controllers/intentions/intentionQueue.ts";
import type { FrameCollector } from "../../store/frameCollector.ts";
import { FrameFeed } from "../../store/frameFeed.ts";
import type { FrameSource } from "../../store/frameSource.ts";
import { createViewStore } from "../../store/viewStore.ts";
import { dropRepeatsWhileBusy } from "../shared/actions/keyboard.ts";
import { stripContentParams } from "../shared/browser/pageUrl.ts";
import { resolveTheme } from "../shared/browser/theme.ts";
import { readViewportSize } from "../shared/browser/useViewport.ts";
import { Button } from "../shared/controls/Button.tsx";
import type { AppServices } from "../shared/hooks/appContext.ts";
import { startFrameLoop } from "../shared/startup/frameLoop.ts";
import { App } from "./App.tsx";
import "../shared/styles/page.css";
import "./app.css";

/** Loads the page again without its query, which may have caused the problem. */
function tryAgain(): void {
  const baseUrl = stripContentParams(location.href);
  if (baseUrl === location.href) location.reload();
  else location.assign(baseUrl);
}

interface StartupFailure {
  readonly reason: string;
  /** True if the workers were only too slow. Neither the browser nor the address is then to blame. */
  readonly isTimeout: boolean;
}

/** The reason why the page could not start, and a button to try again. */
function StartupError({ reason, isTimeout }: StartupFailure) {
  return (
    <main className="start stack gap-3 pad-x-4">
      <h1 className="large">{isTimeout ? "Starting took too long" : "The cluster could not be started"}</h1>
      {isTimeout ? (
        <p>The simulation did not respond in time. Your computer may be busy, or your connection may be slow.</p>
      ) : (
        <>
          <p>{reason}</p>
          <p className="note">
            Replicas run in module workers, which need a current Chrome, Edge, Firefox or Safari. The web server must
            send scripts as text/javascript. Only the single-file build can be opened directly from disk.
          </p>
        </>
      )}
      <div className="buttons">
        <Button kind="main" onClick={isTimeout ? () => location.reload() : tryAgain}>
          Try again
        </Button>
      </div>
    </main>
  );
}

/** Creates the view store, starts the frame loop that fills it, and hands the control of the run to the intentions. */
export function connectSession(
  session: ClusterSession & SessionActivity,
  frames: FrameSource,
  collector?: FrameCollector,
): Pick<AppServices, "session" | "intentions" | "frames" | "store"> {
  const store = createViewStore();
  // A link is restored before the page mounts. An iframe refuses its views only then, so that the notice stays.
  store.getState().viewportChanged({ size: readViewportSize(), isEmbedded: false });
  const feed = new FrameFeed({ session, frames, store }, collector);
  startFrameLoop({ session, feed, frames, store });
  const intentions = new IntentionQueue(session, store, feed);
  dropRepeatsWhileBusy(intentions);
  return { session, intentions, frames, store };
}

/** Renders the page. The stage is already drawn when this returns, so that it never disappears from the screen. */
export function mountPage(root: HTMLElement, services: AppServices): void {
  flushSync(() => createRoot(root).render(<App services={services} />));
}

/** Shows the reason why the page could not start. */
export function mountStartupError(root: HTMLElement, failure: StartupFailure): void {
  const prefersDark = matchMedia("(prefers-color-scheme: dark)").matches;
  document.documentElement.dataset.theme = resolveTheme("system", prefersDark);
  createRoot(root).render(<StartupError {...failure} />);
}
