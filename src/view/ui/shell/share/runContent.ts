/** Captures the open run for links, files and autosaves, and reopens it at the same event with the same run hash. */

import { assertDefined } from "../../../../base/assert.ts";
import type { RunContent } from "../../../../data/link/runContent.ts";
import { loadBuiltInScenario } from "../../../../data/scenarios/loadBuiltIn.ts";
import { compareHistory, type HistoryMatch } from "../../../../data/scenarios/upgrade/historyMatch.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import {
  type RunMoment,
  type SeekDestination,
  type TotalEvents,
  totalEvents,
} from "../../../../model/protocol/session.ts";
import { isDrillShown } from "../../../controllers/drillNavigation.ts";
import { intention } from "../../../controllers/intentions/intention.ts";
import { builtInToLoadedScenario } from "../../../controllers/lessons/builtInScenario.ts";
import { resumeOpenLesson } from "../../../controllers/lessons/lessonPlayback.ts";
import type { Turn } from "../../../controllers/services.ts";
import { whyViewUnavailable } from "../../../store/featureSupport.ts";
import { PANEL_NAMES } from "../../../store/layout/layoutState.ts";
import type { LoadedScenario } from "../../../store/lessons/lessonState.ts";
import { FIRST_BRANCH } from "../../../store/timeline/branch.ts";
import { isMainViewName } from "../../../store/views.ts";
import { isEmbedded } from "../../shared/browser/embedUrl.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";
import { restoreSavedLesson } from "../../teaching/lessons/savedProgress.ts";
import { deserializePuzzle } from "../../teaching/puzzle/puzzleLoading.ts";
import { describeSharedRun } from "./historyNotice.ts";
import { sharedInputs } from "./runDetails.ts";
import { captureSelection, restoreSelection } from "./viewSelection.ts";

function countEvents(frame: Frame): TotalEvents {
  return totalEvents(
    (frame.sharded?.shards ?? [frame]).reduce((sum, { counters }) => sum + counters.eventsProcessed, 0),
  );
}

function getPosition(frame: Frame): RunMoment {
  return { at: frame.virtualNow, eventCount: countEvents(frame), hash: frame.runHash };
}

/** Only a paused run is captured with its exact event count and run hash. */
export async function captureOpenRun({ session, frames, store }: AppServices): Promise<RunContent> {
  const { inputs, at } = await session.inputs();
  const frame = frames.realFrame;
  const { isPlaying, playbackRate, scenario, view, panel, searchK, branches, currentBranch } = store.getState();
  const selected = captureSelection(store.getState());
  const isAtRest = frame !== undefined && !frame.isPlaying && frame.loadProgress === undefined;
  return {
    inputs,
    moment: isAtRest ? getPosition(frame) : { at, eventCount: undefined, hash: undefined },
    speed: frame?.playbackRate ?? playbackRate,
    isPlaying: frame?.isPlaying ?? isPlaying,
    lesson: scenario?.name,
    panel: panel === "search" && store.getState().search.page === "item" ? RESULT_PAGE_NAME : panel,
    view: view === "stage" ? undefined : view,
    ...(selected === undefined ? {} : { selected }),
    ...(searchK === undefined ? {} : { neighbours: searchK }),
    branch: currentBranch.name === FIRST_BRANCH.name ? undefined : currentBranch.name,
    modeSwitch: currentBranch.modeSwitch,
    branches: branches.map(({ id: _, ...branch }) => branch),
  };
}

/** Captures the run once the user's earlier actions have been applied. */
export const captureRunInTurn = intention(captureOpenRun);

/** The name under which links and saved runs store a result's page as their panel. */
const RESULT_PAGE_NAME = "shop";

function findBuiltInScenario(name: string | undefined): LoadedScenario | undefined {
  const loaded = name === undefined ? undefined : loadBuiltInScenario(name);
  return loaded?.ok === true ? builtInToLoadedScenario(loaded.value) : undefined;
}

