/** Hooks for a presentation: sizes of text, keys, and the connection to the lecturer's window. */
import { useEffect, useEffectEvent, useLayoutEffect, useRef } from "react";
import { syncLessonWithRun } from "../../../controllers/lessons/lessonPlayback.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { setHistoryLectureId } from "../../../storage/lectureStorage.ts";
import { isLessonLoading } from "../../../store/lessons/lectureState.ts";
import { selectLessonProgress } from "../../../store/lessons/lessonProgress.ts";
import { isScreenEnlarged } from "../../../store/lessons/lessonText.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { ACTIONS } from "../../shared/actions/actions.ts";
import { closeTopmostLayer } from "../../shared/actions/dismissibleLayers.ts";
import { togglePresentation } from "../../shared/actions/fullscreen.ts";
import { performAction } from "../../shared/actions/performAction.ts";
import { type AppServices, useEqualViewState, useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { handleSandboxKey } from "../lessons/sandbox.ts";
import { hostClassSession } from "./hostClassSession.ts";
import { buildLectureView } from "./lectureView.ts";
import { leaveFullscreen, onFullscreenExit, openLecturerWindow, startPresenting } from "./presentationLifecycle.ts";
import { handleLecturerRequest, handlePresenterInput, toggleSecondVote } from "./presenterActions.ts";
import { installPresenterKeys } from "./presenterKeys.ts";
import { autosaveLecture } from "./savedLecture.ts";
import { startLectureClocks } from "./timetable.ts";
import { keepScreenOn } from "./wakeLock.ts";
import {
  connectToLecturerWindow,
  type LecturerWindowMessage,
  type LectureView,
  type ProjectorMessage,
  type WindowChannel,
} from "./windowChannel.ts";

/** The lower limit of `--unit`, which scales with the viewport and is 24px at 1920×1080. */
const MIN_FONT_SIZE_PX = 15;

/** The stage's font size at normal scale. */
const STAGE_FONT_SIZE_PX = 13;

/** Actions of the page whose keys also work with a lesson's slides. */
const ALLOWED_ACTIONS = ACTIONS.filter((action) => action.whenPresenting === "keepsKey");

/** Adapts the sizes of text to the size of the window. */
function setSizes(): void {
  const { style } = document.documentElement;
  const unit = Math.max(MIN_FONT_SIZE_PX, Math.min(innerWidth / 80, innerHeight / 45));
  style.setProperty("--unit", `${unit}px`);
  style.setProperty("--grow", String(unit / STAGE_FONT_SIZE_PX));
}

/** Adapts the page to a projector. Afterwards, theme, sizes and focus are restored. */
export function useProjector(): void {
  const { store } = useServices();
  useLayoutEffect(() => {
    const { documentElement: root, activeElement } = document;
    const { theme } = store.getState();
    // A replica or button that had the focus would take the keys of the lecture.
    if (activeElement instanceof HTMLElement || activeElement instanceof SVGElement) activeElement.blur();
    setSizes();
    // Dark pages are hard to read on a projector, so use the dark theme only if the user chose it explicitly.
    if (theme === "system") store.getState().chooseTheme("light");
    window.addEventListener("resize", setSizes);
    return () => {
      window.removeEventListener("resize", setSizes);
      root.style.removeProperty("--unit");
      root.style.removeProperty("--grow");
      store.getState().chooseTheme(theme);
      if (activeElement instanceof HTMLElement || activeElement instanceof SVGElement) activeElement.focus();
    };
  }, [store]);
  const attribute = useViewState(isScreenEnlarged) ? "data-projector" : "data-presenter";
  useLayoutEffect(() => {
    document.documentElement.setAttribute(attribute, "");
    return () => document.documentElement.removeAttribute(attribute);
  }, [attribute]);
}

function hasPageShortcuts(state: ViewState): boolean {
  return isScreenEnlarged(state) && state.lecture?.classSession?.showsCode !== true;
}

function onOtherKey(services: AppServices, key: string): boolean {
  const { id: lecture, isBlack = false, classSession } = services.store.getState().lecture ?? {};
  const allowed = ALLOWED_ACTIONS.find((action) => action.key === key);
  // Panels are invisible behind a black screen, so there Escape ends the presentation instead of closing one.
  if (key === "Escape" && !isBlack && classSession?.showsCode === true) handlePresenterInput(services, "code");
  else if (key === "Escape" && isBlack) services.store.getState().stopPresenting();
  else if (key === "Escape") closeTopmostLayer(services);
  else if (key === "f") togglePresentation(services);
  else if (key === "l" && lecture !== undefined) void openLecturerWindow(lecture);
  // Ignore other keys while the QR code hides their effect.
  else if (classSession?.showsCode === true) return key.length === 1;
  else if (key === "v") toggleSecondVote(services);
  else if (handleSandboxKey(services, key)) return true;
  else if (allowed !== undefined) void performAction(allowed, services);
  // All other keys are ignored, because they would open controls that the class should not see.
  return key.length === 1 || key === "Escape";
}

function useKeys(): void {
  const services = useServices();
  useEffect(() => {
    const stopKeys = installPresenterKeys({
      isBlack: () => services.store.getState().lecture?.isBlack === true,
      onPress: (button) => handlePresenterInput(services, button),
      hasSingleKeys: () => services.store.getState().hasSingleKeyShortcuts,
      isRemoteOnly: () => hasPageShortcuts(services.store.getState()),
      onKey: (key) => onOtherKey(services, key),
    });
    const stopScreen = onFullscreenExit(() => services.store.getState().stopPresenting());
    return () => {
      stopKeys();
      stopScreen();
      // A puzzle may take over the presentation, which leaving full screen would end.
      if (!services.store.getState().isPresenting) void leaveFullscreen();
    };
  }, [services]);
}

/** Sends every change to the lecturer's window, and executes the messages from there. */
function useLecturerChannel(lecture: LectureView | undefined): void {
  const services = useServices();
  const id = useViewState(({ lecture }) => lecture?.id);
  const line = useRef<WindowChannel<ProjectorMessage>>(undefined);
  const sendLecture = useEffectEvent(() => lecture && line.current?.send({ kind: "shows", lecture }));
  const hear = useEffectEvent((request: LecturerWindowMessage) =>
    request.kind === "hello" ? sendLecture() : handleLecturerRequest(services, request, lecture?.question ?? ""),
  );
  useEffect(() => {
    if (lecture !== undefined) sendLecture();
  }, [lecture]);
  useEffect(() => {
    if (id === undefined) return undefined;
    const channel = connectToLecturerWindow(id, hear);
    const leave = () => channel.send({ kind: "closed" });
    line.current = channel;
    sendLecture();
    window.addEventListener("pagehide", leave);
    return () => {
      window.removeEventListener("pagehide", leave);
      leave();
      channel.close();
      line.current = undefined;
    };
  }, [id]);
}

/** Saves the lecture as it changes, so that it resumes after a reload. */
function useLectureAutosave(): void {
  const { store } = useServices();
  const id = useViewState(({ lecture }) => lecture?.id);
  useEffect(() => {
    if (id === undefined) return undefined;
    setHistoryLectureId(id);
    autosaveLecture(store.getState());
    const stop = store.subscribe((next, before) => {
      if (next.lecture !== before.lecture || next.lessonProgress !== before.lessonProgress) autosaveLecture(next);
    });
    return () => {
      stop();
      setHistoryLectureId(undefined);
    };
  }, [store, id]);
}

/** Runs a presentation while mounted, and returns its view model. */
export function usePresentation(): LectureView | undefined {
  const services = useServices();
  const lesson = useViewState((state) => selectLessonProgress(state)?.lesson);
  useProjector();
  useKeys();
  useEffect(keepScreenOn, []);
  useEffect(() => void notifyOnError(services, () => startPresenting(services)), [services]);
  useEffect(() => (lesson === undefined ? undefined : syncLessonWithRun(services)), [services, lesson]);
  const { store } = services;
  const isBegun = useViewState(({ lecture }) => lecture !== undefined);
  const isLoading = useViewState(isLessonLoading);
  // biome-ignore lint/correctness/useExhaustiveDependencies: its clock restarts with each lesson
  useEffect(() => {
    const state = store.getState();
    const clocks = startLectureClocks(state, Date.now());
    if (clocks !== undefined) state.lectureClocksStarted(clocks);
  }, [store, lesson, isBegun, isLoading]);
  useLectureAutosave();
  useEffect(() => (isBegun ? hostClassSession(services) : undefined), [services, isBegun]);
  const lecture = useEqualViewState(buildLectureView);
  useLecturerChannel(lecture);
  return lecture;
}
