/**
 * Composition root: opens a session in workers, connects it with the page, and starts the frame loop. Only this file
 * knows both the host and the page. Until the first frame arrives, the page shows the content of `index.html`.
 */
import { present } from "./base/assert.ts";
import { loadLateScripts } from "./base/lateScripts.ts";
import { ZERO } from "./base/units.ts";
import { openComparison } from "./host/compareLine.ts";
import { defaultInputs, OPENING } from "./host/firstRun.ts";
import { openSession } from "./host/openSession.ts";
import { judgeElsewhere, measureElsewhere, planElsewhere, planManyElsewhere, turnsElsewhere } from "./host/planLine.ts";
import { readElsewhere } from "./host/readerLine.ts";
import { keepReserve } from "./host/runWorkers.ts";
import type { ClusterSession } from "./model/protocol/session.ts";
import { SLOW_RATE } from "./view/layout/timeSpeed.ts";
import { attempt } from "./view/page/attempt.ts";
import { takeClassKey } from "./view/storage/classKey.ts";
import { formerAutosave } from "./view/storage/tab.ts";
import { FrameSource } from "./view/store/frameSource.ts";
import { createViewStore, type ViewStore } from "./view/store/viewStore.ts";
import type { AppServices } from "./view/ui/appContext.ts";
import { firstPicture } from "./view/ui/firstPicture.ts";
import { startFrameLoop } from "./view/ui/frameLoop.ts";
import { keepOffline } from "./view/ui/keepOffline.ts";
import { growWithScreen } from "./view/ui/screenGrowth.ts";
import { keepTrueWhenTranslated } from "./view/ui/translation.ts";
import { untilThere } from "./view/ui/untilThere.ts";

/** Functions with which the page computes something in a worker. */
const elsewhere = {
  openComparison,
  planScenes: planElsewhere,
  planMany: planManyElsewhere,
  measureStores: measureElsewhere,
  measureTurns: turnsElsewhere,
  judgePuzzle: judgeElsewhere,
  readElsewhere,
};

/** Milliseconds of real time for which the first picture waits for the run that the address names. */
const PATIENCE = 600;

/** Milliseconds of real time from the first picture until the page saves its run and loads scripts ahead. */
const KEEPING = 1_000;

/** Number of tries to load a script that the page needs to begin. After the last, the page shows the error. */
const TRIES = 5;

/** The script of the whole page, with React. The usual run is drawn before this script has arrived. */
const page = () => import("./view/ui/mountPage.tsx");

/** The script of the lecturer's window, which shows no run and needs nothing else of the page. */
const lecturers = () => import("./view/ui/present/Lecturer.tsx");

/** The script that opens links, scenarios and saved runs. */
const openings = () => import("./view/ui/share/opening.ts");

function waited(milliseconds: number): Promise<undefined> {
  return new Promise((resolve) => setTimeout(() => resolve(undefined), milliseconds));
}

/** True when the page opens with another run than the usual one. The parameter `show` does not choose a run. */
function asksForMore(): boolean {
  const query = new URLSearchParams(location.search);
  query.delete("show");
  return location.hash.length > 1 || query.size > 0 || formerAutosave() !== undefined;
}

/** The session with which the page begins, and the rest of the work on its first run. */
interface Beginning {
  /** True for the run that every new page opens with. */
  readonly isUsual: boolean;
  readonly session: ClusterSession;
  /** Finishes opening the run that the address names, once the page's services are there. */
  readonly goOn: (services: AppServices) => Promise<void>;
}

/**
 * Opens the first session. It begins with the run that the address names, or with the usual one if that run comes too
 * late or cannot be opened. The script for other runs is loaded only if there is one.
 */
async function begin(): Promise<Beginning> {
  if (!asksForMore()) return { isUsual: true, session: await openSession(), goOn: async () => undefined };
  const opening = await untilThere(openings, { tries: TRIES });
  const first = await Promise.race([opening.firstRunIn(location), waited(PATIENCE)]);
  // An error of this first try is not shown: `openAtStart` tries again, and reports its errors on the page.
  const sound = first && { inputs: opening.inputsOfFirst(first), at: ZERO, plays: false };
  const session = sound && (await openSession(sound).catch(() => undefined));
  if (first === undefined || session === undefined) {
    return {
      isUsual: false,
      session: await openSession(),
      goOn: (services) => opening.openAtStart(services, location),
    };
  }
  const openUsual = async () => {
    if (await session.open(defaultInputs(), OPENING)) await session.play();
  };
  return { isUsual: false, session, goOn: (services) => opening.openFirst(services, first, openUsual) };
}

