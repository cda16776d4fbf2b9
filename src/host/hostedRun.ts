/**
 * A run with its replicas in a host, which may be another thread. It does the same as `InlineRun` in the model, but
 * asynchronously: it plans the same windows and applies effects in the same order, so the history is the same. Calls of
 * its methods must not overlap; the session takes care of that.
 */
import { type HashText, hashText } from "../base/hash.ts";
import type { ReplicaId } from "../base/ids.ts";
import { after, earlier, type Micros, NEVER, seconds } from "../base/units.ts";
import { errorWords } from "../base/wording.ts";
import { memberOf } from "../model/cluster/absorb.ts";
import { problemNow, recordedForm } from "../model/cluster/aim.ts";
import { applyCommand, applyStrike } from "../model/cluster/command.ts";
import { nextStrikeAt } from "../model/cluster/gameDay.ts";
import { advanceIndexes, indexesProgress, isFarBehind, needsIndexes, totalProgress } from "../model/cluster/indexes.ts";
import { startOrder } from "../model/cluster/inline.ts";
import { type LocalCluster, Placed, type Run } from "../model/cluster/run.ts";
import { setStatus } from "../model/cluster/state.ts";
import {
  finishWindow,
  nextEventAt,
  planEvent,
  planWindow,
  type ReplicaJob,
  type Window,
} from "../model/cluster/window.ts";
import type { Lifecycle } from "../model/cluster/world.ts";
import { withOwnCommand } from "../model/history/script.ts";
import type { NextCommand, PersonalCommand, TimedCommand } from "../model/protocol/commands.ts";
import type { SearchIndexConfig } from "../model/protocol/config.ts";
import type { IndexProgress } from "../model/protocol/searchIndex.ts";
import type { RunInputs } from "../model/protocol/session.ts";
import type { WorkOutcome } from "../model/protocol/work.ts";
import type { Looks, ReplicaHost } from "./replicaHost.ts";
import { lookAt } from "./replicaMachine.ts";
import type { RecordedOutcome } from "./steerable.ts";

/** An error that was thrown while a replica was computed. */
export class ReplicaError extends Error {
  override readonly name = "ReplicaError";
  readonly replicaId: ReplicaId;

  constructor(replicaId: ReplicaId, cause: unknown) {
    super(errorWords(cause), { cause });
    this.replicaId = replicaId;
  }
}

/** Span of virtual time in which a single step looks for an event. If there is none, the step ends after it. */
export const STEP_HORIZON = seconds(10);

/** Milliseconds of real time for which indexes are built before other work of the thread runs. */
const INDEX_SLICE = 24;

/** The way in which a run is computed. The history is the same either way. */
export interface Driving {
  /** True: as many events at a time as the network's shortest latency allows. False: one event at a time. */
  readonly lookahead: boolean;
}

/** The results of `tasks`, once all of them have ended. Throws the error of the first that failed. */
async function all<Result>(tasks: readonly Promise<Result>[]): Promise<readonly Result[]> {
  const only = tasks[0];
  if (only !== undefined && tasks.length === 1) return [await only];
  const results: Result[] = [];
  for (const outcome of await Promise.allSettled(tasks)) {
    if (outcome.status === "rejected") throw outcome.reason;
    results.push(outcome.value);
  }
  return results;
}

/** The instant of the script's last command; undefined if it is among the first `taken` commands, or missing. */
export function scriptEndOf({ commands }: RunInputs, taken: number): Micros | undefined {
  const last = commands.findLastIndex((timed) => timed.script === true);
  return last < taken ? undefined : commands[last]?.at;
}

/** The search index that a command sets; undefined for other commands. */
function aheadOf(timed: TimedCommand | undefined): SearchIndexConfig | undefined {
  return timed?.command.kind === "setSearchIndex" ? timed.command.index : undefined;
}

async function blame<Result>(id: ReplicaId, work: Promise<Result>): Promise<Result> {
  try {
    return await work;
  } catch (cause) {
    throw new ReplicaError(id, cause);
  }
}

export class HostedRun extends Placed {
  /** The clusters of the run: only this one. A store of shards has several. */
  readonly clusters: readonly Pick<LocalCluster, "state">[] = [this];
  readonly #host: ReplicaHost;
  readonly #driving: Driving;
  /** All commands of the run: first those that have taken effect, then those still to come. */
  #inputs: RunInputs;
  /** Instant up to which everything has been computed. `state.now`, the instant of the last event, may be earlier. */
  #barrier: Micros;
  /** The run with its replicas as this thread computed them; undefined once the host has the replicas. */
  #held: Run | undefined;

  /** Progress of the search indexes that the run waits for: without them a search would take long. */
  readonly #indexing = new Map<ReplicaId, IndexProgress>();
  /** The coming command that sets an index, if the run has begun to build that index ahead. */
  #prepared: TimedCommand | undefined;

  /**
   * Continues a run that was computed in this thread. Its replicas stay here until {@link handOver}, which every method
   * that takes the run further calls first.
   */
  constructor(host: ReplicaHost, driving: Driving, inputs: RunInputs, run: Run) {
    super(run.state);
    this.#host = host;
    this.#driving = driving;
    this.#inputs = inputs;
    this.#barrier = run.nextCommandAt;
    this.#held = run;
  }

