/** The page's session. The event loop runs in a worker, and each replica in one of its own. */
import { expose, transfer } from "comlink";
import type { HashText } from "../base/hash.ts";
import { type ReplicaId, replicaIds } from "../base/ids.ts";
import { type Micros, ZERO } from "../base/units.ts";
import { errorWords } from "../base/wording.ts";
import { copyOfTable, type LoadedTable } from "../data/loaded.ts";
import { withOwnCommand } from "../model/history/script.ts";
import type { ChronicleSpan } from "../model/protocol/chronicle.ts";
import type { PersonalCommand } from "../model/protocol/commands.ts";
import { isLoaded } from "../model/protocol/dataset.ts";
import type { Frame } from "../model/protocol/frame.ts";
import type { AskRun, CommandOutcome, Destination, Finding, RunInputs, Sought } from "../model/protocol/session.ts";
import { EmbeddingTable } from "../model/vector/embedding.ts";
import { internArrived } from "./arrival.ts";
import { defaultInputs, OPENING } from "./firstRun.ts";
import { FrameKeeper } from "./frameLine.ts";
import { Line, LineError } from "./line.ts";
import type { LoopApi, LoopOrder } from "./loop.ts";
import type { SuppliedPort } from "./portHost.ts";
import { PAUSES, runWorker } from "./runWorkers.ts";
import { commandOutcome, refusal, type SteerableSession } from "./steerable.ts";
import { WorkerSupply } from "./workerSupply.ts";

/** The page's session, with more methods for the page and its tests. */
export interface PageSession extends SteerableSession {
  readonly replicaWorkers: number;
  /** Number of calls from the event loop to replicas without an answer yet. */
  callsInFlight(): Promise<number>;
  close(): void;
}

interface OpenOptions {
  /** The run to open; without it the page's first run. */
  readonly inputs?: RunInputs;
  readonly at?: Micros;
  /** False: the run stands still after it was opened. */
  readonly plays?: boolean;
  /** False: one event at a time, for tests. The history is the same. */
  readonly lookahead?: boolean;
}

/** The thread of the event loop, the line to it, and its replicas' workers. All are replaced when the thread breaks. */
class LoopThread {
  readonly line: Line<LoopApi>;
  readonly supply: WorkerSupply;
  /** Digest of the loaded vectors that the event loop has, which are those of its open run. */
  vectors: HashText | undefined;
  /** Completes the frames from this thread: parts that have not changed are not sent again. */
  readonly frames = new FrameKeeper();

  constructor(replicas: readonly ReplicaId[], { lookahead, runsBefore }: Pick<LoopOrder, "lookahead" | "runsBefore">) {
    this.supply = new WorkerSupply((worker, reason) => {
      this.line.call((loop) => loop.workerBroke(worker, reason)).catch(() => undefined);
    });
    const ready = replicas.map((id): readonly [ReplicaId, SuppliedPort] => [id, this.supply.make(id)]);
    const supplyChannel = new MessageChannel();
    const serviceChannel = new MessageChannel();
    expose(this.supply, supplyChannel.port1);
    const order: LoopOrder = {
      supply: supplyChannel.port2,
      service: serviceChannel.port2,
      ready,
      lookahead,
      runsBefore,
    };
    const ports = [order.supply, order.service, ...ready.map(([, { port }]) => port)];
    const worker = runWorker("event loop", { part: "loop", order }, ports, (reason) => this.line.end("broken", reason));
    this.line = new Line("the event loop", serviceChannel.port1, () => {
      worker.terminate();
      this.supply.close();
      supplyChannel.port1.close();
      serviceChannel.port1.close();
    });
  }
}

/** The digest of the loaded vectors that a run needs; undefined for a built-in data set. */
function digestIn({ config }: RunInputs): HashText | undefined {
  const { dataset } = config.workload;
  return isLoaded(dataset) ? dataset.digest : undefined;
}

