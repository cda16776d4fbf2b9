import { type ReactNode, useId } from "react";
import type { Feature } from "../../../../model/protocol/config/featureTable.ts";
import { useUnsupportedReason } from "../hooks/useUnsupportedReason.ts";

/** Controls that need a feature. If the open run lacks the feature, they are disabled and a note says why. */
export function FeatureFields({ feature, children }: { readonly feature: Feature; readonly children: ReactNode }) {
  const id = useId();
  const reason = useUnsupportedReason(feature);
  if (reason === undefined) return children;
  return (
    <fieldset className="stack one-column" disabled aria-describedby={id}>
      {children}
      <p className="note" id={id}>
        {reason}
      </p>
    </fieldset>
  );
}
