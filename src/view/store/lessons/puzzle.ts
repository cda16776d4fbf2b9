import type { UiState } from "../uiState.ts";

/** True while the open scenario is a puzzle. */
export function isPuzzleOpen({ scenario }: Pick<UiState, "scenario">): boolean {
  return scenario?.puzzle !== undefined;
}
