import type { ReactNode } from "react";
import { isLessonLoading } from "../../../store/lessons/lectureState.ts";
import { useViewState } from "../../shared/hooks/appContext.ts";

/** Shows that a lesson or a replay is being computed. The worker does not report how far it has got. */
export function LoadingBar(): ReactNode {
  return useViewState(isLessonLoading) ? (
    <progress className="full-width block" aria-label="Computing the run" />
  ) : null;
}
