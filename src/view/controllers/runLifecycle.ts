/**
 * Starts, restarts and rewrites runs, switches branches, and performs undo and redo. The run being left is saved with
 * its playhead position.
 */

import { formatClock } from "../../base/formatTime.ts";
import { nameOf, type ReplicaId } from "../../base/ids.ts";
import { type Micros, ZERO } from "../../base/units.ts";
import { describeMemoryUse } from "../../data/datasets/memoryEstimate.ts";
import { keepOnlyScripted } from "../../data/scenarios/actions/scriptedCommands.ts";
import type { TimedCommand } from "../../model/protocol/commands.ts";
import type { RunConfig } from "../../model/protocol/config/config.ts";
import { FIRST_SEED, firstPageRun } from "../../model/protocol/config/defaults.ts";
import { type DatasetName, isImportedDataset } from "../../model/protocol/dataset.ts";
import { selectUpToLastMessage } from "../../model/protocol/runInputs.ts";
import type { RunInputs } from "../../model/protocol/session.ts";
import { SLOW_RATE } from "../layout/timeline/playbackSpeeds.ts";
import { noteDroppedLogs, withFittingLogs } from "../store/initialLogs/droppedLogs.ts";
import type { RunProposal } from "../store/layout/dialogs.ts";
import type { LoadedScenario } from "../store/lessons/lessonState.ts";
import { isPuzzleOpen } from "../store/lessons/puzzle.ts";
import { configForNewRun } from "../store/membership/membershipView.ts";
import {
  createPatchedRun,
  createRunInputs,
  describeResizedRestart,
  describeRunPatch,
  INITIAL_PLAYHEAD_TIME,
  type RunPatch,
  resizeScriptedRun,
} from "../store/runInputs.ts";
import type { Branch } from "../store/timeline/branch.ts";
import type { SavedRun } from "../store/timeline/undoState.ts";
import { withTrafficFor } from "../store/traffic.ts";
import { intention } from "./intentions/intention.ts";
import type { Replacement, StepDetails } from "./intentions/runTransaction.ts";
import { showInitialView } from "./lessons/initialView.ts";
import { stopWatchingMisses, watchMisses } from "./replayDifferences.ts";
import { selectDataset } from "./search/searchQueries.ts";
import type { AppServices, Turn } from "./services.ts";

/**
 * Opens a saved run with its own playback, or else with the current playback. With `isStart`, a scenario plays at its
 * initial speed. Returns false if the user cancelled.
 */
async function openSavedRun(turn: Turn, saved: SavedRun, replacement: Replacement, isStart = false): Promise<boolean> {
  const { run, store } = turn;
  const { shownViolation, scenario } = store.getState();
  const isBehindLesson = scenario !== undefined && saved.scenario === undefined;
  const ownPlayback = isBehindLesson || isStart || saved.rate !== undefined ? saved.playback : undefined;
  const playback =
    ownPlayback ?? (isStart && saved.scenario ? { rate: saved.scenario.speed, playing: true } : undefined);
  const isPuzzle = isPuzzleOpen({ scenario: saved.scenario });
  // Leaving a lesson also counts as a start, but returns to the moment at which the earlier run was left.
  const initialView = isStart && saved.at === saved.scenario?.at ? saved.scenario.initialView : undefined;
  const opensPaused = isPuzzle || initialView?.isPaused || playback?.playing === false;
  if (opensPaused) await run.pause();
  if (!(await run.replace({ ...saved, inputs: withFittingLogs(saved.inputs) }, replacement))) return false;
  stopWatchingMisses(turn);
  const rate = playback?.rate ?? saved.rate;
  if (rate !== undefined) await run.setPlaybackRate(rate);
  if (isPuzzle) return true;
  // A lesson chooses its own view.
  if (saved.view !== undefined && saved.scenario?.lesson === undefined) store.getState().startView(saved.view);
  if (initialView !== undefined) await showInitialView(turn, initialView);
  // Undo keeps the user's own pause, but not the pause of a lesson or of a shown violation.
  const resumes = (playback?.playing && (isStart || scenario !== undefined)) || shownViolation?.wasPlaying;
  if (resumes && !opensPaused) await run.play();
  return true;
}

/** A modified version of the open run that replaces it as one undo step. */
interface RunRewrite extends StepDetails {
  readonly inputs: RunInputs;
  /** The time at which to open the run. Defaults to the playhead position. */
  readonly at?: Micros;
  /** Returns the notice. `branch` is the name of the branch that the open run becomes. */
  readonly describe: (branch: string) => string;
  /** True if the commands for messages name the replay's messages already. */
  readonly isAdapted?: boolean;
}

