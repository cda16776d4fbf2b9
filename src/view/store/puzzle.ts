import type { InterfaceState } from "./interfaceState.ts";

/** True while the open run is that of a puzzle. */
export function isPuzzled({ lesson }: Pick<InterfaceState, "lesson">): boolean {
  return lesson?.puzzle !== undefined;
}
