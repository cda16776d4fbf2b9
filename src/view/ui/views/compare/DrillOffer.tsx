/** Leads from a comparison without a fault to the failover drill, which supplies the failures. */
import type { ReactNode } from "react";
import type { ComparisonRequest } from "../../../../model/protocol/comparison.ts";
import { useAction } from "../../shared/controls/ActionButton.tsx";
import { Button } from "../../shared/controls/Button.tsx";
import { useViewState } from "../../shared/hooks/appContext.ts";
import { includesFault } from "./ownFaults.ts";

export function DrillOffer({ request }: { readonly request: ComparisonRequest }): ReactNode {
  const { name, isAllowed, perform } = useAction("view-drill");
  // A presentation cannot show the drill.
  const isPresenting = useViewState(({ isPresenting }) => isPresenting);
  if (includesFault(request) || !isAllowed || isPresenting) return null;
  return (
    <div className="row gap-3 wrap pad-y-3">
      <Button kind="main" onClick={perform}>
        {name}
      </Button>
      <p>The failover drill tries standard failures. To compare your own, cause a fault and open Compare again.</p>
    </div>
  );
}
