/** Carries out the presses of a lecture, from either of its windows. */
import { Turns } from "../../../base/turns.ts";
import { attempt } from "../../page/attempt.ts";
import { changeDrag } from "../../page/ownRun.ts";
import { changeRoom } from "../../store/changeRoom.ts";
import { afterDragPress, type DragPress } from "../../store/dragging.ts";
import { effectOfPress, type Press, type PressEffect, votedAgain, withCountedHands } from "../../store/presenting.ts";
import { actionById } from "../actions.ts";
import type { AppServices } from "../appContext.ts";
import { giveAnswer, goBack, goOn, startChapter } from "../course/playing.ts";
import { backToChapter, tryGuess } from "../course/whatIf.ts";
import { performAction } from "../performAction.ts";
import { pressInTurn } from "./classTurn.ts";
import type { Wish } from "./messages.ts";
import { mistakeOfClass } from "./mistake.ts";
import { shopOnPhones } from "./phoneShop.ts";
import { chapterAfter } from "./timetable.ts";

/** The queue of moves to turning points for each session. Each move starts where the previous one has ended. */
const ways = new WeakMap<AppServices["session"], Turns>();

/** Resolves when the page has drawn a frame that was requested after this call, which is the second new one. */
function seen({ frames }: AppServices): Promise<void> {
  return new Promise((resolve) => {
    const pictures = new Set([frames.latest]);
    const stop = frames.subscribe(() => {
      // Only new frames of the run count, not the interpolated ones between them.
      if (pictures.add(frames.latest).size < 3) return;
      stop();
      resolve();
    });
  });
}

function goToTurn(services: AppServices, id: "turnAfter" | "turnBefore"): void {
  const { session, store, frames } = services;
  const way = ways.get(session) ?? new Turns();
  ways.set(session, way);
  const placeNow = () => `${frames.latest?.virtualNow} ${frames.latest?.travelled.fact}`;
  void way.take(async () => {
    if (ways.get(session) !== way || !store.getState().presents) return;
    const before = placeNow();
    await performAction(actionById(id), services);
    await seen(services);
    // A search that found nothing takes long. The presses that came meanwhile would each repeat it.
    if (id === "turnAfter" && placeNow() === before) ways.delete(session);
  });
}

function setBlack({ store }: AppServices, isBlack: boolean): void {
  store.setState(({ presenting }) => ({ presenting: presenting && { ...presenting, isBlack } }));
}

function flipInRoom(flag: "showsCode" | "isDoorOpen"): (services: AppServices) => void {
  return ({ store }) => {
    if (store.getState().presenting?.room !== undefined) changeRoom(store, (room) => ({ [flag]: !room[flag] }));
    else store.getState().notify("This page has no room for phones. “npx --no -- replicascope --share” opens one.");
  };
}

/** Lets the phones mark what is wrong in their answers, or takes the marks away again. */
function tellPhones({ store }: AppServices): void {
  const key = shopOnPhones(store.getState())?.key;
  if (key !== undefined) changeRoom(store, ({ toldIn }) => ({ toldIn: toldIn === key ? undefined : key }));
}

async function openNextChapter(services: AppServices): Promise<void> {
  const chapter = chapterAfter(services.store.getState().lesson?.name);
  if (chapter !== undefined) await attempt(services, () => startChapter(services, chapter));
}

function tryMistake(services: AppServices): void {
  const trial = mistakeOfClass(services.store.getState())?.reason.trial;
  if (trial !== undefined) void tryGuess(services, trial);
}

function ofDrag(press: DragPress): (services: AppServices) => void {
  return (services) => changeDrag(services, (dragging) => afterDragPress(dragging, press));
}

const DEEDS: Readonly<Record<PressEffect, (services: AppServices) => void>> = {
  lift: (services) => setBlack(services, false),
  darken: (services) => setBlack(services, true),
  reveal: (services) => giveAnswer(services, undefined),
  nextScene: goOn,
  sceneBefore: goBack,
  nextChapter: (services) => void openNextChapter(services),
  backToLesson: (services) => void backToChapter(services),
  nextTurn: (services) => goToTurn(services, "turnAfter"),
  turnBefore: (services) => goToTurn(services, "turnBefore"),
  arrive: goOn,
  tryMistake,
  pause: (services) => void performAction(actionById("playPause"), services),
  slow: (services) => void performAction(actionById("slowReal"), services),
  code: flipInRoom("showsCode"),
  door: flipInRoom("isDoorOpen"),
  tell: tellPhones,
  less: ofDrag("less"),
  more: ofDrag("more"),
  otherNumber: ofDrag("otherNumber"),
  wait: () => undefined,
};

/** Carries out one press of a presentation remote, a key or a button. */
export function carryOutPress(services: AppServices, pressed: Press): void {
  const effect = effectOfPress(services.store.getState(), pressed);
  if (!pressInTurn(services.store, effect)) DEEDS[effect](services);
}

/** Saves the number of raised hands for the answer at the index `place`. */
export function countHands({ store }: AppServices, place: number, hands: number | undefined): void {
  store.setState((state) => ({ presenting: withCountedHands(state, place, hands) }));
}

/** Starts the second vote after the class has discussed the question, or returns to the first one. */
export function voteAgain({ store }: AppServices): void {
  store.setState((state) => ({ presenting: votedAgain(state, Date.now()) }));
}

/** Carries out a message from the lecturer's window. Counts for a question that is no longer open are ignored. */
export function carryOutWish(services: AppServices, wish: Exclude<Wish, { kind: "hello" }>, question: string): void {
  if (wish.kind === "press") carryOutPress(services, wish.press);
  else if (wish.question !== question) return;
  else if (wish.kind === "count") countHands(services, wish.place, wish.hands ?? undefined);
  else voteAgain(services);
}