  /** The run as this thread computed it; undefined once the host has the replicas. */
  get held(): Run | undefined {
    return this.#held;
  }

  /** Gives the computed replicas to the host, and ends all others there. */
  async handOver(): Promise<void> {
    const computed = this.#held?.replicas;
    if (computed === undefined) return;
    this.#held = undefined;
    const leftOver = this.#host.running().filter((id) => !computed.has(id));
    await all(leftOver.map((id) => blame(id, this.#host.stop(id))));
    await all([...computed.values()].map((replica) => blame(replica.id, this.#host.load(replica))));
    await all([...computed.keys()].map((id) => this.#noteIndex(id)));
  }

  /** Makes the run wait for the index of a replica that has just started, if much of it is still to be built. */
  async #noteIndex(id: ReplicaId): Promise<void> {
    if (this.state.config.cluster.searchIndex === undefined) return;
    const progress = await blame(id, this.#host.look(id, "buildIndex", { budget: 0, ahead: undefined }));
    if (isFarBehind(progress)) this.#indexing.set(id, progress);
  }

  /** The inputs of the run, with the commands still to come, and the instant that it has reached. */
  inputs(): { readonly inputs: RunInputs; readonly at: Micros } {
    return { inputs: this.#inputs, at: this.#barrier };
  }

  /** Instant at which the last command of the script takes effect; undefined afterwards, and without a script. */
  get scriptEnd(): Micros | undefined {
    return scriptEndOf(this.#inputs, this.commands.length);
  }

  get #next(): TimedCommand | undefined {
    return this.#inputs.commands[this.commands.length];
  }

  /**
   * Runs to `until`. Commands due by then take effect, also those at `until` itself. Stops early, at the end of a
   * window, when `enough` returns true. Returns whether it reached `until`.
   */
  async advance(until: Micros, enough: () => boolean = () => false): Promise<boolean> {
    if (until < this.#barrier) return true;
    await this.handOver();
    for (;;) {
      if (!(await this.#buildIndexes(enough))) return false;
      const stops = () => this.#indexing.size > 0 || enough();
      if (await this.#pursue(until, stops)) return true;
      if (this.#indexing.size === 0) return false;
    }
  }

  async #pursue(until: Micros, enough: () => boolean): Promise<boolean> {
    if (until < this.#barrier) return true;
    await this.handOver();
    const plan = this.#driving.lookahead ? planWindow : planEvent;
    for (;;) {
      const stop = earlier(until, this.#nextOrderAt());
      const window = plan(this.state, stop);
      if (window !== undefined) await this.#run(window);
      else if (!(await this.#rest(stop))) return true;
      if (enough()) return false;
    }
  }

  /** Computes everything before the instant up to which the run has been planned, and moves virtual time there. */
  async settle(): Promise<void> {
    await this.#pursue(this.#barrier, () => false);
  }

  /**
   * Processes exactly one event, or the commands that are due before it. All commands of one instant take effect
   * together, so that the run can be opened again at this point.
   */
  async step(limit: Micros = NEVER): Promise<void> {
    await this.handOver();
    await this.#buildIndexes(() => false);
    const { state } = this;
    const stop = earlier(earlier(after(state.now, STEP_HORIZON), limit), this.#nextOrderAt());
    const window = planEvent(state, stop);
    if (window !== undefined) return await this.#run(window);
    while (await this.#rest(stop)) {
      if (this.#isPreparing) await this.#buildIndexes(() => false);
    }
  }

  /**
   * Carries out a person's command now, if that is possible. The run branches: later commands are dropped unless they
   * belong to the script. `taking` is called right before the command takes effect.
   */
  async command(
    command: PersonalCommand,
    taking: () => void = () => undefined,
    _shard?: number,
  ): Promise<RecordedOutcome> {
    await this.settle();
    const problem = problemNow(this.state, command);
    if (problem !== undefined) return { taken: false, problem };
    taking();
    const before = this.commands.length;
    const script = this.#inputs.commands.slice(before).filter((timed) => timed.script === true);
    const recorded = { at: this.state.now, command: recordedForm(this.state, command, script) };
    this.#inputs = withOwnCommand(this.#inputs, before, recorded);
    await this.#carryOut(recorded);
    return { taken: true, recorded, before };
  }

  /** The run hash and its instant. A replay to there has the same hash, unless a single step stopped within it. */
  async hashNow(): Promise<{ readonly at: Micros; readonly runHash: HashText }> {
    const { state } = this;
    const isBetweenInstants = nextEventAt(state) > state.now;
    if (!(this.#held !== undefined && isBetweenInstants) && nextEventAt(state) >= this.#barrier) await this.settle();
    return { at: state.now, runHash: hashText(state.hash) };
  }

  /** Calls a method of {@link Looks} on a running replica, in whichever thread the replica is. */
  async look<Name extends keyof Looks>(id: ReplicaId, name: Name, ...about: Parameters<Looks[Name]>) {
    const replica = this.#held?.replicas.get(id);
    return replica === undefined ? await this.#host.look(id, name, ...about) : lookAt(replica, name, ...about);
  }

  /** Builds the search indexes that the next search would wait for. Returns false if `enough` ended the work. */
  async buildIndexes(enough: () => boolean): Promise<boolean> {
    const held = this.#held;
    return held === undefined ? await this.#buildIndexes(enough) : !needsIndexes(held) || advanceIndexes(held, enough);
  }

  /** Progress of the indexes that the run waits for; undefined while it waits for none. */
  get indexing(): IndexProgress | undefined {
    const held = this.#held;
    if (held !== undefined) return needsIndexes(held) ? indexesProgress(held) : undefined;
    if (this.#indexing.size === 0) return undefined;
    return totalProgress([...this.#indexing.values()]);
  }

  /**
   * Builds the index that a command is about to set, in every replica, for `budget` milliseconds of real time. The run
   * must not go on until the command has taken effect.
   */
  async prepareIndex(ahead: SearchIndexConfig, budget: number): Promise<IndexProgress> {
    await this.settle();
    await this.handOver();
    const order = { budget, ahead };
    return totalProgress(
      await all(this.#host.running().map((id) => blame(id, this.#host.look(id, "buildIndex", order)))),
    );
  }

  /** Builds the indexes that the run waits for, in slices. Returns false if `enough` ended the work. */
  async #buildIndexes(enough: () => boolean): Promise<boolean> {
    while (this.#indexing.size > 0) {
      const build = async (id: ReplicaId) => {
        const ahead = this.#isPreparing ? aheadOf(this.#prepared) : undefined;
        const progress = await blame(id, this.#host.look(id, "buildIndex", { budget: INDEX_SLICE, ahead }));
        if (progress.done < progress.total) this.#indexing.set(id, progress);
        else this.#indexing.delete(id);
      };
      const running = this.#host.running();
      for (const id of [...this.#indexing.keys()]) if (!running.includes(id)) this.#indexing.delete(id);
      await all([...this.#indexing.keys()].map(build));
      if (enough()) return false;
    }
    return true;
  }

  /** True if no search index is set. A replica hears of a change only with its next event, so ask here. */
  get isExact(): boolean {
    return this.state.config.cluster.searchIndex === undefined;
  }

  /** Instant of the next event, command or fault of a game day. */
  get dueAt(): Micros {
    return earlier(nextEventAt(this.state), this.#nextOrderAt());
  }

  /** Instant at which the next command of the inputs takes effect, or the next fault of a game day. */
  #nextOrderAt(): Micros {
    return earlier(this.#next?.at ?? NEVER, nextStrikeAt(this.state));
  }

  async #run(window: Window): Promise<void> {
    const job = ({ id, work }: ReplicaJob): Promise<WorkOutcome> => blame(id, this.#host.run(id, work));
    const outcomes = await all(window.replicas.map(job));
    finishWindow(this.state, window, outcomes);
    this.#barrier = window.end;
    for (const [at, { needsIndex }] of outcomes.entries()) {
      const id = window.replicas[at]?.id;
      if (id !== undefined && needsIndex === true) this.#indexing.set(id, { done: 0, total: 0 });
    }
  }

  /** Takes the run to `stop`, before which no event is due. Returns true if it took a command or fault there. */
  async #rest(stop: Micros): Promise<boolean> {
    this.#barrier = stop;
    if (nextStrikeAt(this.state) <= stop) {
      await this.obey(applyStrike(this.state));
      return true;
    }
    const next = this.#next;
    if (next === undefined || next.at > stop) return false;
    if (this.#waitsFor(next)) return true;
    await this.#carryOut(next);
    return true;
  }

  /** True while the next command waits for the index that it sets. */
  get #isPreparing(): boolean {
    return this.#prepared !== undefined && this.#next === this.#prepared;
  }

  /**
   * Begins to build the index that `next` sets, and returns true if the command has to wait for that. It does so only
   * once, so that a caller that does not wait takes the command with its next try.
   */
  #waitsFor(next: TimedCommand): boolean {
    if (this.#prepared === next || aheadOf(next) === undefined) return false;
    this.#prepared = next;
    const total = this.state.workload.catalogue.length;
    for (const id of this.#host.running()) this.#indexing.set(id, { done: 0, total });
    return true;
  }

  async #carryOut(next: NextCommand): Promise<void> {
    await this.obey(applyCommand(this.state, next));
    // Indexes that nobody will search need not be built.
    if (this.isExact && !this.#isPreparing) this.#indexing.clear();
  }

  async obey(orders: readonly Lifecycle[]): Promise<void> {
    for (const { kind, id } of orders) {
      await blame(id, kind === "stop" ? this.#host.stop(id) : this.#start(id));
    }
  }

  async #start(id: ReplicaId): Promise<void> {
    const member = memberOf(this.state, id);
    const order = startOrder(this.state, id);
    setStatus(member, await this.#host.start(order, this.state.config.cluster, member.disk));
    await this.#noteIndex(id);
  }
}
