/**
 * The game day: a fault that is repeated, each time on a random replica, and repaired after a while. It is part of the
 * run's state, so a replay hits the same replicas, whatever else a person does in between.
 */
import { nextBelow } from "../../base/rng.ts";
import { after, earlier, type Micros, NEVER } from "../../base/units.ts";
import type { GameDay } from "../protocol/commands.ts";
import { commandProblem } from "./checkCommand.ts";
import { mendingOf } from "./faults.ts";
import { findEnd } from "./lasting.ts";
import { mendLater } from "./mending.ts";
import type { Strike, World } from "./world.ts";

/** Starts the repeated faults of `plan`, the first one at once; undefined ends the present game day. */
export function setGameDay(state: World, plan: GameDay | undefined): void {
  const { gameDay } = state;
  gameDay.plan = plan;
  gameDay.nextAt = plan === undefined ? NEVER : state.now;
  if (plan !== undefined) gameDay.struck = 0;
}

/** Instant of the next fault of a game day, repair, or look of the operator; {@link NEVER} if there is none. */
export function nextStrikeAt({ gameDay, group }: World): Micros {
  return earlier(earlier(gameDay.nextAt, gameDay.mending[0]?.at ?? NEVER), group?.nextAt ?? NEVER);
}

/** Takes the fault or repair that is due now; undefined if it would change nothing. Schedules the next fault. */
export function takeStrike(state: World): Strike | undefined {
  const { gameDay, now } = state;
  const due = gameDay.mending[0];
  if (due !== undefined && due.at <= now) {
    gameDay.mending.shift();
    if (due.ends === undefined) return commandProblem(state, due.command) === undefined ? due : undefined;
    const found = findEnd(state, due.ends, due.command);
    return "command" in found ? { ...due, command: found.command } : undefined;
  }
  const { plan } = gameDay;
  if (plan === undefined || gameDay.nextAt > now) return undefined;
  gameDay.nextAt = after(now, plan.every);
  const strike = strikeOf(state, plan);
  if (strike !== undefined) gameDay.struck += 1;
  return strike;
}

/** The fault of a game day on a random running replica; undefined if no replica can have it. Schedules its repair. */
function strikeOf(state: World, { fault, lasts }: GameDay): Strike | undefined {
  const open = state.members.filter(
    ({ id, alive }) => alive && commandProblem(state, { ...fault, replicaId: id }) === undefined,
  );
  if (open.length === 0) return undefined;
  const replicaId = open[nextBelow(state.aims.rng, open.length)]?.id;
  if (replicaId === undefined) return undefined;
  state.gameDay.lastFault -= 1;
  const number = state.config.faults === "together" ? undefined : state.gameDay.lastFault;
  mendLater(state, lasts, { command: mendingOf({ ...fault, replicaId }), by: "gameDay", ends: number });
  return { command: { ...fault, replicaId }, by: "gameDay", starts: number };
}
