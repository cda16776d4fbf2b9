/**
 * Selects the timeline lane in which the user answers a lesson question by sketching the expected lag or queue depth.
 */
import type { ReplicaId } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import { getSceneAnswer, getSceneQuestion, type LessonProgress, selectLessonProgress } from "./lessonProgress.ts";

export interface SketchLane {
  readonly lane: "lag" | "queue";
  readonly replica: ReplicaId;
  readonly from: Micros;
  readonly to: Micros;
  /** The value at the upper edge, in the unit of the question: seconds or entries. */
  readonly yMax: number;
}

/** The sketch is visible while the user draws it, and afterwards next to the actual curve. */
const VISIBLE_PHASES: ReadonlySet<LessonProgress["step"]> = new Set(["asking", "watching", "answered"]);

/** Returns undefined unless the current question asks for a sketch of lag or queue depth. */
export function selectSketchLane(state: Parameters<typeof selectLessonProgress>[0]): SketchLane | undefined {
  const progress = selectLessonProgress(state);
  if (progress === undefined || !VISIBLE_PHASES.has(progress.step)) return undefined;
  const [question, truth, from] = [
    getSceneQuestion(progress),
    getSceneAnswer(progress),
    progress.plan[progress.sceneIndex]?.at,
  ];
  if (question?.kind !== "draw" || truth === undefined || from === undefined) return undefined;
  const { measure } = question;
  if (measure.of !== "lag" && measure.of !== "queue") return undefined;
  // While the question is open, the scale must not depend on the answer.
  const values = progress.step === "asking" ? [] : [truth.value, ...truth.curve];
  const yMax = Math.max(question.highest, ...values.filter((value) => !Number.isNaN(value)));
  return { lane: measure.of, replica: measure.replica, from, to: truth.reveal, yMax };
}
