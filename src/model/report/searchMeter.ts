/** Records a run's searches, and probes its replicas. It only reads, so the run's history stays the same. */

import { assertDefined } from "../../base/assert.ts";
import { clientIds, nameOf, type ReplicaId, slotOf } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";
import type { Run } from "../cluster/run.ts";
import { addObserver } from "../observers/combineObservers.ts";
import { hasLeader } from "../protocol/config/clusterTraits.ts";
import { leaderlessConfigOf } from "../protocol/config/effectiveConfig.ts";
import type { Probe, SearchRecord, SearchRecords } from "../protocol/search/searchRecords.ts";
import { machinesOfShard } from "../protocol/shards/placementTable.ts";
import { machineName } from "../protocol/shards/shards.ts";
import { listOmittingClients } from "../shards/omittedShards.ts";
import { ShardedRun } from "../shards/shardedRun.ts";
import { ShardProber, type SimulatedProbe } from "./shardProber.ts";

/** An event that explains why a replica's answers became wrong, or right again. */
export interface DataEvent {
  readonly kind: "emptyDisk" | "hints" | "antiEntropy";
  readonly at: Micros;
  readonly shard: number;
  readonly replica: string;
}

export interface SimulatedRecords extends SearchRecords<SimulatedProbe> {
  readonly events: readonly DataEvent[];
}

function recordSearches(run: Run): readonly SearchRecord[] {
  const searches: SearchRecord[] = [];
  if (run instanceof ShardedRun) {
    const { onAnswer } = run.sharded;
    run.sharded.onAnswer = (answer) => {
      onAnswer?.(answer);
      const { client, startedAt, endedAt, outcome } = answer;
      searches.push({ client: nameOf(client), startedAt, endedAt, isComplete: outcome === "whole" });
    };
  } else
    addObserver(run.state, {
      request: ({ kind, step, client, startedAt, at: endedAt }) => {
        if (kind === "searches" && step !== "started" && step !== "attempted")
          searches.push({ client: nameOf(client), startedAt, endedAt, isComplete: step === "succeeded" });
      },
    });
  return searches;
}

function recordDataEvents({ clusters }: Run): readonly DataEvent[] {
  const events: DataEvent[] = [];
  for (const [shard, { state }] of clusters.entries()) {
    addObserver(state, {
      fact: ({ at, fact }) => {
        if (fact.kind === "commandDone" && fact.command.kind === "wipe")
          events.push({ kind: "emptyDisk", at, shard, replica: nameOf(fact.command.replicaId) });
      },
    });
    if (hasLeader(state.config.cluster)) continue;
    addObserver(state, {
      replica: (id, { at }, flight) => {
        const reason = flight?.message.kind === "store" ? flight.message.reason : undefined;
        if (reason === "letter" || reason === "antiEntropy")
          events.push({ kind: reason === "letter" ? "hints" : reason, at, shard, replica: nameOf(id) });
      },
    });
  }
  return events;
}

type ShardProbes = Probe<SimulatedProbe>["shards"];

/** An omission counts against the machines that still answer the client, where a real cluster's probes would see it. */
function withOmissions(shards: ShardProbes, { sharded: { state } }: ShardedRun): ShardProbes {
  const omittingClients = listOmittingClients(state).map((clients) => clients.map(nameOf));
  if (omittingClients.every(({ length }) => length === 0)) return shards;
  const clients = clientIds(state.config.workload.clients).map(nameOf);
  const answeringProbes = shards.map(({ replicas }) => replicas.filter((probe) => probe.state === "answered"));
  // A search that fails in another shard gives no wrong answer.
  const servedClients = clients.filter((client) =>
    answeringProbes.every(
      (replicas, shard) =>
        omittingClients[shard]?.includes(client) || replicas.some((probe) => !probe.cutOffFrom.includes(client)),
    ),
  );
  const machines = [...new Map(answeringProbes.flat().map((probe) => [probe.member, probe])).values()];
  return shards.map((probe, shard) => {
    const omittedBy = machines.flatMap(({ member, cutOffFrom }) => {
      const misledClients = servedClients.filter(
        (client) => omittingClients[shard]?.includes(client) && !cutOffFrom.includes(client),
      );
      return misledClients.length === 0
        ? []
        : { member, cutOffFrom: clients.filter((client) => !misledClients.includes(client)) };
    });
    return omittedBy.length === 0 ? probe : { ...probe, omittedBy };
  });
}

