/** The parts of a stage layout that show the in-sync set and the running timeouts. */
import type { ReplicaId } from "../../../base/ids.ts";
import type { Countdown } from "../../../model/protocol/controller/controller.ts";
import type { Box, Point } from "../geometry.ts";

/** One timeout or, on a stage without space for a bar each, all timeouts of one kind. */
export interface CountdownGroup {
  readonly kind: Countdown["kind"];
  readonly replicas: readonly ReplicaId[];
}

export interface CountdownBox extends Box, CountdownGroup {
  /** True for one line of large text, and false for two lines of small text. */
  readonly isLarge: boolean;
}

export type Polygon = readonly Point[];

export interface InSyncLabel extends Box {
  readonly labelLength: "sentence" | "name" | "short";
}

export interface InSyncOutline {
  /** Convex polygons that together contain the set's replicas, and no other replica. */
  readonly areas: readonly Polygon[];
  /** A label for each area, or none if they do not all fit. */
  readonly labels: readonly InSyncLabel[];
}
