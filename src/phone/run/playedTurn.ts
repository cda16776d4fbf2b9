/** This phone's own run of a turn. The page shows its readings one by one, so a press is exactly at the step that was seen. */
import { isSame } from "../../base/equality.ts";
import { micros } from "../../base/units.ts";
import type { OfferedTurn, TurnPress } from "../../data/class/classMessages.ts";
import { datasetByName } from "../../data/dataset.ts";
import { readLink } from "../../data/link/link.ts";
import { gaugingOf, pressedInputs } from "../../data/scenarios/turnRuns.ts";
import { turnOutcome } from "../../model/history/turnOutcome.ts";
import type { TurnOutcome } from "../../model/protocol/turn.ts";

export interface TurnWish {
  readonly turn: OfferedTurn;
  /** Undefined before the press. */
  readonly press: TurnPress | undefined;
}

export interface PlayedTurn extends TurnOutcome, Pick<TurnWish, "press"> {
  readonly id: string;
}

/** Computes the run, unless `last` is that run. Throws if the link cannot be read. */
export function playTurn({ turn, press }: TurnWish, last?: PlayedTurn): PlayedTurn {
  if (last?.id === turn.id && isSame(last.press, press)) return last;
  const read = readLink(turn.link);
  if (!read.ok) throw new Error(read.problem);
  const placed = { ...turn, inputs: read.content.inputs, from: micros(turn.from) };
  const inputs = press === undefined ? placed.inputs : pressedInputs(placed, press);
  return {
    id: turn.id,
    press,
    ...turnOutcome(inputs, datasetByName(inputs.config.workload.dataset), gaugingOf(placed)),
  };
}
