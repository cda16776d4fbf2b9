/** Joins several observers of one run, each interested in some of its events, into one. */
import type { RunObserver } from "../cluster/observer.ts";
import type { RebuildEvent } from "../protocol/shards/healing.ts";
import type { MergedAnswer, MoveEvent } from "../protocol/shards/shards.ts";

export interface Observer extends Partial<RunObserver> {
  /** The observer of one shard of a sharded cluster; absent if shards are not observed. */
  ofShard?(shard: number): Observer;
  /** Called when a search has ended in every shard of a sharded cluster. */
  merged?(answer: MergedAnswer): void;
  /** Called when a replica move starts, completes or is cancelled. */
  moved?(news: MoveEvent): void;
  /** Called when a replacement replica starts, becomes a voter or is cancelled. */
  rebuilt?(news: RebuildEvent): void;
  /** Called once at the end of a headless run. */
  finished?(): void;
}

/** The observers that each combined observer stands for. */
const combinedParts = new WeakMap<Observer, readonly Observer[]>();

function ignoreEvent(): void {}

function joinListeners<Event extends readonly unknown[]>(
  listeners: readonly (((...event: Event) => void) | undefined)[],
): (...event: Event) => void {
  const wanted = listeners.filter((listener) => listener !== undefined);
  if (wanted.length <= 1) return wanted[0] ?? ignoreEvent;
  return (...event) => {
    for (const tell of wanted) tell(...event);
  };
}

/**
 * One observer that passes every event on to all of `observers` that want events of its kind. A run has thousands of
 * events in a virtual minute, so the others are omitted beforehand, and combined observers are replaced by their parts.
 */
export function combineObservers(observers: readonly Observer[]): RunObserver {
  const parts = observers.flatMap((one) => combinedParts.get(one) ?? one);
  const combined: RunObserver = {
    request: joinListeners(parts.map((one) => one.request?.bind(one))),
    replica: joinListeners(parts.map((one) => one.replica?.bind(one))),
    client: joinListeners(parts.map((one) => one.client?.bind(one))),
    controllerReceived: joinListeners(parts.map((one) => one.controllerReceived?.bind(one))),
    sent: joinListeners(parts.map((one) => one.sent?.bind(one))),
    lost: joinListeners(parts.map((one) => one.lost?.bind(one))),
    second: joinListeners(parts.map((one) => one.second?.bind(one))),
    restored: joinListeners(parts.map((one) => one.restored?.bind(one))),
    fact: joinListeners(parts.map((one) => one.fact?.bind(one))),
  };
  combinedParts.set(combined, parts);
  return combined;
}

/** Lets `added` observe a cluster too, after the observers that it already has. */
export function addObserver(state: { observer: RunObserver | undefined }, ...added: readonly Observer[]): void {
  state.observer = combineObservers([...(state.observer === undefined ? [] : [state.observer]), ...added]);
}
