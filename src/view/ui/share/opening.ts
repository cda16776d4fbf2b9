/** Opens the first run of the page: from a link, the query, or the autosave of this tab before a reload. */

import { Turns } from "../../../base/turns.ts";
import { errorWords } from "../../../base/wording.ts";
import type { LinkResult, RunContent } from "../../../data/link/content.ts";
import { readDocument } from "../../../data/link/document.ts";
import { contentFromLink } from "../../../data/link/handing.ts";
import { LINK_KEY, readLink } from "../../../data/link/link.ts";
import type { RunInputs } from "../../../model/protocol/session.ts";
import { attempt } from "../../page/attempt.ts";
import { RunStorage } from "../../storage/runStorage.ts";
import { autosaveOfEntry, formerAutosave } from "../../storage/tab.ts";
import { isPuzzled } from "../../store/puzzle.ts";
import type { AppServices } from "../appContext.ts";
import type { ChapterLesson } from "../course/chapters.ts";
import { lessonInContent } from "../course/lessonContent.ts";
import { resumeChapter, startChapter } from "../course/playing.ts";
import { isFramed } from "../framed.ts";
import { openWithVectors } from "../load/storedVectors.ts";
import { sayLess } from "../opened.ts";
import { leftLecture } from "../present/keptLecture.ts";
import { goOnPresenting } from "../present/start.ts";
import { type AskedRun, openFromAddress, requestIn, runAskedBy } from "./address.ts";
import { listenToDrops, unshownProblem } from "./files.ts";
import { type Keeper, keeperOf, refusalWords } from "./keeper.ts";
import { dropOutdatedLink, isLinkOpened, whileLinkOpens } from "./linkInAddress.ts";
import { openStored } from "./openStored.ts";
import { openContent, openedWords } from "./runContent.ts";
import "./dropping.css";

type OpeningAddress = Pick<Location, "hash" | "search" | "pathname">;

