/** The app's dependencies, which `main.tsx` creates and injects into the view. */

import type { ReadFileInWorker } from "../../data/importing/fileReading.ts";
import type { EmbeddingService } from "../../data/texts/embeddingService.ts";
import type { OpenTrialPool } from "../../drill/drillTypes.ts";
import type { OpenComparison } from "../../model/protocol/comparison.ts";
import type { MeasureExercises } from "../../model/protocol/lessons/classExercise.ts";
import type { PlanLessons, PlanScenes } from "../../model/protocol/lessons/lessonScenes.ts";
import type { JudgePuzzle } from "../../model/protocol/lessons/puzzle.ts";
import type { ClusterSession, ComputeHashAt } from "../../model/protocol/session.ts";
import type { MeasureCapacities } from "../../model/protocol/shards/shardingCapacity.ts";
import type { FrameSource } from "../store/frameSource.ts";
import type { ViewStore } from "../store/viewStore.ts";

export interface AppServices {
  readonly session: ClusterSession;
  readonly frames: FrameSource;
  readonly store: ViewStore;
  /** Computes other runs for a comparison, without touching the open one. */
  readonly openComparison: OpenComparison;
  readonly openTrialPool: OpenTrialPool;
  readonly planScenes: PlanScenes;
  readonly planLessons: PlanLessons;
  readonly measureCapacities: MeasureCapacities;
  readonly measureExercises: MeasureExercises;
  readonly judgePuzzle: JudgePuzzle;
  readonly computeHashAt: ComputeHashAt;
  readonly readFileInWorker: ReadFileInWorker;
  readonly embeddingService: EmbeddingService;
}
