/** Runs a scenario without the page, as fast as possible, and reports on it. */

import { present } from "../base/assert.ts";
import { nameOf } from "../base/ids.ts";
import { after, type Micros, micros, toSeconds, ZERO } from "../base/units.ts";
import { datasetByName } from "../data/dataset.ts";
import type { ScenarioRun } from "../data/scenarios/scenario.ts";
import { HostedRun } from "../host/hostedRun.ts";
import { HostedStore } from "../host/hostedStore.ts";
import { PortHost, type PortSupply, type SuppliedPort, serveReplica } from "../host/portHost.ts";
import type { Run, RunPosition } from "../model/cluster/run.ts";
import type { ClusterState } from "../model/cluster/state.ts";
import { newRun, replay } from "../model/history/replay.ts";
import { isForOneShard } from "../model/protocol/commands.ts";
import { MODEL_VERSION } from "../model/protocol/config.ts";
import { shardName } from "../model/protocol/shards.ts";
import { measureRun, REPORTED } from "../model/report/measuring.ts";
import { StoreRun } from "../model/shards/storeRun.ts";
import type { RunLatencies } from "../model/watch/latencies.ts";
import { monitorOf } from "../model/watch/monitor.ts";
import { type Observer, together } from "../model/watch/observers.ts";
import { ignoredWords } from "./ignored.ts";
import type { Report } from "./promised.ts";

/** Makes replicas behind channels in this thread, so that messages are copied as they are for a worker. */
class ChannelSupply implements PortSupply {
  /** For each replica, by its number, the function that ends it. */
  readonly #ends = new Map<number, () => void>();
  #made = 0;

  runs(): Promise<void> {
    return Promise.resolve();
  }

