/** Presenting the page to a class. */

import type { Lecture } from "../lessons/lectureState.ts";

export interface PresentingState {
  readonly isPresenting: boolean;
  /** The lecture's state. It outlives `isPresenting`, so that leaving presenter mode by accident does not lose votes. */
  readonly lecture: Lecture | undefined;
  /** The name of the suggested lecture that Next lesson follows. Undefined follows the catalog. */
  readonly followedLecture: string | undefined;
}

export const INITIAL_PRESENTING_STATE: PresentingState = {
  isPresenting: false,
  lecture: undefined,
  followedLecture: undefined,
};

/** Ends the presentation but keeps its vote counts. */
export function stopPresenting({ lecture }: PresentingState): Partial<PresentingState> {
  return {
    isPresenting: false,
    lecture: lecture && {
      ...lecture,
      isBlack: false,
      classSession: lecture.classSession && { ...lecture.classSession, showsCode: false },
    },
  };
}
