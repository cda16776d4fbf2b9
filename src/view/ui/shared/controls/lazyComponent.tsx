/**
 * Lazily loaded components, which are prefetched when the browser is idle. A fallback message replaces a component that
 * fails to load or throws.
 */
import { type ComponentType, type ReactNode, useContext, useEffect, useEffectEvent, useState } from "react";
import { lazyModule } from "../../../../base/lazyModules.ts";
import { retryWithBackoff } from "../browser/retry.ts";
import { AppContext } from "../hooks/appContext.ts";
import { ErrorBoundary } from "./ErrorBoundary.tsx";
import { ErrorFallback, ErrorFallbackDialog } from "./ErrorFallback.tsx";

interface LazyComponentOptions<Props> {
  /** The content that is shown during loading. */
  readonly fallback?: ReactNode;
  /** For overlays only. Returns the function that closes the overlay, or undefined while it is closed. */
  readonly getCloser?: (props: Props) => (() => void) | undefined;
  /** Hides load errors, because another component that shares the code already reports them. */
  readonly isQuiet?: boolean;
}

/** Registers an open overlay, so that Escape and Back call `close`. */
export function useOverlay(close: (() => void) | undefined): void {
  const store = useContext(AppContext)?.store;
  const isOpen = close !== undefined;
  const closeNow = useEffectEvent(() => close?.());
  useEffect(() => {
    if (!isOpen || store === undefined) return undefined;
    const overlay = () => closeNow();
    store.getState().overlayOpened(overlay);
    return () => store.getState().overlayClosed(overlay);
  }, [isOpen, store]);
}

/** Creates a lazily loaded component. `name` starts the message shown on failure, as in "The map". */
export function lazyComponent<Props extends object>(
  name: string,
  load: () => Promise<{ readonly default: ComponentType<Props> }>,
  { fallback = null, getCloser, isQuiet = false }: LazyComponentOptions<Props> = {},
): ComponentType<Props> {
  const script = lazyModule(load);
  return function LazyComponent(props: Props) {
    const [Loaded, setLoaded] = useState(() => script.loaded?.default);
    const [isMissing, setMissing] = useState(false);
    const close = getCloser?.(props);
    const isShown = getCloser === undefined || close !== undefined;
    useOverlay(close);
    /** Number of presses on "Try again". Each press starts an attempt immediately. */
    const [retryCount, setRetryCount] = useState(0);
    // biome-ignore lint/correctness/useExhaustiveDependencies(retryCount): each click starts a new attempt.
    useEffect(() => {
      if (Loaded !== undefined || !isShown) return undefined;
      let isCancelled = false;
      retryWithBackoff(script.load, {
        onMissing: () => isCancelled || setMissing(true),
        isStillNeeded: () => !isCancelled,
      }).then(
        ({ default: component }) => isCancelled || setLoaded(() => component),
        // The component was unmounted or closed while loading.
        () => undefined,
      );
      return () => {
        isCancelled = true;
      };
    }, [Loaded, isShown, retryCount]);
    const onRetry = () => setRetryCount(retryCount + 1);
    if (Loaded !== undefined) {
      return (
        <ErrorBoundary name={name}>
          <Loaded {...props} />
        </ErrorBoundary>
      );
    }
    if (!isMissing || isQuiet) return fallback;
    if (getCloser === undefined) return <ErrorFallback name={name} onRetry={onRetry} />;
    return close === undefined ? null : <ErrorFallbackDialog name={name} onRetry={onRetry} onClose={close} />;
  };
}
