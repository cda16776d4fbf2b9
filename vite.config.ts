// Build and test configuration. The Vitest projects are `unit` (Node), `view` (happy-dom) and `browser` (Chromium).
// `--mode quick` and `--mode slow` divide their files, and `--mode long` enables all their cases and adds `sweeps` and
// `package`. Playwright is configured in test/e2e/playwright.config.ts.

import { existsSync } from "node:fs";
import react from "@vitejs/plugin-react";
import { playwright } from "@vitest/browser-playwright";
import type { Connect, Plugin } from "vite";
import { defineConfig, type TestProjectConfiguration, type ViteUserConfig } from "vitest/config";
import { buildIdPlugin } from "./src/build/buildId.ts";
import { backdateBuildPlugin } from "./src/build/buildIfStale.ts";
import { defineChunks } from "./src/build/codeSplitting.ts";
import { customMediaPlugin } from "./src/build/customMedia.ts";
import { createLicensePlugins } from "./src/build/licenses.ts";
import { offlinePlugin } from "./src/build/offline.ts";
import { PHONE_WORKER_REPLACEMENTS, phonePagePlugin } from "./src/build/phonePage.ts";
import { listPreloadFiles, pagePreloadPlugin, workerPreloadPlugin } from "./src/build/preloadPlugins.ts";
import { replaceModulesPlugin } from "./src/build/replaceModules.ts";
import { RequiredMatches } from "./src/build/requiredMatches.ts";
import { singleFilePlugins } from "./src/build/singleFile.ts";
import { listBuildTargets, SUPPORTED_BROWSERS } from "./src/build/supportedBrowsers.ts";
import { answerModelRequest } from "./src/cli/model/modelRequests.ts";
import { CUSTOM_MEDIA_QUERIES } from "./src/view/ui/shared/browser/breakpoints.ts";
import { SlowestFirstSequencer } from "./test/runner/slowestFirst.ts";
import { bundledWorker } from "./test/support/bundledWorker.ts";
import { browserFlags, findTestBrowser } from "./test/support/findBrowser.ts";
import { TEST_TIMEOUT_MS, WAIT_TIMEOUT_MS } from "./test/support/timeouts.ts";

