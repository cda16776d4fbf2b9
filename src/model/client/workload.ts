/**
 * Generates the clients' writes, reads and searches, evenly spaced or as a Poisson process. The workload depends only
 * on the seed. Operations are assigned to clients round-robin, per kind or across all kinds.
 */
import { assertDefined } from "../../base/assert.ts";
import { ln } from "../../base/deterministicMath.ts";
import { type ClientId, clientId } from "../../base/ids.ts";
import { nextFraction, type RngState, randomIntBelow, rngStream, StreamKind } from "../../base/rng.ts";
import { type Micros, micros, NEVER, ZERO } from "../../base/units.ts";
import type { WorkloadConfig } from "../protocol/config/config.ts";
import type { Embedding, ItemPayload } from "../protocol/item.ts";
import { type EmbeddingModel, embedWithModel } from "../vector/embeddingModels.ts";
import type { ClientRequest } from "./state.ts";

/** An item of the dataset. Its drafts are the versions that writes can give it, and each update writes the next one. */
export interface CatalogueItem {
  readonly id: string;
  readonly drafts: readonly { readonly payload: ItemPayload; readonly embedding: Embedding }[];
}

const KINDS = ["write", "read", "search", "reembed"] as const;
type Kind = (typeof KINDS)[number];

/** The stream of all operations of one kind, such as all searches. */
interface Series {
  readonly kind: Kind;
  perSecond: number;
  /** Time at which the rate `perSecond` began. `count` is the number of operations since then. */
  since: Micros;
  count: number;
  /** Number of operations of this series so far, at all rates. */
  totalCount: number;
  /** Time of the next operation. With even spacing it follows from `perSecond`, `since` and `count`. */
  dueAt: Micros;
  /** The random stream for the times between operations in a Poisson process; undefined with even spacing. */
  readonly gaps: RngState | undefined;
}

/** Items among which a write chooses. Only the first `initialCount` of them exist at the start. */
interface PoolContent {
  readonly items: readonly CatalogueItem[];
  readonly initialCount: number;
}

interface ItemPool {
  /** Positions in the catalogue of the items that exist, as if only this workload wrote. `absent` has all others. */
  readonly present: number[];
  readonly absent: number[];
}

export interface Workload {
  readonly rng: RngState;
  readonly catalogue: readonly CatalogueItem[];
  readonly series: Series[];
  /** Writes go to the pools in turn. There is one pool, or one for each shard. */
  readonly pools: readonly ItemPool[];
  /**
   * Number of updates of each item, by its position in the catalogue. It decides which version of the item is written.
   */
  readonly draftOf: number[];
  /** The clients that use the shop's second embedding model. */
  secondModel: readonly ClientId[];
  /**
   * The clients that write every item again with the second model, and the positions of the items that are `remaining`.
   */
  reembedding:
    | { readonly clients: readonly ClientId[]; readonly remaining: number[]; writtenCount: number }
    | undefined;
}

/** An operation with the time at which it begins and the client that asks for it. */
interface ScheduledRequest {
  readonly at: Micros;
  readonly client: ClientId;
  readonly request: ClientRequest;
}

/** Number of updates in a hundred writes; the rest are inserts and deletes in equal parts. */
const UPDATE_PERCENT = 60;

function createPools(contents: readonly PoolContent[]): readonly ItemPool[] {
  let count = 0;
  return contents.map(({ items, initialCount }) => {
    const positions = items.map((_, index) => count + index);
    count += items.length;
    return { present: positions.slice(0, initialCount), absent: positions.slice(initialCount) };
  });
}

export function createWorkload(seed: number, config: WorkloadConfig, contents: readonly PoolContent[]): Workload {
  // Caches know a data set's catalogue by its identity, so a single one is not copied.
  const catalogue = contents.map(({ items }) => items).reduce((merged, items) => merged.concat(items));
  const series = (kind: Kind, perSecond: number): Series => {
    const gaps =
      config.arrivals === "poisson" ? rngStream(seed, StreamKind.workload, KINDS.indexOf(kind) + 1) : undefined;
    const newSeries: Series = { kind, perSecond, since: ZERO, count: 0, totalCount: 0, dueAt: NEVER, gaps };
    restartSeries(newSeries, perSecond, ZERO);
    return newSeries;
  };
  return {
    rng: rngStream(seed, StreamKind.workload),
    catalogue,
    series: [
      series("write", config.writesPerSecond),
      series("read", config.readsPerSecond),
      series("search", config.searchesPerSecond),
    ],
    pools: createPools(contents),
    draftOf: catalogue.map(() => 0),
    secondModel: [],
    reembedding: undefined,
  };
}

