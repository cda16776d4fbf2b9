/** The stories of a store before a machine joins or leaves, and while its copies move. */

import { withCapital } from "../../base/wording.ts";
import { machineName, sideToJoin } from "../../model/protocol/shards.ts";
import { list } from "../store/format.ts";
import type { Story } from "./shape.ts";
import { giving } from "./steps.ts";
import { machineNames } from "./storeAway.ts";
import { machinePlanOf } from "./storePlan.ts";
import type { StoreScene } from "./storeScene.ts";
import { looking } from "./storeSteps.ts";
import { fittingSentence, numbered, numberWord } from "./wording.ts";

/** A number of moving copies: "one copy moves", "two more copies move". */
function moving(count: number, more: "" | "more " = ""): string {
  return `${numberWord(count)} ${more}${count > 1 ? "copies move" : "copy moves"}`;
}

const STAYS = "No item changes its shard: only where that lives does.";

/** The story for a person who is considering adding or removing a machine. */
export function planning({ facts, store }: StoreScene): Story | undefined {
  const plan = facts.config && machinePlanOf(store, facts.config, facts.supposed);
  if (plan === undefined) return undefined;
  const { joins, machine, moves, takes } = plan;
  const name = machineName(machine);
  const ids = store.machines.map(({ id }) => id);
  const beside = sideToJoin(store.groups, ids);
  const isApart = joins && beside.length < store.machines.length;
  const moved = moving(moves.length, store.moves.length > 0 ? "more " : "");
  const taking = `it takes ${numbered(takes.length, "missing copy", "missing copies")}`;
  const command = joins ? ({ kind: "addMachine" } as const) : ({ kind: "removeMachine", machine } as const);
  return {
    sentence: `If ${joins ? "a machine joins" : `${name} leaves`}, ${takes.length > 0 ? taking : moved}.`,
    reason: isApart
      ? `The network is cut. The machine comes to the side of ${list(beside.map(machineName))}.`
      : takes.length > 0
        ? `Missing copies come first. ${moves.length === 0 ? "No other copy moves" : `Besides, ${moved}`}.`
        : moves.length === 0
          ? "Every machine keeps what it has."
          : STAYS,
    question: "Is that so?",
    step: giving(joins ? "Add a machine" : `Take ${name} out`, command),
  };
}

/** The story while copies are moving to other machines. */
export function onTheWay({ store, machines }: StoreScene): Story | undefined {
  const { moves } = store;
  const [first] = moves;
  if (first === undefined) return undefined;
  const leaving = machines.filter(({ isLeaving }) => isLeaving);
  const targets = new Set(moves.map(({ to }) => to));
  const where = targets.size === 1 ? ` to ${machineName(first.to)}` : "";
  const why = leaving.length === 0 ? "" : `${machineNames(leaving)} ${leaving.length === 1 ? "leaves" : "leave"}. `;
  return {
    sentence: fittingSentence(
      `${why}${withCapital(moving(moves.length))}${where}.`,
      `${withCapital(moving(moves.length))}.`,
    ),
    reason: moves.every(({ phase }) => phase === "stopped")
      ? "Everything is copied. They stop for a moment, and start there."
      : `They work while they are copied. ${STAYS}`,
    question: "How does it look in there?",
    step: looking(first.shard),
  };
}
