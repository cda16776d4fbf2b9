// How the app is served, built and tested. Vitest's projects: `unit` (plain Node), `view` (happy-dom), `browser` (real Chromium);
// `--mode long` gives them all their cases, and adds `sweeps` and `package` (test/long). Playwright has its own file,
// test/e2e/playwright.config.ts.

import react from "@vitejs/plugin-react";
import { playwright } from "@vitest/browser-playwright";
import type { Plugin } from "vite";
import { defineConfig, type ViteUserConfig } from "vitest/config";
import { allFiles, lateFiles, lateFilesOfWorkers } from "./src/build/lateFiles.ts";
import { namedWindows } from "./src/build/namedWindows.ts";
import { offline } from "./src/build/offline.ts";
import { phonePage, withoutUnused } from "./src/build/phonePage.ts";
import { filesOf } from "./src/build/scriptFiles.ts";
import { singleFile } from "./src/build/singleFile.ts";
import { datedBack } from "./src/build/unlessBuilt.ts";
import { WINDOWS } from "./src/view/ui/windows.ts";
import { bundledWorker } from "./test/support/bundledWorker.ts";
import { DearFirst } from "./test/support/dearFirst.ts";
import { browserFlags, findQuickestBrowser } from "./test/support/findBrowser.ts";
import { PATIENCE, WAIT } from "./test/support/patience.ts";

// `worker-src` needs no blob: and `style-src` no 'unsafe-inline': keep it so (no inline workers in this build, no style elements).
const contentSecurityPolicy = [
  "default-src 'none'",
  // The kernel of searches is WebAssembly; this lets it be compiled, and no text be evaluated.
  "script-src 'self' 'wasm-unsafe-eval'",
  "style-src 'self'",
  "img-src 'self' data: blob:",
  "font-src 'self'",
  "connect-src 'self'",
  "worker-src 'self'",
  "manifest-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
].join("; ");

// Only the built page carries the policy: the dev server needs inline scripts and styles for hot replacement.
const strictContentSecurityPolicy: Plugin = {
  name: "replicascope:content-security-policy",
  apply: "build",
  transformIndexHtml: () => [
    {
      tag: "meta",
      attrs: { "http-equiv": "Content-Security-Policy", content: contentSecurityPolicy },
      injectTo: "head-prepend",
    },
  ],
};

// Names in assets/ carry a hash of their content: a browser may keep them for good, so that the script of the replicas'
// workers is fetched once, not once per replica. Hosts of static pages do so by themselves; the preview has to be told. It
// compresses, but does not say that its answers differ for it.
const keptAssets: Plugin = {
  name: "replicascope:kept-assets",
  configurePreviewServer: ({ middlewares }) => {
    middlewares.use((request, response, next) => {
      response.appendHeader("Vary", "Accept-Encoding");
      if (request.url?.startsWith("/assets/"))
        response.setHeader("Cache-Control", "public, max-age=31536000, immutable");
      next();
    });
  },
};

// The preview only hands out files. A lecturer who opens it to the network may expect the phones' page there.
const noRoom: Plugin = {
  name: "replicascope:no-room",
  configurePreviewServer: ({ config, middlewares }) => {
    const words = 'This server has no room for the phones of a class: "npx --no -- replicascope --share" opens one.';
    if (config.preview.host === true) config.logger.info(words);
    middlewares.use((request, response, next) => {
      if (request.url !== "/v") return next();
      return void response.writeHead(404, { "Content-Type": "text/plain; charset=utf-8" }).end(words);
    });
  },
};

const notForEveryRun = ["test/long/**", "test/e2e/**", "test/bench/**", "node_modules/**"];

const inNode = {
  // The files of one worker share what they import, and none changes it: a third of the time goes otherwise into loading it anew.
  isolate: false,
  // Node loads the modules, through test/support/nodeHooks.js.
  experimental: { viteModuleRunner: false, nodeLoader: false },
  execArgv: [
    `--import=${new URL("test/support/registerHooks.js", import.meta.url)}`,
    "--enable-source-maps",
    // Runs make many objects that live for a moment: with more room for the young ones, fewer have to be copied.
    "--max-semi-space-size=128",
    // Every core has its worker. Threads that help to collect only take time from the others.
    "--single-threaded-gc",
    // Each kind of run or page makes the engine compile its code anew. That costs less if it inlines less, and begins later.
    "--max-inlined-bytecode-size-cumulative=100",
    // Later versions of Node refuse this flag.
    ...(process.versions.node.startsWith("20.") ? ["--interrupt-budget=200000"] : []),
  ],
};

const unitTests = {
  extends: true as const,
  test: {
    name: "unit",
    environment: "node",
    ...inNode,
    setupFiles: ["test/support/nodeSetup.ts"],
    include: ["test/**/*.test.{ts,tsx}"],
    exclude: [...notForEveryRun, "test/**/*.browser.test.{ts,tsx}", "test/view/**/*.test.tsx"],
  },
};

const viewTests = {
  extends: true as const,
  test: {
    name: "view",
    environment: "happy-dom",
    environmentOptions: { happyDOM: { width: 1_440, height: 900, settings: { disableComputedStyleRendering: true } } },
    ...inNode,
    include: ["test/view/**/*.test.tsx"],
    exclude: [...notForEveryRun, "test/**/*.browser.test.tsx"],
    setupFiles: ["test/support/nodeSetup.ts", "test/support/viewSetup.ts"],
  },
};

