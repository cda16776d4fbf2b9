/** The turn of a lecture: its scene, its presses, and the effect of the lecturer's buttons on it. */
import { feedText, hashText, newHash } from "../../../base/hash.ts";
import type { TurnPress } from "../../../data/class/classMessages.ts";
import { type PlacedTurn, placeTurn, pressedRun, samplePresses } from "../../../data/scenarios/turnRuns.ts";
import { attempt } from "../../page/attempt.ts";
import { arrived, type CoursePlay, playOf, sceneOf } from "../../store/course.ts";
import type { Lesson } from "../../store/interfaceState.ts";
import { isOpening, type PressEffect, type TurnTaken } from "../../store/presenting.ts";
import type { ViewState, ViewStore } from "../../store/viewStore.ts";
import type { AppServices } from "../appContext.ts";
import { playAside } from "../course/playing.ts";

/** Number of moments at which the page tries each action, if no phone has played. */
export const SAMPLE_MOMENTS = 5;

const NOT_TAKEN: TurnTaken = { presses: {}, outcomes: {}, isRevealed: false };

export interface ClassTurn extends TurnTaken {
  /** Another lecture on the same server has other ids, and so begins without presses. */
  readonly id: string;
  readonly task: string;
  readonly play: CoursePlay;
  readonly placed: PlacedTurn;
}

function turnAt({ presenting }: ViewState, lesson: Lesson, play: CoursePlay | undefined): ClassTurn | undefined {
  if (presenting === undefined || play?.step !== "said") return undefined;
  const [turn, from] = [sceneOf(play)?.turn, play.plan[play.at]?.at];
  if (turn === undefined || from === undefined) return undefined;
  const hash = newHash();
  feedText(hash, JSON.stringify([presenting.lecture, lesson.name, play.at, from, turn]));
  const id = hashText(hash);
  const taken = presenting.turns?.[id] ?? NOT_TAKEN;
  return { ...taken, id, task: turn.task, play, placed: placeTurn(lesson.inputs, turn, from) };
}

/** The turn at whose stop the lecture stands. */
export function turnOnStage(state: ViewState): ClassTurn | undefined {
  return state.lesson === undefined || isOpening(state) ? undefined : turnAt(state, state.lesson, playOf(state));
}

/** The turn on the phones. They keep it while the stage shows a "what if" that leads back to it. */
export function turnOnPhones(state: ViewState): ClassTurn | undefined {
  let turn = state.lesson && turnAt(state, state.lesson, playOf(state));
  for (let within = state.lesson?.within; within !== undefined; within = within.lesson.within) {
    turn ??= turnAt(state, within.lesson, within.left);
  }
  return turn;
}

export function changeTurn(store: ViewStore, id: string, change: (taken: TurnTaken) => Partial<TurnTaken>): void {
  const { presenting } = store.getState();
  if (presenting === undefined) return;
  const taken = presenting.turns?.[id] ?? NOT_TAKEN;
  const turns = { ...presenting.turns, [id]: { ...taken, ...change(taken) } };
  store.setState({ presenting: { ...presenting, turns } });
}

/** The key of the outcome of a press. Runs without a press are all the same. */
export function pressKey({ action, step }: TurnPress): string {
  return action === null ? "none" : `${action} ${step}`;
}

/** The presses that the projector shows: one for each phone, or without any the page's own. */
export function shownPresses({ presses, placed }: ClassTurn): readonly TurnPress[] {
  const ofPhones = Object.values(presses);
  return ofPhones.length > 0 ? ofPhones : samplePresses(placed, SAMPLE_MOMENTS);
}

/** Next reveals a turn before it leaves the scene, and Back opens it again. Returns false for any other press. */
export function pressInTurn(store: ViewStore, effect: PressEffect): boolean {
  // Until the picture of the stop stands, the screen does not offer "Reveal".
  const turn = store.getState().awaitsPicture ? undefined : turnOnStage(store.getState());
  if (turn === undefined || effect !== (turn.isRevealed ? "sceneBefore" : "nextScene")) return false;
  changeTurn(store, turn.id, ({ isRevealed }) => ({ isRevealed: !isRevealed }));
  return true;
}

/** Opens the turn that the run is on its way to. A chapter that is played again must not arrive at its marks. */
export function openComingTurn(store: ViewStore): void {
  const state = store.getState();
  const play = playOf(state);
  const turn = play?.step === "coming" && state.lesson ? turnAt(state, state.lesson, arrived(play)) : undefined;
  if (turn?.isRevealed === true) changeTurn(store, turn.id, () => ({ isRevealed: false }));
}

/** Plays the run of one press on the stage. Its last scene leads back to the marks. */
export async function openPress(services: AppServices, { placed, play }: ClassTurn, press: TurnPress): Promise<void> {
  await attempt(services, () => {
    const run = pressedRun(placed, press, play.chapter.until);
    return playAside(services, run, run.at);
  });
}
