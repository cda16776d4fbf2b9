/** The screen of a turn as texts. */
import type { OfferedTurn, TurnPress } from "../data/class/classMessages.ts";
import { TURN_STEPS_A_SECOND } from "../data/class/limits.ts";
import { canPress, ownPress, type Player, readingOf } from "./player.ts";

export interface PlayerScreen {
  readonly title: string;
  readonly more: string;
  readonly figures: readonly { readonly value: string; readonly label: string }[];
  /** The share of the span that has passed, and the same in words. */
  readonly share: number;
  readonly time: string;
  /** The label of the button that begins and pauses; empty without it. */
  readonly control: string;
  readonly isReady: boolean;
  readonly actions: readonly string[];
  readonly chosen: number | null;
  readonly canPress: boolean;
  readonly foot: string;
  readonly warns: boolean;
}

const secondsOf = (steps: number) => (steps / TURN_STEPS_A_SECOND).toFixed(1);

function wordsOf(player: Player, turn: OfferedTurn, press: TurnPress | undefined): readonly [string, string] {
  if (press === undefined) return [turn.isOpen || canPress(player) ? turn.task : "The turn is over.", turn.more];
  const say = press.action === null ? undefined : turn.actions[press.action]?.say;
  const done = say === undefined ? "You did not press." : `You pressed “${say}” after ${secondsOf(press.step)} s.`;
  const values = player.step === turn.steps ? readingOf(player) : undefined;
  if (values === undefined) return [done, "Your run goes on to its end."];
  return [done, `At the end, ${turn.measures.map(({ label }, at) => `${label}:\u00a0${values[at]}`).join(", ")}.`];
}

function footOf(player: Player, { isOpen }: OfferedTurn, isLost: boolean): readonly [string, boolean] {
  const hasPressed = ownPress(player) !== undefined;
  if (player.isCounted) return [isOpen ? "Your run is handed in." : "Your run is handed in. Look to the front.", false];
  if (!isOpen && player.step === undefined) return ["Look to the front.", false];
  if (!isOpen) return ["The turn is closed, so your run is not on the projector.", true];
  if (hasPressed) return [isLost ? "Your run has not arrived yet. This page keeps sending it." : "", isLost];
  return [canPress(player) ? "You have one press." : "Read the actions first. You have one press, and one try.", false];
}

function controlOf(player: Player, { isOpen }: OfferedTurn): string {
  if (canPress(player)) return player.isPaused ? "Go on" : "Pause";
  if (!isOpen || player.step !== undefined) return "";
  return readingOf(player) === undefined ? "Loading" : "Begin";
}

/** `isLost` is true while the room is out of reach. */
export function screenOfPlayer(player: Player, turn: OfferedTurn, isLost: boolean): PlayerScreen {
  const [press, values] = [ownPress(player), readingOf(player)];
  const [title, more] = wordsOf(player, turn, press);
  const [foot, warns] = footOf(player, turn, isLost);
  const passed = Math.min(player.step ?? 0, turn.pressSteps);
  const control = controlOf(player, turn);
  return {
    title,
    more,
    figures: turn.measures.map(({ label }, at) => ({ value: String(values?.[at] ?? "–"), label })),
    share: passed / turn.pressSteps,
    time: `${secondsOf(passed)} of ${turn.pressSteps / TURN_STEPS_A_SECOND} s`,
    control,
    isReady: control === "Begin",
    actions: turn.actions.map(({ say }) => say),
    chosen: press?.action ?? null,
    canPress: canPress(player),
    foot,
    warns,
  };
}
