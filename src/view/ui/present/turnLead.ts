/** Leads a turn: it goes to the phones, and the page computes the run of each press itself, in another thread. */
import type { OfferedTurn, Roster } from "../../../data/class/classMessages.ts";
import { linkToFollow } from "../../../data/class/followed.ts";
import { LONGEST_TURN_LINK } from "../../../data/class/limits.ts";
import { gaugingOf, pressedInputs } from "../../../data/scenarios/turnRuns.ts";
import type { RunInputs } from "../../../model/protocol/session.ts";
import { attempt } from "../../page/attempt.ts";
import type { ViewState, ViewStore } from "../../store/viewStore.ts";
import type { AppServices } from "../appContext.ts";
import { sentenceAt } from "../course/CourseWords.tsx";
import { type ClassTurn, changeTurn, pressKey, shownPresses, turnOnPhones } from "./classTurn.ts";

/** Most runs that one thread computes, so that marks appear while a large class is still being computed. */
const RUNS_AT_ONCE = 24;

const links = new WeakMap<RunInputs, string>();

/** The turn as the phones get it; null without one, and if they cannot compute its run. */
export function offeredTurnOf(state: ViewState): OfferedTurn | null {
  const turn = turnOnPhones(state);
  const room = state.presenting?.room;
  if (turn === undefined || room === undefined || room.whyVotesOnly !== undefined) return null;
  const { id, task, play, isRevealed } = turn;
  const { inputs, from, pressSteps, steps } = turn.placed;
  const link = links.get(inputs) ?? linkToFollow(inputs);
  links.set(inputs, link);
  if (link.length > LONGEST_TURN_LINK) return null;
  const actions = turn.placed.actions.map((action) => ({ ...action, actions: [...action.actions] }));
  const words = { task, more: sentenceAt(play, play.at), actions, measures: [...turn.placed.measures] };
  return { id, isOpen: !isRevealed, link, from, pressSteps, steps, ...words };
}

/** Takes the presses of a roster. A phone keeps its first one, also when a new server has another. */
export function takePresses(store: ViewStore, { turn: id, phones }: Roster): void {
  if (id === undefined) return;
  const known = store.getState().presenting?.turns?.[id]?.presses ?? {};
  const fresh = phones.flatMap(({ tag, press }) =>
    press === undefined || tag in known ? [] : [[tag, press] as const],
  );
  if (fresh.length > 0) changeTurn(store, id, () => ({ presses: { ...known, ...Object.fromEntries(fresh) } }));
}

/** Computes the outcomes of the presses as they come, until the returned function is called. */
export function computeTurns(services: Pick<AppServices, "store" | "measureTurns">): () => void {
  const { store } = services;
  let isBusy = false;
  /** A failure is told once. It is tried again with the next press, or when the lecturer reveals again. */
  let failedAt = "";
  const stateOf = ({ id, isRevealed, presses }: ClassTurn) => `${id} ${isRevealed} ${Object.keys(presses).length}`;
  const look = async (): Promise<void> => {
    const turn = isBusy ? undefined : turnOnPhones(store.getState());
    if (turn === undefined || stateOf(turn) === failedAt) return;
    const { id, placed, outcomes } = turn;
    const wanted = new Map(shownPresses(turn).map((press) => [pressKey(press), press]));
    const due = [...wanted].filter(([key]) => !(key in outcomes)).slice(0, RUNS_AT_ONCE);
    if (due.length === 0) return;
    isBusy = true;
    const found = await attempt(services, () => {
      const runs = due.map(([, press]) => pressedInputs(placed, press));
      return services.measureTurns(runs, gaugingOf(placed));
    });
    isBusy = false;
    failedAt = found === undefined ? stateOf(turn) : "";
    if (found === undefined) return;
    const ends = Object.fromEntries(due.map(([key], at) => [key, found[at]?.readings.at(-1) ?? []]));
    changeTurn(store, id, (taken) => ({ outcomes: { ...taken.outcomes, ...ends } }));
  };
  void look();
  return store.subscribe(() => void look());
}