/**
 * Derives a new run from the open run's inputs. Returns an error message if it cannot, or undefined if nothing changes.
 */
export type RunRewriter = (inputs: RunInputs, now: Micros) => RunRewrite | string | undefined;

/** Aims each command for a message at the replay's corresponding message. */
async function adaptMessageCommands({ session }: Turn, inputs: RunInputs): Promise<RunInputs> {
  const commands = selectUpToLastMessage(inputs);
  if (commands.length === 0) return inputs;
  const adapted = (await session.query("adaptReplay", { ...inputs, commands }, ZERO)).inputs.commands;
  return { ...inputs, commands: [...adapted, ...inputs.commands.slice(adapted.length)] };
}

/** Replaces the open run with the result of `rewrite`, as an undoable step. Resolves to true if it has. */
export const rewriteRun = intention(async (turn, rewrite: RunRewriter) => {
  const original = await turn.session.inputs();
  const plan = rewrite(original.inputs, original.at);
  if (plan === undefined) return false;
  const { scenario, currentBranch, notify } = turn.store.getState();
  if (typeof plan === "string" || isPuzzleOpen({ scenario })) {
    turn.refuse(typeof plan === "string" ? plan : "That would start a new run, which is not allowed in a puzzle.");
    return false;
  }
  const { inputs: planned, at = original.at, describe, isAdapted, ...details } = plan;
  const inputs = isAdapted ? planned : await adaptMessageCommands(turn, planned);
  if (!(await openSavedRun(turn, { inputs, at, scenario }, { kind: "rewrite", details }))) return false;
  const differences = await watchMisses(turn, original);
  // A phone shows only the first sentence.
  notify(`${differences} ${noteDroppedLogs(describe(currentBranch.name), original.inputs, inputs)}`.trim(), "undo");
  return true;
});

function handsOver({ command }: TimedCommand): boolean {
  return command.kind === "transfer" || (command.kind === "aimed" && command.verb.kind === "transfer");
}

/** Repeats the run up to now as if `leader`, in `region`, had led from the start and never handed over. */
export async function replayWithLeader(services: AppServices, leader: ReplicaId, region: string): Promise<void> {
  await rewriteRun(services, ({ config, commands }) => ({
    inputs: {
      config: { ...config, cluster: { ...config.cluster, initialLeader: leader } },
      commands: commands.filter((timed) => !handsOver(timed)),
    },
    name: `With ${nameOf(leader)} as the first leader`,
    isReplay: true,
    describe: () => `Replayed with ${nameOf(leader)} in ${region} as the first leader.`,
  }));
}

/**
 * Opens a dialog that offers to start the open run again with changed settings (`patch`). A run without a script
 * starts with `patched`, if the caller has already applied the patch.
 */
export const proposeNewRun = intention(async (turn, patch: RunPatch, patched?: RunConfig) => {
  const { openDialog, ...state } = turn.store.getState();
  const config = configForNewRun(state);
  if (config === undefined) return;
  const proposal = patch.replicaCount === undefined ? undefined : await resizeScenario(turn, patch.replicaCount);
  const inputs =
    patched === undefined ? createPatchedRun(withTrafficFor(config, patch.dataset), patch) : createRunInputs(patched);
  const change = proposal ?? { sentence: describeRunPatch(config, patch), inputs, at: INITIAL_PLAYHEAD_TIME };
  const { cluster, workload } = change.inputs.config;
  const memory = isImportedDataset(workload.dataset)
    ? describeMemoryUse(workload.dataset, cluster.replicaCount, cluster.searchIndex)
    : "";
  openDialog({
    kind: "newRun",
    change: { ...change, sentence: change.sentence + memory, replicaCount: patch.replicaCount },
  });
});

/** Restarts the open scenario with `replicaCount` replicas and the configuration that `change` returns. */
export const restartWithConfig = intention(
  async (turn, replicaCount: number, change: (config: RunConfig) => RunConfig) => {
    const config = configForNewRun(turn.store.getState());
    if (config === undefined) return;
    const proposal = await resizeScenario(turn, replicaCount);
    const { inputs, at } = proposal ?? {
      inputs: createPatchedRun(config, { replicaCount }),
      at: INITIAL_PLAYHEAD_TIME,
    };
    const changed = { ...inputs, config: change(inputs.config) };
    const scenario = proposal?.scenario && { ...proposal.scenario, inputs: changed };
    await replaceRun(turn, withCurrentPause(turn, { inputs: changed, at, scenario }), "Started a new run.");
  },
);

