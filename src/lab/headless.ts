/** Runs a scenario without the page, as fast as possible, and reports on it. */
import { present } from "../base/assert.ts";
import { nameOf } from "../base/ids.ts";
import { after, type Micros, micros, toSeconds, ZERO } from "../base/units.ts";
import { datasetByName } from "../data/dataset.ts";
import type { ScenarioRun } from "../data/scenarios/scenario.ts";
import { HostedRun } from "../host/hostedRun.ts";
import { HostedStore } from "../host/hostedStore.ts";
import { PortHost, type PortSupply, type SuppliedPort, serveReplica } from "../host/portHost.ts";
import type { LocalCluster, Run, RunPosition } from "../model/cluster/run.ts";
import type { ClusterState } from "../model/cluster/state.ts";
import { newRun, replay } from "../model/history/replay.ts";
import { isForOneShard } from "../model/protocol/commands.ts";
import { MODEL_VERSION } from "../model/protocol/config.ts";
import { shardName } from "../model/protocol/shards.ts";
import { StoreRun } from "../model/shards/storeRun.ts";
import { Availability } from "../model/watch/availability.ts";
import { RunLatencies } from "../model/watch/latencies.ts";
import { monitorOf, type Readers } from "../model/watch/monitor.ts";
import { type Observer, together } from "../model/watch/observers.ts";
import { Outcomes } from "../model/watch/outcomes.ts";
import { ReadQuality } from "../model/watch/readQuality.ts";
import { RecallProbe } from "../model/watch/recall.ts";
import { Exposure } from "./exposure.ts";
import { ignoredWords } from "./ignored.ts";
import type { Report } from "./promised.ts";
import { reportOn } from "./report.ts";
import { type MeasuredShard, reportOnStore, StoreCounts } from "./storeReport.ts";

/** Makes replicas behind channels in this thread, so that messages are copied as they are for a worker. */
class ChannelSupply implements PortSupply {
  readonly #far = new Map<number, MessagePort>();
  #made = 0;

  runs(): Promise<void> {
    return Promise.resolve();
  }

  spawn(): Promise<SuppliedPort> {
    this.#made += 1;
    const { port1: near, port2: far } = new MessageChannel();
    serveReplica(far);
    this.#far.set(this.#made, far);
    return Promise.resolve({ worker: this.#made, port: near });
  }

  terminate(worker: number): Promise<void> {
    this.#far.get(worker)?.close();
    this.#far.delete(worker);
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

/** The parts of the run's monitor that a report needs: the verdicts, but nothing that only the page shows. */
const REPORTED: Readers = { verdicts: true, customers: false, view: false };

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

interface Measured extends Finished, Omit<MeasuredShard, "exposure"> {}

function measure(scenario: ScenarioRun, run: LocalCluster, others: readonly Observer[]): () => Measured {
  const { state } = run;
  monitorOf(state).endWaiting();
  const latencies = new RunLatencies();
  const readQuality = new ReadQuality(state);
  const recall = new RecallProbe(state);
  const outcomes = new Outcomes();
  const availability = new Availability(run);
  const measuring = [latencies, readQuality, recall, outcomes, availability].map(({ observer }) => observer);
  const leftOut: string[] = [];
  const missed = [leavingOut(state, leftOut), ignoring(state, scenario, leftOut)];
  state.observer = together([...measuring, ...missed, ...others]);
  const start = performance.now();
  return () => {
    const wallSeconds = (performance.now() - start) / 1_000;
    const measured = { title: scenario.title, wallSeconds, latencies, readQuality, recall, outcomes, availability };
    return { ...measured, state, report: reportOn(state, measured), leftOut };
  };
}

function measureStore(
  scenario: ScenarioRun,
  { store, clusters }: StoreRun,
  others: readonly Observer[],
): () => Finished {
  const finish = clusters.map((cluster, shard) => {
    const own = others.flatMap((other) => other.ofShard?.(shard) ?? []);
    const exposure = new Exposure(cluster.state);
    const title = `${scenario.title}, shard ${shardName(shard)}`;
    const end = measure({ ...scenario, title }, cluster, [exposure.observer, ...own]);
    return () => ({ ...end(), exposure });
  });
  const latencies = new RunLatencies();
  const counts = new StoreCounts(latencies);
  store.onAnswer = (answer) => {
    counts.note(answer);
    for (const other of others) other.merged?.(answer);
  };
  store.onMove = (news) => {
    counts.moves[news.what] += 1;
    for (const other of others) other.moved?.(news);
  };
  store.onRebuild = (news) => {
    counts.noteRebuild(news);
    for (const other of others) other.rebuilt?.(news);
  };
  const ignored: string[] = [];
  store.onIgnored = (command, problem) => {
    ignored.push(ignoredWords({ at: store.state.now, command, problem }, store.state.config));
  };
  const start = performance.now();
  return () => {
    store.settle();
    const wallSeconds = (performance.now() - start) / 1_000;
    const shards = finish.map((end) => end());
    const told = { title: scenario.title, wallSeconds };
    return {
      state: present(store.clusters[0], "a shard"),
      latencies,
      report: reportOnStore(store, shards, counts, latencies, told),
      leftOut: [
        ...ignored,
        ...shards.flatMap(({ leftOut }, shard) => leftOut.map((line) => `shard ${shardName(shard)}: ${line}`)),
      ],
    };
  };
}

/** Adds the observers that measure a run, and `others`. Returns a function that makes the report at the run's end. */
function measureRun(scenario: ScenarioRun, run: Run, others: readonly Observer[]): () => Finished {
  return run instanceof StoreRun ? measureStore(scenario, run, others) : measure(scenario, run, others);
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
  const finish = measureRun(scenario, run, others);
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
    const finish = measureRun(scenario, begun, others);
    await run.handOver();
    await run.advance(until, hearing(scenario, run, listener));
    while (goesOn(run, until, events)) await run.step();
    return finish();
  } finally {
    for (const host of hosts) host.close();
  }
}
