/**
 * Lists the lost and failed writes of a run. Finding their causes would slow every run down, so a copy of the run is
 * replayed with recorders only when somebody asks, and is kept for the next question.
 */
import { deepEqual } from "../base/equality.ts";
import { nameOf } from "../base/ids.ts";
import { SerialQueue } from "../base/serialQueue.ts";
import { NEVER } from "../base/units.ts";
import type { Run, RunPosition } from "../model/cluster/run.ts";
import { createRun, Replay, type ReplayTarget } from "../model/history/replay.ts";
import { PAGE_MONITORING } from "../model/observers/monitor.ts";
import { WriteRecorder } from "../model/observers/writes/writeRecorder.ts";
import type { DatasetContent } from "../model/protocol/dataset.ts";
import type { RunInputs } from "../model/protocol/session.ts";
import {
  type ListedWrite,
  MAX_LISTED_WRITES,
  type WriteList,
  type WriteListQuestion,
} from "../model/protocol/writes/writeList.ts";
import type { RealClock } from "./realClock.ts";
import { advanceInSlices } from "./timeSlices.ts";

type Position = Pick<RunPosition, "at" | "totalEvents">;

interface RecordedCopy {
  readonly run: Run;
  readonly recorders: readonly WriteRecorder[];
  readonly inputs: RunInputs;
}

function startCopy(inputs: RunInputs, dataset: DatasetContent): RecordedCopy {
  // The checkers stay on, because the events that they report take part in the numbering.
  const run = createRun(inputs, dataset, { ...PAGE_MONITORING, view: false });
  return { run, inputs, recorders: run.clusters.map((cluster, shard) => new WriteRecorder(cluster, shard)) };
}

/** True if the copy stands on the way to `to` in the run of `inputs`. */
function canContinue({ run, inputs: previous }: RecordedCopy, inputs: RunInputs, to: Position): boolean {
  const executedCount = run.commands.length;
  if (run.at > to.at || run.totalEvents > to.totalEvents) return false;
  if (previous === inputs) return true;
  const isSamePast = deepEqual(previous.commands.slice(0, executedCount), inputs.commands.slice(0, executedCount));
  return isSamePast && (inputs.commands[executedCount]?.at ?? NEVER) > run.at;
}

function keepNewest<Write extends ListedWrite>(writes: Write[]): readonly Write[] {
  return writes
    .sort((a, b) => b.ended.at - a.ended.at || b.ended.sequence - a.ended.sequence)
    .slice(0, MAX_LISTED_WRITES);
}

/** Serves one run and its branches. */
export class WriteListReader {
  readonly #dataset: DatasetContent;
  readonly #clock: RealClock;
  readonly #reads = new SerialQueue();
  #recordedRun: RecordedCopy | undefined;

  constructor(dataset: DatasetContent, clock: RealClock) {
    this.#dataset = dataset;
    this.#clock = clock;
  }

  read(inputs: RunInputs, to: Position, question: WriteListQuestion): Promise<WriteList> {
    const { shard, omittedClients = [], budgetMs = Number.POSITIVE_INFINITY } = question;
    return this.#reads.enqueue(async () => {
      const recordedRun = this.#recordedRun;
      this.#recordedRun =
        recordedRun && canContinue(recordedRun, inputs, to)
          ? { ...recordedRun, inputs }
          : startCopy(inputs, this.#dataset);
      const { run, recorders } = this.#recordedRun;
      if (!(await this.#advance(this.#recordedRun, to, budgetMs))) return { reachedAt: run.at, lost: [], failed: [] };
      const selected = recorders.filter((_, index) => index === (shard ?? index));
      const failed = selected.flatMap((recorder) => recorder.listFailed());
      return {
        lost: keepNewest(selected.flatMap((recorder) => recorder.listLost())),
        failed: keepNewest(failed.filter(({ client }) => !omittedClients.includes(nameOf(client)))),
      };
    });
  }

  /** Returns false if the time ran out. */
  async #advance({ run, inputs }: RecordedCopy, to: Position, budgetMs: number): Promise<boolean> {
    const deadline = this.#clock.now() + budgetMs;
    // A run that was stepped stands between the events of one instant.
    const targets: readonly ReplayTarget[] = [to.at, { totalEvents: to.totalEvents }];
    for (const target of targets) {
      const replay = new Replay(inputs, this.#dataset, target, run);
      await advanceInSlices(this.#clock, (shouldStop) => replay.advance(shouldStop) || this.#clock.now() >= deadline);
      if (!replay.hasFound) return false;
    }
    return true;
  }
}
