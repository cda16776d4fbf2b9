import type { ReactNode } from "react";
import { useViewState } from "../../../shared/hooks/appContext.ts";
import { StepControls } from "./StepControls.tsx";

/** The step buttons of a page on which no panel has them. */
export default function StepBar(): ReactNode {
  const isFollowing = useViewState(({ layout }) => layout.isFollowing);
  return (
    <section className="step-bar pad-x-3 pad-y-1 flex-none" aria-label="Step buttons">
      <StepControls hasItem={isFollowing} />
    </section>
  );
}
