// Translates what real clients and probes saw into the records that the drill's judge reads.
import { clientIds, nameOf } from "../../../src/base/ids.ts";
import { type Micros, seconds } from "../../../src/base/units.ts";
import type { SearchConditions } from "../../../src/drill/searches/searchTypes.ts";
import type {
  ItemRecord,
  Probe,
  ReplicaProbe,
  SearchRecords,
} from "../../../src/model/protocol/search/searchRecords.ts";
import { type Items, WRITTEN_VERSION } from "../adapters/adapter.ts";
import type { RunPlan } from "./layout.ts";
import { type FinalItems, isLost, type MeteredRequest } from "./requestMeter.ts";

/** Twice the simulated interval, because a real search for everything takes processor time from the servers. */
export const REAL_PROBE_INTERVAL = seconds(1);

export interface ServerAnswer extends Pick<ReplicaProbe, "member" | "state"> {
  readonly endedAt: Micros;
  /** Only for the state "answered". */
  readonly items?: Items;
  readonly problem?: string;
}

export interface RealProbe {
  readonly sentAt: Micros;
  readonly answers: readonly ServerAnswer[];
}

export interface ObservedSearches {
  readonly initialKeys: readonly string[];
  readonly requests: readonly MeteredRequest[];
  /** In the order of sending, from the start of the workload. */
  readonly probes: readonly RealProbe[];
  /** The keys that a server stored but did not find. */
  readonly unsearchable: readonly string[];
  /** Absent while the run goes on. */
  readonly final?: FinalItems;
}

export function countAnswers({ answers }: RealProbe): number {
  return answers.filter(({ state }) => state === "answered").length;
}

function listClients({ layout }: RunPlan): readonly string[] {
  return clientIds(layout.workload.clients).map(nameOf);
}

export function buildConditions(plan: RunPlan, repairAt: Micros): SearchConditions {
  const { layout, grace, faultLength, isolatedClients } = plan;
  const { clientTimeout, clients, searchesPerSecond } = layout.workload;
  return {
    repairAt,
    ...(plan.repairAt !== undefined && { faultLength }),
    grace,
    clientTimeout,
    searchInterval: seconds(clients / searchesPerSecond),
    clients: listClients(plan),
    isolatedClients,
  };
}

function listItems({ initialKeys, requests, unsearchable, final }: ObservedSearches): readonly ItemRecord[] {
  const items = new Map<string, ItemRecord>(initialKeys.map((id) => [id, { id, isInitial: true, writes: [] }]));
  for (const request of requests.filter(({ kind }) => kind === "writes")) {
    const { key, deletes = false, startedAt, acknowledgedAt = null } = request;
    const version = deletes ? undefined : WRITTEN_VERSION;
    const write = {
      isDelete: deletes,
      sentAt: startedAt,
      acknowledgedAt,
      version,
      isLost: final !== undefined && isLost(request, final),
    };
    items.set(key, { id: key, isInitial: items.has(key), writes: [write] });
  }
  for (const key of unsearchable) items.delete(key);
  return [...items.values()];
}

function listCutOffClients(plan: RunPlan, member: string, at: Micros): readonly string[] {
  const step = plan.steps.findLast((one) => one.at <= at);
  if (step?.do !== "isolate") return [];
  return listClients(plan).filter((client) => plan.isolatedClients.includes(client) !== (member === step.host));
}

/** A probe is judged as of its sending, so it leaves out the items whose writes may have overtaken it. */
function toProbe({ sentAt, answers }: RealProbe, items: readonly ItemRecord[], plan: RunPlan): Probe {
  const answeredAt = Math.max(...answers.map((answer) => (answer.items ? answer.endedAt : sentAt)));
  const judged = [...items.entries()].filter(([, { writes }]) =>
    writes.every((write) => write.sentAt <= sentAt || write.sentAt > answeredAt),
  );
  const replicas = answers.map(({ member, state, items: found }) => ({
    replica: member,
    member,
    state,
    cutOffFrom: listCutOffClients(plan, member, sentAt),
    versions: found === undefined ? [] : judged.map(([, { id }]) => found[id] ?? null),
  }));
  return { at: sentAt, shards: [{ items: judged.map(([position]) => position), replicas }] };
}

/** A real server answers for the whole collection, so to the judge it is a replica of a single shard. */
export function buildSearchRecords(observed: ObservedSearches, plan: RunPlan): SearchRecords {
  const items = listItems(observed);
  return {
    items: [items],
    probes: observed.probes.map((probe) => toProbe(probe, items, plan)),
    probeInterval: REAL_PROBE_INTERVAL,
    searches: observed.requests.flatMap(({ kind, client, startedAt, endedAt, problem }) =>
      kind === "searches" && endedAt !== undefined
        ? [{ client: nameOf(client), startedAt, endedAt, isComplete: problem === undefined }]
        : [],
    ),
  };
}
