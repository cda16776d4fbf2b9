/** The loss events whose writes are still only at risk, and the timeline's markers with those events relabelled. */
import type { ClusterEvent } from "../../../model/protocol/events/events.ts";
import type { LaneMark, RunState } from "../runState.ts";

type Marks = readonly LaneMark[];

interface RelabelledMarks {
  readonly requestIds: RunState["reportedAtRisk"];
  readonly events: readonly ClusterEvent[];
  readonly marks: Marks;
}

const NO_EVENTS: readonly ClusterEvent[] = [];

/** Views compare lists by identity, so an unchanged result must be the same list. */
const relabelCache = new WeakMap<Marks, RelabelledMarks>();

function relabel({ allShards, lanes: { marks }, reportedAtRisk: requestIds }: RunState): RelabelledMarks | undefined {
  // The shard overview has markers only for commands.
  if (allShards !== undefined || requestIds.length === 0) return undefined;
  const cached = relabelCache.get(marks);
  if (cached?.requestIds === requestIds) return cached;
  const idsAtRisk = new Set(requestIds);
  const isAtRisk = ({ event: { fact } }: LaneMark): boolean =>
    fact.kind === "writeLost" && idsAtRisk.has(fact.requestId);
  const result: RelabelledMarks = {
    requestIds,
    events: marks.filter(isAtRisk).map(({ event }) => event),
    marks: marks.map((mark) => (isAtRisk(mark) ? { ...mark, kind: "atRisk" } : mark)),
  };
  relabelCache.set(marks, result);
  return result;
}

export function selectTimelineMarks(state: RunState): Marks {
  return relabel(state)?.marks ?? (state.allShards ?? state.lanes).marks;
}

/** The `writeLost` events of the writes that an old leader has yet to roll back, oldest first. */
export function selectEventsAtRisk(state: RunState): readonly ClusterEvent[] {
  return relabel(state)?.events ?? NO_EVENTS;
}

const majorMarks = new WeakMap<Marks, Marks>();

/** Omits timeouts, which the outage bars show, and the election with which a run starts. */
export function omitMinorMarks(marks: Marks): Marks {
  const cached = majorMarks.get(marks);
  if (cached !== undefined) return cached;
  const first = marks.findIndex(({ kind }) => kind !== "election");
  const start = marks[first]?.kind === "leader" ? first + 1 : 0;
  const major = marks.slice(start).filter(({ kind }) => kind !== "stalled");
  majorMarks.set(marks, major);
  return major;
}