function fragmentIn({ hash }: OpeningAddress): string {
  return hash.replace(/^#/, "");
}

function linkIn(fragment: string): LinkResult {
  const read = readLink(fragment);
  if (!read.ok) return read;
  const { inputs, branches } = read.content;
  const [problem] = [inputs, ...branches.map((branch) => branch.inputs)].flatMap((one) => unshownProblem(one) ?? []);
  return problem === undefined
    ? { ok: true, content: contentFromLink(read.content) }
    : { ok: false, fault: "senseless", problem: `The link cannot be opened: ${problem}` };
}

/**
 * Opens the run or lesson of a link. With `isNew`, undo can restore the run that was open. Returns false if that fails,
 * or if the run needs vectors first.
 */
async function openLink(services: AppServices, fragment: string, isNew: boolean): Promise<boolean> {
  const read = linkIn(fragment);
  const again = async () => {
    await openLink(services, fragment, isNew);
  };
  if (!read.ok) {
    if (read.wanted === undefined) services.store.getState().notify(read.problem);
    else await openWithVectors(services, { by: "This link", data: read.wanted, goOn: again });
    return false;
  }
  const lesson = lessonInContent(read.content, "link");
  if (lesson !== undefined) {
    await startChapter(services, lesson);
    return true;
  }
  const opened = await attempt(services, () => openContent(services, read.content, isNew));
  if (opened?.isOpen !== true) return false;
  if (read.content.puzzle !== undefined) return true;
  services.store.getState().notify(openedWords(read.content, opened), isNew ? "undo" : undefined);
  return true;
}

async function continueFormer(services: AppServices, former: string, fragment: string): Promise<void> {
  const keeper = await keeperOf(services, true).catch(() => undefined);
  try {
    const run = await keeper?.runs.get(former);
    if (keeper !== undefined && run !== undefined) await openStored(services, keeper, run, false);
    // The page was loaded again before the run of its link was saved.
    else if (fragment !== "") await openLink(services, fragment, false);
  } catch (error) {
    services.store.getState().notify(`The run of before is not back: ${errorWords(error)}`);
    // The former autosave must not be overwritten by that of the run that stays open.
    await keeper?.renew();
  }
}

/** The source of the first run; undefined for the standard one. */
type Asking = "link" | "lecture" | "query" | "former" | undefined;

function askingIn(address: OpeningAddress): Asking {
  if (fragmentIn(address) !== "" && !(isLinkOpened() && autosaveOfEntry() !== undefined)) return "link";
  if (!isFramed(address.search) && leftLecture()?.place != null) return "lecture";
  const former = formerAutosave();
  // A query counts only on the first visit. After a reload or the back button, the autosave of this entry in the
  // browser's history continues.
  if (address.search !== "" && autosaveOfEntry() === undefined) return "query";
  return former === undefined ? undefined : "former";
}

/** A run that the page can show when it starts. For others, {@link openAtStart} asks for a file or shows an error. */
export type FirstRun =
  | { readonly kind: "link" | "former"; readonly content: RunContent }
  | { readonly kind: "query"; readonly asked: AskedRun }
  | { readonly kind: "chapter"; readonly lesson: ChapterLesson };

async function formerContent(): Promise<RunContent | undefined> {
  const former = formerAutosave();
  if (former === undefined) return undefined;
  const runs = await RunStorage.open();
  try {
    const kept = await runs.get(former);
    const read = kept === undefined ? undefined : readDocument(kept.text);
    return read?.ok === true ? read.content : undefined;
  } finally {
    runs.close();
  }
}

/** The run with which the page starts. Undefined if that is the standard one, or if something is wrong or missing. */
export async function firstRunIn(address: OpeningAddress): Promise<FirstRun | undefined> {
  const kind = askingIn(address);
  try {
    if (kind === "query") {
      const request = requestIn(address.search);
      if (request?.kind === "chapter") return request;
      const asked = await runAskedBy(request);
      return asked && { kind, asked };
    }
    if (kind === "former") {
      const content = await formerContent();
      return content && { kind, content };
    }
    const read = kind === "link" ? linkIn(fragmentIn(address)) : undefined;
    // A lesson with questions starts only after the page has loaded.
    return read?.ok === true && read.content.chapter === undefined
      ? { kind: "link", content: read.content }
      : undefined;
  } catch {
    // The page reads the address again later, and then shows the error.
    return undefined;
  }
}

/** The configuration and the commands of the first run. */
export function inputsOfFirst(first: FirstRun): RunInputs {
  if (first.kind === "chapter") return first.lesson.inputs;
  return first.kind === "query" ? first.asked.run.inputs : first.content.inputs;
}

/** Moves to the instant at which the first run is shown. Returns false when the person cancelled this. */
async function goOnWith(services: AppServices, first: FirstRun): Promise<boolean> {
  const { session, store } = services;
  if (first.kind === "chapter") {
    // The run of the lesson is already open.
    await resumeChapter(services, first.lesson);
    return true;
  }
  if (first.kind !== "query") {
    const opened = await openContent(services, first.content, false);
    const isNews = first.kind === "link" && !(isFramed(location.search) && opened.hash === "same");
    if (opened.isOpen && isNews && first.content.puzzle === undefined)
      store.getState().notify(openedWords(first.content, opened));
    return opened.isOpen;
  }
  const { run, notice, warning } = first.asked;
  if (!(await session.open(run.inputs, run.at))) return false;
  store.setState({ lesson: run.lesson, hidesLesson: false });
  if (run.lesson !== undefined) await session.setPlaybackRate(run.lesson.speed);
  if (isPuzzled(store.getState())) return true;
  await session.play();
  // A frame needs no notice, because the site around it explains the run.
  if (isFramed(location.search)) return true;
  if (warning === undefined) store.getState().notify(notice);
  else store.getState().notifyToStay(warning);
  return true;
}

/** Opens the first run. If that fails or is cancelled, `openUsual` opens the standard one instead. */
export async function openFirst(services: AppServices, first: FirstRun, openUsual: () => Promise<void>): Promise<void> {
  const keeper = isFramed(location.search)
    ? undefined
    : keeperOf(services, first.kind === "former").catch(() => undefined);
  const open = () => attempt(services, () => goOnWith(services, first));
  if ((await whileLinkOpens(services.store, open)) === true) return;
  if (first.kind === "former") await (await keeper)?.renew();
  await openUsual();
}

/** Replaces the standard run by that of the address or of this tab's autosave. A notice shows errors. */
export async function openAtStart(services: AppServices, address: OpeningAddress): Promise<void> {
  // The source is read before the link is marked as opened.
  const kind = askingIn(address);
  await whileLinkOpens(services.store, () => attempt(services, () => openAsked(services, address, kind)));
}

async function openAsked(services: AppServices, address: OpeningAddress, kind: Asking): Promise<void> {
  if (kind === "former") return continueFormer(services, formerAutosave() ?? "", fragmentIn(address));
  if (!isFramed(address.search)) void keeperOf(services, kind === "lecture").catch(() => undefined);
  if (kind === "lecture") return goOnPresenting(services);
  if (kind === "link") await openLink(services, fragmentIn(address), false);
  else if (kind === "query") await openFromAddress(services, address.search);
}

/** Opens a link pasted into the address. The former run stays with the previous entry of the browser's history. */
async function followLink(services: AppServices, keeper: Keeper | undefined): Promise<void> {
  const open = async () => {
    const fragment = fragmentIn(location);
    if (!fragment.startsWith(LINK_KEY) || isLinkOpened()) return;
    await whileLinkOpens(services.store, async () => {
      await keeper?.renew();
      await openLink(services, fragment, true);
    });
  };
  await keeper?.autosave();
  await (keeper === undefined ? open() : keeper.whileOpening(open));
}

/** Opens the run of the present entry in the browser's history. The open run stays with its own entry. */
async function returnToEntry(services: AppServices, keeper: Keeper): Promise<void> {
  // The browser is already at another entry, so this autosave belongs to the previous one.
  await keeper.autosave();
  const id = autosaveOfEntry();
  if (id === undefined || id === keeper.tab) return;
  const run = await keeper.runs.get(id);
  if (run === undefined) throw new Error("The run of that page is not kept any more.");
  await keeper.whileOpening(async () => {
    // The browser may be at another entry by now, which the next call handles.
    if (autosaveOfEntry() !== id) return;
    keeper.goOnWith(id);
    await openStored(services, keeper, run, false);
  });
}

/** Starts autosaves, and opens links pasted into the address and dropped files, but not in a frame. */
export async function startKeeping(services: AppServices): Promise<void> {
  if (isFramed(location.search)) return;
  listenToDrops(services);
  const keeper = await keeperOf(services).catch((error: unknown) => {
    const { notify } = services.store.getState();
    notify(refusalWords(error));
    return undefined;
  });
  // Each call reads the present entry of the history when its turn comes, so that the last one counts.
  const turns = new Turns();
  const next = (go: () => Promise<void>) => void turns.take(() => attempt(services, go));
  addEventListener("hashchange", () => {
    dropOutdatedLink();
    if (fragmentIn(location).startsWith(LINK_KEY) && !isLinkOpened()) next(() => followLink(services, keeper));
  });
  addEventListener("popstate", () => {
    if (keeper !== undefined && autosaveOfEntry() !== undefined) next(() => returnToEntry(services, keeper));
  });
  if (keeper === undefined) return;
  await attempt(services, () => sayLess(services.store, keeper.runs));
  keeper.start();
}
