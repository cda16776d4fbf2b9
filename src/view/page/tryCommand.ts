/** Sends a person's commands. Each can be undone, and a computed future that a command changes becomes a branch. */

import { formatClock } from "../../base/instants.ts";
import type { PersonalCommand } from "../../model/protocol/commands.ts";
import type { CommandOutcome } from "../../model/protocol/session.ts";
import { type GivenCommand, leavesFuture } from "../store/branches.ts";
import { adaptedCommand, remarkOn } from "../store/machineCommands.ts";
import { nameOfGiven } from "../store/machineWords.ts";
import { isPuzzled } from "../store/puzzle.ts";
import { crowdProblem } from "../store/roster.ts";
import { onOwnRun } from "./ownRun.ts";
import type { AppServices } from "./services.ts";

interface GivenBesides {
  readonly more?: readonly PersonalCommand[];
  readonly says?: string | undefined;
  readonly rate?: number | undefined;
  readonly isOfPage?: boolean;
}

/**
 * Sends a command without showing its problem. `more` has commands that one undo takes back with it. `says` begins the
 * notice. `rate` is the former speed. A command of the page itself (`isOfPage`) is no step for undo, unless it replaces
 * a future.
 */
export function tryCommand(
  services: AppServices,
  command: PersonalCommand,
  besides: GivenBesides = {},
): Promise<CommandOutcome> {
  return onOwnRun(services, () => carryOut(services, command, besides));
}

async function carryOut(
  services: AppServices,
  command: PersonalCommand,
  { more = [], says, rate, isOfPage = false }: GivenBesides,
): Promise<CommandOutcome> {
  const { session, frames, store } = services;
  const shown = store.getState();
  const placed = adaptedCommand(shown, command);
  const others = more.map((one) => adaptedCommand(shown, one));
  const crowded = [command, ...more].map((one) => crowdProblem(frames.latest?.replicas ?? [], one)).find(Boolean);
  if (crowded !== undefined) return { taken: false, problem: { field: "replicaId", message: crowded } };
  const { inputs: before, at: now } = await session.inputs();
  const puzzle = shown.lesson?.puzzle;
  const moves = [placed, ...others].map((one) => ({ at: now, ...one }));
  const foul = puzzle && (await import("../../model/protocol/puzzleMoves.ts")).foulOfNext(before, moves, puzzle);
  if (foul !== undefined) return { taken: false, problem: { field: "kind", message: foul } };
  const outcome = await session.command(placed.command, placed.shard);
  if (!outcome.taken) return outcome;
  for (const next of others) {
    const also = await session.command(next.command, next.shard);
    if (!also.taken) return also;
  }
  const { at } = outcome;
  const { lanes, currentBranch, noteCommandGiven } = store.getState();
  // The latest instant of a run never decreases, so a frame that is slightly old is good enough.
  const end = frames.own?.travelled.end ?? at;
  const given = { before, at, end, name: nameOfGiven(shown, placed, at, lanes), rate };
  const isStep = !isOfPage || leavesFuture(given);
  if (isStep) noteCommandGiven(given);
  // A later search of all shards belongs to the future that is left.
  store.setState(({ storeSearch }) => ({
    lookBack: undefined,
    storeSearch: storeSearch !== undefined && storeSearch.at > at ? undefined : storeSearch,
  }));
  if (isStep) tell(services, given, currentBranch.name, says ?? (shown.store && remarkOn(command)));
  return outcome;
}

/** Shows a notice that another branch has started or, once for a run, that the script continues. `says` begins it. */
function tell({ frames, store }: AppServices, given: GivenCommand, left: string, says: string | undefined): void {
  const { notify, scriptToldIn } = store.getState();
  // The script of a puzzle cannot be ended, and the run after a move is no news.
  if (isPuzzled(store.getState())) return;
  const goesOn = given.before.commands.some((timed) => timed.script === true && timed.at > given.at);
  if (leavesFuture(given)) {
    const story = goesOn ? " The story goes on in both." : "";
    notify(
      `${says === undefined ? "" : `${says} `}Another branch begins at ${formatClock(given.at)}. What came after is kept as “${left}”.${story}`,
      "undo",
    );
    return;
  }
  if (says !== undefined) {
    notify(says, "undo");
    return;
  }
  const runId = frames.latest?.runId;
  if (!goesOn || runId === scriptToldIn) return;
  store.setState({ scriptToldIn: runId });
  notify("The story goes on.", "endScript");
}
