/** Gauges for the questions of lessons. Each gauge observes a run for a span, and gives one number. */
import { type ClientId, type ReplicaId, slotOf, type Term } from "../../base/ids.ts";
import { between, type Micros, toMillis, toSeconds } from "../../base/units.ts";
import { membersNow } from "../cluster/group.ts";
import type { ClusterState } from "../cluster/state.ts";
import { liveLeader } from "../cluster/world.ts";
import type { ClientEvent, ClusterEvent } from "../protocol/events.ts";
import type { RequestId } from "../protocol/log.ts";
import type { Measure } from "../protocol/scene.ts";
import type { Gauge, GaugeSpan, LookingGauge } from "./gauge.ts";
import { doomedByReplica } from "./losses.ts";
import { distanceOf, leadingMember } from "./metrics.ts";
import { monitorOf } from "./monitor.ts";
import { type Observer, together } from "./observers.ts";
import { quantilesOf } from "./quantiles.ts";
import { hasWrite } from "./receipts.ts";
import {
  countFoundItems,
  countSearches,
  type Judge,
  newAnswerJudge,
  rankInAnswer,
  timeOfSearch,
} from "./searchGauges.ts";

/** The measure that a gauge is made for, and its span. */
export interface Gauged {
  readonly measure: Measure;
  readonly span: GaugeSpan;
}

type Saved = Extract<ClientEvent, { kind: "writeAcknowledged" }>;

/** An observer that calls `tell` for every write acknowledged within the span. */
function whenSaved({ from, to }: GaugeSpan, tell: (saved: Saved, client: ClientId, at: Micros) => void): Observer {
  return {
    fact: ({ at, ...event }: ClusterEvent) => {
      if (event.source !== "client" || event.fact.kind !== "writeAcknowledged" || at < from || at >= to) return;
      tell(event.fact, event.clientId, at);
    },
  };
}

/** Number of replicas that have the first write of the span on disk when its client hears that it is acknowledged. */
function copies(state: ClusterState, span: GaugeSpan): LookingGauge {
  let held: number | null = null;
  const { lineage } = monitorOf(state).truth;
  const observer = whenSaved(span, ({ version, operation: { id } }) => {
    held ??= state.members.filter(({ disk }) => hasWrite(lineage, disk, id, version)).length;
  });
  return { observer, read: () => held };
}

function writeTime(span: GaugeSpan): LookingGauge {
  const times: number[] = [];
  const observer = whenSaved(span, ({ latency }) => times.push(toMillis(latency)));
  return { observer, read: () => quantilesOf(times).p50 };
}

function saved(span: GaugeSpan, clients: readonly ClientId[] | undefined): LookingGauge {
  let count = 0;
  const observer = whenSaved(span, (_, client) => {
    if (clients === undefined || clients.includes(client)) count += 1;
  });
  return { observer, read: () => count };
}

function refused({ from, to }: GaugeSpan): LookingGauge {
  let count = 0;
  const fact = ({ at, fact: { kind } }: ClusterEvent) => {
    if ((kind === "writeFailed" || kind === "writeUnknown") && at >= from && at < to) count += 1;
  };
  return { observer: { fact }, read: () => count };
}

function served(span: GaugeSpan): LookingGauge {
  const clients = new Set<ClientId>();
  const observer = whenSaved(span, (_, client) => clients.add(client));
  return { observer, read: () => clients.size };
}

function downAtSave(state: ClusterState, span: GaugeSpan): LookingGauge {
  let down: number | null = null;
  const observer = whenSaved(span, () => {
    down = state.members.filter(({ alive }) => !alive).length;
  });
  return { observer, read: () => down };
}

/** Number of terms in which the writes of the span were written: each has a leader of its own. */
function leaders(span: GaugeSpan): LookingGauge {
  const terms = new Set<Term>();
  const observer = whenSaved(span, ({ version }) => terms.add(version.term));
  return { observer, read: () => terms.size };
}

function elections({ from, to }: GaugeSpan): LookingGauge {
  let won = 0;
  const fact = ({ at, fact: { kind } }: ClusterEvent) => {
    // A leader with which the run begins has won no election.
    if (kind === "becameLeader" && at > 0 && at >= from && at < to) won += 1;
  };
  return { observer: { fact }, read: () => won };
}