const browserTests = {
  extends: true as const,
  plugins: [bundledWorker],
  // Each worker asks for the same script, and each file for many of the same, which the server need not send again.
  server: { headers: { "Cache-Control": "max-age=600" } },
  // All that the tests reach, or a cold first run finds it late and reloads the page in mid-test.
  optimizeDeps: {
    include: [
      "react",
      "react-dom",
      "react-dom/client",
      "react/jsx-runtime",
      "react/jsx-dev-runtime",
      "zustand",
      "zustand/vanilla",
      "d3",
      "comlink",
      "zod/mini",
      "jsonc-parser",
      "@testing-library/react",
      "@testing-library/dom",
      "@testing-library/user-event",
    ],
  },
  test: {
    name: "browser",
    // The files share one page, which asks the server for each module once.
    isolate: false,
    setupFiles: ["test/support/waits.ts"],
    include: ["test/**/*.browser.test.{ts,tsx}"],
    exclude: notForEveryRun,
    browser: {
      enabled: true,
      headless: true,
      screenshotFailures: false,
      provider: playwright({
        launchOptions: {
          // Asked for when a browser is launched, so that the other projects run on a machine without one.
          get executablePath() {
            return findQuickestBrowser();
          },
          args: [...browserFlags],
        },
      }),
      instances: [{ browser: "chromium" as const }],
    },
  },
};

const allCases = { REPLICASCOPE_ALL_CASES: "yes" };

/** These install the package, or start browsers of their own. */
const ofThePackage = ["package", "singleFile", "engines", "phoneEngines", "jankyMinute"].map(
  (name) => `test/long/${name}.test.ts`,
);

const longTests = { environment: "node", env: allCases, testTimeout: 60 * 60_000, hookTimeout: 60 * 60_000 };

const sweeps = {
  extends: true as const,
  test: { ...unitTests.test, ...longTests, name: "sweeps", include: ["test/long/*.test.ts"], exclude: ofThePackage },
};

const packageTests = {
  extends: true as const,
  test: { ...longTests, name: "package", maxWorkers: 1, include: ofThePackage },
};

/** The tests of every commit with all their cases, and with others than fast-check draws for every commit. */
function withAllCases<Project extends { readonly test: object }>(project: Project) {
  return { ...project, test: { ...project.test, env: allCases, testTimeout: longTests.testTimeout } };
}

/** Kilobytes: the tables of words and products are large, and are loaded late. */
const LARGEST_SCRIPT = 2_000;

/** What is bundled is handed on under its own licences. */
const LICENSES = { fileName: "LICENSES.md" };

/** `--mode node`: the command and the library for Node, with all that they need in them. It lies beside the page. */
const forNode: ViteUserConfig = {
  ssr: { noExternal: true },
  build: {
    ssr: true,
    target: "node20.19",
    outDir: "dist/node",
    license: LICENSES,
    chunkSizeWarningLimit: LARGEST_SCRIPT,
    copyPublicDir: false,
    rolldownOptions: {
      input: { main: "src/lab/main.ts", trialProcess: "src/lab/trialProcess.ts", library: "src/lab/library.ts" },
      output: {
        banner: ({ name }) => (name === "main" ? "#!/usr/bin/env node" : ""),
        chunkFileNames: "[name]-[hash].js",
      },
    },
  },
};

/** `--mode phone`: the page of a class's phones. Only the command serves it, so it lies in the command's folder. */
const forPhones: ViteUserConfig = {
  root: "src/phone",
  base: "./",
  publicDir: false,
  plugins: [namedWindows(WINDOWS), phonePage],
  // The model needs a newer browser than the page does, so its syntax is not lowered.
  worker: { format: "iife", plugins: () => [withoutUnused], rolldownOptions: { transform: { target: "es2022" } } },
  build: {
    target: ["safari14", "chrome80"],
    outDir: "../../dist/node/phone",
    emptyOutDir: true,
    modulePreload: false,
    chunkSizeWarningLimit: LARGEST_SCRIPT,
    // The script goes into the page, so its addresses of other files have to begin beside the page.
    rolldownOptions: { input: "src/phone/phone.html", output: { entryFileNames: "[name].js" } },
  },
};

const forBrowsers = (mode: string): ViteUserConfig => ({
  // Relative addresses: dist/ works below any path of any static host.
  base: "./",
  plugins: [
    react(),
    namedWindows(WINDOWS),
    ...(mode === "single"
      ? singleFile
      : [strictContentSecurityPolicy, keptAssets, noRoom, lateFiles, offline, datedBack]),
  ],
  worker: {
    format: "es",
    plugins: () => (mode === "single" ? [] : [lateFilesOfWorkers]),
    rolldownOptions: {
      output: { codeSplitting: filesOf("replica", ["run", "/host/loop.ts"]) },
    },
  },
  build: {
    target: "es2022",
    sourcemap: false,
    license: LICENSES,
    chunkSizeWarningLimit: LARGEST_SCRIPT,
    modulePreload: { polyfill: false, ...(mode === "single" ? {} : { resolveDependencies: allFiles }) },
    rolldownOptions: {
      output: { codeSplitting: filesOf("index", ["page", "/ui/mountPage.tsx"], ["opening", "/ui/share/opening.ts"]) },
    },
    // Nothing becomes a data: address: the policy above allows those for pictures only.
    assetsInlineLimit: 0,
  },
  // A class reaches this computer by its name, and a proxy by any.
  preview: { allowedHosts: true },
  test: {
    allowOnly: false,
    testTimeout: PATIENCE,
    hookTimeout: PATIENCE,
    expect: { poll: { timeout: WAIT } },
    sequence: mode === "long" ? { sequencer: DearFirst } : {},
    projects:
      mode === "long"
        ? [sweeps, packageTests, withAllCases(unitTests), withAllCases(viewTests), withAllCases(browserTests)]
        : [unitTests, viewTests, browserTests],
    coverage: { include: ["src/**"], reporter: ["text-summary", "html"] },
  },
});

export default defineConfig(({ mode }) => ({ node: forNode, phone: forPhones })[mode] ?? forBrowsers(mode));
