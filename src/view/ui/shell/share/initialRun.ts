/**
 * Opens the page's first run from a share link, the query string or the tab's autosave, and then follows changes to the
 * URL.
 */

import { errorMessage } from "../../../../base/formatText.ts";
import { LINK_PREFIX } from "../../../../data/link/link.ts";
import type { RunContent } from "../../../../data/link/runContent.ts";
import { parseRunDocument } from "../../../../data/link/runDocument.ts";
import type { RunInputs } from "../../../../model/protocol/session.ts";
import { intention } from "../../../controllers/intentions/intention.ts";
import { showInitialView } from "../../../controllers/lessons/initialView.ts";
import { playLesson, resumeOpenLesson } from "../../../controllers/lessons/lessonPlayback.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { getHistoryAutosaveId, getPreviousAutosaveId } from "../../../storage/tabId.ts";
import { WorkStorage } from "../../../storage/workStorage.ts";
import type { LoadedLesson } from "../../../store/lessons/lessonState.ts";
import { isPuzzleOpen } from "../../../store/lessons/puzzle.ts";
import type { SavedRun } from "../../../store/timeline/undoState.ts";
import { openWithVectors } from "../../files/importVectors/storedVectors.ts";
import { notifyAboutOlderFile } from "../../files/scenarios/olderFileNotice.ts";
import { isEmbedded } from "../../shared/browser/embedUrl.ts";
import { listParamsExceptView } from "../../shared/browser/viewAddress.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";
import { followLecture, restoreFollowedLecture } from "../../teaching/lessons/followedLecture.ts";
import { deserializeLesson } from "../../teaching/lessons/lessonSerialization.ts";
import { resumePresenting } from "../../teaching/presenter/presentationLifecycle.ts";
import { loadInterruptedLecture } from "../../teaching/presenter/savedLecture.ts";
import { dropOutdatedLink, isLinkOpened, openAndTrackLink } from "./addressBarLink.ts";
import { notifyAboutRestoredRun } from "./historyNotice.ts";
import { installFileDrop } from "./openFile.ts";
import { openSavedRun } from "./openSavedRun.ts";
import { parseLink } from "./parseLink.ts";
import { isDrillLink, openDrillLink, openWithRequestedView } from "./requestedView.ts";
import { openRunContent, openSharedRun } from "./runContent.ts";
import { titleRun } from "./runDetails.ts";
import { describeStorageUnavailable, getRunSaver, type RunSaver } from "./runSaver.ts";
import { openFromUrlQuery, parseUrlQuery, type RequestedRun, resolveRequestedRun } from "./urlQuery.ts";
import "./dropping.css";

type PageLocation = Pick<Location, "hash" | "search" | "pathname">;

