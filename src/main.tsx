/**
 * Composition root: opens a session in workers, connects it with the page, and starts the frame loop. Only this file
 * knows both the host and the page. Until the first frame arrives, the page shows the content of `index.html`.
 */
import { assertDefined } from "./base/assert.ts";
import { errorMessage } from "./base/formatText.ts";
import { preloadLazyModules } from "./base/lazyModules.ts";
import { ZERO } from "./base/units.ts";
import { defaultInputs, FIRST_RUN_START_TIME } from "./host/firstRun.ts";
import { openSession, type PageSession } from "./host/openSession.ts";
import { isRpcTimeout } from "./host/rpcConnection.ts";
import { allowWorkerPreloading, startSpareWorker } from "./host/workerLauncher.ts";
import { notifyOnError } from "./view/controllers/notifyOnError.ts";
import { SLOW_RATE } from "./view/layout/timeline/playbackSpeeds.ts";
import { importLecturerTokenFromUrl } from "./view/storage/lecturerToken.ts";
import { getPreviousAutosaveId } from "./view/storage/tabId.ts";
import { FrameSource } from "./view/store/frameSource.ts";
import type { ViewState, ViewStore } from "./view/store/viewStore.ts";
import { enableOfflineSupport } from "./view/ui/shared/browser/offlineSupport.ts";
import { retryWithBackoff } from "./view/ui/shared/browser/retry.ts";
import { installTranslationGuard } from "./view/ui/shared/browser/translationGuard.ts";
import { installUiScaling } from "./view/ui/shared/browser/uiScale.ts";
import type { AppServices } from "./view/ui/shared/hooks/appContext.ts";
import { playStartupFrames } from "./view/ui/shared/startup/startupFrames.ts";
import { showStartupScreen } from "./view/ui/shell/firstPicture.ts";

/** How long each startup step waits for the run requested in the URL. */
const INITIAL_RUN_WAIT_MS = 600;

/** The delay between the first paint and starting autosave, preloading and offline caching. */
const BACKGROUND_WORK_DELAY_MS = 1_000;

/** Attempts to load a script needed for startup before showing an error. */
const MAX_LOAD_ATTEMPTS = 5;

/** The full UI, including React. The default run is drawn before it arrives. */
async function importPage() {
  // The build puts both modules into one file.
  const [page, { workerServices }] = await Promise.all([
    import("./view/ui/shell/mountPage.tsx"),
    import("./host/workerServices.ts"),
  ]);
  return { ...page, workerServices };
}

/** The script of the lecturer's window, which shows no run and needs nothing else of the page. */
const importLecturerWindow = () => import("./view/ui/teaching/presenter/LecturerWindow.tsx");

/** The script that opens links, scenarios and saved runs. */
const importRunOpener = () => import("./view/ui/shell/share/initialRun.ts");

function sleep(milliseconds: number): Promise<undefined> {
  return new Promise((resolve) => setTimeout(() => resolve(undefined), milliseconds));
}

/** True if the URL or an autosave may select a run other than the default. The `show` parameter never does. */
function hasRequestedRun(): boolean {
  const query = new URLSearchParams(location.search);
  query.delete("show");
  return location.hash.length > 1 || query.size > 0 || getPreviousAutosaveId() !== undefined;
}

/** Finishes opening the requested run once the app's services exist. */
type FinishOpening = (services: AppServices) => Promise<void>;

interface Startup {
  readonly session: PageSession;
  /** Absent if no run was requested. */
  readonly finishOpening?: FinishOpening;
}

/** Opens the requested run, falling back to the default run if it is too slow to load or fails. */
async function openFirstSession(): Promise<Startup> {
  if (!hasRequestedRun()) return { session: await openSession() };
  const opener = await retryWithBackoff(importRunOpener, { maxAttempts: MAX_LOAD_ATTEMPTS });
  const first = await Promise.race([opener.resolveInitialRun(location), sleep(INITIAL_RUN_WAIT_MS)]);
  // An error of this first try is not shown: `openRequestedContent` tries again, and reports its errors on the page.
  const openOptions = first && { inputs: opener.getInitialRunInputs(first), at: ZERO, startsPlaying: false };
  const session = openOptions && (await openSession(openOptions).catch(() => undefined));
  if (first === undefined || session === undefined) {
    return {
      session: await openSession(),
      finishOpening: (services) => opener.openRequestedContent(services, location),
    };
  }
  const fallback = { inputs: defaultInputs(), at: FIRST_RUN_START_TIME };
  return { session, finishOpening: (services) => opener.openInitialRun(services, first, fallback) };
}

/** Resolves once the store's state meets `isMet`. */
function waitForState(store: ViewStore, isMet: (state: ViewState) => boolean): Promise<void> {
  return new Promise((resolve) => {
    if (isMet(store.getState())) return resolve();
    const stop = store.subscribe((state) => {
      if (!isMet(state)) return;
      stop();
      resolve();
    });
    return undefined;
  });
}

