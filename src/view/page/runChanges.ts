/** Opens other runs and branches, and returns to earlier ones. A run that is left is kept, with the instant shown. */

import { nameOf, type ReplicaId } from "../../base/ids.ts";
import { formatClock } from "../../base/instants.ts";
import { later, type Micros } from "../../base/units.ts";
import { memorySentence } from "../../data/memoryNeed.ts";
import { scriptAlone } from "../../data/scenarios/script.ts";
import type { TimedCommand } from "../../model/protocol/commands.ts";
import { FIRST_SEED, type RunConfig, usualRun } from "../../model/protocol/config.ts";
import { isLoaded } from "../../model/protocol/dataset.ts";
import type { RunInputs } from "../../model/protocol/session.ts";
import { SLOW_RATE } from "../layout/timeSpeed.ts";
import type { Branch } from "../store/branch.ts";
import type { GivenCommand } from "../store/branches.ts";
import type { Lesson, RunChange, SavedRun } from "../store/interfaceState.ts";
import { isPuzzled } from "../store/puzzle.ts";
import { configForNewRun } from "../store/roster.ts";
import {
  anewSentence,
  changeSentence,
  freshRun,
  OPENING_INSTANT,
  patchedRun,
  type RunPatch,
  resizedStory,
} from "../store/runChange.ts";
import { attempt } from "./attempt.ts";
import { inPlace, inTurn } from "./runTurns.ts";
import type { AppServices } from "./services.ts";

/**
 * Opens a saved run at the present speed, unless it has one of its own; if `begins`, at its lesson's speed. Returns false
 * if a person cancelled that.
 */
async function openAs({ session, store }: AppServices, run: SavedRun, begins: boolean): Promise<boolean> {
  const { failure, lookBack, lesson, ...now } = store.getState();
  const isBehindLesson = lesson !== undefined && run.lesson === undefined;
  const { rate, playing } = (isBehindLesson || begins || run.rate !== undefined ? run.watched : undefined) ?? {
    rate: run.rate ?? now.playbackRate,
    playing: now.playing,
  };
  // A puzzle waits for its player, exactly where it opens.
  const waits = isPuzzled({ lesson: run.lesson });
  if (waits) await session.pause();
  if (!(await session.open(run.inputs, run.at))) return false;
  // Notices about the former run are no longer valid.
  store.setState({
    lesson: run.lesson,
    hidesLesson: false,
    lookBack: undefined,
    notice: undefined,
    storeSearch: undefined,
  });
  const starts = begins && run.lesson !== undefined;
  await session.setPlaybackRate(starts ? run.lesson.speed : rate);
  if (waits) return true;
  // A run that has failed, or that shows an earlier instant again, is paused, but the person did not pause it.
  await (starts || playing || failure !== undefined || lookBack?.wasPlaying ? session.play() : session.pause());
  return true;
}

/** A run that repeats the open run in another way and replaces it. Undo treats that as a change by a person. */
interface Retelling extends Omit<GivenCommand, "before" | "at" | "end"> {
  readonly inputs: RunInputs;
  /** The instant at which the run opens. Absent: the instant of the playhead. */
  readonly at?: Micros;
  /** Returns the notice. `kept` is the name of the branch that the open run becomes. */
  readonly says: (kept: string) => string;
  /** Called once the run is open. */
  readonly afterwards?: () => Promise<void>;
}

/** Makes a run from the inputs of the open run, which is at `now`. A text says why that is impossible. */
type Retell = (inputs: RunInputs, now: Micros) => Retelling | string | undefined;

async function openRetelling(services: AppServices, retell: Retell): Promise<void> {
  const { session, frames, store } = services;
  const { inputs: before, at: now } = await session.inputs();
  const retelling = retell(before, now);
  if (retelling === undefined) return;
  const { lesson, currentBranch, noteCommandGiven, notify } = store.getState();
  if (typeof retelling === "string") return notify(retelling);
  if (isPuzzled({ lesson })) return notify("That makes another run, so it is no move in this puzzle.");
  const { inputs, at = now, says, afterwards, ...change } = retelling;
  const seen = frames.own?.travelled.end ?? now;
  if (!(await openAs(services, { inputs, at, lesson }, false))) return;
  noteCommandGiven({ before, at: now, end: later(seen, now), ...change });
  notify(says(currentBranch.name), "undo");
  await afterwards?.();
}

/** Opens the run that `retell` makes from the open run; undo returns to that. `first` is called before. */
export async function retellRun(services: AppServices, retell: Retell, first?: () => Promise<unknown>): Promise<void> {
  const open = async () => {
    await first?.();
    await openRetelling(services, retell);
  };
  await inPlace(services, () => attempt(services, open));
}