/** Moves a run that stands at the moment's time to the exact point in that instant, and returns its frame. */
async function seekToMoment({ run, frames }: Turn, moment: RunMoment): Promise<Frame> {
  const getFrame = (): Frame => assertDefined(frames.realFrame, "the run's frame");
  const seek = async (to: SeekDestination): Promise<Frame> => {
    await run.seek(to);
    await run.refresh();
    return getFrame();
  };
  const isThere = (frame: Frame): boolean =>
    frame.virtualNow === moment.at && frame.runHash === (moment.hash ?? frame.runHash);
  let frame = getFrame();
  if (moment.eventCount === undefined || (isThere(frame) && countEvents(frame) === moment.eventCount)) return frame;
  frame = await seek(moment);
  if (!isThere(frame) && frame.sharded !== undefined) frame = await seek({ ...moment, isUnaligned: true });
  // An older model may have had other events, so that only the time is of use.
  return frame.virtualNow === moment.at && countEvents(frame) === moment.eventCount ? frame : await seek(moment.at);
}

/** The result of opening a run. `history` compares the replay with the run that was stored. */
interface OpenedRun {
  readonly isOpen: boolean;
  readonly history: HistoryMatch;
}

/** Opens a captured run at its exact position. With `isNew`, undo returns to the previous run. */
export const openRunContent = intention(async (turn, content: RunContent, isNew: boolean): Promise<OpenedRun> => {
  const { run, store } = turn;
  const { inputs, moment, speed, furthestAt: end } = content;
  await run.pause();
  if (!(await run.replace({ inputs, at: moment.at, end }, { kind: isNew ? "new" : "first" })))
    return { isOpen: false, history: "unknown" };
  const frame = await seekToMoment(turn, moment);
  restoreViewState(turn, content);
  await run.restoreLimit();
  await restoreView(turn, content, isNew);
  await run.setPlaybackRate(speed);
  const restored = await restoreSavedLesson(content);
  // A lesson controls how far its own run plays.
  if (restored?.left !== undefined) await resumeOpenLesson(turn, restored.scenario, restored.left);
  else {
    if (restored !== undefined) store.getState().openScenario(restored.scenario);
    if (content.isPlaying && content.puzzle === undefined) await run.play();
  }
  return { isOpen: true, history: compareHistory(moment.hash, frame.runHash) };
});

/** Opens the run of a link or a shared file, and says whether it matches the original. Resolves to true if it is open. */
export const openSharedRun = intention(async (turn, content: RunContent, isNew: boolean): Promise<boolean> => {
  const opened = await openRunContent(turn, content, isNew);
  if (!opened?.isOpen) return false;
  sharedInputs.set(turn.store, content.inputs);
  // The host page explains an embedded run.
  const notice = isEmbedded() && opened.history === "same" ? undefined : describeSharedRun(content, opened.history);
  if (notice !== undefined) turn.store.getState().notifyInFull(notice, isNew ? "undo" : undefined);
  return true;
});

/** Restores the view that was saved with a run, and its selection. The drill is no view of a run, and has its own links. */
async function restoreView(
  services: AppServices,
  { view: picture, scene, puzzle, selected = {} }: RunContent,
  isNew: boolean,
): Promise<void> {
  const { store } = services;
  const savedView = isMainViewName(picture) && picture !== "drill" ? picture : "stage";
  // A lesson decides which search its scene shows.
  const isInLesson = scene !== undefined && scene.step !== "free";
  // An iframe has no Write panel, so the message diagram shows what happened to a followed item.
  const needsDiagram = isEmbedded() && selected.followed !== undefined && !isInLesson && puzzle === undefined;
  const view = savedView === "stage" && needsDiagram ? "both" : savedView;
  await restoreSelection(services, view, isInLesson ? { ...selected, search: undefined } : selected);
  const state = store.getState();
  // The tab's run may be restored behind the drill's table.
  if (state.requestedViews !== undefined || (!isNew && isDrillShown(state))) return;
  state.replaceViews(whyViewUnavailable(state, view) === undefined ? [view] : []);
}

/** Restores the UI state saved with a run: its branches, scenario and panel. */
function restoreViewState({ store }: AppServices, content: RunContent): void {
  const opensResultPage = content.panel === RESULT_PAGE_NAME;
  store.getState().runRestored({
    scenario: deserializePuzzle(content) ?? findBuiltInScenario(content.lesson),
    currentBranch: { name: content.branch ?? FIRST_BRANCH.name, modeSwitch: content.modeSwitch },
    branches: content.branches,
    panel: opensResultPage ? "search" : PANEL_NAMES.find((name) => name === content.panel),
    opensResultPage,
    searchK: content.neighbours,
  });
}
