/** One number that is measured in a run, for a question of a lesson. */
import type { Micros } from "../../../base/units.ts";
import type { Observer } from "../combineObservers.ts";

export interface Gauge {
  /** The number; null while there is nothing to measure. Read it when the run has reached the end of the span. */
  read(): number | null;
  /** The current value, for a curve. */
  now?(): number;
}

export interface GaugeSpan {
  readonly from: Micros;
  readonly to: Micros;
}

export interface ObservingGauge extends Gauge {
  readonly observer: Observer;
}