/** The open run for undo and branches. While an earlier instant is shown again, the instant from before that counts. */
async function leaving({ session, store }: AppServices): Promise<SavedRun> {
  const { lookBack, lesson, playbackRate: rate, playing } = store.getState();
  const open = await session.inputs();
  // A person who looks back has not paused the run.
  const watched = { rate, playing: playing || lookBack?.wasPlaying === true };
  return { inputs: open.inputs, at: lookBack?.from ?? open.at, lesson, watched };
}

function handsOver({ command }: TimedCommand): boolean {
  return command.kind === "transfer" || (command.kind === "aimed" && command.verb.kind === "transfer");
}

/** Repeats the run up to now as if `leader`, in the region `where`, had led from the start and never handed over. */
export async function leadFrom(services: AppServices, leader: ReplicaId, where: string): Promise<void> {
  const open = await attempt(services, () => services.session.inputs());
  if (open === undefined) return;
  const { config } = open.inputs;
  const commands = open.inputs.commands.filter((timed) => !handsOver(timed));
  const cluster = { ...config.cluster, initialLeader: leader };
  const inputs = { ...open.inputs, config: { ...config, cluster }, commands };
  await startRun(services, inputs, open.at, `The same run, but ${nameOf(leader)} in ${where} led from its beginning.`);
}

/** Opens a dialog that offers to start the open run again with changed settings (`patch`). */
export async function proposeRun(services: AppServices, patch: RunPatch): Promise<void> {
  const { openDialog, ...state } = services.store.getState();
  const config = configForNewRun(state);
  if (config === undefined) return;
  const story = patch.replicaCount === undefined ? undefined : await storyWith(services, patch.replicaCount);
  const inputs = patchedRun(config, patch);
  const change = story ?? { sentence: changeSentence(config, patch), inputs, at: OPENING_INSTANT };
  const { cluster, workload } = change.inputs.config;
  const memory = isLoaded(workload.dataset)
    ? memorySentence(workload.dataset, cluster.replicaCount, cluster.searchIndex)
    : "";
  openDialog({
    kind: "newRun",
    change: { ...change, sentence: change.sentence + memory, replicaCount: patch.replicaCount },
  });
}

/** Begins a new run with `replicaCount` replicas and the configuration from `change`. It repeats the open scenario. */
export async function beginAnew(
  services: AppServices,
  replicaCount: number,
  change: (config: RunConfig) => RunConfig,
): Promise<void> {
  const config = configForNewRun(services.store.getState());
  if (config === undefined) return;
  const told = await storyWith(services, replicaCount);
  const { inputs, at } = told ?? { inputs: patchedRun(config, { replicaCount }), at: OPENING_INSTANT };
  const changed = { ...inputs, config: change(inputs.config) };
  const lesson = told?.lesson && { ...told.lesson, inputs: changed };
  await start(services, { inputs: changed, at, lesson }, "Another run started.");
}

/** The scenario of the open run with another number of replicas; undefined if the run has none. */
async function storyWith({ session, store }: AppServices, replicaCount: number): Promise<RunChange | undefined> {
  const open = await session.inputs();
  const story = scriptAlone(open.inputs);
  if (story.commands.length === 0) return undefined;
  const inputs = resizedStory(story, replicaCount);
  const { lesson } = store.getState();
  const at = lesson?.at ?? OPENING_INSTANT;
  return {
    sentence: anewSentence(replicaCount),
    inputs,
    at,
    lesson: isPuzzled({ lesson }) ? undefined : lesson && { ...lesson, inputs },
  };
}

/** Opens a new run in place of the open run, to which undo returns. `notice` is shown then. */
export async function startRun(services: AppServices, inputs: RunInputs, at: Micros, notice: string): Promise<void> {
  await start(services, { inputs, at }, notice);
}

/** Opens a lesson or scenario, at its beginning or at `place`, instead of the open run, to which undo returns. */
export async function startLesson(services: AppServices, lesson: Lesson, place: SavedRun = lesson): Promise<void> {
  const { inputs, at } = place;
  await start(services, { inputs, at, lesson }, `“${lesson.title}” runs. Your run is kept.`);
}

/** The run with which a new page opens, at the speed that it has there. */
const USUAL: SavedRun = {
  inputs: freshRun(usualRun(FIRST_SEED)),
  at: OPENING_INSTANT,
  watched: { rate: SLOW_RATE, playing: true },
};

/** Opens the usual run with three servers, as a new page does. Undo returns to the open run. */
export async function startAfresh(services: AppServices): Promise<void> {
  const showStage = () => services.store.getState().showPicture("stage");
  await start(services, USUAL, "Three servers, as on a new page.", showStage);
}

