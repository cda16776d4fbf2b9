/** The source of the recommendations: a replica, or a client with its read policy. */

import { useShallow } from "zustand/react/shallow";
import { type Address, clientIds, isClient, isReplica, type ReplicaId } from "../../../../../../base/ids.ts";
import type { SearchComparison } from "../../../../../../model/protocol/search/searchComparison.ts";
import type { ReplicaSummary } from "../../../../../store/runState.ts";
import { getAnswerViaReplica } from "../../../../../store/search/clientResults.ts";
import type { ReadPrediction } from "../../../../../store/search/readPrediction.ts";
import { useViewState } from "../../../../shared/hooks/appContext.ts";
import { useAnsweringReplica } from "../../../../shared/hooks/useAnsweringReplica.ts";
import { useReplicaIds } from "../../../../shared/hooks/useReplicaIds.ts";
import { canPreviewClient } from "../../../../shared/hooks/useSearchPreview.ts";

export interface PreviewSource {
  readonly choices: readonly Address[];
  readonly source: Address | undefined;
  /** Set if the source is a client. */
  readonly prediction: ReadPrediction | undefined;
  readonly replica: ReplicaSummary | undefined;
}

export function usePreviewSource(): PreviewSource {
  const replicas = useViewState((state) => state.replicas);
  const clients = useViewState((state) => (canPreviewClient(state) ? state.clients.length : 0));
  const chosenSource = useViewState(({ search }) => search.replicaId ?? search.clientId);
  const choices: readonly Address[] = [...clientIds(clients), ...useReplicaIds()];
  const source = choices.find((candidate) => candidate === chosenSource) ?? choices[0];
  const prediction = useAnsweringReplica(source !== undefined && isClient(source) ? source : undefined);
  const replicaId: ReplicaId | undefined = source === undefined || !isReplica(source) ? prediction?.replicaId : source;
  return {
    choices,
    source,
    prediction,
    replica: replicas.find((candidate) => candidate.replicaId === replicaId),
  };
}

/** Replaces the own answer of a client's replica with the answer that it would return, which may be a merged one. */
export function useClientComparison(
  comparison: SearchComparison | undefined,
  replicaId: ReplicaId | undefined,
): SearchComparison | undefined {
  const { config, replicas, disconnectedLinks } = useViewState(
    useShallow(({ config, replicas, disconnectedLinks }) => ({ config, replicas, disconnectedLinks })),
  );
  if (comparison === undefined || config === undefined || replicaId === undefined) return comparison;
  const returnedAnswer = getAnswerViaReplica(comparison, { config, replicas, disconnectedLinks }, replicaId);
  const answers = comparison.answers.map((answer) =>
    answer.replicaId === replicaId && returnedAnswer ? { ...returnedAnswer, replicaId } : answer,
  );
  return { ...comparison, answers };
}
