/** Replaces the first picture by the page. */
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { App } from "./App.tsx";
import type { AppServices } from "./appContext.ts";
import { Button } from "./controls/Button.tsx";
import { plainAddress } from "./ownAddress.ts";
import "./styles/page.css";
import "./app.css";

/** Loads the page again without its query, which may have caused the problem. */
function tryAgain(): void {
  const plain = plainAddress(location.href);
  if (plain === location.href) location.reload();
  else location.assign(plain);
}

/** The reason why the page could not start, and a button to try again. */
function StartProblem({ reason }: { readonly reason: string }) {
  return (
    <main className="start rows gap-3 pad-x-4">
      <h1 className="large">The cluster could not be started</h1>
      <p>{reason}</p>
      <p className="note">
        Each replica is a module worker of this page. They need a current Chrome, Edge, Firefox or Safari. A server has
        to send scripts as text/javascript. From a file, only the page in one file can start.
      </p>
      <div className="buttons">
        <Button kind="main" onClick={tryAgain}>
          Try again
        </Button>
      </div>
    </main>
  );
}

/** Renders the page. The stage is already drawn when this returns, so that it never disappears from the screen. */
export function mountPage(place: HTMLElement, services: AppServices): void {
  flushSync(() => createRoot(place).render(<App services={services} />));
}

/** Shows the reason why the page could not start. */
export function mountProblem(place: HTMLElement, reason: string): void {
  createRoot(place).render(<StartProblem reason={reason} />);
}