export function modelUsedBy({ secondModel }: Workload, client: ClientId): EmbeddingModel {
  return secondModel.includes(client) ? 2 : 1;
}

/** The embedding model that most clients use. */
export function modelInUse({ secondModel }: Workload, clients: number): EmbeddingModel {
  return 2 * secondModel.length > clients ? 2 : 1;
}

function listPresentItems({ pools }: Workload): readonly number[] {
  return pools.length === 1 ? assertDefined(pools[0], "a pool").present : pools.flatMap((pool) => pool.present);
}

/** Moves `clients` to the second embedding model at `at`. They write all items again, `perSecond` items a second. */
export function reembed(workload: Workload, clients: readonly ClientId[], perSecond: number, at: Micros): void {
  const { series } = workload;
  workload.secondModel = [...workload.secondModel, ...clients].sort((a, b) => a - b);
  workload.reembedding = { clients, remaining: listPresentItems(workload).toSorted((a, b) => b - a), writtenCount: 0 };
  const reembedSeries: Series = {
    kind: "reembed",
    perSecond,
    since: at,
    count: -1,
    totalCount: 0,
    dueAt: at,
    gaps: undefined,
  };
  advance(reembedSeries);
  const previousIndex = series.findIndex(({ kind }) => kind === "reembed");
  if (previousIndex === -1) series.push(reembedSeries);
  else series[previousIndex] = reembedSeries;
}

/** Sets new rates from the time `at` on. Operations whose rate does not change continue as before. */
export function setRates(workload: Workload, config: WorkloadConfig, at: Micros): void {
  const rates = { write: config.writesPerSecond, read: config.readsPerSecond, search: config.searchesPerSecond };
  for (const series of workload.series) {
    if (series.kind !== "reembed" && series.perSecond !== rates[series.kind])
      restartSeries(series, rates[series.kind], at);
  }
}

function restartSeries(series: Series, perSecond: number, since: Micros): void {
  series.perSecond = perSecond;
  series.since = since;
  series.count = -1;
  series.dueAt = since;
  advance(series);
}

function advance(series: Series): void {
  const { since, perSecond, gaps } = series;
  series.count += 1;
  if (perSecond <= 0) series.dueAt = NEVER;
  else if (gaps === undefined)
    series.dueAt = micros(Math.min(NEVER, since + ((series.count + 1) * 1_000_000) / perSecond));
  else series.dueAt = micros(series.dueAt - (ln(1 - nextFraction(gaps)) * 1_000_000) / perSecond);
}

/** The series with the next operation. If several are due at one instant, the first series is next. */
function nextSeries(workload: Workload): Series {
  let soonest = assertDefined(workload.series[0], "a series");
  for (const series of workload.series) if (series.dueAt < soonest.dueAt) soonest = series;
  return soonest;
}

/** Time of the next operation; {@link NEVER} if there is none, as in a shard, which has no series. */
export function nextOperationAt(workload: Workload): Micros {
  let at = NEVER;
  for (const { dueAt } of workload.series) if (dueAt < at) at = dueAt;
  return at;
}

/** Time of the next read or search; {@link NEVER} if there is none. */
export function nextReadAt({ series }: Workload): Micros {
  return series.reduce(
    (at, { kind, dueAt }) => ((kind === "read" || kind === "search") && dueAt < at ? dueAt : at),
    NEVER,
  );
}

/**
 * The round-robin counter that selects the next client: the number of earlier operations of this kind, or of all kinds.
 * With several pools, the clients take turns within each pool, so that every client writes to all of them.
 */
function rotationIndex({ series, pools }: Workload, { kind, totalCount }: Series, { dealing }: WorkloadConfig): number {
  if (kind === "write" && pools.length > 1) return Math.floor(totalCount / pools.length) + (totalCount % pools.length);
  return dealing === "each" ? totalCount : series.reduce((sum, otherSeries) => sum + otherSeries.totalCount, 0);
}

