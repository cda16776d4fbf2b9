/** The objects with which the page works: `main.tsx` makes them and passes them to the view. */

import type { ReadElsewhere } from "../../data/reading.ts";
import type { OpenComparison } from "../../model/protocol/comparison.ts";
import type { JudgePuzzle } from "../../model/protocol/puzzle.ts";
import type { PlanMany, PlanScenes } from "../../model/protocol/scene.ts";
import type { ClusterSession } from "../../model/protocol/session.ts";
import type { MeasureTurns } from "../../model/protocol/turn.ts";
import type { MeasureStores } from "../../model/protocol/worth.ts";
import type { FrameSource } from "../store/frameSource.ts";
import type { ViewStore } from "../store/viewStore.ts";

export interface AppServices {
  readonly session: ClusterSession;
  readonly frames: FrameSource;
  readonly store: ViewStore;
  /** Computes other runs for a comparison, without touching the open one. */
  readonly openComparison: OpenComparison;
  readonly planScenes: PlanScenes;
  readonly planMany: PlanMany;
  readonly measureStores: MeasureStores;
  readonly measureTurns: MeasureTurns;
  readonly judgePuzzle: JudgePuzzle;
  /** Reads a person's file in another thread. */
  readonly readElsewhere: ReadElsewhere;
}
