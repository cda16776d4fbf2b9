/**
 * A store of shards in the calling thread. The event that is due first is processed next; of several at one instant,
 * that of the lowest shard. So all events have one order, which single steps follow.
 */
import { InvariantError, present } from "../../base/assert.ts";
import type { HashText } from "../../base/hash.ts";
import type { ReplicaId } from "../../base/ids.ts";
import { after, earlier, type Micros, micros, NEVER } from "../../base/units.ts";
import { InlineRun } from "../cluster/inline.ts";
import type { AnyReplica } from "../cluster/machines.ts";
import type { ClusterStanding, LocalCluster, Run, RunSnapshot } from "../cluster/run.ts";
import type { ClusterState } from "../cluster/state.ts";
import { nextEventAt } from "../cluster/window.ts";
import type { AimedCommand, Command, NextCommand, TimedCommand } from "../protocol/commands.ts";
import type { DatasetContent } from "../protocol/dataset.ts";
import { storeGauges } from "./gauges.ts";
import { datasetParts, homesOf } from "./items.ts";
import { installStores, type StoreConfig } from "./maker.ts";
import { configOfShard, createStore, type StoreState } from "./state.ts";
import { ShardedStore } from "./store.ts";

/** The whole state of a store of shards at one instant, from which a run can continue. */
interface StoreStanding extends RunSnapshot {
  readonly store: StoreState;
  readonly shards: readonly ClusterStanding[];
}

function isOfStore(standing: RunSnapshot): standing is StoreStanding {
  return "store" in standing;
}

/** A run of a store of shards in the calling thread. */
export class StoreRun implements Run {
  readonly store: ShardedStore;
  readonly shards: readonly InlineRun[];
  /** Number of the shard that is shown. */
  shown = 0;
  /** True if the run stopped within an instant, so that more events may be due at it. */
  #amidInstant: boolean;

  constructor(config: StoreConfig, dataset: DatasetContent, standing?: StoreStanding) {
    const state = standing?.store ?? createStore(config, dataset);
    const homes = homesOf(config, dataset);
    this.shards = datasetParts(dataset, homes).map((part, shard) => {
      const own = standing?.shards[shard];
      return new InlineRun(own?.state.config ?? configOfShard(state, homes, shard), part, "event", undefined, own);
    });
    this.store = new ShardedStore(
      state,
      this.shards.map((run) => run.state),
      homes,
    );
    this.#amidInstant = standing?.amidInstant ?? false;
  }

  get clusters(): readonly LocalCluster[] {
    return this.shards;
  }

  get state(): ClusterState {
    return this.#looked.state;
  }

  get replicas(): ReadonlyMap<ReplicaId, AnyReplica> {
    return this.#looked.replicas;
  }

  get #looked(): InlineRun {
    return present(this.shards[this.shown], "the shard that is looked at");
  }

  get at(): Micros {
    return this.store.state.now;
  }

  get event(): number {
    return this.shards.reduce((sum, { event }) => sum + event, 0);
  }

  get fact(): number {
    return this.shards.reduce((sum, { fact }) => sum + fact, 0);
  }

  get commands(): readonly TimedCommand[] {
    return this.store.state.commands;
  }

  get dueAt(): Micros {
    const decided = earlier(this.store.nextAskAt, this.store.nextMoveAt);
    return this.shards.reduce((due, shard) => earlier(due, shard.dueAt), decided);
  }

  runUntil(until: Micros, enough: () => boolean = () => false): boolean {
    const { store, shards } = this;
    const due = shards.map(({ dueAt }) => dueAt);
    for (;;) {
      let first = 0;
      for (let shard = 1; shard < due.length; shard += 1)
        if ((due[shard] ?? NEVER) < (due[first] ?? NEVER)) first = shard;
      const dueAt = due[first] ?? NEVER;
      const { nextAskAt, nextMoveAt } = store;
      const at = earlier(earlier(dueAt, nextAskAt), nextMoveAt);
      if (at >= until) break;
      store.state.now = at;
      if (nextMoveAt <= at) {
        for (const shard of shards) shard.runUntil(at);
        for (const { shard, orders } of store.moveOn()) shards[shard]?.obey(orders);
        for (const [shard, run] of shards.entries()) due[shard] = run.dueAt;
        continue;
      }
      if (nextAskAt <= dueAt) {
        for (const shard of store.deal()) due[shard] = at;
        continue;
      }
      const run = shards[first];
      run?.next();
      due[first] = run?.dueAt ?? NEVER;
      if (!enough()) continue;
      this.#amidInstant = true;
      for (const shard of shards) shard.refresh();
      return false;
    }
    for (const shard of shards) shard.runUntil(until);
    store.state.now = until;
    this.#amidInstant = false;
    return true;
  }

  step(): boolean {
    if (this.dueAt === NEVER) return false;
    // Operators and a store that heals look on for ever, also where no event is going to come.
    if (this.store.nextAskAt === NEVER && this.shards.every(({ state }) => nextEventAt(state) === NEVER)) {
      if (this.store.state.moves.length === 0) return this.runUntil(after(this.dueAt, micros(1)));
    }
    const before = this.event;
    return !this.runUntil(NEVER, () => this.event > before);
  }

  get nextCommandAt(): Micros {
    return this.#amidInstant ? after(this.at, micros(1)) : this.at;
  }

  take(next: NextCommand): void {
    if (this.#amidInstant) this.runUntil(this.nextCommandAt);
    const { store, shards } = this;
    for (const { shard, orders } of store.apply(next)) shards[shard]?.obey(orders);
  }

  /** Carries out a command for machines or for the whole store now, like {@link take}. */
  command(command: Command | AimedCommand): void {
    this.take({ command });
  }

  hash(): HashText {
    return this.store.hash();
  }

  standing(): StoreStanding {
    this.store.settle();
    const shards = this.shards.map((run) => run.standing());
    return { store: this.store.state, shards, amidInstant: this.#amidInstant };
  }
}

installStores({
  begin: (config, dataset) => new StoreRun(config, dataset),
  gauges: (run, wanted) => {
    if (!(run instanceof StoreRun)) throw new InvariantError("this run has no shards");
    return storeGauges(run.store, wanted);
  },
  goOn: (standing, dataset) => {
    if (!isOfStore(standing)) throw new InvariantError("this is the standing of no run");
    return new StoreRun(standing.store.config, dataset, standing);
  },
});
