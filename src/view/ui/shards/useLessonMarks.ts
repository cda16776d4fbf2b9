/** The demands of a lesson on the picture of all shards. */
import { between, millis } from "../../../base/units.ts";
import type { Scene } from "../../../model/protocol/scene.ts";
import type { MachineId } from "../../../model/protocol/shards.ts";
import { type CourseStep, goalOf, playOf, sceneOf } from "../../store/course.ts";
import { useView } from "../appContext.ts";
import { lookOf } from "../course/CoursePins.tsx";

/** A death that the script has this soon after a question is the death that the question is about. */
const AT_ONCE = millis(10);

interface LessonMarks {
  /** True while a question waits for its answer. No sign of trouble may tell the answer then. */
  readonly isHidden: boolean;
  /** The machines that die as soon as the question is answered. */
  readonly dying: readonly MachineId[];
  /** The step of the lesson if it points at this machine, and otherwise undefined. */
  readonly lookedAt: (machine: MachineId) => CourseStep | undefined;
  /** True if the last search that lacked a shard stays beside the newest one. */
  readonly hasTwoSearches: boolean;
  /** True if the scene measures something else than moves. The marks of copies that have moved would distract from it. */
  readonly hidesMoved: boolean;
}

/** True if the sentence or the question of `scene` has measures, and none of them counts moves. */
function measuresNoMoves({ provided = [], ask }: Scene): boolean {
  const measures = [...provided, ...(ask === undefined ? [] : [ask, ...(ask.provided ?? [])])];
  return measures.length > 0 && measures.every(({ measure }) => measure.of !== "moves");
}

export function useLessonMarks(): LessonMarks {
  const play = useView(playOf);
  const script = useView(({ lesson }) => lesson?.inputs.commands) ?? [];
  const stop = play?.step === "asking" ? goalOf(play) : undefined;
  const dying = script.flatMap(({ at, command }) =>
    command.kind === "crash" && stop !== undefined && at > stop && between(stop, at) <= AT_ONCE
      ? [command.replicaId]
      : [],
  );
  const looked = play && lookOf(play);
  const scene = play && sceneOf(play);
  return {
    isHidden: play?.step === "asking",
    dying,
    lookedAt: (machine) => (machine === looked || dying.includes(machine) ? play?.step : undefined),
    hasTwoSearches: scene?.picture === "twoSearches",
    hidesMoved: scene !== undefined && measuresNoMoves(scene),
  };
}