/** Begins to save the run in progress, a while after the page has appeared. */
async function keepRuns(services: AppServices): Promise<void> {
  await waited(KEEPING);
  const { startKeeping } = await untilThere(openings);
  await startKeeping(services);
}

/** Resolves when the browser is idle, or after a second of real time at the latest. */
function idle(): Promise<void> {
  return new Promise((resolve) => {
    if (typeof requestIdleCallback === "undefined") setTimeout(resolve, 50);
    else requestIdleCallback(() => resolve(), { timeout: 1_000 });
  });
}

/** Loads scripts that the page may need later: by then the network may be gone, or the server have a newer version. */
async function loadAhead(): Promise<void> {
  await waited(KEEPING);
  await untilThere(async () => {
    await idle();
    const loaded = [await loadLateScripts(), await keepReserve()];
    if (loaded.includes(false)) throw new Error("Some scripts are missing.");
  });
  // The browser's developer tools show this mark, and tests wait for it.
  performance.mark("scripts loaded ahead");
}

/** Resolves once the page's store has the first facts of the run, or the reason why there are none. */
function firstFacts(store: ViewStore): Promise<void> {
  return new Promise((resolve) => {
    const isThere = () => store.getState().runId > 0 || store.getState().failure !== undefined;
    if (isThere()) return resolve();
    const stop = store.subscribe(() => {
      if (!isThere()) return;
      stop();
      resolve();
    });
    return undefined;
  });
}

/** Resolves when everything drawn so far is on the screen, or once the page is hidden. */
function painted(): Promise<void> {
  return new Promise((resolve) => {
    if (document.hidden) return resolve();
    requestAnimationFrame(() => setTimeout(resolve));
    document.addEventListener("visibilitychange", () => resolve(), { once: true });
    return undefined;
  });
}

/** Draws only the servers and their links, then loads the whole page and puts it in their place. */
async function showPictureFirst(place: HTMLElement, services: AppServices): Promise<void> {
  const picture = firstPicture(place, services.frames);
  await painted();
  const { mountPage } = await untilThere(page, { onMissing: picture.sayMissing });
  mountPage(place, services);
  picture.end();
}

/** Shows the page once the store has its first facts. */
async function show(place: HTMLElement, { isUsual, session, goOn }: Beginning): Promise<void> {
  const services = { session, frames: new FrameSource(), store: createViewStore(), ...elsewhere };
  await session.setPlaybackRate(SLOW_RATE);
  startFrameLoop(services);
  const opening = attempt(services, () => goOn(services));
  // The page waits while the run that the address names is computed, but not long: then it shows the progress.
  await Promise.race([opening, waited(PATIENCE)]);
  await firstFacts(services.store);
  if (isUsual && services.frames.latest !== undefined) await showPictureFirst(place, services);
  else (await untilThere(page, { tries: TRIES })).mountPage(place, services);
  void opening.then(() => keepRuns(services));
  void loadAhead();
  void waited(KEEPING).then(() => keepOffline(services.store));
}

async function start(): Promise<void> {
  const place = present(document.getElementById("root"), "the root element");
  takeClassKey();
  addEventListener("hashchange", takeClassKey);
  growWithScreen();
  keepTrueWhenTranslated(document.body);
  const lecture = new URLSearchParams(location.search).get("lecturer");
  // Any run but the usual one needs the whole page at once, so its script is requested here. `show` reports errors.
  if (lecture === null && asksForMore()) page().catch(() => undefined);
  try {
    if (lecture !== null) return (await untilThere(lecturers, { tries: TRIES })).mountLecturer(place, lecture);
    if (typeof Worker === "undefined") throw new Error("This browser has no workers, or does not allow them here.");
    await show(place, await begin());
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    // If the page's script does not load either, the text in `index.html` stays.
    page().then(({ mountProblem }) => mountProblem(place, reason), reportError);
  }
}

void start();
