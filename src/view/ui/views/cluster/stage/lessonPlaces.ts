/** Reads from a lesson's script what needs a place on the stage: replicas that will join, and the logs. */
import { nameOf, replicaIds } from "../../../../../base/ids.ts";
import type { Frame } from "../../../../../model/protocol/frame.ts";
import type { ReservedPlaces } from "../../../../layout/membership/reservedPlaces.ts";
import { selectLessonProgress } from "../../../../store/lessons/lessonProgress.ts";
import type { ViewState } from "../../../../store/viewStore.ts";
import { findLiveLeader } from "../../../drawing/figures/replicaViewModel.ts";

const LOG_WORDS = /\b(logs?|entry|entries)\b/i;

/** True for a whole lesson or puzzle, including experiments in it, so that the boxes keep their rows. */
export function isLessonAboutLogs({ scenario }: Pick<ViewState, "scenario">): boolean {
  const scenes = (scenario?.lesson ?? scenario?.suspendedLesson?.scenario.lesson)?.scenes ?? [];
  const texts = scenes.flatMap(({ picture, say, ask }) => (picture ? [] : [say, ask?.words, ask?.hint, ask?.after]));
  return LOG_WORDS.test([...texts, scenario?.puzzle?.situation, scenario?.puzzle?.hints].join());
}

/** Returns undefined outside a lesson, and in a lesson that neither adds nor removes replicas. */
export function reserveLessonPlaces(
  state: Pick<ViewState, "scenario" | "lessonProgress">,
  frame: Frame,
): ReservedPlaces | undefined {
  const scenario = state.scenario?.lesson === undefined ? state.scenario?.suspendedLesson?.scenario : state.scenario;
  if (scenario === undefined || frame.sharded !== undefined) return undefined;
  const initialCount = scenario.inputs.config.cluster.replicaCount;
  let total = initialCount;
  let hasRemoval = false;
  for (const { command } of scenario.inputs.commands) {
    if (command.kind === "addReplica" || command.kind === "replaceReplica") total += 1;
    if (command.kind === "changeMembers") total = Math.max(total, ...command.voters);
    hasRemoval ||= command.kind === "removeReplica" || command.kind === "changeMembers";
  }
  if (total === initialCount && !hasRemoval) return undefined;
  const progress = selectLessonProgress(state);
  const narratedScenes =
    progress?.lesson.scenes.slice(0, progress.sceneIndex + (progress.step === "coming" ? 0 : 1)) ?? [];
  const announcedReplicas = replicaIds(total)
    .slice(frame.replicas.length)
    .filter((id) => narratedScenes.some(({ say, ask }) => `${say} ${ask?.words}`.includes(nameOf(id))));
  // During a partition, a new replica starts on the leader's side.
  return {
    initialCount,
    total,
    announcedReplicas,
    sameSideAs: announcedReplicas.length === 0 ? undefined : findLiveLeader(frame),
  };
}
