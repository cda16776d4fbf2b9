/** Hooks for a presentation: sizes of text, keys, and the connection to the lecturer's window. */
import { useEffect, useEffectEvent, useLayoutEffect, useRef } from "react";
import { attempt } from "../../page/attempt.ts";
import { hasWindows, searchNow } from "../../page/customer.ts";
import { takeStep } from "../../page/steps.ts";
import { markLecture } from "../../storage/lectureStorage.ts";
import { isWhatIf, playOf } from "../../store/course.ts";
import { withClocks } from "../../store/presenting.ts";
import type { ViewState } from "../../store/viewStore.ts";
import type { Step } from "../../words/story.ts";
import { actionById } from "../actions.ts";
import { type AppServices, useEqualView, useServices, useView } from "../appContext.ts";
import { followRun } from "../course/playing.ts";
import { usePlainPage } from "../course/scenePicture.ts";
import { goOnWithCommand, pressWhatIf } from "../course/whatIf.ts";
import { closeTopmost, stopPresenting } from "../layers.ts";
import { performAction } from "../performAction.ts";
import { listenToClicker } from "./clicker.ts";
import { pressInFreeRun } from "./freeRun.ts";
import { noteLecture } from "./keptLecture.ts";
import { leadRoom } from "./leadRoom.ts";
import { lectureOf } from "./lecture.ts";
import { type LectureView, lineOfClass, type ShownToLecturer, type WindowLine, type Wish } from "./messages.ts";
import { carryOutPress, carryOutWish, voteAgain } from "./presses.ts";
import { fillScreen, leaveScreen, listenToScreen, openLecturerWindow, startPresenting } from "./start.ts";
import { keepScreenOn } from "./wakeLock.ts";

/** Smallest size of text in CSS pixels. It is 24 pixels on a screen of 1920x1080, and grows with the screen. */
const SMALLEST = 15;

/** Size of text on the stage, in CSS pixels, at which the page has its normal scale. */
const STAGE_TYPE = 13;

/** Actions of the page whose keys also work during a presentation. */
const KEPT = ["killLeader", "heal", "suppose", "theme", "compare"].map(actionById);

/** Adapts the sizes of text to the size of the window. */
function setSizes(): void {
  const { style } = document.documentElement;
  const unit = Math.max(SMALLEST, Math.min(innerWidth / 80, innerHeight / 45));
  style.setProperty("--unit", `${unit}px`);
  style.setProperty("--grow", String(unit / STAGE_TYPE));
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
    root.dataset.presenter = "";
    // Dark pages are hard to read on a projector, so a dark theme is used only if the person has chosen it.
    if (theme === "system") store.setState({ theme: "light" });
    window.addEventListener("resize", setSizes);
    return () => {
      window.removeEventListener("resize", setSizes);
      delete root.dataset.presenter;
      root.style.removeProperty("--unit");
      root.style.removeProperty("--grow");
      store.setState({ theme });
      if (activeElement instanceof HTMLElement || activeElement instanceof SVGElement) activeElement.focus();
    };
  }, [store]);
}

/** True when a search opens the window of a shop. The search panel, which opens otherwise, is hidden here. */
function canSearch(state: ViewState): boolean {
  return hasWindows(state) && playOf(state) === undefined;
}

function onOtherKey(services: AppServices, key: string): boolean {
  const { lecture, isBlack = false, room } = services.store.getState().presenting ?? {};
  const kept = KEPT.find((action) => action?.key === key);
  // Behind a black screen nobody sees open windows, so Escape ends the presentation instead of closing one of them.
  if (key === "Escape" && !isBlack && room?.showsCode === true) carryOutPress(services, "code");
  else if (key === "Escape") (isBlack ? stopPresenting : closeTopmost)(services);
  else if (key === "f") fillScreen();
  else if (key === "l" && lecture !== undefined) void openLecturerWindow(lecture);
  // Nothing changes unseen behind the code of the room.
  else if (room?.showsCode === true) return key.length === 1;
  else if (key === "v") voteAgain(services);
  else if (pressWhatIf(services, key) || pressInFreeRun(services, key)) return true;
  // During a lesson, shop windows open automatically together with the answers.
  else if (key === "/" && canSearch(services.store.getState())) void searchNow(services);
  else if (kept !== undefined) void performAction(kept, services);
  // All other keys are ignored, because the panels that they would open are hidden.
  return key.length === 1 || key === "Escape";
}