  spawn(): Promise<SuppliedPort> {
    this.#made += 1;
    const { port1: near, port2: far } = new MessageChannel();
    this.#ends.set(this.#made, serveReplica(far));
    return Promise.resolve({ worker: this.#made, port: near });
  }

  terminate(worker: number): Promise<void> {
    this.#ends.get(worker)?.();
    this.#ends.delete(worker);
    return Promise.resolve();
  }
}

export interface Finished {
  readonly state: ClusterState;
  readonly report: Report;
  /** One sentence for each of the scenario's own actions that had no effect, or whose request the client skipped. */
  readonly leftOut: readonly string[];
  readonly latencies: RunLatencies;
}

/** An instant before the first event. An observer that joins a run here also sees the events at virtual time 0. */
const BEFORE_EVERYTHING = micros(-1);

/** An observer that adds a sentence for each request of the scenario that a busy client skipped. */
function leavingOut(state: ClusterState, sentences: string[]): Observer {
  return {
    fact: (event) => {
      if (event.source !== "client" || event.fact.kind !== "skipped") return;
      const { requestId, what } = event.fact;
      const write = state.writes.find((asked) => asked.requestId === requestId);
      const isAsked = write !== undefined || monitorOf(state).searches.some((asked) => asked.requestId === requestId);
      if (!isAsked) return;
      const operation =
        write === undefined ? what : `${write.operation.kind === "put" ? "write" : "delete"} of ${write.operation.id}`;
      const { maxOpen } = state.config.workload;
      sentences.push(
        `${nameOf(event.clientId)} left out the ${operation} at ${toSeconds(event.at)} s: it had ${maxOpen} operations open, the most that workload.maxOpen allows.`,
      );
    },
  };
}

/** An observer that adds a sentence for each action without effect. In a shard, only actions for this shard count. */
function ignoring(state: ClusterState, { config }: ScenarioRun, sentences: string[]): Observer {
  return {
    fact: ({ source, fact, at }) => {
      if (source !== "world" || fact.kind !== "commandIgnored") return;
      if (config.shards !== undefined && !isForOneShard(fact.command)) return;
      // Commands at other instants come from a game day, or end the effect of an earlier action.
      if (state.commands.at(-1)?.at !== at) return;
      sentences.push(ignoredWords({ at, ...fact }, state.config));
    },
  };
}

/** Adds the observers that measure a run, and `others`. Returns a function that makes the report at the run's end. */
function measure(scenario: ScenarioRun, run: Run, others: readonly Observer[]): () => Finished {
  const clusters = run.clusters.map(({ state }) => {
    const lines: string[] = [];
    const { fact } = together([leavingOut(state, lines), ignoring(state, scenario, lines)]);
    return { state, lines, observer: { fact } };
  });
  const first = present(clusters[0], "a cluster");
  const ofShard = (shard: number) => present(clusters[shard], "a shard").observer;
  const isStore = run instanceof StoreRun;
  const ignored: string[] = [];
  if (isStore) {
    const { store } = run;
    store.onIgnored = (command, problem) => {
      ignored.push(ignoredWords({ at: store.state.now, command, problem }, store.state.config));
    };
  }
  const reportNow = measureRun(run, scenario.title, [isStore ? { ofShard } : first.observer, ...others]);
  const start = performance.now();
  return () => {
    const inShards = clusters.flatMap(({ lines }, shard) => lines.map((line) => `shard ${shardName(shard)}: ${line}`));
    const leftOut = isStore ? [...ignored, ...inShards] : first.lines;
    return { ...reportNow((performance.now() - start) / 1_000), state: first.state, leftOut };
  };
}

/** True if the run must process another event at the instant `until` to reach the given number of events. */
function goesOn({ event, dueAt }: Pick<Run, "event" | "dueAt">, until: Micros, events: number): boolean {
  return event < events && dueAt <= until;
}

/** A function that is called with the virtual time that a run has reached, at most a thousand times per run. */
export type Listener = (now: Micros) => void;

/** Returns a function that a run asks if it should stop. It never stops the run, but tells `listener` its progress. */
function hearing({ until }: ScenarioRun, run: Pick<RunPosition, "at">, listener: Listener | undefined): () => boolean {
  let next = ZERO;
  return () => {
    if (listener === undefined || run.at < next) return false;
    next = after(run.at, micros(until / 1_000));
    listener(run.at);
    return false;
  };
}

/** Runs `scenario` to its end in the calling thread, with `others` as additional observers. */
export function runScenario(
  scenario: ScenarioRun,
  others: readonly Observer[] = [],
  listener?: Listener | undefined,
): Finished {
  const { config, commands, until, events = 0 } = scenario;
  const run = newRun({ config }, datasetByName(config.workload.dataset), REPORTED);
  const finish = measure(scenario, run, others);
  const enough = hearing(scenario, run, listener);
  for (const timed of commands) {
    run.runUntil(timed.at, enough);
    run.take(timed);
  }
  run.runUntil(until, enough);
  while (goesOn(run, until, events)) run.step();
  return finish();
}

/** Runs `scenario` with each replica behind a MessageChannel, so that messages are copied as they are for a worker. */
export async function runScenarioOverChannels(
  scenario: ScenarioRun,
  others: readonly Observer[] = [],
  listener?: Listener | undefined,
): Promise<Finished> {
  const { config, commands, until, events = 0 } = scenario;
  const inputs = { modelVersion: MODEL_VERSION, config, commands };
  const dataset = datasetByName(config.workload.dataset);
  const begun = replay(inputs, dataset, BEFORE_EVERYTHING, newRun(inputs, dataset, REPORTED));
  const hosts = begun.clusters.map(() => new PortHost(new ChannelSupply()));
  try {
    const driving = { lookahead: true };
    const run =
      begun instanceof StoreRun
        ? new HostedStore(hosts, driving, inputs, begun)
        : new HostedRun(present(hosts[0], "a host"), driving, inputs, begun);
    const finish = measure(scenario, begun, others);
    await run.handOver();
    await run.advance(until, hearing(scenario, run, listener));
    while (goesOn(run, until, events)) await run.step();
    return finish();
  } finally {
    for (const host of hosts) host.close();
  }
}
