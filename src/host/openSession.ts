/** The main thread's entry point to the simulation. The event loop runs in one worker and each replica in another. */

import { expose, transfer } from "comlink";
import { errorMessage } from "../base/formatText.ts";
import type { HashText } from "../base/hash.ts";
import { type ReplicaId, replicaIds } from "../base/ids.ts";
import { type Micros, ZERO } from "../base/units.ts";
import { copyOfTable, type LoadedTable } from "../data/datasets/loadedDatasets.ts";
import { withUserCommand } from "../model/history/script.ts";
import type { UserCommand } from "../model/protocol/commands.ts";
import { isImportedDataset } from "../model/protocol/dataset.ts";
import type { ChronicleSpan } from "../model/protocol/events/chronicle.ts";
import type { Frame } from "../model/protocol/frame.ts";
import { countNodes } from "../model/protocol/leaderless/standIns.ts";
import type { CurrentRun } from "../model/protocol/runInputs.ts";
import type {
  CommandOutcome,
  QueryRun,
  RunInputs,
  SeekableEvent,
  SeekDestination,
  SeekResult,
  SessionActivity,
} from "../model/protocol/session.ts";
import type { StepDirection, StepScope } from "../model/protocol/steps/steps.ts";
import { EmbeddingTable } from "../model/vector/embedding.ts";
import { defaultInputs, FIRST_RUN_START_TIME } from "./firstRun.ts";
import { FrameDeltaDecoder } from "./frameDelta.ts";
import { internEmbeddings } from "./internEmbeddings.ts";
import type { WorkerPort } from "./portHost.ts";
import { ReplicaWorkers } from "./replicaWorkers.ts";
import { RPC_ERROR_NAME, RpcConnection, RpcError } from "./rpcConnection.ts";
import { type ControllableSession, rejectCommand, toCommandOutcome } from "./sessionTypes.ts";
import type { SimulationApi, SimulationStart } from "./simulationService.ts";
import { launchWorker, WORKER_RETRY_DELAYS_MS } from "./workerLauncher.ts";

/** Adds diagnostics and shutdown to the session interface. */
export interface PageSession extends ControllableSession, SessionActivity {
  readonly replicaWorkers: number;
  /** Number of calls from the event loop to replicas without an answer yet. */
  callsInFlight(): Promise<number>;
  close(): void;
}

interface OpenOptions {
  /** Defaults to the app's first run. */
  readonly inputs?: RunInputs;
  readonly at?: Micros;
  /** Set to false to open the run paused. */
  readonly startsPlaying?: boolean;
  /** Tests set this to false to process one event at a time. The history is the same. */
  readonly lookahead?: boolean;
}

/** The simulation worker, its connection and its replica workers. All are replaced together if it fails. */
class SimulationWorker {
  readonly connection: RpcConnection<SimulationApi>;
  readonly supply: ReplicaWorkers;
  /** The digest of the imported vectors that the worker holds for its open run. */
  vectors: HashText | undefined;
  readonly frames = new FrameDeltaDecoder();

  constructor(
    replicas: readonly ReplicaId[],
    { lookahead, lastRunId }: Pick<SimulationStart, "lookahead" | "lastRunId">,
    onEnd: () => void,
  ) {
    this.supply = new ReplicaWorkers((worker, reason) => {
      this.connection.call((simulation) => simulation.workerBroke(worker, reason)).catch(() => undefined);
    });
    const readyPorts = replicas.map((id): readonly [ReplicaId, WorkerPort] => [id, this.supply.make(id)]);
    const supplyChannel = new MessageChannel();
    const serviceChannel = new MessageChannel();
    expose(this.supply, supplyChannel.port1);
    const start: SimulationStart = {
      supply: supplyChannel.port2,
      service: serviceChannel.port2,
      readyPorts,
      lookahead,
      lastRunId,
    };
    const ports = [start.supply, start.service, ...readyPorts.map(([, { port }]) => port)];
    const worker = launchWorker("event loop", { part: "loop", task: start }, ports, (reason) =>
      this.connection.end("broken", reason),
    );
    this.connection = new RpcConnection("the event loop", serviceChannel.port1, () => {
      worker.terminate();
      this.supply.close();
      supplyChannel.port1.close();
      serviceChannel.port1.close();
      onEnd();
    });
  }
}

/** Returns undefined for a built-in dataset. */
function getImportedDigest({ config }: RunInputs): HashText | undefined {
  const { dataset } = config.workload;
  return isImportedDataset(dataset) ? dataset.digest : undefined;
}

/** Copies the run's imported vectors unless the worker already has them. Throws if they are not loaded. */
function copyMissingTable({ vectors }: SimulationWorker, inputs: RunInputs): LoadedTable | undefined {
  const { dataset } = inputs.config.workload;
  if (!isImportedDataset(dataset) || dataset.digest === vectors) return undefined;
  const table = copyOfTable(dataset);
  return transfer(table, [table.vectors.buffer]);
}