export function takeNextOperation(workload: Workload, config: WorkloadConfig): ScheduledRequest {
  const series = nextSeries(workload);
  const at = series.dueAt;
  advance(series);
  if (series.kind === "reembed") return { at, ...nextReembedWrite(workload, series) };
  const client = clientId((rotationIndex(workload, series, config) % config.clients) + 1);
  const request = generateRequest(workload, series, config.k);
  series.totalCount += 1;
  return { at, client, request: modelUsedBy(workload, client) === 1 ? request : withSecondModel(request) };
}

function withSecondModel(request: ClientRequest): ClientRequest {
  if (request.kind === "write") {
    const { operation } = request;
    if (operation.kind === "delete") return request;
    return { ...request, operation: { ...operation, embedding: embedWithModel(operation.embedding, 2) } };
  }
  const { question } = request;
  return question.kind === "get"
    ? request
    : { kind: "read", question: { ...question, query: embedWithModel(question.query, 2) } };
}

/** The next write of an existing item with the second embedding model. The series ends with the last item. */
function nextReembedWrite(workload: Workload, series: Series): Pick<ScheduledRequest, "client" | "request"> {
  const { clients, remaining, writtenCount } = assertDefined(workload.reembedding, "items to embed again");
  const next = assertDefined(remaining.pop(), "an item to embed again");
  const presentItems = listPresentItems(workload);
  // An item that was deleted meanwhile stays deleted: another one is written again instead.
  const position = presentItems.includes(next)
    ? next
    : assertDefined(presentItems[next % presentItems.length], "an item that is there");
  const client = assertDefined(clients[writtenCount % clients.length], "a client that embeds again");
  if (remaining.length === 0) series.dueAt = NEVER;
  workload.reembedding = { clients, remaining, writtenCount: writtenCount + 1 };
  return { client, request: withSecondModel(createPut(workload, position)) };
}

/** Removes a random element from `positions` and returns it. The last element takes its place. */
function takeRandom(workload: Workload, positions: number[]): number {
  const slot = randomIntBelow(workload.rng, positions.length);
  const position = assertDefined(positions[slot], "a position to take");
  const last = assertDefined(positions.pop(), "a last position");
  if (slot < positions.length) positions[slot] = last;
  return position;
}

function itemAt(workload: Workload, position: number): CatalogueItem {
  return assertDefined(workload.catalogue[position], "an item of the catalogue");
}

function createPut(workload: Workload, position: number): ClientRequest {
  const item = itemAt(workload, position);
  const draft = assertDefined(item.drafts[(workload.draftOf[position] ?? 0) % item.drafts.length], "a draft");
  return { kind: "write", operation: { kind: "put", id: item.id, ...draft } };
}

function generateWrite(workload: Workload, writeNumber: number): ClientRequest {
  const { rng, pools, draftOf } = workload;
  const { present: presentItems, absent } = assertDefined(pools[writeNumber % pools.length], "a pool");
  const choice = randomIntBelow(rng, 100);
  const isInsert = choice >= UPDATE_PERCENT && choice % 2 === 0;
  if ((isInsert && absent.length > 0) || presentItems.length === 0) {
    const position = takeRandom(workload, absent);
    presentItems.push(position);
    return createPut(workload, position);
  }
  if (choice >= UPDATE_PERCENT && presentItems.length > 1) {
    const position = takeRandom(workload, presentItems);
    absent.push(position);
    return { kind: "write", operation: { kind: "delete", id: itemAt(workload, position).id } };
  }
  const position = assertDefined(presentItems[randomIntBelow(rng, presentItems.length)], "an item to update");
  draftOf[position] = (draftOf[position] ?? 0) + 1;
  return createPut(workload, position);
}

function generateRequest(workload: Workload, { kind, totalCount }: Series, k: number): ClientRequest {
  if (kind === "write") return generateWrite(workload, totalCount);
  const position = randomIntBelow(workload.rng, workload.catalogue.length);
  const item = itemAt(workload, position);
  if (kind === "read") return { kind: "read", question: { kind: "get", id: item.id } };
  const draft = assertDefined(item.drafts[0], "a draft");
  return { kind: "read", question: { kind: "search", query: draft.embedding, k } };
}
