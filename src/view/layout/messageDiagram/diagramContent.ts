/** What a message diagram says, in words and without positions. The layout and every export read only this. */
import type { Address } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import type { EventId } from "../../../model/protocol/events/chronicle.ts";
import type { ClusterStatus } from "../../../model/protocol/steps/clusterStatus.ts";

export interface DiagramColumn {
  readonly address: Address;
  readonly name: string;
  /** A second line under the name, such as the region. */
  readonly detail?: string | undefined;
  readonly isStandIn?: true;
}

/** `logged` is not applied yet, `result` ends a client's operation, and `term` has the colour of its column's term. */
export type MarkTone = "plain" | "logged" | "result" | "warning" | "lost" | "term";

/** A box on a column's line: a value, a new role, or the result of an operation. */
export interface DiagramMark {
  readonly address: Address;
  readonly text: string;
  readonly tone: MarkTone;
  /** A few words below the box, such as "stale". */
  readonly note?: string | undefined;
}

export interface DiagramStep {
  /** Undefined for a row that is no event, such as the initial state. A routine row has the id of its last event. */
  readonly id: EventId | undefined;
  readonly at: Micros;
  /** The column in which the step happens. Undefined for a band across all columns. */
  readonly actor: Address | undefined;
  /** The text of a band: a fault, the faults that began earlier, or folded heartbeats. */
  readonly band?: { readonly text: string; readonly isRoutine: boolean } | undefined;
  readonly marks: readonly DiagramMark[];
  /** A few words beside the actor's line, such as the reason for a refusal. */
  readonly note?: string | undefined;
  /** The step in full sentences. It says nothing about later steps. */
  readonly caption: string;
  /** The cluster after the step. */
  readonly status: ClusterStatus;
}

/** One end of an arrow. `step` is an index into the steps; undefined if the event has no row. */
export interface ArrowEnd {
  readonly at: Micros;
  readonly step: number | undefined;
}

export interface DiagramArrow {
  /** The id of the message. */
  readonly id: number;
  readonly from: Address;
  readonly to: Address;
  /** Empty for an arrow without a label. */
  readonly label: string;
  readonly term: number | undefined;
  readonly start: ArrowEnd;
  /** Where the message arrived or was lost. For a message in flight, `at` is the time at which it is due. */
  readonly end: ArrowEnd;
  readonly fate: "arrived" | "lost" | "inFlight";
  /** True for a message that is drawn faintly, because nothing waits for it. */
  readonly isMinor: boolean;
}

/** A client's operation, as indexes into the steps. */
export interface DiagramOperation {
  readonly client: Address;
  /** Undefined if the operation began before the first step. */
  readonly firstStep: number | undefined;
  /** Undefined while the operation is open. */
  readonly lastStep: number | undefined;
}

export interface DiagramContent {
  readonly columns: readonly DiagramColumn[];
  /** In the order in which they happened. The first step is the initial state, and has no id. */
  readonly steps: readonly DiagramStep[];
  readonly arrows: readonly DiagramArrow[];
  readonly operations: readonly DiagramOperation[];
  /** The time at which the diagram ends. */
  readonly now: Micros;
}