/** Each simulation worker gets its own range of run IDs, far larger than it can use up. */
const RUN_IDS_PER_WORKER = 1_000_000;

/** A proxy for the session in the simulation worker. If that worker dies, the next {@link open} starts a new one. */
class WorkerSession implements PageSession {
  readonly #usesLookahead: boolean;
  /** Deduplicates the embeddings in received events. */
  readonly #table = new EmbeddingTable();
  #thread: SimulationWorker;
  #threads = 0;
  /** A copy of the run's inputs, used to reopen it if the worker dies. */
  #inputs: RunInputs;
  #lastFrame: Frame | undefined;
  /** The time of the last frame or command. */
  #lastKnownTime = ZERO;
  #isPlaying = true;
  #isFrozen = false;
  #rate = 1;
  #pendingCalls = 0;
  readonly #activityListeners = new Set<() => void>();

  constructor(inputs: RunInputs, usesLookahead: boolean) {
    this.#inputs = inputs;
    this.#usesLookahead = usesLookahead;
    this.#thread = this.#newThread(inputs);
  }

  get replicaWorkers(): number {
    return this.#thread.supply.size;
  }

  get isBusy(): boolean {
    return this.#pendingCalls > 0;
  }

  onActivity(listener: () => void): () => void {
    this.#activityListeners.add(listener);
    return () => this.#activityListeners.delete(listener);
  }

