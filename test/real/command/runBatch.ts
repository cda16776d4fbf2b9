// Carries out a batch's runs, as many at once as the machine allows, and discards any result of an overloaded machine.
import { errorMessage, formatList } from "../../../src/base/formatText.ts";
import { type Micros, maxTime, seconds, toSeconds } from "../../../src/base/units.ts";
import type { Launch } from "../rig/launchTrial.ts";
import type { RunPlan, RunResult } from "../rig/layout.ts";
import type { Batch, PlannedRun } from "./planBatch.ts";
import type { FinishedRun, RunStore } from "./runStore.ts";

/** How often a batch is tried with one run at a time, before it gives up. */
const MAX_SINGLE_ROUNDS = 2;

export type BatchEvent =
  | { readonly kind: "round"; readonly runs: readonly PlannedRun[]; readonly jobs: number }
  | { readonly kind: "began"; readonly run: PlannedRun }
  | { readonly kind: "extended"; readonly run: PlannedRun; readonly faultLength: Micros }
  | { readonly kind: "finished"; readonly run: PlannedRun; readonly result: FinishedRun }
  | { readonly kind: "refused"; readonly run: PlannedRun; readonly problem: string }
  | { readonly kind: "failed"; readonly run: PlannedRun; readonly problem: string; readonly logFolder: string };

export interface BatchHost {
  readonly store: RunStore;
  readonly launch: (launch: Launch) => Promise<RunResult>;
  readonly onEvent: (event: BatchEvent) => void;
}

/** Servers need the most processor time while they start, so only one cluster starts at a time. */
function createStartQueue(): () => Promise<() => void> {
  let previous = Promise.resolve();
  return () =>
    new Promise((grant) => {
      previous = previous.then(() => new Promise((release) => grant(release)));
    });
}

/** Returns the runs that an overload has spoiled. The control run goes first, and lasts while the others start beside it. */
async function runRound(
  { control, database }: Pick<Batch, "control" | "database">,
  runs: readonly PlannedRun[],
  jobs: number,
  { store, launch, onEvent }: BatchHost,
): Promise<readonly PlannedRun[]> {
  const abort = new AbortController();
  const awaitTurn = createStartQueue();
  const refused: PlannedRun[] = [];
  const logFolders = new Map<PlannedRun, string>();
  const untilAllRun = seconds(Math.min(jobs - 1, runs.length) * database.startSeconds);
  const controlPlan = { ...control.plan, settlingTime: maxTime(control.plan.settlingTime, untilAllRun) };

  const runPlan = async (run: PlannedRun, plan: RunPlan): Promise<FinishedRun> => {
    const onStarted = await awaitTurn();
    try {
      abort.signal.throwIfAborted();
      onEvent({ kind: "began", run });
      const logFolder = `${store.folderOf(run)}${plan === run.longer ? "-longer" : ""}`;
      logFolders.set(run, logFolder);
      return { ...(await launch({ plan, logFolder, onStarted, signal: abort.signal })), faultLength: plan.faultLength };
    } finally {
      onStarted();
    }
  };

  const measure = async (run: PlannedRun): Promise<FinishedRun> => {
    const result = await runPlan(run, run === control ? controlPlan : run.plan);
    if (result.recovery !== "afterRepair" || result.overload.length > 0 || run.longer === undefined) return result;
    onEvent({ kind: "extended", run, faultLength: run.longer.faultLength });
    const longer = await runPlan(run, run.longer);
    const note = `Recovery was slow, so the fault was extended to ${toSeconds(longer.faultLength)} s.`;
    if (longer.recovery === "alone") return { ...longer, notes: [...longer.notes, note] };
    const confirmation = `Writes did not resume during a fault of ${toSeconds(longer.faultLength)} s either.`;
    return { ...result, notes: [...result.notes, confirmation], overload: longer.overload, longer };
  };

  /** Resolves to whether the run has a result. */
  const carryOut = async (run: PlannedRun, isTrusted: Promise<boolean>): Promise<boolean> => {
    try {
      const result = await measure(run);
      if (!(await isTrusted)) return false;
      if (result.overload.length === 0) {
        store.save(run, result);
        onEvent({ kind: "finished", run, result });
        return true;
      }
      refused.push(run);
      store.noteAttempt(run, formatList(result.overload));
      onEvent({ kind: "refused", run, problem: formatList(result.overload) });
    } catch (error) {
      if (abort.signal.aborted) return false;
      store.noteAttempt(run, errorMessage(error));
      onEvent({
        kind: "failed",
        run,
        problem: errorMessage(error),
        logFolder: logFolders.get(run) ?? store.folderOf(run),
      });
    }
    return false;
  };

  onEvent({ kind: "round", runs: [control, ...runs], jobs });
  const controlPassed = carryOut(control, Promise.resolve(true)).then((passed) => {
    if (!passed) abort.abort();
    return passed;
  });
  const queue = [...runs];
  const work = async (worker: number): Promise<void> => {
    if (worker === 0) await controlPassed;
    for (let run = queue.shift(); run && !abort.signal.aborted; run = queue.shift()) await carryOut(run, controlPassed);
  };
  await Promise.all(Array.from({ length: jobs }, (_, worker) => work(worker)));
  return refused.includes(control) ? [control, ...runs] : refused;
}

/** The results are in the store afterwards. Resolves to false if the machine was overloaded even by one run at a time. */
export async function runBatch(batch: Batch, maxJobs: number, host: BatchHost): Promise<boolean> {
  const { control, runs } = batch;
  let pending: readonly PlannedRun[] = [control, ...runs].filter((run) => host.store.read(run) === undefined);
  let singleRounds = 0;
  for (let jobs = maxJobs; pending.length > 0 && singleRounds < MAX_SINGLE_ROUNDS; jobs = Math.ceil(jobs / 2)) {
    if (jobs === 1) singleRounds += 1;
    // The longest runs go first, so that the last one does not run alone.
    const faults = pending.filter((run) => run !== control).toSorted((a, b) => b.expectedSeconds - a.expectedSeconds);
    pending = await runRound(batch, faults, jobs, host);
  }
  return pending.length === 0;
}