/** Autosave starts early if the user acts. Until it has started, the browser asks before such a page is left. */
async function scheduleAutosave(services: AppServices, isNewTab: boolean): Promise<void> {
  const hasActed = ({ undoRuns }: ViewState): boolean => undoRuns.length > 0;
  const warnIfUnsaved = (event: Event): void => {
    if (services.intentions.isBusy || hasActed(services.store.getState())) event.preventDefault();
  };
  // A frame has no autosave.
  if (window.self === window.top) addEventListener("beforeunload", warnIfUnsaved);
  await Promise.race([sleep(BACKGROUND_WORK_DELAY_MS), waitForState(services.store, hasActed)]);
  const { startAutosaveAndNavigation } = await retryWithBackoff(importRunOpener);
  await startAutosaveAndNavigation(services, isNewTab);
  removeEventListener("beforeunload", warnIfUnsaved);
}

/** Resolves when the browser is idle, or after a second of real time at the latest. */
function waitForIdle(): Promise<void> {
  return new Promise((resolve) => {
    if (typeof requestIdleCallback === "undefined") setTimeout(resolve, 50);
    else requestIdleCallback(() => resolve(), { timeout: 1_000 });
  });
}

/** Preloads lazy scripts, in case the network fails or a new version replaces them before they are needed. */
async function preloadScripts(): Promise<void> {
  await sleep(BACKGROUND_WORK_DELAY_MS);
  allowWorkerPreloading();
  await retryWithBackoff(async () => {
    await waitForIdle();
    const loadResults = [await preloadLazyModules(), await startSpareWorker()];
    if (loadResults.includes(false)) throw new Error("Some scripts are missing.");
  });
  // The browser's developer tools show this mark, and tests wait for it.
  performance.mark("scripts loaded ahead");
}

/** Resolves once the view store has received the run's first state or a failure. */
function waitForFirstState(store: ViewStore): Promise<void> {
  return waitForState(store, ({ runId, runError }) => runId > 0 || runError !== undefined);
}

/** Resolves when everything drawn so far is on the screen, or once the page is hidden. */
function waitForPaint(): Promise<void> {
  return new Promise((resolve) => {
    if (document.hidden) return resolve();
    requestAnimationFrame(() => setTimeout(resolve));
    document.addEventListener("visibilitychange", () => resolve(), { once: true });
    return undefined;
  });
}

/** Draws just the replicas and links of the default run, then loads the full UI to replace them. */
async function showDefaultRun(root: HTMLElement, session: PageSession): Promise<AppServices> {
  const frames = new FrameSource();
  const startup = playStartupFrames(session, frames);
  await startup.firstFrame;
  // Without a frame, the run has failed, and only the full UI can say so.
  const screen = frames.latest === undefined ? undefined : showStartupScreen(root, frames);
  if (screen !== undefined) await waitForPaint();
  const retries = screen === undefined ? { maxAttempts: MAX_LOAD_ATTEMPTS } : { onMissing: screen.showLoadFailure };
  const { mountPage, connectSession, workerServices } = await retryWithBackoff(importPage, retries);
  const services = { ...connectSession(session, frames, await startup.stop()), ...workerServices };
  await waitForFirstState(services.store);
  mountPage(root, services);
  screen?.end();
  void scheduleAutosave(services, true);
  return services;
}

/** Finishes opening the requested run, and mounts the full UI. */
async function showRequestedRun(
  root: HTMLElement,
  session: PageSession,
  finishOpening: FinishOpening,
): Promise<AppServices> {
  const { mountPage, connectSession, workerServices } = await retryWithBackoff(importPage, {
    maxAttempts: MAX_LOAD_ATTEMPTS,
  });
  const services = { ...connectSession(session, new FrameSource()), ...workerServices };
  await waitForFirstState(services.store);
  const runOpened = notifyOnError(services, () => finishOpening(services));
  // Wait briefly for the requested run. If it takes longer, the UI shows its progress.
  await Promise.race([runOpened, sleep(INITIAL_RUN_WAIT_MS)]);
  mountPage(root, services);
  void runOpened.then(() => scheduleAutosave(services, false));
  return services;
}

/** Mounts the UI once it has something to show. */
async function mountApp(root: HTMLElement, { session, finishOpening }: Startup): Promise<void> {
  await session.setPlaybackRate(SLOW_RATE);
  const { store } = await (finishOpening
    ? showRequestedRun(root, session, finishOpening)
    : showDefaultRun(root, session));
  void preloadScripts();
  void sleep(BACKGROUND_WORK_DELAY_MS).then(() => enableOfflineSupport(store));
}

async function start(): Promise<void> {
  const root = assertDefined(document.getElementById("root"), "the root element");
  await importLecturerTokenFromUrl();
  addEventListener("hashchange", importLecturerTokenFromUrl);
  installUiScaling();
  installTranslationGuard(document.body);
  const lecture = new URLSearchParams(location.search).get("lecturer");
  // A requested run needs the full UI immediately, so start that download now. `mountApp` reports errors.
  if (lecture === null && hasRequestedRun()) importPage().catch(() => undefined);
  try {
    if (lecture !== null)
      return (await retryWithBackoff(importLecturerWindow, { maxAttempts: MAX_LOAD_ATTEMPTS })).mountLecturerWindow(
        root,
        lecture,
      );
    if (typeof Worker === "undefined") throw new Error("This browser has no workers, or does not allow them here.");
    await mountApp(root, await openFirstSession());
  } catch (error) {
    const reason = errorMessage(error);
    const failure = { reason, isTimeout: isRpcTimeout(error) };
    // If the page's script does not load either, the text in `index.html` stays.
    importPage().then(({ mountStartupError }) => mountStartupError(root, failure), reportError);
  }
}

void start();
