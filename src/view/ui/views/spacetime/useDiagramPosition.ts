/** Which part of the run the message diagram shows: the followed item or everything, and up to which time. */
import { useCallback, useEffect, useState } from "react";
import type { Micros } from "../../../../base/units.ts";
import type { DiagramSelection } from "../../../store/openViews.ts";
import { useServices } from "../../shared/hooks/appContext.ts";
import type { DiagramScope } from "./Toolbar.tsx";

export interface DiagramPosition {
  readonly scope: DiagramScope;
  /** The times at which the pages end that the user has scrolled back through. Empty at the playhead. */
  readonly pageEnds: readonly Micros[];
  /** The event or message to bring into view. */
  readonly target: DiagramSelection | undefined;
}

/** The diagram returns to the playhead when a paused run moves. It opens at the selection, if there is one. */
export function useDiagramPosition(): readonly [DiagramPosition, (change: Partial<DiagramPosition>) => void] {
  const { store } = useServices();
  const [position, setPosition] = useState<DiagramPosition>(() => ({
    scope: "item",
    pageEnds: [],
    target: store.getState().spacetimeSelection,
  }));
  const move = useCallback((change: Partial<DiagramPosition>) => setPosition((old) => ({ ...old, ...change })), []);
  useEffect(
    () =>
      store.subscribe((state, before) => {
        const hasMoved = state.isPlaying || state.virtualNow !== before.virtualNow;
        if ((hasMoved && !before.isPlaying) || state.runId !== before.runId) move({ pageEnds: [], target: undefined });
        if (state.chosenItem !== before.chosenItem) move({ scope: "item", pageEnds: [], target: undefined });
      }),
    [store, move],
  );
  return [position, move];
}