// Avoid inline workers and style elements, so that this policy never needs blob: workers or 'unsafe-inline'.
const contentSecurityPolicy = [
  "default-src 'none'",
  // Allows compiling the WebAssembly search kernel without allowing eval.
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

// Assets have content hashes, so let browsers cache them and fetch the worker script once for all replicas. Also add
// the Vary header, which Vite's preview server omits although it compresses responses.
const previewCacheHeaders: Plugin = {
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

// The preview server has no classroom, so point lecturers who expect one to `--share`.
const previewClassroomHint: Plugin = {
  name: "replicascope:no-room",
  configurePreviewServer: ({ config, middlewares }) => {
    const words =
      'This server has no room for the phones of a class: "npx --no-install replicascope --share" opens one.';
    if (config.preview.host === true) config.logger.info(words);
    middlewares.use((request, response, next) => {
      if (request.url !== "/v") return next();
      return void response.writeHead(404, { "Content-Type": "text/plain; charset=utf-8" }).end(words);
    });
  },
};

function offerModel({ middlewares }: { readonly middlewares: Connect.Server }): void {
  middlewares.use((request, response, next) => answerModelRequest(request, response) || next());
}

// These hooks come before Vite's own middleware, which would answer with index.html.
const modelServer: Plugin = {
  name: "replicascope:model",
  configureServer: offerModel,
  configurePreviewServer: offerModel,
};

const excludedTests = ["test/long/**", "test/e2e/**", "test/bench/**", "node_modules/**"];

const nodeTestOptions = {
  // Test files share imported modules and must not mutate them. Reloading them would take a third of the run time.
  isolate: false,
  // Node loads the modules, through test/support/nodeHooks.js.
  experimental: { viteModuleRunner: false, nodeLoader: false },
  execArgv: [
    `--import=${new URL("test/support/nodeHooks.js", import.meta.url)}`,
    "--enable-source-maps",
    // Simulations create many short-lived objects, so a larger young generation reduces copying.
    "--max-semi-space-size=128",
    // Every core already has a worker, so parallel GC threads would only compete with them.
    "--single-threaded-gc",
    // Varied tests trigger frequent recompilation, which is cheaper with less inlining.
    "--max-inlined-bytecode-size-cumulative=100",
  ],
};

const unitTests = {
  extends: true as const,
  test: {
    name: "unit",
    environment: "node",
    ...nodeTestOptions,
    setupFiles: ["test/support/nodeSetup.ts"],
    include: ["test/**/*.test.{ts,tsx}"],
    exclude: [...excludedTests, "test/**/*.browser.test.{ts,tsx}", "test/view/**/*.test.tsx"],
  },
};

const viewTests = {
  extends: true as const,
  test: {
    name: "view",
    environment: "happy-dom",
    environmentOptions: { happyDOM: { width: 1_440, height: 900, settings: { disableComputedStyleRendering: true } } },
    ...nodeTestOptions,
    include: ["test/view/**/*.test.tsx"],
    exclude: [...excludedTests, "test/**/*.browser.test.tsx"],
    setupFiles: ["test/support/nodeSetup.ts", "test/support/viewSetup.ts"],
  },
};

const browserTests = {
  extends: true as const,
  plugins: [bundledWorker],
  // Let the browser cache the scripts that every worker and test file requests.
  server: { headers: { "Cache-Control": "max-age=600" } },
  // List every dependency, or Vite reloads the page mid-test when it discovers one.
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
    setupFiles: ["test/support/patchWaitTimeouts.ts"],
    include: ["test/**/*.browser.test.{ts,tsx}"],
    exclude: excludedTests,
    browser: {
      enabled: true,
      headless: true,
      screenshotFailures: false,
      provider: playwright({
        launchOptions: {
          // Resolved lazily, so that the other projects can run without a browser installed.
          get executablePath() {
            return findTestBrowser();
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
const packageTestFiles = ["package", "singleFile", "engines", "phoneEngines", "jankyMinute"].map((name) => {
  const file = `test/long/${name}.test.ts`;
  if (!existsSync(new URL(file, import.meta.url)))
    throw new Error(`${file} does not exist. Update packageTestFiles in vite.config.ts.`);
  return file;
});

const longTests = { environment: "node", env: allCases, testTimeout: 60 * 60_000, hookTimeout: 60 * 60_000 };

const sweeps = {
  extends: true as const,
  test: {
    ...unitTests.test,
    ...longTests,
    name: "sweeps",
    include: ["test/long/*.test.ts"],
    exclude: packageTestFiles,
  },
};

const packageTests = {
  extends: true as const,
  test: { ...longTests, name: "package", maxWorkers: 1, include: packageTestFiles },
};

/** Enables a project's exhaustive cases and different fast-check samples. */
function withAllCases<Project extends { readonly test: object }>(project: Project) {
  return { ...project, test: { ...project.test, env: allCases, testTimeout: longTests.testTimeout } };
}

type NodeProject = typeof unitTests | typeof viewTests;

function listSlowPatterns({ test }: NodeProject): string[] {
  return test.include.map((pattern) => pattern.replace("*.test.", "*.slow.test."));
}

function withQuickFiles(project: NodeProject): TestProjectConfiguration {
  return { ...project, test: { ...project.test, exclude: [...project.test.exclude, ...listSlowPatterns(project)] } };
}

function withSlowFiles(project: NodeProject): TestProjectConfiguration {
  return { ...project, test: { ...project.test, include: listSlowPatterns(project) } };
}

function listTestProjects(mode: string): TestProjectConfiguration[] {
  if (mode === "quick") return [withQuickFiles(unitTests), withQuickFiles(viewTests)];
  if (mode === "slow") return [withSlowFiles(unitTests), withSlowFiles(viewTests), browserTests];
  if (mode === "long")
    return [sweeps, packageTests, withAllCases(unitTests), withAllCases(viewTests), withAllCases(browserTests)];
  return [unitTests, viewTests, browserTests];
}

/** The word and product tables are large, but they load lazily. */
const CHUNK_WARNING_LIMIT_KB = 2_000;

/** `--mode node` bundles the CLI and library with their dependencies. */
const nodeConfig: ViteUserConfig = {
  plugins: [createLicensePlugins().main],
  ssr: { noExternal: true },
  build: {
    ssr: true,
    target: "node26",
    outDir: "dist/node",
    chunkSizeWarningLimit: CHUNK_WARNING_LIMIT_KB,
    copyPublicDir: false,
    rolldownOptions: {
      input: { main: "src/cli/main.ts", trialProcess: "src/cli/trialProcess.ts", library: "src/cli/library.ts" },
      // The command deliberately imports the word vectors statically, although the page imports them lazily.
      checks: { ineffectiveDynamicImport: false },
      output: {
        banner: ({ name }) => (name === "main" ? "#!/usr/bin/env node" : ""),
        chunkFileNames: "[name]-[hash].js",
      },
    },
  },
};

/** `--mode phone` builds the students' page into the CLI's folder, since only the CLI serves it. */
const createPhoneConfig = (matches: RequiredMatches): ViteUserConfig => ({
  root: "src/phone",
  base: "./",
  publicDir: false,
  plugins: [customMediaPlugin(CUSTOM_MEDIA_QUERIES), phonePagePlugin, matches.plugin],
  // The model needs a newer browser than the page does, so its syntax is lowered less.
  worker: {
    format: "iife",
    plugins: () => [replaceModulesPlugin(matches, PHONE_WORKER_REPLACEMENTS)],
    rolldownOptions: { transform: { target: listBuildTargets(SUPPORTED_BROWSERS.phoneWorker) } },
  },
  build: {
    target: listBuildTargets(SUPPORTED_BROWSERS.phonePage),
    outDir: "../../dist/node/phone",
    emptyOutDir: true,
    modulePreload: false,
    chunkSizeWarningLimit: CHUNK_WARNING_LIMIT_KB,
    // The script is inlined into the HTML, so its relative URLs must resolve from the same folder.
    rolldownOptions: { input: "src/phone/phone.html", output: { entryFileNames: "[name].js" } },
  },
});

const createAppConfig = (
  mode: string,
  matches: RequiredMatches,
  licenses = createLicensePlugins(),
): ViteUserConfig => ({
  // Relative URLs let dist/ be hosted under any path.
  base: "./",
  plugins: [
    react(),
    buildIdPlugin,
    customMediaPlugin(CUSTOM_MEDIA_QUERIES),
    matches.plugin,
    licenses.main,
    ...(mode === "single"
      ? singleFilePlugins(matches)
      : [
          strictContentSecurityPolicy,
          previewCacheHeaders,
          previewClassroomHint,
          modelServer,
          pagePreloadPlugin(matches),
          offlinePlugin,
          backdateBuildPlugin,
        ]),
  ],
  // Vite's scan does not follow workers. It would reload the page when a worker first needs a dependency.
  optimizeDeps: mode === "development" ? { entries: ["index.html", "src/**/*Worker.ts"] } : {},
  worker: {
    format: "es",
    plugins: () => [licenses.worker, ...(mode === "single" ? [] : [workerPreloadPlugin(matches)])],
    rolldownOptions: {
      output: {
        codeSplitting:
          mode !== "single" &&
          defineChunks(
            matches,
            "replica",
            ["run", "src/host/simulationService.ts"],
            ["queries", "src/host/runQueries.ts"],
          ),
      },
    },
  },
  build: {
    target: listBuildTargets(SUPPORTED_BROWSERS.page),
    sourcemap: false,
    chunkSizeWarningLimit: CHUNK_WARNING_LIMIT_KB,
    modulePreload: { polyfill: false, ...(mode === "single" ? {} : { resolveDependencies: listPreloadFiles }) },
    rolldownOptions: {
      output: {
        codeSplitting:
          mode !== "single" &&
          defineChunks(
            matches,
            "index",
            ["page", "src/view/ui/shell/mountPage.tsx", "src/host/workerServices.ts"],
            ["vectors", "src/view/ui/drawing/vectors/vectorLayer.ts"],
            ["opening", "src/view/ui/shell/share/initialRun.ts"],
          ),
      },
    },
    // Do not inline assets, because the CSP allows data: URLs only for images.
    assetsInlineLimit: 0,
  },
  // Students and proxies may reach this server under any host name.
  preview: { allowedHosts: true },
  test: {
    allowOnly: false,
    testTimeout: TEST_TIMEOUT_MS,
    hookTimeout: TEST_TIMEOUT_MS,
    expect: { poll: { timeout: WAIT_TIMEOUT_MS } },
    sequence: mode === "long" ? { sequencer: SlowestFirstSequencer } : {},
    projects: listTestProjects(mode),
    coverage: { include: ["src/**"], reporter: ["text-summary", "html"] },
  },
});

export default defineConfig(({ mode }) => {
  if (mode === "node") return nodeConfig;
  const matches = new RequiredMatches();
  return mode === "phone" ? createPhoneConfig(matches) : createAppConfig(mode, matches);
});
