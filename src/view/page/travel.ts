/** Moves the playhead, the instant that the page shows. While a person drags it, seeks are computed one at a time. */
import { formatClock } from "../../base/instants.ts";
import { after, type Micros, micros, seconds, ZERO } from "../../base/units.ts";
import type { ClusterEvent } from "../../model/protocol/events.ts";
import type { ClusterSession, Destination, Finding, Sought } from "../../model/protocol/session.ts";
import { whyHeld } from "../store/course.ts";
import { turnInStore } from "../store/machineWords.ts";
import { turnAfter, turnBefore } from "../store/turns.ts";
import { sentenceOf } from "../store/words.ts";
import { attempt } from "./attempt.ts";
import type { AppServices } from "./services.ts";

/** Time in real milliseconds after which a new seek no longer waits for an unfinished one. */
const PATIENCE = 200;

/** Longest virtual time for which a run is computed to find the next event of a kind. */
const HORIZON: Micros = seconds(3_600);

/** This time while a class watches a run without planned events: a class should not wait, and this takes a second. */
const CLASS_HORIZON: Micros = seconds(300);

/** Moves the playhead to the newest of several quick requests, and skips the others. */
export class Seeker {
  readonly #session: Pick<ClusterSession, "seek">;
  #next: Destination | undefined;
  #began: number | undefined;

  constructor(session: Pick<ClusterSession, "seek">) {
    this.#session = session;
  }

  /** Moves the playhead to `to`, unless a newer destination replaces it. Resolves when no request is left. */
  async to(to: Destination): Promise<void> {
    this.#next = to;
    if (this.#began !== undefined && performance.now() - this.#began < PATIENCE) return;
    while (this.#next !== undefined) {
      const next: Destination = this.#next;
      this.#next = undefined;
      const began = performance.now();
      this.#began = began;
      try {
        await this.#session.seek(next);
      } finally {
        if (this.#began === began) this.#began = undefined;
      }
    }
  }
}

const seekers = new WeakMap<ClusterSession, Seeker>();

/** The instant of the playhead, and the latest instant that the run has reached. */
export function playheadNow({ frames, store }: AppServices): { readonly now: Micros; readonly end: Micros } {
  const { virtualNow, travelled } = frames.latest ?? store.getState();
  return { now: virtualNow, end: travelled.end > virtualNow ? travelled.end : virtualNow };
}

/** Moves the playhead to `to`. If the run was playing at its end, {@link backToNow} will continue to play. */
export async function seekTo(services: AppServices, to: Destination): Promise<void> {
  const { store, session, frames } = services;
  const { now, end } = playheadNow(services);
  if (now >= end) store.setState({ leftPlaying: frames.latest?.playing ?? store.getState().playing });
  store.setState({ lookBack: undefined });
  store.getState().leaveNotice();
  const seeker = seekers.get(session) ?? new Seeker(session);
  seekers.set(session, seeker);
  await attempt(services, () => seeker.to(to));
}

/** Moves the playhead by a duration in virtual microseconds, within the part of the run that was computed. */
export async function seekBy(services: AppServices, duration: number): Promise<void> {
  const { now, end } = playheadNow(services);
  await seekTo(services, micros(Math.min(Math.max(0, now + duration), end)));
}

/** Moves the playhead to the run's latest instant, and plays on if the run was playing when the playhead left there. */
export async function backToNow(services: AppServices): Promise<void> {
  const { store, session } = services;
  const { now, end } = playheadNow(services);
  if (now >= end) return;
  const { leftPlaying } = store.getState();
  await seekTo(services, end);
  if (leftPlaying) await attempt(services, () => session.play());
}

/** Moves the playhead back by exactly one event, and pauses the run. */
export async function stepBack({ session, store }: AppServices): Promise<void> {
  store.setState({ lookBack: undefined, notice: undefined });
  await session.stepBack();
}

/** Moves the playhead to a turning point, and says what happened there. */
async function goToTurn(services: AppServices, turn: ClusterEvent): Promise<void> {
  const { store } = services;
  const { at, sequence } = turn;
  const { store: shards } = store.getState();
  // Each shard counts its own events, so their numbers say nothing about the whole store.
  await seekTo(services, shards === undefined ? { at, sequence } : at);
  const words = sentenceOf(turn, store.getState().lanes);
  const told = shards === undefined ? words : turnInStore(at, words, store.getState());
  store.getState().notify(`${formatClock(at)}: ${told}.`);
}

/** Moves the playhead to the last turning point before it, or to the beginning of the run. */
export async function goToTurnBefore(services: AppServices): Promise<void> {
  const turn = turnBefore(services.store.getState(), playheadNow(services).now);
  await (turn === undefined ? seekTo(services, ZERO) : goToTurn(services, turn));
}

/** Moves the playhead to the next turning point. If none is known, the run is computed until one happens. */
export async function goToTurnAfter(services: AppServices): Promise<void> {
  const { store } = services;
  const turn = turnAfter(store.getState(), playheadNow(services).now);
  if (turn === undefined) return await runToNext(services, "turn");
  await goToTurn(services, turn);
}

/** Kinds of events that a person can run to: the name in the menu, and the notice when there is none. */
export const SOUGHT_WORDS: Readonly<Record<Sought, { readonly name: string; readonly none: string }>> = {
  election: { name: "Next election", none: "Nobody asks for votes" },
  leader: { name: "Next leader", none: "Nobody else is elected" },
  commit: { name: "Next commit", none: "Nothing commits" },
  lost: { name: "Next lost write", none: "No acknowledged write is lost" },
  broken: { name: "Next broken promise", none: "No promise is broken" },
  turn: { name: "Next turn of the story", none: "Nothing of note happens" },
};

/** Continues the run to the next event of this kind. If none happens within the horizon, the playhead stays. */
export async function runToNext(services: AppServices, what: Sought): Promise<void> {
  const { store, session } = services;
  const state = store.getState();
  const { playing, presents, travelled } = state;
  const held = whyHeld(state);
  if (held !== undefined) return state.notify(held);
  const horizon = presents && travelled.scriptEnd === undefined ? CLASS_HORIZON : HORIZON;
  const until = after(playheadNow(services).now, horizon);
  store.setState({ notice: undefined });
  const found: Finding | undefined = await attempt(services, () => session.seekNext(what, until));
  if (found !== "nothing") return;
  store.getState().notify(`${SOUGHT_WORDS[what].none} up to ${formatClock(until)}.`);
  // A class would see a run that has stopped for no reason.
  if (playing && presents) await session.play();
}
