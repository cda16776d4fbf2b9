/** The timeline's markers as of now. They call a write lost only when the counters do. */
import { classifyLosses } from "./lostWrites.ts";
import type { LaneMark, RunState } from "./runState.ts";

type Marks = readonly LaneMark[];

/** The timeline compares lists by identity, so an unchanged result must be the same list. */
const relabelled = new WeakMap<Marks, { readonly pending: Marks; readonly marks: Marks }>();

export function selectTimelineMarks(state: RunState): Marks {
  const { marks } = state.allShards ?? state.lanes;
  // Doomed writes have no marker yet, and earlier markers belong to earlier losses.
  const count = classifyLosses(state).pending - state.doomedWrites;
  if (count <= 0) return marks;
  const past = marks.filter(({ kind, event }) => kind === "lost" && event.sequence <= state.travelled.fact);
  const pending = past.slice(-count);
  if (pending.length === 0) return marks;
  const known = relabelled.get(marks);
  if (known?.pending.length === pending.length && known.pending[0] === pending[0]) return known.marks;
  const atRisk = new Set(pending);
  const result = marks.map((mark): LaneMark => (atRisk.has(mark) ? { ...mark, kind: "atRisk" } : mark));
  relabelled.set(marks, { pending, marks: result });
  return result;
}
