/** The demands of a lesson on the picture of all shards. */
import { between, millis } from "../../../base/units.ts";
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
  return {
    isHidden: play?.step === "asking",
    dying,
    lookedAt: (machine) => (machine === looked || dying.includes(machine) ? play?.step : undefined),
    hasTwoSearches: play !== undefined && sceneOf(play)?.picture === "twoSearches",
  };
}
