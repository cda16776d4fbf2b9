/**
 * Places the bars of the history diagram, in em. Operations take milliseconds and can be minutes apart, so the axis is
 * not to scale. It keeps the sequence of all starts and ends, which is all that linearizability depends on.
 */
import type { ClientId } from "../../base/ids.ts";
import type { ItemOperation } from "../../model/protocol/itemHistory.ts";

/** Space for the item's initial value, before the first bar. */
const LEAD_IN_EM = 3;
const MIN_STEP_EM = 0.8;
/** The longest interval between two consecutive starts or ends is this much wider than the shortest. */
const MAX_STRETCH_EM = 1.5;
const MIN_BAR_EM = 2.8;
const LABEL_EM = 7.6;
/** Space for a label that also gives the outcome. */
const LONG_LABEL_EM = 14;
/** Space for "from" in a read's label, and for each replica after it. */
const FROM_EM = 2.2;
const SOURCE_EM = 1.6;
/** Space beyond the end of an open bar, where its dot rests if the write never took effect. */
export const NEVER_SLOT_EM = 3;

export interface HistoryBar {
  readonly operation: ItemOperation;
  /** Overlapping operations of one client are in separate lanes of its row, counted from 0. */
  readonly lane: number;
  readonly left: number;
  readonly right: number;
}

export interface HistoryLayout {
  readonly bars: readonly HistoryBar[];
  readonly width: number;
}

interface Endpoint {
  readonly operation: ItemOperation;
  readonly time: number;
  readonly isEnd: boolean;
}

/** At equal times, starts come first: the checker treats such operations as concurrent, so their bars must overlap. */
function listEndpoints(operations: readonly ItemOperation[]): readonly Endpoint[] {
  return operations
    .flatMap((operation): Endpoint[] => [
      { operation, time: operation.startedAt, isEnd: false },
      ...(operation.endedAt === undefined ? [] : [{ operation, time: operation.endedAt, isEnd: true }]),
    ])
    .sort((a, b) => a.time - b.time || Number(a.isEnd) - Number(b.isEnd));
}

function endOfLabel({ left, operation }: HistoryBar): number {
  const sources = operation.answeredBy?.length ?? 0;
  if (sources > 0) return left + LABEL_EM + FROM_EM + sources * SOURCE_EM;
  return left + (operation.outcome === "ok" || operation.kind === "read" ? LABEL_EM : LONG_LABEL_EM);
}

/** Starts a bar at `x` or later, in the client's first free lane and clear of the previous label there. */
function startBar(operation: ItemOperation, x: number, earlier: readonly HistoryBar[]): HistoryBar {
  const own = earlier.filter((bar) => bar.operation.client === operation.client);
  const occupied = new Set(own.filter(({ right }) => right > x).map(({ lane }) => lane));
  let lane = 0;
  while (occupied.has(lane)) lane += 1;
  const left = Math.max(x, ...own.filter((bar) => bar.lane === lane).map(endOfLabel));
  return { operation, lane, left, right: Number.POSITIVE_INFINITY };
}

export function layOutHistory(operations: readonly ItemOperation[]): HistoryLayout {
  const endpoints = listEndpoints(operations);
  const intervals = endpoints.map(({ time }, index) => time - (endpoints[index - 1]?.time ?? time));
  const longest = Math.max(1, ...intervals);
  const placed = new Map<ItemOperation, HistoryBar>();
  let x = LEAD_IN_EM;
  for (const [index, { operation }] of endpoints.entries()) {
    x += MIN_STEP_EM + (MAX_STRETCH_EM * (intervals[index] ?? 0)) / longest;
    const started = placed.get(operation);
    const bar = started
      ? { ...started, right: Math.max(x, started.left + MIN_BAR_EM) }
      : startBar(operation, x, [...placed.values()]);
    placed.set(operation, bar);
    x = started ? bar.right : bar.left;
  }
  const bars = [...placed.values()];
  const hasOpenBar = operations.some(({ endedAt }) => endedAt === undefined);
  const width = Math.max(x + (hasOpenBar ? MIN_BAR_EM + NEVER_SLOT_EM : MIN_STEP_EM), ...bars.map(endOfLabel));
  return {
    width,
    bars: bars.map((bar) => (Number.isFinite(bar.right) ? bar : { ...bar, right: width - NEVER_SLOT_EM })),
  };
}

/** The lanes from top to bottom. A client without operations still has one. */
export function listLanes(
  clients: readonly ClientId[],
  bars: readonly HistoryBar[],
): readonly { readonly client: ClientId; readonly lane: number; readonly bars: readonly HistoryBar[] }[] {
  return clients.flatMap((client) => {
    const own = bars.filter(({ operation }) => operation.client === client);
    const length = 1 + Math.max(0, ...own.map(({ lane }) => lane));
    return Array.from({ length }, (_, lane) => ({ client, lane, bars: own.filter((bar) => bar.lane === lane) }));
  });
}
