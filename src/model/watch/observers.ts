/** Joins several observers of one run, each interested in some of its events, into one. */
import type { RunObserver } from "../cluster/observer.ts";
import type { RebuildNews } from "../protocol/healing.ts";
import type { MergedAnswer, MoveNews } from "../protocol/shards.ts";

export interface Observer extends Partial<RunObserver> {
  /** The observer of one shard of a store; absent if shards are not observed. */
  ofShard?(shard: number): Observer;
  /** Called when a search has ended in every shard of a store. */
  merged?(answer: MergedAnswer): void;
  /** Called when a copy of a shard begins to move to another machine, arrives there, or stays after all. */
  moved?(news: MoveNews): void;
  /** Called when a new copy starts in the place of a lost one, gets its vote, or is called off. */
  rebuilt?(news: RebuildNews): void;
}

/**
 * One observer that passes every event on to all of `observers` that want events of its kind. The others are left out
 * beforehand: a run has thousands of events in a virtual minute, and most observers want few kinds.
 */
export function together(observers: readonly Observer[]): RunObserver {
  const replica = observers.flatMap((observer) => observer.replica?.bind(observer) ?? []);
  const client = observers.flatMap((observer) => observer.client?.bind(observer) ?? []);
  const sent = observers.flatMap((observer) => observer.sent?.bind(observer) ?? []);
  const lost = observers.flatMap((observer) => observer.lost?.bind(observer) ?? []);
  const second = observers.flatMap((observer) => observer.second?.bind(observer) ?? []);
  const fact = observers.flatMap((observer) => observer.fact?.bind(observer) ?? []);
  return {
    replica: (id, record, flight) => {
      for (const tell of replica) tell(id, record, flight);
    },
    client: (id, record, flight) => {
      for (const tell of client) tell(id, record, flight);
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
    fact: (event) => {
      for (const tell of fact) tell(event);
    },
  };
}
