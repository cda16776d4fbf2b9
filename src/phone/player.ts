/** The state of a phone in a turn. The functions are pure: `phoneMain.ts` connects them with room, worker and clock. */
import type { OfferedTurn, PhoneEvent, PhoneTurn, TurnPress } from "../data/class/classMessages.ts";
import type { PlayedTurn, TurnWish } from "./run/playedTurn.ts";

/** The run goes this many times as fast once there is nothing left to decide. */
const HURRY = 3;

export interface Player {
  readonly turn: OfferedTurn | null;
  /** The one press of this phone, which may be that of an earlier turn. */
  readonly own: PhoneTurn | undefined;
  /** True while the server has the press for `turn`. */
  readonly isCounted: boolean;
  /** The step that the screen shows; undefined until the owner begins. */
  readonly step: number | undefined;
  readonly isPaused: boolean;
  /** The worker's last run. */
  readonly played?: PlayedTurn | undefined;
}

export function newPlayer(own: Player["own"]): Player {
  return { turn: null, own, isCounted: false, step: undefined, isPaused: false };
}

export function ownPress({ turn, own }: Player): TurnPress | undefined {
  return own !== undefined && own.turn === turn?.id ? own.press : undefined;
}

/** The press that the server has is the truth: it may have come from another tab. */
export function afterTurnEvent(player: Player, event: PhoneEvent): Player {
  if (event.kind !== "turn") return player;
  const { turn, press } = event;
  const known = turn?.id === player.turn?.id ? player : { ...newPlayer(player.own), played: player.played };
  const own = turn !== null && press !== null ? { turn: turn.id, press } : player.own;
  const next = { ...known, turn, own, isCounted: press !== null };
  // A phone that comes back after its press shows the outcome.
  return ownPress(next) === undefined ? next : { ...next, step: next.step ?? turn?.steps, isPaused: false };
}

/** A span that has passed without a press needs no other run. */
export function turnWishOf(player: Player): TurnWish | undefined {
  const press = ownPress(player);
  return player.turn === null ? undefined : { turn: player.turn, press: press?.action === null ? undefined : press };
}

/** The values of the measures at the present step; undefined while the worker has not computed them. */
export function readingOf(player: Player): readonly number[] | undefined {
  const { turn, played, step = 0 } = player;
  if (played === undefined || played.id !== turn?.id) return undefined;
  const [own, computed] = [turnWishOf(player)?.press, played.press];
  const isOwn = own?.action === computed?.action && own?.step === computed?.step;
  // Up to the press, the run without one is the same.
  return isOwn || (computed === undefined && step <= (own?.step ?? 0)) ? played.readings[step] : undefined;
}

/** True while an action can be pressed. A run that has begun may be finished after the turn is closed. */
export function canPress(player: Player): boolean {
  return player.step !== undefined && ownPress(player) === undefined;
}

export function afterAction(player: Player, action: number | null): Player {
  const { turn, step = 0 } = player;
  if (turn === null || !canPress(player)) return player;
  return { ...player, isPaused: false, own: { turn: turn.id, press: { action, step: action === null ? 0 : step } } };
}

/** The player after the button that begins, pauses and goes on. */
export function afterControl(player: Player): Player {
  if (canPress(player)) return { ...player, isPaused: !player.isPaused };
  const canBegin = player.turn?.isOpen === true && player.step === undefined && readingOf(player) !== undefined;
  return canBegin ? { ...player, step: 0 } : player;
}

/** The player after the real time of one step. A span that passes without a press is handed in as such. */
export function afterTick(player: Player): Player {
  const { turn, step, isPaused } = player;
  if (turn === null || step === undefined || isPaused || step === turn.steps) return player;
  if (canPress(player) && step + 1 >= turn.pressSteps) return afterAction(player, null);
  const next = { ...player, step: Math.min(turn.steps, step + (canPress(player) ? 1 : HURRY)) };
  return readingOf(next) === undefined ? player : next;
}

/** The press that has to be sent, again and again until the server has it or the turn closes. */
export function unsentPress(player: Player): PhoneTurn | undefined {
  return player.turn?.isOpen === true && !player.isCounted && ownPress(player) !== undefined ? player.own : undefined;
}