/** Opens the run from before the lessons, or the standard run. After a trial of an own lesson, it opens the editor. */
export async function leaveLessons(services: AppServices): Promise<void> {
  const { store } = services;
  const { undoRuns, lesson, ownLesson } = store.getState();
  const isTried = ownLesson !== undefined && lesson?.name === ownLesson.id;
  const own = undoRuns.findLast((saved) => (isTried ? saved.lesson?.name !== lesson.name : saved.lesson === undefined));
  await start(
    services,
    own ?? USUAL,
    own === undefined ? "This is the plain cluster." : "Your cluster again, as you left it.",
  );
  // If the person cancelled the computation, the lesson is still open.
  if (store.getState().lesson !== own?.lesson) return;
  if (own?.siblings !== undefined) {
    store.setState({ branches: own.siblings, currentBranch: own.branch ?? store.getState().currentBranch });
  }
  if (!isTried) return;
  await services.session.pause();
  store.getState().openDialog({ kind: "ownLesson" });
}

/** Opens `run` in place of the open one, and calls `opened` then; not if a person cancelled that. */
async function start(services: AppServices, run: SavedRun, notice: string, opened?: () => void): Promise<void> {
  const { store } = services;
  const begin = async () => {
    const left = await leaving(services);
    if (!(await openAs(services, run, true))) return;
    // Undo restores the speed too, if the new run has its own.
    store.getState().rememberRun(run.watched === undefined ? left : { ...left, rate: left.watched?.rate });
    // The panel of a puzzle says by itself where the run stands.
    if (!isPuzzled(store.getState())) store.getState().notify(notice, "undo");
    opened?.();
  };
  await inPlace(services, () => attempt(services, begin));
}

/** Starts the run that a dialog has offered, and closes the dialog. */
export async function confirmRun(services: AppServices, change: RunChange): Promise<void> {
  services.store.getState().closeDialog();
  await start(services, change, "Another run started.");
}

/** Starts the same run again, with its seed, configuration and script, but without the commands of a person. */
export async function restartRun(services: AppServices): Promise<void> {
  const { lesson } = services.store.getState();
  if (lesson !== undefined) {
    const { inputs, at } = lesson;
    await start(services, { inputs, at, lesson }, `“${lesson.title}” again, seed ${inputs.config.seed}.`);
    return;
  }
  const open = await attempt(services, () => services.session.inputs());
  if (open === undefined) return;
  const { seed } = open.inputs.config;
  await startRun(services, scriptAlone(open.inputs), OPENING_INSTANT, `The same run again, seed ${seed}.`);
}

/** Opens a saved run for undo or redo. `note` stores the run that was open, so that the opposite step is possible. */
async function goTo(
  services: AppServices,
  saved: SavedRun,
  note: (current: SavedRun) => void,
  text: string,
  offers: "undo" | "redo",
): Promise<void> {
  const { store } = services;
  await attempt(services, async () => {
    const current = await leaving(services);
    const rate = saved.rate === undefined ? undefined : current.watched?.rate;
    if (!(await openAs(services, saved, false))) return;
    // Only a run that had a speed of its own brings back whether it played.
    note({ ...current, rate, watched: saved.watched && current.watched });
    store.getState().notify(text, offers);
  });
}

/** Opens a branch. The branch that was open is kept in the list of branches. */
export async function switchBranch(services: AppServices, target: Branch): Promise<void> {
  const { store } = services;
  const enter = async () => {
    const left = await leaving(services);
    if (!(await openAs(services, { ...target, lesson: left.lesson }, false))) return;
    store.getState().enterBranch(target, left);
    store.getState().notify(`“${target.name}”, where it was left, at ${formatClock(target.at)}.`, "undo");
  };
  await inTurn(services, () => attempt(services, enter));
}

/** Continues from now without the rest of the script. The run with the complete script is kept as a branch. */
export async function endScript(services: AppServices): Promise<void> {
  const withoutRest: Retell = (inputs, now) => {
    if (!inputs.commands.some((timed) => timed.script === true && timed.at > now)) return undefined;
    return {
      inputs: { ...inputs, commands: inputs.commands.filter((timed) => timed.at <= now) },
      name: `Without the story, from ${formatClock(now)}`,
      endsScript: true,
      says: (kept) => `The story has ended here. The run with all of it is kept as “${kept}”.`,
    };
  };
  await inTurn(services, () => attempt(services, () => openRetelling(services, withoutRest)));
}

/** Takes back the last change of the run, switch of branches or opening of a run. */
export async function undoRun(services: AppServices): Promise<void> {
  await inTurn(services, async () => {
    const { undoRuns, takeUndo } = services.store.getState();
    const saved = undoRuns.at(-1);
    if (saved !== undefined) await goTo(services, saved, takeUndo, "Undone: the run is as it was before.", "redo");
  });
}

/** Repeats the step that was undone last. */
export async function redoRun(services: AppServices): Promise<void> {
  await inTurn(services, async () => {
    const { redoRuns, takeRedo } = services.store.getState();
    const saved = redoRuns.at(-1);
    if (saved !== undefined) await goTo(services, saved, takeRedo, "Done again.", "undo");
  });
}
