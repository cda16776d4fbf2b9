/** Offers to show the search on two replicas side by side, when their answers differ. */

import { type ReactNode, useState } from "react";
import { useShallow } from "zustand/react/shallow";
import type { ReplicaId } from "../../../../../base/ids.ts";
import type { ReplicaPair, SearchComparison } from "../../../../../model/protocol/search/searchComparison.ts";
import { formatNames } from "../../../../store/format.ts";
import { findDisagreeingReplicas } from "../../../../store/search/searchPair.ts";
import { LinkButton } from "../../../shared/controls/LinkButton.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";

/**
 * Under a steady load of writes, answers differ only briefly. The offer therefore stays until the query, the run or
 * the shard changes.
 */
export function PairOffer({ comparison }: { readonly comparison: SearchComparison }): ReactNode {
  const { store } = useServices();
  const subject = useViewState(useShallow(({ query, runId, shard }) => [query.vector, runId, shard]));
  const [last, setLast] = useState<{
    readonly comparison: SearchComparison;
    readonly subject: typeof subject;
    readonly pair: ReplicaPair | undefined;
  }>();
  const isMember = (id: ReplicaId): boolean => comparison.answers.some(({ replicaId }) => replicaId === id);
  const keptPair = last?.subject === subject && last.pair?.every(isMember) ? last.pair : undefined;
  if (last?.comparison !== comparison)
    setLast({ comparison, subject, pair: findDisagreeingReplicas(comparison) ?? keptPair });
  if (keptPair === undefined) return null;
  const openPair = (): void => store.getState().openMapPair(keptPair);
  return (
    <LinkButton isStandalone onPress={openPair}>
      Compare {formatNames(keptPair)} side by side
    </LinkButton>
  );
}
