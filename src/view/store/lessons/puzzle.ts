import type { UiState } from "../uiState.ts";

/** True while the open scenario is a puzzle. */
export function isPuzzleOpen({ lesson }: Pick<UiState, "lesson">): boolean {
  return lesson?.puzzle !== undefined;
}
