/** The buttons that take a result to the map and to the Write panel. */
import type { ReactNode } from "react";
import { showOnMap } from "../../../../../controllers/viewNavigation.ts";
import { selectLessonProgress } from "../../../../../store/lessons/lessonProgress.ts";
import { Button } from "../../../../shared/controls/Button.tsx";
import { useServices, useViewState } from "../../../../shared/hooks/appContext.ts";

interface ResultLinksProps {
  readonly itemId: string;
  /** Defaults to the open shard. */
  readonly shard: number | undefined;
  /** False if the item exists nowhere, and so has no dot. */
  readonly exists: boolean;
}

export function ResultLinks({ itemId, shard, exists }: ResultLinksProps): ReactNode {
  const services = useServices();
  const isScripted = useViewState((state) => selectLessonProgress(state) !== undefined);
  const canWrite = useViewState((state) => state.clients.length > 0);
  const write = (): void => services.store.getState().writeToItem(itemId, shard);
  if (isScripted) return null;
  return (
    <div className="result-links buttons">
      {exists ? <Button onClick={() => showOnMap(services, itemId)}>Show on the map</Button> : null}
      {canWrite ? <Button onClick={write}>Write to it</Button> : null}
    </div>
  );
}
