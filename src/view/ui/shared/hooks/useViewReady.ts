/** Delays a lesson's text until its view has rendered, so that nobody moves on without seeing the view. */
import { useEffect, useLayoutEffect } from "react";
import { useServices, useViewState } from "./appContext.ts";

/** After this time the text is shown anyway, because the view's code may never load. */
const VIEW_READY_TIMEOUT_MS = 8_000;

/** Starts waiting whenever `stepKey` changes. Pass undefined for a step that has no view of its own. */
export function useWaitForView(stepKey: string | undefined): void {
  const { store } = useServices();
  useLayoutEffect(() => {
    if (stepKey === undefined) return undefined;
    store.getState().awaitSceneView();
    const release = () => store.getState().sceneViewReady();
    const timer = setTimeout(release, VIEW_READY_TIMEOUT_MS);
    return () => {
      clearTimeout(timer);
      release();
    };
  }, [store, stepKey]);
}

/** Releases the delayed text once `isReady` is true. */
export function useReportViewReady(isReady: boolean): void {
  const { store } = useServices();
  const isAwaited = useViewState(({ isAwaitingView }) => isAwaitingView);
  useEffect(() => {
    if (isReady && isAwaited) store.getState().sceneViewReady();
  }, [store, isReady, isAwaited]);
}
