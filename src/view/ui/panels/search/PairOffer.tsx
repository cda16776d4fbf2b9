/** Offers to show the search on two replicas side by side, when their answers differ. */
import { type ReactNode, useState } from "react";
import type { ReplicaPair, SearchComparison } from "../../../../model/protocol/searchComparison.ts";
import { formatNames } from "../../../store/format.ts";
import { findDisagreeingReplicas } from "../../../store/searchPair.ts";
import { CRAMPED_VIEWPORT } from "../../browser/breakpoints.ts";
import { LinkButton } from "../../controls/LinkButton.tsx";
import { useServices, useView } from "../../hooks/appContext.ts";
import { useMediaQuery } from "../../hooks/useMediaQuery.ts";

/** Under a steady load of writes, answers differ only briefly. The offer therefore stays until the query changes. */
export function PairOffer({ comparison }: { readonly comparison: SearchComparison }): ReactNode {
  const { store } = useServices();
  const vector = useView((state) => state.question.vector);
  const isCramped = useMediaQuery(CRAMPED_VIEWPORT);
  const [last, setLast] = useState<{
    readonly comparison: SearchComparison;
    readonly vector: Float32Array | undefined;
    readonly pair: ReplicaPair | undefined;
  }>();
  const kept = last?.vector === vector ? last?.pair : undefined;
  if (last?.comparison !== comparison)
    setLast({ comparison, vector, pair: findDisagreeingReplicas(comparison) ?? kept });
  if (kept === undefined) return null;
  const open = (): void => {
    store.getState().showPicture("map");
    if (store.getState().picture === "map") store.setState({ mapPair: kept, ...(isCramped && { sheetOpen: false }) });
  };
  return (
    <LinkButton isTarget onPress={open}>
      Compare {formatNames(kept)} side by side
    </LinkButton>
  );
}
