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

/**
 * One observer that passes every event on to all of `observers` that want events of its kind. The others are omitted
 * beforehand: a run has thousands of events in a virtual minute, and most observers want few kinds.
 */
export function combineObservers(observers: readonly Observer[]): RunObserver {
  const replica = observers.flatMap((observer) => observer.replica?.bind(observer) ?? []);
  const client = observers.flatMap((observer) => observer.client?.bind(observer) ?? []);
  const sent = observers.flatMap((observer) => observer.sent?.bind(observer) ?? []);
  const lost = observers.flatMap((observer) => observer.lost?.bind(observer) ?? []);
  const second = observers.flatMap((observer) => observer.second?.bind(observer) ?? []);
  const fact = observers.flatMap((observer) => observer.fact?.bind(observer) ?? []);
  const request = observers.flatMap((observer) => observer.request?.bind(observer) ?? []);
  const received = observers.flatMap((observer) => observer.controllerReceived?.bind(observer) ?? []);
  return {
    request: (event) => {
      for (const tell of request) tell(event);
    },
    replica: (id, record, flight) => {
      for (const tell of replica) tell(id, record, flight);
    },
    client: (id, record, flight) => {
      for (const tell of client) tell(id, record, flight);
    },
    controllerReceived: (flight) => {
      for (const tell of received) tell(flight);
    },
    sent: (flight) => {
      for (const tell of sent) tell(flight);
    },
    lost: (flight) => {
      for (const tell of lost) tell(flight);
    },
    second: (at) => {
      for (const tell of second) tell(at);
    },
    restored: (snapshot, at) => {
      for (const observer of observers) observer.restored?.(snapshot, at);
    },
    fact: (event) => {
      for (const tell of fact) tell(event);
    },
  };
}

/** Lets `added` observe a cluster too, after the observers that it already has. */
export function addObserver(state: { observer: RunObserver | undefined }, ...added: readonly Observer[]): void {
  state.observer = combineObservers([...(state.observer === undefined ? [] : [state.observer]), ...added]);
}
