/** The app's dependencies, which `main.tsx` creates and injects into the view. */

import type { ReadFileInWorker } from "../../data/importing/fileReading.ts";
import type { EmbeddingService } from "../../data/texts/embeddingService.ts";
import type { OpenTrialPool } from "../../drill/drillTypes.ts";
import type { OpenComparison } from "../../model/protocol/comparison.ts";
import type { MeasureExercises } from "../../model/protocol/lessons/classExercise.ts";
import type { PlanLessons, PlanScenes } from "../../model/protocol/lessons/lessonScenes.ts";
import type { JudgePuzzle } from "../../model/protocol/lessons/puzzle.ts";
import type { ComputeHashAt, SessionReader } from "../../model/protocol/session.ts";
import type { MeasureCapacities } from "../../model/protocol/shards/shardingCapacity.ts";
import type { FrameSource } from "../store/frameSource.ts";
import type { ViewStore } from "../store/viewStore.ts";
import type { RunTransaction } from "./intentions/runTransaction.ts";

export interface AppServices {
  /** Reads the open run. Only an intention can change it. */
  readonly session: SessionReader;
  readonly intentions: Intentions;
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

/** The services of an intention whose turn has come. Virtual time stands still, and the store shows the real run. */
export interface Turn extends AppServices {
  readonly run: RunTransaction;
  /** Tells the user why the intention is not applied. */
  readonly refuse: (reason: string) => void;
}

export interface IntentionOptions {
  /** Set if the intention decides nothing from the run, as Play does. Time goes on, and the store may lag. */
  readonly isBlind?: boolean;
  /** Set for a seek to a fixed point. It takes the place of such a seek directly before it. */
  readonly isSeek?: boolean;
}

/** The queue of the user's actions. Use `intention()` to define one. */
export interface Intentions {
  /** True while an intention is being applied. */
  readonly isBusy: boolean;
  append<Result>(
    services: AppServices,
    apply: (turn: Turn) => Promise<Result>,
    options: IntentionOptions,
  ): Promise<Result | undefined>;
  /** Calls `input`. If that appends intentions, returns a promise that resolves once the store shows how they ended. */
  track(input: () => void): Promise<void> | undefined;
  /** Sets the function that is awaited after each intention, before the next one begins. It must not reject. */
  afterEach(listener: () => Promise<void>): void;
  /** Cancels the replay or the index that is being computed. The intentions behind it are still applied. */
  cancel(): void;
}
