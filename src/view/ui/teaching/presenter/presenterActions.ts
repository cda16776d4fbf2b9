/** Handles presenter input from either lecture window. This code runs only in the projector window. */

import { intention } from "../../../controllers/intentions/intention.ts";
import {
  answerLessonQuestion,
  goToNextLessonStep,
  goToPreviousLessonStep,
  leaveSandbox,
} from "../../../controllers/lessons/lessonPlayback.ts";
import { takeStep } from "../../../controllers/steps/steps.ts";
import {
  type PresenterAction,
  type PresenterButton,
  resolvePresenterAction,
} from "../../../store/lessons/lectureState.ts";
import { getUpcomingShopKey } from "../../../store/lessons/staleMarks.ts";
import type { WhatIfKeyAction } from "../../../store/lessons/whatIfState.ts";
import { isSteppedView } from "../../../store/views.ts";
import { actionById } from "../../shared/actions/actions.ts";
import { performAction } from "../../shared/actions/performAction.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";
import { getNextLessonName, openLessonByName } from "../lessons/lessonNavigation.ts";
import { tryGuess } from "../lessons/sandbox.ts";
import { handleExerciseInput } from "./classExercise.ts";
import { findCommonMistake, getMistakeStep } from "./commonMistake.ts";
import { getPhoneShop } from "./phoneShop.ts";
import type { LecturerWindowMessage } from "./windowChannel.ts";

/** With the Write panel, the logs or the message diagram, a remote moves by their steps instead of key events. */
const seekToKeyEvent = intention(async (turn, id: "turnAfter" | "turnBefore") => {
  const { isPresenting, layout, view } = turn.store.getState();
  if (!isPresenting) return;
  if (layout.sidePanel !== "write" && !isSteppedView(view)) await performAction(actionById(id), turn);
  else await takeStep(turn, id === "turnAfter" ? "next" : "back", layout.isFollowing ? "item" : "cluster");
});

function toggleSessionFlag(flag: "showsCode" | "isDoorOpen"): (services: AppServices) => void {
  return ({ store }) => {
    if (store.getState().lecture?.classSession !== undefined) store.getState().toggleClassSessionFlag(flag);
    else
      store.getState().notify("No class session is running. Start one with “npx --no-install replicascope --share”.");
  };
}

/** Shows or hides the marks on stale results, on both the phones and the projector. */
function toggleStaleMarks({ store }: AppServices): void {
  const key = getPhoneShop(store.getState())?.key ?? getUpcomingShopKey(store.getState());
  if (key !== undefined) store.getState().toggleStaleMarks(key);
}

/** Does nothing after the last lesson, so that an extra press keeps the takeaway on the projector. */
async function openFollowingLesson(services: AppServices): Promise<void> {
  const name = getNextLessonName(services.store.getState());
  if (name !== undefined) await openLessonByName(services, name);
}

async function tryMistake(services: AppServices): Promise<void> {
  const trial = findCommonMistake(services.store.getState())?.reason.trial;
  if (trial !== undefined) await tryGuess(services, trial);
}

async function reveal(services: AppServices): Promise<void> {
  services.store.getState().explainMistake(false);
  await answerLessonQuestion(services, undefined);
}

/** Both steps of a reveal describe the lesson's own run, so a what-if preview ends. */
function showRevealStep(services: AppServices, isExplained: boolean): void {
  services.store.getState().resetWhatIf();
  services.store.getState().clearTemporaryNotice();
  services.store.getState().explainMistake(isExplained);
}

async function stepForward(services: AppServices): Promise<void> {
  const state = services.store.getState();
  if (getMistakeStep(state) === "next" && !state.isAwaitingView) showRevealStep(services, true);
  else await goToNextLessonStep(services);
}

async function stepBack(services: AppServices): Promise<void> {
  if (getMistakeStep(services.store.getState()) === "shown") showRevealStep(services, false);
  else await goToPreviousLessonStep(services);
}

function createWhatIfHandler(press: WhatIfKeyAction): (services: AppServices) => void {
  return ({ store }) => store.getState().pressWhatIfKey(press);
}

const EFFECT_HANDLERS: Readonly<Record<PresenterAction, (services: AppServices) => unknown>> = {
  lift: ({ store }) => store.getState().blackOutScreen(false),
  darken: ({ store }) => store.getState().blackOutScreen(true),
  reveal,
  nextScene: stepForward,
  sceneBefore: stepBack,
  nextLesson: openFollowingLesson,
  backToLesson: leaveSandbox,
  nextTurn: (services) => seekToKeyEvent(services, "turnAfter"),
  turnBefore: (services) => seekToKeyEvent(services, "turnBefore"),
  arrive: goToNextLessonStep,
  tryMistake,
  pause: (services) => performAction(actionById("playPause"), services),
  slow: (services) => performAction(actionById("slowReal"), services),
  code: toggleSessionFlag("showsCode"),
  door: toggleSessionFlag("isDoorOpen"),
  tell: toggleStaleMarks,
  less: createWhatIfHandler("less"),
  more: createWhatIfHandler("more"),
  otherNumber: createWhatIfHandler("otherNumber"),
  wait: () => undefined,
};

async function performPress(services: AppServices, button: PresenterButton): Promise<void> {
  const effect = resolvePresenterAction(services.store.getState(), button);
  if (!handleExerciseInput(services.store, effect)) await EFFECT_HANDLERS[effect](services);
}

const performPressInTurn = intention(performPress, { isBlind: true });

/** Handles one press of a presentation remote, key or button. What Next and Back mean is decided in their turn. */
export function handlePresenterInput(services: AppServices, button: PresenterButton): void {
  const effect = resolvePresenterAction(services.store.getState(), button);
  const movesLesson = ["arrive", "reveal", "nextScene", "sceneBefore"].includes(effect);
  void (movesLesson ? performPressInTurn : performPress)(services, button);
}

/** Starts the second vote after the class has discussed the question, or returns to the first one. */
export function toggleSecondVote({ store }: AppServices): void {
  store.getState().toggleSecondVote(Date.now());
}

/** Ignores vote updates for a question that is no longer current. */
export function handleLecturerRequest(
  services: AppServices,
  request: Exclude<LecturerWindowMessage, { kind: "hello" }>,
  question: string,
): void {
  if (request.kind === "press") handlePresenterInput(services, request.press);
  else if (request.question !== question) return;
  else if (request.kind === "count") services.store.getState().countHands(request.place, request.hands ?? undefined);
  else toggleSecondVote(services);
}