/** A copy of the loaded vectors that a run needs and the event loop lacks. Throws when the page does not have them. */
function tableFor({ vectors }: LoopThread, inputs: RunInputs): LoadedTable | undefined {
  const { dataset } = inputs.config.workload;
  if (!isLoaded(dataset) || dataset.digest === vectors) return undefined;
  const table = copyOfTable(dataset);
  return transfer(table, [table.vectors.buffer]);
}

/** Distance between the first run ids of two event loops: more runs than one event loop ever opens. */
const RUNS_OF_A_THREAD = 1_000_000;

/** The session in the page's thread. When the event loop's thread ends, the next {@link open} starts another. */
class LoopSession implements PageSession {
  readonly #lookahead: boolean;
  /** One object for each embedding in the facts that arrive, so that facts share them. */
  readonly #table = new EmbeddingTable();
  #thread: LoopThread;
  #threads = 0;
  /** The inputs of the run as far as the page knows them, to open it again when the event loop's thread is gone. */
  #inputs: RunInputs;
  #lastFrame: Frame | undefined;
  /** Instant of the run as far as the page knows: that of the last frame, or of a later command. */
  #at = ZERO;
  #playing = true;
  #rate = 1;

  constructor(inputs: RunInputs, lookahead: boolean) {
    this.#inputs = inputs;
    this.#lookahead = lookahead;
    this.#thread = this.#newThread(inputs);
  }

  get replicaWorkers(): number {
    return this.#thread.supply.size;
  }

