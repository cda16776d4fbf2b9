// End-to-end tests run against the built app, served by `vite preview` on a free port. `npm run test:e2e` builds first.
// Set REPLICASCOPE_DIST to test a folder other than dist/.
// Tests tagged @long run only with REPLICASCOPE_ALL_CASES=yes, as in `npm run test:long`. Faster component or model
// tests cover the same behaviour on every commit.

import { createServer } from "node:net";
import { fileURLToPath } from "node:url";
import { defineConfig, devices } from "@playwright/test";
import { isLongSuite } from "../support/cases.ts";
import { browserFlags, findTestBrowser } from "../support/findBrowser.ts";
import { TEST_TIMEOUT_MS, WAIT_TIMEOUT_MS, WALK_TIMEOUT_MS } from "../support/timeouts.ts";

// Each Playwright worker reloads this file, so the first load picks the port and passes it on in the environment.
process.env.REPLICASCOPE_E2E_PORT ??= String(await freePort());
const port = process.env.REPLICASCOPE_E2E_PORT;
const address = `http://127.0.0.1:${port}/`;

/**
 * For pages that live only seconds, V8's top-tier compiler does not pay off, and its mid-tier compiler pays off only for
 * the hottest functions. The long suite and worker tests keep V8's defaults.
 */
const SHORT_LIVED_PAGE_FLAGS = ["--js-flags=--no-opt --invocation-count-for-maglev=4000"];

const WALKS = "**/randomControls.e2e.ts";

export default defineConfig({
  testDir: ".",
  testMatch: "**/*.e2e.ts",
  outputDir: "../../test-results",
  grepInvert: isLongSuite ? [] : /@long/,
  forbidOnly: true,
  // A flaky test has found a bug, so tests are never retried.
  retries: 0,
  // Pages spend about half their time waiting, so two workers take two thirds of the serial time. More only compete for
  // the CPU.
  workers: 2,
  timeout: TEST_TIMEOUT_MS,
  expect: { timeout: WAIT_TIMEOUT_MS, toPass: { timeout: WAIT_TIMEOUT_MS } },
  projects: [{ testIgnore: WALKS }, { name: "walks", testMatch: WALKS, timeout: WALK_TIMEOUT_MS }],
  use: {
    ...devices["Desktop Chrome"],
    viewport: { width: 1440, height: 900 },
    baseURL: address,
    actionTimeout: WAIT_TIMEOUT_MS,
    // Compressing every script for every page would account for a tenth of the load time.
    extraHTTPHeaders: { "Accept-Encoding": "identity" },
    // A service worker would answer in place of the server. The offline tests enable it.
    serviceWorkers: "block",
    // Tracing takes a third of the total time. To investigate a failure, rerun that test with --trace on.
    trace: "off",
    screenshot: "only-on-failure",
    launchOptions: {
      executablePath: findTestBrowser(),
      args: [...browserFlags, ...(isLongSuite ? [] : SHORT_LIVED_PAGE_FLAGS)],
    },
  },
  webServer: {
    command: `npx vite preview --host 127.0.0.1 --port ${port} --strictPort --outDir ${process.env.REPLICASCOPE_DIST ?? "dist"}`,
    cwd: fileURLToPath(new URL("../..", import.meta.url)),
    url: address,
    reuseExistingServer: false,
  },
});

function freePort(): Promise<number> {
  return new Promise((resolve, reject) => {
    const probe = createServer();
    probe.once("error", reject);
    probe.listen(0, "127.0.0.1", () => {
      const bound = probe.address();
      probe.close(() => {
        if (bound !== null && typeof bound === "object") resolve(bound.port);
        else reject(new Error("The system gave no port to listen on."));
      });
    });
  });
}