function useKeys(step: Step | undefined): void {
  const services = useServices();
  const onEnter = useEffectEvent(() => {
    if (step === undefined || services.store.getState().presenting?.room?.showsCode === true) return false;
    void takeStep(services, step.action);
    return true;
  });
  useEffect(() => {
    const stopKeys = listenToClicker({
      isBlack: () => services.store.getState().presenting?.isBlack === true,
      onPress: (pressed) => carryOutPress(services, pressed),
      hasSingleKeys: () => services.store.getState().singleKeys,
      onEnter,
      onKey: (key) => onOtherKey(services, key),
    });
    const stopScreen = listenToScreen(() => stopPresenting(services));
    return () => {
      stopKeys();
      stopScreen();
      void leaveScreen();
    };
  }, [services]);
}

/** Sends every change to the lecturer's window, and carries out the messages from there. */
function useLecturer(lecture: LectureView | undefined): void {
  const services = useServices();
  const id = useView(({ presenting }) => presenting?.lecture);
  const line = useRef<WindowLine<ShownToLecturer>>(undefined);
  const show = useEffectEvent(() => lecture && line.current?.say({ kind: "shows", lecture }));
  const hear = useEffectEvent((wish: Wish) =>
    wish.kind === "hello" ? show() : carryOutWish(services, wish, lecture?.question ?? ""),
  );
  useEffect(() => {
    if (lecture !== undefined) show();
  }, [lecture]);
  useEffect(() => {
    if (id === undefined) return undefined;
    const opened = lineOfClass(id, hear);
    const leave = () => opened.say({ kind: "closed" });
    line.current = opened;
    show();
    window.addEventListener("pagehide", leave);
    return () => {
      window.removeEventListener("pagehide", leave);
      leave();
      opened.close();
      line.current = undefined;
    };
  }, [id]);
}

/** Saves the lecture in this browser until it ends, so that it continues after the page was loaded again. */
function useKeeping(): void {
  const { store } = useServices();
  const id = useView(({ presenting }) => presenting?.lecture);
  useEffect(() => {
    if (id === undefined) return undefined;
    markLecture(id);
    noteLecture(store.getState());
    const stop = store.subscribe((now, before) => {
      if (now.presenting !== before.presenting || now.course !== before.course) noteLecture(now);
    });
    return () => {
      stop();
      markLecture(undefined);
    };
  }, [store, id]);
}

/**
 * Adapts the page to a presentation while the component is shown, and returns the texts for the class. Enter presses
 * `step`, the button of a story.
 */
export function usePresentation(step: Step | undefined): LectureView | undefined {
  const services = useServices();
  const chapter = useView((state) => playOf(state)?.chapter);
  useProjector();
  usePlainPage();
  useKeys(step);
  useEffect(keepScreenOn, []);
  useEffect(() => void attempt(services, () => startPresenting(services)), [services]);
  useEffect(() => (chapter === undefined ? undefined : followRun(services)), [services, chapter]);
  const isFree = useView(isWhatIf);
  useEffect(() => (isFree ? goOnWithCommand(services) : undefined), [services, isFree]);
  const { store } = services;
  const isBegun = useView(({ presenting }) => presenting !== undefined);
  // biome-ignore lint/correctness/useExhaustiveDependencies: its clock begins anew with each chapter
  useEffect(
    () => store.setState((state) => ({ presenting: withClocks(state, Date.now()) })),
    [store, chapter, isBegun],
  );
  useKeeping();
  useEffect(() => (isBegun ? leadRoom(services) : undefined), [services, isBegun]);
  const lecture = useEqualView(lectureOf);
  useLecturer(lecture);
  return lecture;
}
