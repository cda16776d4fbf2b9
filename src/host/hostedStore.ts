/**
 * A store of shards with one host for each shard. It does the same as `StoreRun` in the model, but asynchronously. A
 * decision of the store depends on the earlier events of every shard, so between two decisions the shards are computed
 * side by side.
 */
import { present } from "../base/assert.ts";
import type { HashText } from "../base/hash.ts";
import { after, earlier, later, type Micros, micros, millis, NEVER } from "../base/units.ts";
import { nextStrikeAt } from "../model/cluster/gameDay.ts";
import { totalProgress } from "../model/cluster/indexes.ts";
import type { Run } from "../model/cluster/run.ts";
import type { ClusterState } from "../model/cluster/state.ts";
import { withOwnCommand } from "../model/history/script.ts";
import { lookahead } from "../model/network/network.ts";
import type { PersonalCommand, TimedCommand } from "../model/protocol/commands.ts";
import type { SearchIndexConfig } from "../model/protocol/config.ts";
import type { Frame } from "../model/protocol/frame.ts";
import type { IndexProgress } from "../model/protocol/searchIndex.ts";
import type { RunInputs } from "../model/protocol/session.ts";
import { storeParts } from "../model/shards/frame.ts";
import type { ShardLifecycle } from "../model/shards/state.ts";
import type { ShardedStore } from "../model/shards/store.ts";
import { StoreRun } from "../model/shards/storeRun.ts";
import { type Driving, HostedRun, STEP_HORIZON, scriptEndOf } from "./hostedRun.ts";
import type { ReplicaHost } from "./replicaHost.ts";
import type { ShardHosts } from "./shardHosts.ts";
import type { RecordedOutcome } from "./steerable.ts";

/** Longest span of virtual time that is computed between two calls of `enough`. */
const SLICE = millis(20);

/** The shortest span of virtual time: all events in it are at one instant. */
const INSTANT = micros(1);

/** The methods of a hosted run that a session calls. A cluster and a store of shards both have them. */
export type AnyHostedRun = Omit<Pick<HostedRun, keyof HostedRun>, "commands" | "obey"> & {
  /** Chooses the shard of a store that frames and questions are about; the last one if there are fewer. */
  readonly showShard?: (shard: number) => void;
  /** The parts of a frame about a whole store, which replace or join those of the chosen shard. */
  readonly storeParts?: (playbackRate: number) => Partial<Frame>;
};

export class HostedStore implements AnyHostedRun {
  readonly store: ShardedStore;
  readonly #runs: readonly HostedRun[];
  /** The run as this thread computed it; undefined once the hosts have the copies. */
  #held: StoreRun | undefined;
  #inputs: RunInputs;
  /** Instant up to which every shard has been computed. */
  #barrier: Micros;
  #shown = 0;