/** Gauge of the times without an acknowledged write, those at both ends of the span included. `sum` makes one number of them. */
function ofPauses(span: GaugeSpan, sum: (pauses: readonly Micros[]) => number): LookingGauge {
  const pauses: Micros[] = [];
  let last = span.from;
  const observer = whenSaved(span, (_saved, _client, at) => {
    pauses.push(between(last, at));
    last = at;
  });
  return { observer, read: () => sum([...pauses, between(last, span.to)]) };
}

/** Number of writes, acknowledged within the span, that are lost or about to be; with "kept", number of the others. */
function fate(state: ClusterState, span: GaugeSpan, wanted: "lost" | "kept"): LookingGauge {
  const known = new Set<RequestId>();
  const gone = new Set<RequestId>();
  const { fact: heard } = whenSaved(span, ({ requestId }) => known.add(requestId));
  const observer: Observer = {
    fact: (event) => {
      heard?.(event);
      if (event.fact.kind === "writeLost") gone.add(event.fact.requestId);
    },
  };
  const read = () => {
    const undone = new Set(gone);
    for (const { requestId } of doomedByReplica(state, monitorOf(state)).flat()) undone.add(requestId);
    const lost = [...known].filter((requestId) => undone.has(requestId)).length;
    return wanted === "lost" ? lost : known.size - lost;
  };
  return { observer, read };
}

/** Gauge of the highest value that the function `now` returns at any reading, the last one included. */
function highest(now: () => number): LookingGauge {
  let most = 0;
  const look = () => {
    const value = now();
    most = Math.max(most, value);
    return value;
  };
  return { observer: {}, now: look, read: () => Math.max(look(), most) };
}

/** Returns a function that measures how far a replica is behind: in seconds for "lag", else in entries or items. */
function behind(state: ClusterState, replica: ReplicaId, of: "lag" | "queue" | "lacks"): () => number {
  return () => {
    const { lastLeader, peers } = monitorOf(state);
    const member = state.members[slotOf(replica)];
    if (member === undefined) return 0;
    const { lag, entries, queued } = distanceOf(peers, leadingMember(state, lastLeader), member, state);
    if (of === "lag") return toSeconds(lag);
    return of === "queue" ? queued : entries;
  };
}

/** The gauge for one measure of a cluster. A measure that only a store of shards has is always null here. */
export function gaugeOf(state: ClusterState, { measure, span }: Gauged, judge: Judge | undefined): LookingGauge {
  switch (measure.of) {
    case "copies":
      return copies(state, span);
    case "writeTime":
      return writeTime(span);
    case "lag":
    case "queue":
      return highest(behind(state, measure.replica, measure.of));
    case "lagAtEnd":
      return { observer: {}, read: behind(state, measure.replica, "lag") };
    case "lacks":
      return { observer: {}, read: behind(state, measure.replica, "lacks") };
    case "leader":
      return { observer: {}, read: () => liveLeader(state)?.id ?? 0 };
    case "saved":
      return saved(span, measure.clients);
    case "refused":
      return refused(span);
    case "served":
      return served(span);
    case "lost":
    case "kept":
      return fate(state, span, measure.of);
    case "downAtSave":
      return downAtSave(state, span);
    case "voters":
    case "learners":
      return { observer: {}, read: () => membersNow(state)[measure.of].length };
    case "leaders":
      return leaders(span);
    case "elections":
      return elections(span);
    case "pause":
      return ofPauses(span, (pauses) => pauses.reduce((longest, one) => Math.max(longest, toMillis(one)), 0));
    case "pauses":
      return ofPauses(span, (pauses) => pauses.filter((one) => one > measure.longerThan).length);
    case "unanswered":
    case "emptyAnswers":
    case "answers":
    case "wrongAnswers":
      return countSearches(span, measure.of, measure.client, judge);
    case "found":
      return countFoundItems(span, measure.client);
    case "searchTime":
      return timeOfSearch(span, measure.client);
    case "place":
      return rankInAnswer(span, measure.client, measure.id);
    case "whole":
    case "partial":
    case "slowestSearch":
    case "recall":
    case "unled":
    case "stopped":
    case "moves":
      return { observer: {}, read: () => null };
  }
}

/** Begins the measurements `wanted` in a run that has not reached their spans. They replace the run's observer. */
export function gaugesOf(state: ClusterState, wanted: readonly Gauged[]): readonly Gauge[] {
  const judge = wanted.some(({ measure }) => measure.of === "wrongAnswers") ? newAnswerJudge(state) : undefined;
  const gauges = wanted.map((one) => gaugeOf(state, one, judge));
  state.observer = together([...(judge === undefined ? [] : [judge]), ...gauges].map(({ observer }) => observer));
  return gauges;
}
