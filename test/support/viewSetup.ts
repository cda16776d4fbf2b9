// Vitest setup for view tests: adds DOM matchers and a worker, and clears the document after each test.

import "@testing-library/jest-dom/vitest";
import { cleanup, configure } from "@testing-library/react";
import { afterEach } from "vitest";
import "./patchMatchMedia.ts";
import "./patchViewSpeed.ts";
import { WAIT_TIMEOUT_MS } from "./timeouts.ts";

/** happy-dom has no workers. This one fails to load, so the map computes its projection on the main thread. */
class UnloadableWorker extends EventTarget {
  postMessage(): void {
    queueMicrotask(() => this.dispatchEvent(new Event("error")));
  }
  terminate(): void {}
}

Object.assign(globalThis, { Worker: UnloadableWorker });

afterEach(() => {
  cleanup();
  // The page keeps its open view in the address.
  history.replaceState(null, "", location.pathname);
  // The next test would be offered this test's drafts.
  localStorage.clear();
  sessionStorage.clear();
});

// Ignore the live region in text queries, because it duplicates the narration at unpredictable times.
configure({ asyncUtilTimeout: WAIT_TIMEOUT_MS, defaultIgnore: "script, style, .sr-only[aria-live]" });
