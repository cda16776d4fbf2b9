/** Which part of the run the message diagram shows: the followed item or everything, and up to which time. */
import { useCallback, useEffect, useState } from "react";
import type { Micros } from "../../../../base/units.ts";
import type { DiagramSelection } from "../../../store/openViews.ts";
import { useServices } from "../../shared/hooks/appContext.ts";
import type { DiagramScope } from "./Toolbar.tsx";

export interface DiagramPosition {
  readonly scope: DiagramScope;
  /** True if everything is shown only because the target is no step of the item. */
  readonly isWidened: boolean;
  /** The times at which the pages end that the user has scrolled back through. Empty at the playhead. */
  readonly pageEnds: readonly Micros[];
  /** The event or message to bring into view. */
  readonly target: DiagramSelection | undefined;
}

export const AT_PLAYHEAD: Pick<DiagramPosition, "pageEnds" | "target"> = { pageEnds: [], target: undefined };

/** The diagram returns to the playhead when a paused run changes, and when "Why?" closes. */
export function useDiagramPosition(): readonly [DiagramPosition, (change: Partial<DiagramPosition>) => void] {
  const { store } = useServices();
  const [position, setPosition] = useState<DiagramPosition>({ ...AT_PLAYHEAD, scope: "item", isWidened: false });
  const move = useCallback((change: Partial<DiagramPosition>) => setPosition((old) => ({ ...old, ...change })), []);
  useEffect(
    () =>
      store.subscribe((state, before) => {
        const hasMoved = state.isPlaying || state.virtualNow !== before.virtualNow || state.runHash !== before.runHash;
        if ((hasMoved && !before.isPlaying) || state.runId !== before.runId) move(AT_PLAYHEAD);
        if (state.chosenItem !== before.chosenItem) move({ ...AT_PLAYHEAD, scope: "item", isWidened: false });
        if (state.why === undefined && before.why !== undefined) move({ ...AT_PLAYHEAD, isWidened: false });
      }),
    [store, move],
  );
  return [position, move];
}