/** A link to a drill requests no run, so it counts as no fragment. */
function getFragment({ hash }: PageLocation): string {
  return isDrillLink(hash) ? "" : hash.replace(/^#/, "");
}

/**
 * Opens the run or lesson of a link. With `isNew`, undo can restore the run that was open. Returns false if that fails,
 * or if the run needs vectors first.
 */
const openLink = intention(async (turn, fragment: string, isNew: boolean): Promise<boolean> => {
  const link = parseLink(fragment);
  const retry = async (): Promise<void> => {
    await openLink(turn, fragment, isNew);
  };
  if (!link.ok) {
    if (link.missingDataset === undefined) turn.store.getState().notify(link.problem);
    else await openWithVectors(turn, { sourceName: "This link", data: link.missingDataset, resume: retry });
    return false;
  }
  const scenario = deserializeLesson(link.content, "link");
  if (scenario !== undefined) {
    await playLesson(turn, scenario);
    return true;
  }
  return (await openSharedRun(turn, link.content, isNew)) === true;
});

async function resumeAutosave(services: AppServices, former: string, address: PageLocation): Promise<void> {
  const fragment = getFragment(address);
  const saver = await getRunSaver(services, true).catch(() => undefined);
  try {
    const run = await saver?.storage.getRun(former);
    if (run !== undefined) await openSavedRun(services, run, false);
    // The page was loaded again before the run of its link or query was saved.
    else if (fragment !== "") await openLink(services, fragment, false);
    else await openFromUrlQuery(services, address.search);
  } catch (error) {
    services.store.getState().notify(`Your previous run could not be restored: ${errorMessage(error)}`);
  }
}

/** Where the first run comes from. "former" is the tab's autosave, and undefined is the default run. */
type RunSource = "link" | "lecture" | "query" | "former" | undefined;

function detectRunSource(address: PageLocation): RunSource {
  if (getFragment(address) !== "" && !(isLinkOpened() && getHistoryAutosaveId() !== undefined)) return "link";
  if (!isEmbedded(address.search) && loadInterruptedLecture()?.place != null) return "lecture";
  const former = getPreviousAutosaveId();
  // A query counts only on the first visit. After a reload or the back button, the autosave of this entry in the
  // browser's history continues.
  if (listParamsExceptView(address.search).length > 0 && getHistoryAutosaveId() === undefined) return "query";
  return former === undefined ? undefined : "former";
}

/** A run that can open directly at startup. {@link openRequestedContent} handles everything else, including errors. */
export type InitialRun =
  | { readonly kind: "link" | "former"; readonly content: RunContent }
  | { readonly kind: "query"; readonly request: RequestedRun }
  | { readonly kind: "lesson"; readonly scenario: LoadedLesson; readonly lectureName: string | undefined };

async function loadAutosave(): Promise<RunContent | undefined> {
  const former = getPreviousAutosaveId();
  if (former === undefined) return undefined;
  // There is no page for notices yet. If opening has to wait, the page tries again later and says so.
  const storage = await WorkStorage.open(console.warn);
  try {
    const stored = await storage.getRun(former);
    const link = stored === undefined ? undefined : parseRunDocument(stored.text);
    return link?.ok === true ? link.content : undefined;
  } finally {
    storage.close();
  }
}

/** Returns undefined for the default run, and for any request that cannot be opened directly. */
export async function resolveInitialRun(address: PageLocation): Promise<InitialRun | undefined> {
  const kind = detectRunSource(address);
  try {
    if (kind === "query") {
      const request = parseUrlQuery(address.search);
      if (request?.kind === "lesson") return request;
      const asked = await resolveRequestedRun(request);
      return asked && { kind, request: asked };
    }
    if (kind === "former") {
      const content = await loadAutosave();
      return content && { kind, content };
    }
    const link = kind === "link" ? parseLink(getFragment(address)) : undefined;
    // A lesson with questions starts only after the page has loaded.
    return link?.ok === true && link.content.lessonDefinition === undefined
      ? { kind: "link", content: link.content }
      : undefined;
  } catch {
    // The page reads the address again later, and then shows the error.
    return undefined;
  }
}

export function getInitialRunInputs(first: InitialRun): RunInputs {
  if (first.kind === "lesson") return first.scenario.inputs;
  return first.kind === "query" ? first.request.run.inputs : first.content.inputs;
}

/** Advances the first run to its starting time. Returns false if the user cancels. */
const goOnWith = intention(async (turn, first: InitialRun): Promise<boolean> => {
  const { store } = turn;
  if (first.kind === "lesson") {
    followLecture(turn, first.lectureName);
    // The run of the lesson is already open.
    await resumeOpenLesson(turn, first.scenario);
    return true;
  }
  if (first.kind !== "query") {
    if (first.kind === "link") return (await openSharedRun(turn, first.content, false)) === true;
    const opened = await openRunContent(turn, first.content, false);
    if (opened?.isOpen) notifyAboutRestoredRun(turn, first.content, opened.history);
    return opened?.isOpen === true;
  }
  const { run, notice, warning } = first.request;
  const initialView = run.scenario?.initialView;
  if (initialView?.isPaused) await turn.run.pause();
  if (!(await turn.run.replace(run, { kind: "first" }))) return false;
  if (run.scenario !== undefined) await turn.run.setPlaybackRate(run.scenario.speed);
  if (isPuzzleOpen(store.getState())) return true;
  if (initialView !== undefined) await showInitialView(turn, initialView);
  if (!initialView?.isPaused) await turn.run.play();
  void notifyAboutOlderFile(turn, run.scenario);
  // An embedded run needs no notice, because the host page explains it.
  if (isEmbedded(location.search)) return true;
  if (warning !== undefined) store.getState().notifyUntilDismissed(warning);
  else if (!initialView?.isPaused) store.getState().notify(notice);
  return true;
});

const openFallback = intention(async ({ run }, fallback: SavedRun) => {
  if (await run.replace(fallback, { kind: "first" })) await run.play();
});

/** Opens `fallback` instead if opening fails or is cancelled. */
export async function openInitialRun(services: AppServices, first: InitialRun, fallback: SavedRun): Promise<void> {
  restoreFollowedLecture(services);
  if (!isEmbedded(location.search)) void getRunSaver(services, first.kind === "former").catch(() => undefined);
  const open = () => goOnWith(services, first);
  await openWithRequestedView(services, async () => {
    if ((await openAndTrackLink(services.store, open)) !== true) await openFallback(services, fallback);
  });
}

/** Replaces the default run with whatever the URL or autosave requests. Errors appear as notices. */
export async function openRequestedContent(services: AppServices, address: PageLocation): Promise<void> {
  restoreFollowedLecture(services);
  // The source is read before the link is marked as opened.
  const kind = detectRunSource(address);
  const open = () => notifyOnError(services, () => openFromSource(services, address, kind));
  await openWithRequestedView(services, () => openAndTrackLink(services.store, open));
}

async function openFromSource(services: AppServices, address: PageLocation, kind: RunSource): Promise<void> {
  if (kind === "former") return resumeAutosave(services, getPreviousAutosaveId() ?? "", address);
  if (!isEmbedded(address.search)) void getRunSaver(services, kind === "lecture").catch(() => undefined);
  if (kind === "lecture") return resumePresenting(services);
  if (kind === "link") await openLink(services, getFragment(address), false);
  else if (kind === "query") await openFromUrlQuery(services, address.search);
}

/** Opens a link pasted into the address bar. The previous run stays with the previous history entry. */
const followLink = intention(async (turn, saver: RunSaver | undefined): Promise<void> => {
  await saver?.autosave();
  const fragment = getFragment(location);
  if (!fragment.startsWith(LINK_PREFIX) || isLinkOpened()) return;
  await openAndTrackLink(turn.store, async () => {
    await saver?.renew();
    await openLink(turn, fragment, true);
  });
});

/** Opens the run that belongs to the current history entry, after Back or Forward. The last navigation wins. */
const returnToEntry = intention(async (turn, saver: RunSaver): Promise<void> => {
  // The browser is already at another entry, so this autosave belongs to the previous one.
  await saver.autosave();
  const id = getHistoryAutosaveId();
  if (id === undefined || id === saver.tab) return;
  const run = await saver.storage.getRun(id);
  if (run === undefined) throw new Error("That page’s run is no longer saved.");
  // The browser may be at another entry by now, which the next call handles.
  if (getHistoryAutosaveId() !== id) return;
  await saver.continueAutosave(id);
  await openSavedRun(turn, run, false);
});

/** Offers the run that was saved last, unless the user has already begun or the page has something else to say. */
async function offerLastRun(services: AppServices, saver: RunSaver): Promise<void> {
  const [last] = await saver.listOtherRuns();
  const { undoRuns, notice, notifyWithOffer } = services.store.getState();
  if (last === undefined || undoRuns.length > 0 || notice !== undefined) return;
  const perform = (): Promise<void> => openSavedRun(services, last, true);
  notifyWithOffer(`Last run: ${titleRun(last)}`, { name: "Continue it", perform });
}

/** Starts autosaving, and handles pasted links, history navigation and dropped files. Does nothing in an iframe. */
export async function startAutosaveAndNavigation(services: AppServices, isNewTab = false): Promise<void> {
  if (isEmbedded(location.search)) return;
  installFileDrop(services);
  const saver = await getRunSaver(services).catch((error: unknown) => {
    const { notify } = services.store.getState();
    notify(describeStorageUnavailable(error));
    return undefined;
  });
  const onHashChange = (): void => {
    dropOutdatedLink();
    if (isDrillLink(location.hash)) openDrillLink(services);
    if (getFragment(location).startsWith(LINK_PREFIX) && !isLinkOpened()) void followLink(services, saver);
  };
  // A link that was pasted during startup had no listener.
  onHashChange();
  addEventListener("hashchange", onHashChange);
  addEventListener("popstate", () => {
    if (saver !== undefined && getHistoryAutosaveId() !== undefined) void returnToEntry(services, saver);
  });
  if (saver === undefined) return;
  saver.start();
  if (isNewTab) await notifyOnError(services, () => offerLastRun(services, saver));
}