/** The scenario of the open run with another number of replicas; undefined if the run has none. */
async function resizeScenario({ session, store }: Turn, replicaCount: number): Promise<RunProposal | undefined> {
  const current = await session.inputs();
  const scripted = keepOnlyScripted(current.inputs);
  if (scripted.commands.length === 0) return undefined;
  const inputs = resizeScriptedRun(scripted, replicaCount);
  const { scenario } = store.getState();
  const at = scenario?.at ?? INITIAL_PLAYHEAD_TIME;
  return {
    sentence: describeResizedRestart(replicaCount),
    inputs,
    at,
    scenario: isPuzzleOpen({ scenario }) ? undefined : scenario && { ...scenario, inputs, isChanged: true },
  };
}

/** Replaces the open run as an undoable step, then shows `notice`. */
export async function startRun(services: AppServices, inputs: RunInputs, at: Micros, notice: string): Promise<void> {
  await replaceRun(services, { inputs, at }, notice);
}

/** Opens a lesson or scenario as an undoable step, at its start or at `place`. Resolves to true if it is open. */
export function startLesson(
  services: AppServices,
  scenario: LoadedScenario,
  { inputs, at }: SavedRun = scenario,
): Promise<boolean | undefined> {
  return replaceRun(services, { inputs, at, scenario }, `Started “${scenario.title}”. Your run is kept.`);
}

/** Keeps a paused run paused, for a run that would play as it opens. */
export function withCurrentPause({ store }: Turn, run: SavedRun): SavedRun {
  const { isPlaying, shownViolation } = store.getState();
  const rate = run.playback?.rate ?? run.scenario?.speed;
  const isPaused = !isPlaying && shownViolation?.wasPlaying !== true;
  return isPaused && rate !== undefined ? { ...run, playback: { rate, playing: false } } : run;
}

/** The run and playback rate of a first visit. */
const DEFAULT_RUN: SavedRun = {
  inputs: createRunInputs(firstPageRun(FIRST_SEED)),
  at: INITIAL_PLAYHEAD_TIME,
  playback: { rate: SLOW_RATE, playing: true },
};

/** A run from given logs waits at its beginning, so that the class can predict what happens. */
export const EXERCISE_START = { at: ZERO, playback: { rate: SLOW_RATE, playing: false } };

/** The configuration of a first visit. It takes `dataset` only if the user imported that dataset. */
export function createDefaultConfig(seed: number, dataset: DatasetName): RunConfig {
  const config = firstPageRun(seed);
  return isImportedDataset(dataset) ? createPatchedRun(withTrafficFor(config, dataset), { dataset }).config : config;
}

/** Opens the default three-replica run as an undoable step. An imported dataset is kept. */
export const startDefaultRun = intention(async (turn) => {
  const dataset = selectDataset(turn.store.getState());
  const run = { ...DEFAULT_RUN, inputs: createRunInputs(createDefaultConfig(FIRST_SEED, dataset)) };
  const kept = isImportedDataset(dataset) ? `, with the items of ${dataset.file}` : "";
  await replaceRun(
    turn,
    withCurrentPause(turn, { ...run, view: "stage" }),
    `The cluster was reset to three replicas${kept}.`,
  );
});

/**
 * Returns to the run that was open before the lessons, or to the default run. After previewing a custom lesson, reopens
 * the editor.
 */
export const leaveLessons = intention(async (turn) => {
  const { store } = turn;
  const { undoRuns, scenario, lessonDraft } = store.getState();
  // An earlier press has already left the lesson.
  if (scenario === undefined) return;
  const isTried = lessonDraft !== undefined && scenario.name === lessonDraft.id;
  const ownRun = undoRuns.findLast((saved) =>
    isTried ? saved.scenario?.name !== scenario.name : saved.scenario === undefined,
  );
  const notice = ownRun === undefined ? "This is the default cluster." : "Your cluster is back as you left it.";
  if (!(await replaceRun(turn, ownRun ?? DEFAULT_RUN, notice))) return;
  if (ownRun?.siblings !== undefined) store.getState().restoreBranches(ownRun);
  if (!isTried) return;
  await turn.run.pause();
  store.getState().openDialog({ kind: "ownLesson" });
});

