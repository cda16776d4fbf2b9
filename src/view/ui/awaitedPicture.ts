/** Holds back the sentence of a lesson until its picture stands, so that nobody reads it and goes on without seeing. */
import { useEffect, useLayoutEffect } from "react";
import { useServices, useView } from "./appContext.ts";

/** Real milliseconds after which the sentence is said without its picture, whose code may never arrive. */
const PATIENCE = 8_000;

/** Makes the sentence wait whenever `place` names another step that has a picture of its own. */
export function useAwaitedPicture(place: string | undefined): void {
  const { store } = useServices();
  useLayoutEffect(() => {
    if (place === undefined) return undefined;
    store.setState({ awaitsPicture: true });
    const release = () => store.setState({ awaitsPicture: false });
    const timer = setTimeout(release, PATIENCE);
    return () => {
      clearTimeout(timer);
      release();
    };
  }, [store, place]);
}

/** Lets a sentence that waits for this picture be said, once `stands` is true. */
export function usePictureStands(stands: boolean): void {
  const { store } = useServices();
  const isAwaited = useView(({ awaitsPicture }) => awaitsPicture);
  useEffect(() => {
    if (stands && isAwaited) store.setState({ awaitsPicture: false });
  }, [store, stands, isAwaited]);
}