/** Without partial answers, a side of a partition that lacks a shard answers no search, however stale its replicas are. */
function withoutStrandedAnswers(shards: ShardProbes, { sharded: { state } }: ShardedRun): ShardProbes {
  if (state.config.shards.partialAnswers || state.config.shards.nprobe !== undefined) return shards;
  if (shards.every(({ replicas }) => replicas.every(({ cutOffFrom }) => cutOffFrom.length === 0))) return shards;
  const omittingClients = listOmittingClients(state);
  const servedClients = clientIds(state.config.workload.clients).filter((client) =>
    shards.every(
      ({ replicas }, shard) =>
        omittingClients[shard]?.includes(client) ||
        replicas.some((probe) => !probe.cutOffFrom.includes(nameOf(client))),
    ),
  );
  if (servedClients.length === state.config.workload.clients) return shards;
  const isStranded = (probe: SimulatedProbe): boolean =>
    probe.state === "answered" && servedClients.every((client) => probe.cutOffFrom.includes(nameOf(client)));
  return shards.map((probe) => ({
    ...probe,
    replicas: probe.replicas.map((candidate) =>
      isStranded(candidate) ? { ...candidate, state: "notAnswering", versions: [] } : candidate,
    ),
  }));
}

export class SearchMeter {
  readonly #run: Run;
  readonly #probers: readonly ShardProber[];
  readonly #probes: Probe<SimulatedProbe>[] = [];
  readonly #records: SimulatedRecords;

  /** The run must have had no event yet. Create this after any other meter, which would replace its `onAnswer`. */
  constructor(run: Run, probeInterval: Micros, keepsAllItems = false) {
    this.#run = run;
    this.#probers = run.clusters.map((cluster) => new ShardProber(cluster, keepsAllItems));
    this.#records = {
      items: this.#probers.map(({ ledger }) => ledger.items),
      probes: this.#probes,
      probeInterval,
      searches: recordSearches(run),
      events: recordDataEvents(run),
    };
  }

  /** What the replicas would answer now. The result is not recorded. */
  peek(): Probe<SimulatedProbe> {
    const run = this.#run;
    const nameMember = (shard: number, id: ReplicaId): string =>
      run instanceof ShardedRun
        ? machineName(assertDefined(machinesOfShard(run.sharded.state.table, shard)[slotOf(id)], "a replica's machine"))
        : nameOf(id);
    const shards = this.#probers.map((prober, shard) => prober.probe(run.at, (id) => nameMember(shard, id)));
    return {
      at: run.at,
      shards: run instanceof ShardedRun ? withOmissions(withoutStrandedAnswers(shards, run), run) : shards,
    };
  }

  probe(): void {
    this.#probes.push(this.peek());
  }

  /** The records so far, by reference. */
  read(): SimulatedRecords {
    if (this.#run instanceof ShardedRun) this.#run.sharded.settle();
    for (const { ledger } of this.#probers) ledger.markLostWrites();
    return this.#records;
  }

  /** False if only a client's request can still change some replica's data. */
  mayRepairItself(): boolean {
    return this.#run.clusters.some(({ state, replicas }) => {
      const { antiEntropy, hintedHandoff } = leaderlessConfigOf(state.config.cluster);
      return [...replicas.values()].some(
        (probe) =>
          probe.role !== "peer" ||
          antiEntropy ||
          ((hintedHandoff || state.config.cluster.standIns !== undefined) &&
            probe.hints.length + probe.overdueTimes.size > 0),
      );
    });
  }
}
