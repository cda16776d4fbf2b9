import type { UiState } from "../uiState.ts";

export function isPuzzleOpen({ scenario }: Pick<UiState, "scenario">): boolean {
  return scenario?.puzzle !== undefined;
}
