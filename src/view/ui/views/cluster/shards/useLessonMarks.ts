/** Works out what the current lesson step highlights or hides in the shard grid. */
import { millis, timeBetween } from "../../../../../base/units.ts";
import type { Scene } from "../../../../../model/protocol/lessons/lessonScenes.ts";
import type { MachineId } from "../../../../../model/protocol/shards/shards.ts";
import {
  getCurrentScene,
  getStopTime,
  type LessonPhase,
  selectLessonProgress,
} from "../../../../store/lessons/lessonProgress.ts";
import { useViewState } from "../../../shared/hooks/appContext.ts";
import { getHighlightedMember } from "../../../teaching/lessons/LessonMarkers.tsx";

/** A scripted crash this soon after a question is taken to be the subject of the question. */
const IMMINENT_CRASH_WINDOW = millis(10);

interface LessonMarks {
  /** True while a question is open. Fault indicators are hidden then, because they would give away the answer. */
  readonly isHidden: boolean;
  /** The machines that die as soon as the question is answered. */
  readonly failingMachines: readonly MachineId[];
  /** The step of the lesson if it points at this machine, and otherwise undefined. */
  readonly highlightPhaseOf: (machine: MachineId) => LessonPhase | undefined;
  /** True if the last search that lacked a shard stays beside the newest one. */
  readonly hasTwoSearches: boolean;
  /** True if the scene is not about moves, so that marks on moved replicas would be a distraction. */
  readonly hidesMoveMarks: boolean;
}

/** True if the sentence or the question of `scene` has measures, and none of them counts moves. */
function measuresNoMoves({ provided = [], ask }: Scene): boolean {
  const measures = [...provided, ...(ask === undefined ? [] : [ask, ...(ask.provided ?? [])])];
  return measures.length > 0 && measures.every(({ measure }) => measure.of !== "moves");
}

export function useLessonMarks(): LessonMarks {
  const progress = useViewState(selectLessonProgress);
  const script = useViewState(({ scenario }) => scenario?.inputs.commands) ?? [];
  const stop = progress?.step === "asking" ? getStopTime(progress) : undefined;
  const failingMachines = script.flatMap(({ at, command }) =>
    command.kind === "crash" && stop !== undefined && at > stop && timeBetween(stop, at) <= IMMINENT_CRASH_WINDOW
      ? [command.replicaId]
      : [],
  );
  const highlighted = progress && getHighlightedMember(progress);
  const scene = progress && getCurrentScene(progress);
  return {
    isHidden: progress?.step === "asking",
    failingMachines,
    highlightPhaseOf: (machine) =>
      machine === highlighted || failingMachines.includes(machine) ? progress?.step : undefined,
    hasTwoSearches: scene?.picture === "twoSearches",
    hidesMoveMarks: scene !== undefined && measuresNoMoves(scene),
  };
}
