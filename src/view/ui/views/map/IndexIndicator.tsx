/** The index indicator of one replica, for views that replace the stage. */
import { type ReactNode, useEffect, useRef } from "react";
import type { ReplicaId } from "../../../../base/ids.ts";
import { hasIndexOrRefresh } from "../../../../model/protocol/config/effectiveConfig.ts";
import { describeIndexState, selectWithheld } from "../../../store/search/indexState.ts";
import { createIndexFigure } from "../../drawing/figures/indexFigure.ts";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import "./indexIndicator.css";

/** Renders nothing in a run without an index or a refresh interval. It follows the frames without a React render. */
export function IndexIndicator({ replicaId }: { readonly replicaId: ReplicaId }): ReactNode {
  const { frames } = useServices();
  const isShown = useViewState(({ config }) => config !== undefined && hasIndexOrRefresh(config.cluster));
  const withheld = useViewState(selectWithheld);
  const container = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    if (!isShown || container.current === null) return undefined;
    const figure = createIndexFigure(container.current);
    const unsubscribe = frames.subscribe((frame) => {
      const replica = frame.replicas.find((candidate) => candidate.replicaId === replicaId);
      figure.draw(replica && describeIndexState(replica, frame, withheld));
    });
    return () => {
      unsubscribe();
      figure.remove();
    };
  }, [frames, replicaId, isShown, withheld]);
  return isShown ? <p className="index-indicator small" ref={container} /> : null;
}