  async open(inputs: RunInputs, to: Destination): Promise<boolean> {
    if (this.#isBroken()) {
      this.#thread = this.#newThread(inputs);
      await this.#tell((loop) => loop.session.setPlaybackRate(this.#rate));
      if (!this.#playing) await this.#tell((loop) => loop.session.pause());
    }
    const thread = this.#thread;
    const vectors = digestIn(inputs);
    const table = tableFor(thread, inputs);
    const isOpen = await thread.line.call((loop) => loop.open(inputs, to, table));
    if (!isOpen) return false;
    if (vectors !== thread.vectors) this.#table.clear();
    thread.vectors = vectors;
    this.#inputs = inputs;
    if (typeof to === "number") this.#at = to;
    return true;
  }

  cancelOpening(): Promise<void> {
    return this.#tell((loop) => loop.session.cancelOpening());
  }

  async inputs(): Promise<{ readonly inputs: RunInputs; readonly at: Micros }> {
    if (this.#isBroken()) return { inputs: this.#inputs, at: this.#at };
    return await this.#call((loop) => loop.session.inputs());
  }

  async pull(): Promise<Frame> {
    try {
      const { frames } = this.#thread;
      const frame = frames.whole(await this.#call((loop) => loop.pull(frames.known)));
      internArrived(this.#table, frame.events);
      if (frame.preview !== undefined) return frame;
      this.#lastFrame = frame;
      this.#at = frame.virtualNow;
      return frame;
    } catch (error) {
      // After any error, the page keeps the last frame, with the error in it.
      if (this.#lastFrame === undefined || this.#thread.line.ended?.end === "closed") throw error;
      return stopped(this.#lastFrame, error);
    }
  }

  async command(command: PersonalCommand, shard?: number): Promise<CommandOutcome> {
    if (this.#isBroken()) return refusal("The event loop has stopped. Restart the run.");
    const outcome = await this.#call((loop) => loop.session.record(command, shard));
    if (outcome.taken) {
      const { recorded, before } = outcome;
      this.#inputs = withOwnCommand(this.#inputs, before, recorded);
      this.#at = recorded.at;
    }
    return commandOutcome(outcome);
  }

  showShard(shard: number): Promise<void> {
    return this.#tell((loop) => loop.session.showShard(shard));
  }

  preparePreview(key: string, inputs: RunInputs, at: Micros, span?: ChronicleSpan): Promise<void> {
    return this.#call((loop) => loop.session.preparePreview(key, inputs, at, span));
  }

  async showPreview(key: string | undefined): Promise<boolean> {
    return this.#isBroken() ? key === undefined : await this.#call((loop) => loop.session.showPreview(key));
  }

  play(): Promise<void> {
    this.#playing = true;
    return this.#tell((loop) => loop.session.play());
  }

  pause(): Promise<void> {
    this.#playing = false;
    return this.#tell((loop) => loop.session.pause());
  }

  hold(at: Micros | undefined): Promise<void> {
    return this.#tell((loop) => loop.session.hold(at));
  }

  setPlaybackRate(rate: number): Promise<void> {
    this.#rate = rate;
    return this.#tell((loop) => loop.session.setPlaybackRate(rate));
  }

  step(): Promise<void> {
    this.#playing = false;
    return this.#tell((loop) => loop.session.step());
  }

  async seek(to: Destination): Promise<boolean> {
    this.#playing = false;
    return !this.#isBroken() && (await this.#call((loop) => loop.session.seek(to)));
  }

  async seekNext(what: Sought, until: Micros): Promise<Finding> {
    this.#playing = false;
    return this.#isBroken() ? "given up" : await this.#call((loop) => loop.session.seekNext(what, until));
  }

  stepBack(): Promise<void> {
    this.#playing = false;
    return this.#tell((loop) => loop.session.stepBack());
  }

  runTo(at: Micros): Promise<void> {
    this.#playing = false;
    return this.#tell((loop) => loop.session.runTo(at));
  }

  readonly ask: AskRun = (question, ...about) => this.#call((loop) => loop.session.ask(question, ...about));

  callsInFlight(): Promise<number> {
    return this.#call((loop) => loop.callsInFlight());
  }

  close(): void {
    this.#thread.line.end("closed", "the session was closed");
  }

  #newThread(inputs: RunInputs): LoopThread {
    const runsBefore = this.#threads * RUNS_OF_A_THREAD;
    this.#threads += 1;
    const { cluster, shards } = inputs.config;
    return new LoopThread(shards === undefined ? replicaIds(cluster.replicaCount) : [], {
      lookahead: this.#lookahead,
      runsBefore,
    });
  }

  #isBroken(): boolean {
    const { ended } = this.#thread.line;
    return ended !== undefined && ended.end !== "closed";
  }

  #call<Answer>(ask: (loop: LoopApi) => Promise<Answer>): Promise<Answer> {
    return this.#thread.line.call(ask);
  }

  /** Calls the event loop unless it has stopped. In that case the frame already shows the error. */
  async #tell(tell: (loop: LoopApi) => Promise<void>): Promise<void> {
    if (!this.#isBroken()) await this.#call(tell);
  }
}

/** The last frame of an event loop that has ended, with the error. */
function stopped(last: Frame, error: unknown): Frame {
  const message = errorWords(error);
  const { virtualNow: at, config } = last;
  return {
    ...last,
    playing: false,
    reachedRate: 0,
    opening: undefined,
    events: [],
    eventsOmitted: 0,
    lanes: [],
    recalls: [],
    writes: [],
    failure: { replicaId: undefined, at, seed: config.seed, message, trace: [] },
  };
}

/** True if a thread is gone. An error that passed through another thread has only its name left. */
function isThreadGone(error: unknown): boolean {
  if (error instanceof LineError) return error.end === "broken";
  return error instanceof Error && error.name === LineError.name;
}

/** Opens a run in workers. Resolves once the run has reached the instant `at`; frames can be pulled from then on. */
export async function openSession(options: OpenOptions = {}): Promise<PageSession> {
  const { inputs = defaultInputs(), at = OPENING, plays = true, lookahead = true } = options;
  const session = new LoopSession(inputs, lookahead);
  for (const pause of [...PAUSES, undefined]) {
    try {
      if (!plays) await session.pause();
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
