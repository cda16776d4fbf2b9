/** The runs of a turn: the lesson's run with one press in it. */
import { after, later, type Micros, micros, millis, toSeconds } from "../../base/units.ts";
import { withCapital } from "../../base/wording.ts";
import type { Scene, SceneTurn } from "../../model/protocol/scene.ts";
import type { RunInputs } from "../../model/protocol/session.ts";
import type { TurnGauging } from "../../model/protocol/turn.ts";
import type { TurnPress } from "../class/classMessages.ts";
import { TURN_STEPS_A_SECOND } from "../class/limits.ts";
import { withButtonPressed } from "./buttons.ts";
import type { ToldRun } from "./trial.ts";

const STEP = millis(1_000 / TURN_STEPS_A_SECOND);

/** Real seconds from a press to its outcome on the stage. */
const WAY = 6;

/** A turn in the run of `inputs`, whose scene stops at `from`. */
export interface PlacedTurn extends Pick<SceneTurn, "actions" | "measures"> {
  readonly inputs: RunInputs;
  readonly from: Micros;
  /** Number of steps in which one may press, and number of steps until the outcome. */
  readonly pressSteps: number;
  readonly steps: number;
}

export function placeTurn(inputs: RunInputs, turn: SceneTurn, from: Micros): PlacedTurn {
  const { actions, measures, span, outcomeAfter } = turn;
  const pressSteps = Math.ceil(span / STEP);
  return { inputs, from, actions, measures, pressSteps, steps: pressSteps + Math.ceil(outcomeAfter / STEP) };
}

export function gaugingOf({ measures, from, steps }: PlacedTurn): TurnGauging {
  return { measures, from, step: STEP, steps };
}

function instantOfStep({ from }: PlacedTurn, step: number): Micros {
  return after(from, micros(step * STEP));
}

export function pressedInputs(turn: PlacedTurn, press: TurnPress): RunInputs {
  const { inputs, actions } = turn;
  const action = press.action === null ? undefined : actions[press.action];
  return action === undefined ? inputs : withButtonPressed(inputs, action.actions, instantOfStep(turn, press.step));
}

/** Each action at `moments` moments that are spread over the span, and then no press. */
export function samplePresses({ actions, pressSteps }: PlacedTurn, moments: number): readonly TurnPress[] {
  const steps = Array.from({ length: moments }, (_, at) => Math.floor(((at + 0.5) * pressSteps) / moments));
  const pressed = actions.flatMap((_, action) => [...new Set(steps)].map((step) => ({ action, step })));
  return [...pressed, { action: null, step: 0 }];
}

export function pressWords({ actions }: PlacedTurn, { action, step }: TurnPress): string {
  const say = action === null ? undefined : actions[action]?.say;
  return say === undefined ? "No press" : `“${say}” after ${(step / TURN_STEPS_A_SECOND).toFixed(1)} s`;
}

/** The measures with their `values`, as sentences. */
export function outcomeSentences({ measures }: PlacedTurn, values: readonly (number | string)[]): string {
  return measures.map(({ label }, at) => `${withCapital(label)}: ${values[at]}.`).join(" ");
}

/** The run of one press as a lesson of two scenes, the press and its outcome. The stage opens it at `at`. */
export function pressedRun(turn: PlacedTurn, press: TurnPress, until: Micros): ToldRun & { readonly at: Micros } {
  const [at, end] = [instantOfStep(turn, press.step), instantOfStep(turn, turn.steps)];
  const both = { speed: Math.max(1, (toSeconds(end) - toSeconds(at)) / WAY), notes: "" };
  const is = { low: 0, high: Number.POSITIVE_INFINITY };
  const provided = turn.measures.map(({ of }) => ({ name: of, measure: { of, from: turn.from }, is }));
  const names = provided.map(({ name }) => `{${name}}`);
  const scenes: readonly Scene[] = [
    // One microsecond after the press, so that the picture shows it.
    { ...both, at: after(at, micros(1)), say: `What if: ${pressWords(turn, press)}.` },
    { ...both, at: end, say: `${pressWords(turn, press)}. ${outcomeSentences(turn, names)}`, provided },
  ];
  return { inputs: pressedInputs(turn, press), scenes, until: later(until, end), at };
}
