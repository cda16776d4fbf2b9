/**
 * Records what the history, load and backup diagrams need to know about a run's past. The recording is saved with each
 * checkpoint, so a replay that starts from a checkpoint can answer as if it had started at time 0.
 */
import type { Run } from "../cluster/run.ts";
import { BackupRecorder, type SavedRestores } from "../observers/backupOverview.ts";
import { combineObservers } from "../observers/combineObservers.ts";
import { listAcknowledgedItems } from "../observers/groundTruth.ts";
import { ItemHistoryRecorder } from "../observers/itemHistoryRecorder.ts";
import { LoadHistoryRecorder, type SavedLoad } from "../observers/loadHistoryRecorder.ts";
import { monitorOf } from "../observers/monitor.ts";
import { type OpenReads, OperationSteps } from "../observers/operationSteps.ts";
import { listFlights, ReadSources, type SavedReadSources } from "../observers/readSources.ts";
import type { RunRecording } from "./checkpointTimeline.ts";
import { OperationLog, type OperationLogOptions } from "./operationLog.ts";

interface SavedDiagrams {
  readonly load: SavedLoad;
  readonly restores: SavedRestores;
  readonly sources: SavedReadSources;
  readonly reads: OpenReads;
  readonly log: OperationLog;
}

export class DiagramRecorder {
  readonly load: LoadHistoryRecorder;
  readonly backups: BackupRecorder;
  readonly #sources: ReadSources;
  readonly #steps: OperationSteps;
  readonly #log: OperationLog;

  /** Becomes the observer of `run`, which is unsharded. Without `saved`, the run must not have begun. */
  constructor(run: Run, options: OperationLogOptions = {}, saved?: SavedDiagrams) {
    const { state } = run;
    this.load = new LoadHistoryRecorder(run, saved?.load);
    this.backups = new BackupRecorder(state, saved?.restores);
    this.#sources = new ReadSources(state, saved?.sources);
    this.#log = saved?.log.fork() ?? new OperationLog([...listAcknowledgedItems(monitorOf(state).truth)], options);
    this.#steps = new OperationSteps((step) => this.#log.append(step), {
      listSources: (reply) => this.#sources.list(reply),
      reads: saved?.reads,
      inFlight: listFlights(state).map(({ message }) => message),
    });
    const parts = [this.load, this.backups, this.#sources, this.#steps];
    state.observer = combineObservers(parts.map(({ observer }) => observer));
  }

  save(): SavedDiagrams {
    return {
      load: this.load.save(),
      restores: this.backups.save(),
      sources: this.#sources.save(),
      reads: this.#steps.save(),
      log: this.#log.fork(),
    };
  }

  /** The history of one item; undefined if the log was truncated before that history was full. */
  readHistory(id: string): ItemHistoryRecorder | undefined {
    const history = new ItemHistoryRecorder(id, this.#log.initialItems);
    for (const step of this.#log.read(id)) {
      history.apply(step);
      if (history.isFull) return history;
    }
    return this.#log.isTruncated ? undefined : history;
  }
}

const recorders = new WeakMap<Run, DiagramRecorder>();

export function findDiagramRecorder(run: Run): DiagramRecorder | undefined {
  return recorders.get(run);
}

/** Makes a timeline attach a {@link DiagramRecorder} to each of its replays. */
export function recordDiagrams(options?: OperationLogOptions): RunRecording<SavedDiagrams> {
  return {
    attach: (run, saved) => recorders.set(run, new DiagramRecorder(run, options, saved)),
    save: (run) => recorders.get(run)?.save(),
  };
}
