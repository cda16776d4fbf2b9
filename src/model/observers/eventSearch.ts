/** Looks for the next fact of a kind, like a commit, while a run is computed event by event. It changes nothing. */
import type { ReplicaId } from "../../base/ids.ts";
import type { RunObserver } from "../cluster/observer.ts";
import { getShard, type Run } from "../cluster/run.ts";
import { type ClusterEvent, isKeyEvent } from "../protocol/events/events.ts";
import type { NextEventRequest, SeekableEvent } from "../protocol/session.ts";
import { combineObservers } from "./combineObservers.ts";

/** True if `event` is a fact of `eventKind`. A commit is not reported as a fact; {@link EventSearch} finds it. */
export function isWantedEvent(eventKind: SeekableEvent, event: ClusterEvent): boolean {
  const { fact } = event;
  switch (eventKind) {
    case "election":
      return fact.kind === "electionStarted" && !fact.preVote;
    case "decision":
      return fact.kind === "declaredDown" || fact.kind === "leaderAppointed" || fact.kind === "inSyncChanged";
    case "leader":
      return fact.kind === "becameLeader";
    case "commit":
      return false;
    case "lost":
      return fact.kind === "writeLost";
    case "broken":
      return fact.kind === "verdictBroken" && fact.promised;
    case "turn":
      return isKeyEvent(event);
  }
}

/** Observes `run` until the fact has happened, or until {@link leave} is called. */
export class EventSearch {
  readonly #run: Run;
  readonly #to: NextEventRequest;
  /** Commit index of each replica, by cluster. */
  readonly #commits: readonly Map<ReplicaId, number>[];
  /** The observer that each cluster had before the search. It keeps observing. */
  readonly #observers: readonly (RunObserver | undefined)[];
  #hasSeen = false;

  constructor(run: Run, to: NextEventRequest) {
    this.#run = run;
    this.#to = to;
    this.#observers = run.clusters.map(({ state }) => state.observer);
    for (const [shard, cluster] of run.clusters.entries()) {
      const startPosition = getShard({ clusters: to.after }, shard);
      const onEvent = (event: ClusterEvent) => {
        if (cluster.lastSequence > startPosition.lastSequence && isWantedEvent(to.next, event)) this.#hasSeen = true;
      };
      cluster.state.observer = combineObservers([cluster.state.observer ?? {}, { fact: onEvent }]);
    }
    this.#commits = run.clusters.map(
      ({ replicas }) => new Map([...replicas.values()].map(({ id, commitIndex }) => [id, commitIndex])),
    );
  }

  /** True if the fact has happened. Read this after every event. */
  get hasSeen(): boolean {
    if (this.#to.next === "commit") this.#lookForCommit();
    return this.#hasSeen;
  }

  leave(): void {
    for (const [index, { state }] of this.#run.clusters.entries()) state.observer = this.#observers[index];
  }

  #lookForCommit(): void {
    for (const [index, { replicas, event }] of this.#run.clusters.entries()) {
      const isBehind = event > getShard({ clusters: this.#to.after }, index).event;
      const commitIndexes = this.#commits[index];
      for (const { id, commitIndex, role } of replicas.values()) {
        if (role === "leader" && commitIndex > (commitIndexes?.get(id) ?? 0) && isBehind) this.#hasSeen = true;
        commitIndexes?.set(id, commitIndex);
      }
    }
  }
}