/** Adds to a notice that a built-in dataset has replaced the user's file. An empty notice stays empty. */
function noteDroppedDataset(notice: string, before: RunInputs, after: RunInputs): string {
  const dataset = selectDataset(before);
  const isDropped = isImportedDataset(dataset) && !isImportedDataset(selectDataset(after));
  return isDropped && notice !== "" ? `${notice} This run does not use ${dataset.file}.` : notice;
}

/**
 * Replaces the open run with `run` as an undoable step. With `isStart`, a scenario plays at its initial speed. Resolves
 * to true unless the user cancels.
 */
export const replaceRun = intention(async (turn, run: SavedRun, notice: string, isStart: boolean = true) => {
  const { session, store } = turn;
  const { scenario } = store.getState();
  const { inputs: before } = await session.inputs();
  if (!(await openSavedRun(turn, run, { kind: "new" }, isStart))) return false;
  const isOtherScenario = run.scenario !== undefined && run.scenario.name !== scenario?.name;
  const text = isOtherScenario ? notice : noteDroppedLogs(notice, before, run.inputs);
  // The puzzle panel shows its own status.
  if (!isPuzzleOpen(store.getState())) store.getState().notify(noteDroppedDataset(text, before, run.inputs), "undo");
  return true;
});

const startProposedRun = intention((turn, run: RunProposal) =>
  replaceRun(turn, withCurrentPause(turn, run), "Started a new run."),
);

/** Starts the run that a dialog has offered, and closes the dialog. */
export async function confirmNewRun(services: AppServices, change: RunProposal): Promise<void> {
  services.store.getState().closeDialog();
  await startProposedRun(services, change);
}

/** Restarts the run with the same seed, configuration and script, but without the user's commands. */
export const restartRun = intention(async (turn) => {
  const { scenario } = turn.store.getState();
  if (scenario !== undefined) {
    const { inputs, at, title } = scenario;
    await replaceRun(
      turn,
      withCurrentPause(turn, { inputs, at, scenario }),
      `“${title}” again, seed ${inputs.config.seed}.`,
    );
    return;
  }
  const inputs = keepOnlyScripted((await turn.session.inputs()).inputs);
  const { seed, cluster } = inputs.config;
  const run = cluster.initialLogs === undefined ? { inputs, at: INITIAL_PLAYHEAD_TIME } : { inputs, ...EXERCISE_START };
  await replaceRun(turn, run, `Restarted the run with seed ${seed}.`);
});

/** Opens a branch. The branch that was open is kept in the list of branches. */
export const switchBranch = intention(async (turn, { id, name }: Branch) => {
  const { branches, currentBranch, scenario, notify } = turn.store.getState();
  if (id === currentBranch.id) return;
  const branch = branches.find((candidate) => candidate.id === id);
  if (branch === undefined) return turn.refuse(`This run no longer has the branch “${name}”.`);
  if (await openSavedRun(turn, { ...branch, scenario }, { kind: "branch", branch }))
    notify(`Switched to “${branch.name}” at ${formatClock(branch.at)}.`, "undo");
});

export const renameBranch = intention(
  async ({ store }, id: number, name: string) => store.getState().renameBranch(id, name),
  { isBlind: true },
);

export const dropBranch = intention(async ({ store }, id: number) => store.getState().dropBranch(id), {
  isBlind: true,
});

/** Continues from now without the rest of the script. The run with the complete script is kept as a branch. */
export async function endScript(services: AppServices): Promise<void> {
  await rewriteRun(services, (inputs, now) => {
    if (!inputs.commands.some((timed) => timed.script === true && timed.at > now)) return undefined;
    return {
      inputs: { ...inputs, commands: inputs.commands.filter((timed) => timed.at <= now) },
      name: `Without the script, from ${formatClock(now)}`,
      endsScript: true,
      describe: (branch) => `Scripted events are stopped. The full run is kept as “${branch}”.`,
    };
  });
}

/** Undoes the last command, branch switch or opening of a run. */
export const undoRun = intention(async (turn) => {
  const { undoRuns, notify } = turn.store.getState();
  const saved = undoRuns.at(-1);
  if (saved === undefined) turn.refuse("There is nothing to undo.");
  else if (await openSavedRun(turn, saved, { kind: "undo" })) notify("Undone: the run is as it was before.", "redo");
});

/** Repeats the step that was undone last. */
export const redoRun = intention(async (turn) => {
  const { redoRuns, notify } = turn.store.getState();
  const saved = redoRuns.at(-1);
  if (saved === undefined) turn.refuse("There is nothing to redo.");
  else if (await openSavedRun(turn, saved, { kind: "redo" })) notify("Redone.", "undo");
});