  async open(inputs: RunInputs, to: SeekDestination): Promise<boolean> {
    if (this.#isBroken()) {
      this.#thread = this.#newThread(inputs);
      await this.#callIfAlive((simulation) => simulation.session.setPlaybackRate(this.#rate));
      await this.setFrozen(this.#isFrozen);
      if (!this.#isPlaying) await this.pause();
    }
    const thread = this.#thread;
    const vectors = getImportedDigest(inputs);
    const table = copyMissingTable(thread, inputs);
    const isOpen = await this.#call((simulation) => simulation.open(inputs, to, table));
    if (!isOpen) return false;
    if (vectors !== thread.vectors) this.#table.clear();
    thread.vectors = vectors;
    this.#inputs = inputs;
    if (typeof to === "number") this.#lastKnownTime = to;
    return true;
  }

  setFrozen(isFrozen: boolean): Promise<void> {
    this.#isFrozen = isFrozen;
    return this.#callIfAlive((simulation) => simulation.session.setFrozen(isFrozen));
  }

  cancelOpening(): Promise<void> {
    return this.#callIfAlive((simulation) => simulation.session.cancelOpening());
  }

  async inputs(): Promise<CurrentRun> {
    if (this.#isBroken()) return { inputs: this.#inputs, at: this.#lastKnownTime };
    return await this.#callQuietly((simulation) => simulation.session.inputs());
  }

  async pull(followedId?: string): Promise<Frame> {
    try {
      const { frames } = this.#thread;
      const frame = frames.decode(
        await this.#callQuietly((simulation) => simulation.pull(frames.lastFrameNumber, followedId)),
      );
      internEmbeddings(this.#table, frame.events);
      if (frame.preview !== undefined) return frame;
      this.#lastFrame = frame;
      this.#lastKnownTime = frame.virtualNow;
      return frame;
    } catch (error) {
      // After any error, the page keeps the last frame, with the error in it.
      if (this.#lastFrame === undefined || this.#thread.connection.endError?.end === "closed") throw error;
      return toFailureFrame(this.#lastFrame, error);
    }
  }

  async command(command: UserCommand, shard?: number): Promise<CommandOutcome> {
    if (this.#isBroken()) return rejectCommand("The event loop has stopped. Restart the run.");
    const outcome = await this.#call((simulation) => simulation.session.record(command, shard));
    if (outcome.isAccepted) {
      const { recorded, commandsBefore } = outcome;
      this.#inputs = withUserCommand(this.#inputs, commandsBefore, recorded);
      this.#lastKnownTime = recorded.at;
    }
    return toCommandOutcome(outcome);
  }

  showShard(shard: number): Promise<void> {
    return this.#callIfAlive((simulation) => simulation.session.showShard(shard));
  }

  preparePreview(key: string, inputs: RunInputs, at: Micros, span?: ChronicleSpan): Promise<void> {
    return this.#callQuietly((simulation) => simulation.session.preparePreview(key, inputs, at, span));
  }

  async showPreview(key: string | undefined): Promise<boolean> {
    return this.#isBroken() ? key === undefined : await this.#call((simulation) => simulation.session.showPreview(key));
  }

  play(): Promise<void> {
    this.#isPlaying = true;
    return this.#callIfAlive((simulation) => simulation.session.play());
  }

  pause(): Promise<void> {
    this.#isPlaying = false;
    return this.#callIfAlive((simulation) => simulation.session.pause());
  }

  holdAt(at: Micros | undefined): Promise<void> {
    return this.#callIfAlive((simulation) => simulation.session.holdAt(at));
  }

  setPlaybackRate(rate: number): Promise<void> {
    this.#rate = rate;
    return this.#callIfAlive((simulation) => simulation.session.setPlaybackRate(rate));
  }

  step(): Promise<void> {
    this.#isPlaying = false;
    return this.#callIfAlive((simulation) => simulation.session.step());
  }

  async seek(to: SeekDestination): Promise<boolean> {
    this.#isPlaying = false;
    return !this.#isBroken() && (await this.#call((simulation) => simulation.session.seek(to)));
  }

  async seekNext(target: SeekableEvent, endTime: Micros): Promise<SeekResult> {
    this.#isPlaying = false;
    return this.#isBroken()
      ? "given up"
      : await this.#call((simulation) => simulation.session.seekNext(target, endTime));
  }

  stepBack(): Promise<void> {
    this.#isPlaying = false;
    return this.#callIfAlive((simulation) => simulation.session.stepBack());
  }

  async seekStep(direction: StepDirection, scope: StepScope): Promise<SeekResult> {
    this.#isPlaying = false;
    return this.#isBroken()
      ? "given up"
      : await this.#call((simulation) => simulation.session.seekStep(direction, scope));
  }

  runTo(at: Micros): Promise<void> {
    this.#isPlaying = false;
    return this.#callIfAlive((simulation) => simulation.session.runTo(at));
  }

  readonly query: QueryRun = (question, ...args) =>
    this.#call((simulation) => simulation.session.query(question, ...args));

  callsInFlight(): Promise<number> {
    return this.#callQuietly((simulation) => simulation.callsInFlight());
  }

  close(): void {
    this.#thread.connection.end("closed", "the session was closed");
  }

  #newThread(inputs: RunInputs): SimulationWorker {
    const lastRunId = this.#threads * RUN_IDS_PER_WORKER;
    this.#threads += 1;
    const { cluster, shards } = inputs.config;
    const replicas = shards === undefined ? replicaIds(countNodes(cluster)) : [];
    return new SimulationWorker(replicas, { lookahead: this.#usesLookahead, lastRunId }, () => this.#reportActivity());
  }

  #isBroken(): boolean {
    const { endError } = this.#thread.connection;
    return endError !== undefined && endError.end !== "closed";
  }

  #reportActivity(): void {
    for (const listener of this.#activityListeners) listener();
  }

  /** Calls the worker, and counts as busy until the answer arrives. */
  async #call<Answer>(invoke: (simulation: SimulationApi) => Promise<Answer>): Promise<Answer> {
    this.#pendingCalls += 1;
    this.#reportActivity();
    try {
      return await this.#callQuietly(invoke);
    } finally {
      this.#pendingCalls -= 1;
      this.#reportActivity();
    }
  }

  /** Calls the worker without waking the page. Use this only for calls that cannot change the next frame. */
  #callQuietly<Answer>(invoke: (simulation: SimulationApi) => Promise<Answer>): Promise<Answer> {
    return this.#thread.connection.call(invoke);
  }

  /** Skips the call if the worker has died, since the frame already reports that error. */
  async #callIfAlive(invoke: (simulation: SimulationApi) => Promise<void>): Promise<void> {
    if (!this.#isBroken()) await this.#call(invoke);
  }
}

/** Turns the last good frame into a paused frame that reports `error`. */
function toFailureFrame(lastFrame: Frame, error: unknown): Frame {
  const message = errorMessage(error);
  const { virtualNow: at, config } = lastFrame;
  return {
    ...lastFrame,
    isPlaying: false,
    actualRate: 0,
    loadProgress: undefined,
    events: [],
    eventsOmitted: 0,
    lanes: [],
    recalls: [],
    writes: [],
    runError: { replicaId: undefined, at, seed: config.seed, message, trace: [] },
  };
}

/** Also checks the name, because an error loses its class when it crosses threads. */
function isThreadGone(error: unknown): boolean {
  if (error instanceof RpcError) return error.end === "broken";
  return error instanceof Error && error.name === RPC_ERROR_NAME;
}

/** Opens a run in workers, retrying if they fail to start. Resolves once the run has reached `at`. */
export async function openSession(options: OpenOptions = {}): Promise<PageSession> {
  const { inputs = defaultInputs(), at = FIRST_RUN_START_TIME, startsPlaying = true, lookahead = true } = options;
  const session = new WorkerSession(inputs, lookahead);
  for (const pause of [...WORKER_RETRY_DELAYS_MS, undefined]) {
    try {
      if (!startsPlaying) await session.pause();
      await session.open(inputs, at);
      break;
    } catch (error) {
      if (pause === undefined || !isThreadGone(error)) {
        session.close();
        throw error;
      }
      await new Promise((resolve) => setTimeout(resolve, pause));
    }
  }
  return session;
}