  /** Continues a run of `inputs` that was computed in this thread. `hosts` has one host for each shard. */
  constructor(hosts: readonly ReplicaHost[], driving: Driving, inputs: RunInputs, run: StoreRun) {
    this.#runs = run.shards.map((shard, at) => {
      const own = { ...inputs, config: shard.state.config, commands: [] };
      return new HostedRun(present(hosts[at], "a shard's host"), driving, own, shard);
    });
    this.store = run.store;
    this.#held = run;
    this.#inputs = inputs;
    this.#barrier = run.nextCommandAt;
  }

  showShard(shard: number): void {
    this.#shown = Math.min(shard, this.#runs.length - 1);
  }

  storeParts(playbackRate: number): Partial<Frame> {
    return storeParts(this.store, this.#shown, playbackRate, this.#inputs.commands);
  }

  get #looked(): HostedRun {
    return present(this.#runs[this.#shown], "the shard that is looked at");
  }

  get clusters(): HostedRun["clusters"] {
    return this.store.clusters.map((state) => ({ state }));
  }

  get state(): ClusterState {
    return this.#looked.state;
  }

  get at(): Micros {
    return this.store.state.now;
  }

  get fact(): number {
    return this.#runs.reduce((sum, { fact }) => sum + fact, 0);
  }

  get event(): number {
    return this.#runs.reduce((sum, { event }) => sum + event, 0);
  }

  get dueAt(): Micros {
    const decided = earlier(earlier(this.store.nextAskAt, this.store.nextMoveAt), this.#next?.at ?? NEVER);
    return this.#runs.reduce((due, run) => earlier(due, run.dueAt), decided);
  }

  get held(): StoreRun | undefined {
    return this.#held;
  }

  get scriptEnd(): Micros | undefined {
    return scriptEndOf(this.#inputs, this.store.state.commands.length);
  }

  inputs(): { readonly inputs: RunInputs; readonly at: Micros } {
    return { inputs: this.#inputs, at: this.#barrier };
  }

  get #next(): TimedCommand | undefined {
    return this.#inputs.commands[this.store.state.commands.length];
  }

  async handOver(): Promise<void> {
    this.#held = undefined;
    await Promise.all(this.#runs.map((run) => run.handOver()));
  }

  /** Runs to `until` like {@link HostedRun.advance}. */
  async advance(until: Micros, enough: () => boolean = () => false): Promise<boolean> {
    if (until < this.#barrier) return true;
    await this.handOver();
    // A single step may have stopped within an instant: the rest of that instant comes first.
    if (this.at < this.#barrier) await this.#advanceAll(this.#barrier);
    for (;;) {
      const next = this.#next;
      if (next !== undefined && next.at <= this.#barrier) {
        await this.#obey(this.store.apply(next));
      } else if (this.#barrier >= until) {
        return true;
      } else if (this.store.nextMoveAt <= this.#barrier) {
        await this.#obey(this.store.moveOn());
      } else if (this.store.nextAskAt <= this.#barrier) {
        this.store.deal();
      } else {
        await this.#advanceAll(earlier(until, this.#nextStop()));
        if (enough()) return false;
      }
    }
  }

  /** The next instant at which the store may have to decide something. Until then, shards run side by side. */
  #nextStop(): Micros {
    const { nextAskAt, nextMoveAt, nextSecondAt, hasWork } = this.store;
    const decided = earlier(earlier(nextAskAt, nextMoveAt), later(nextSecondAt, after(this.#barrier, INSTANT)));
    const stop = earlier(earlier(this.#next?.at ?? NEVER, decided), after(this.#barrier, SLICE));
    if (!hasWork) return stop;
    const first = this.#runs.reduce((due, run) => earlier(due, run.dueAt), NEVER);
    const window = this.#runs.map(({ state }) => lookahead(state.config.network)).reduce(earlier);
    // When a paused copy goes on, the work that waits for its machine changes.
    const mended = this.store.clusters.map(nextStrikeAt).reduce(earlier, NEVER);
    return earlier(earlier(stop, mended), after(first, window));
  }

  async #advanceAll(stop: Micros): Promise<void> {
    if (this.store.hasWork) this.store.lineUp(stop);
    if (stop <= after(this.#barrier, INSTANT)) {
      // Shards that use the same machine at one instant use it in order.
      for (const run of this.#runs) await run.advance(stop);
    } else {
      await Promise.all(this.#runs.map((run) => run.advance(stop)));
    }
    this.#barrier = stop;
    this.store.state.now = stop;
  }

  async #obey(all: readonly ShardLifecycle[]): Promise<void> {
    // A copy on a wiped machine is stopped before another copy starts there.
    for (const kind of ["stop", "start"] as const) {
      for (const { shard, orders } of all) await this.#runs[shard]?.obey(orders.filter((order) => order.kind === kind));
    }
  }

  /** Processes exactly one event, or the commands that are due before it. */
  async step(limit: Micros = NEVER): Promise<void> {
    await this.handOver();
    const before = this.event;
    const end = earlier(limit, after(this.at, STEP_HORIZON));
    while (this.event === before) {
      const next = this.#next?.at ?? NEVER;
      const due = this.#runs.map(({ dueAt }) => dueAt);
      const first = due.reduce(earlier, NEVER);
      const { nextMoveAt } = this.store;
      const at = earlier(earlier(first, this.store.nextAskAt), nextMoveAt);
      if (next <= at || at >= end) {
        await this.advance(earlier(next, end));
        return;
      }
      if (nextMoveAt <= at) {
        await this.#advanceAll(at);
        await this.#obey(this.store.moveOn());
        continue;
      }
      this.#barrier = after(at, INSTANT);
      this.store.state.now = at;
      if (this.store.nextAskAt <= first) {
        this.store.deal();
        continue;
      }
      if (this.store.hasWork) this.store.lineUp(this.#barrier);
      await this.#runs[due.indexOf(first)]?.step(this.#barrier);
    }
  }

  async settle(): Promise<void> {
    await this.advance(this.#barrier);
  }

  async command(
    command: PersonalCommand,
    taking: () => void = () => undefined,
    shard?: number,
  ): Promise<RecordedOutcome> {
    await this.settle();
    const problem = this.store.problemOf(command, shard);
    if (problem !== undefined) return { taken: false, problem };
    taking();
    const before = this.store.state.commands.length;
    const recorded = { at: this.at, command, ...(shard === undefined ? {} : { shard }) };
    this.#inputs = withOwnCommand(this.#inputs, before, recorded);
    await this.#obey(this.store.apply(recorded));
    return { taken: true, recorded, before };
  }

  async hashNow(): Promise<{ readonly at: Micros; readonly runHash: HashText }> {
    // Where more events are due at the instant of a single step, the run stays within that instant.
    const isAmid = this.#runs.some(({ dueAt }) => dueAt < this.#barrier);
    if (!isAmid && (this.#held === undefined || this.#barrier > this.at)) await this.settle();
    return { at: this.at, runHash: this.store.hash() };
  }

  look: AnyHostedRun["look"] = (id, name, ...about) => this.#looked.look(id, name, ...about);

  get isExact(): boolean {
    return this.#looked.isExact;
  }

  async buildIndexes(enough: () => boolean): Promise<boolean> {
    for (const run of this.#runs) if (!(await run.buildIndexes(enough))) return false;
    return true;
  }

  get indexing(): IndexProgress | undefined {
    const parts = this.#runs.flatMap(({ indexing }) => indexing ?? []);
    return parts.length === 0 ? undefined : totalProgress(parts);
  }

  async prepareIndex(ahead: SearchIndexConfig, budget: number): Promise<IndexProgress> {
    return totalProgress(
      await Promise.all(this.#runs.map((run) => run.prepareIndex(ahead, budget / this.#runs.length))),
    );
  }
}

/** A store of shards on the machines of `hosts`, continued from `run`; undefined if `run` is a single cluster. */
export function hostedStore(hosts: ShardHosts, driving: Driving, inputs: RunInputs, run: Run): HostedStore | undefined {
  return run instanceof StoreRun ? new HostedStore(hosts.of(run), driving, inputs, run) : undefined;
}
