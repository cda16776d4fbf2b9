/** Compare fills the page below the toolbar. In a presentation it is a dialog, so that the lecture goes on behind it. */
import { type ReactNode, useEffect, useRef } from "react";
import { DialogFrame } from "../../shared/controls/DialogFrame.tsx";
import { useViewState } from "../../shared/hooks/appContext.ts";

interface CompareFrameProps {
  readonly description: string | undefined;
  readonly children: ReactNode;
}

export function CompareFrame({ description, children }: CompareFrameProps): ReactNode {
  const isPresented = useViewState(({ isPresenting }) => isPresenting);
  const closeView = useViewState((state) => state.closeView);
  const region = useRef<HTMLElement>(null);
  useEffect(() => region.current?.focus({ preventScroll: true }), []);
  if (isPresented)
    return (
      <DialogFrame title="Compare" description={description} wide="page" onClose={closeView}>
        {children}
      </DialogFrame>
    );
  return (
    <section className="compare-page no-focus-ring column gap-3" aria-label="Compare" ref={region} tabIndex={-1}>
      <h2 className="large bold row tap-target">Compare</h2>
      {description === undefined ? null : <p className="muted">{description}</p>}
      {children}
    </section>
  );
}
