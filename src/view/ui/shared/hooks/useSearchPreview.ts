/** Works out the search panel's preview. The panel, the stage and the narration use this hook, so that they agree. */

import { useMemo } from "react";
import { type ReplicaId, clientId as toClientId } from "../../../../base/ids.ts";
import { hasLeader } from "../../../../model/protocol/config/clusterTraits.ts";
import type { RunConfig } from "../../../../model/protocol/config/config.ts";
import type { SearchComparison } from "../../../../model/protocol/search/searchComparison.ts";
import { isResponsive } from "../../../narration/clusterHealth.ts";
import type { PreviewContext } from "../../../narration/search/previewStories.ts";
import { currentLeader } from "../../../store/clusterSelectors.ts";
import { getAnswerViaReplica } from "../../../store/search/clientResults.ts";
import { markResults } from "../../../store/search/markedResults.ts";
import type { ReadPrediction } from "../../../store/search/readPrediction.ts";
import { isPreviewShown, selectSearchingClient } from "../../../store/search/searchPanel.ts";
import type { SearchPanelState } from "../../../store/search/searchPanelState.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { useViewState } from "./appContext.ts";
import { useAnsweringReplica } from "./useAnsweringReplica.ts";

interface ClusterContext extends Pick<ViewState, "replicas" | "disconnectedLinks"> {
  readonly config: RunConfig;
  readonly prediction: ReadPrediction | undefined;
}

/** Another replica whose results are correct, preferably the leader, or undefined if there is none. */
function findCorrectReplica(
  comparison: SearchComparison,
  shownId: ReplicaId | undefined,
  replicas: ClusterContext["replicas"],
): ReplicaId | undefined {
  const leader = currentLeader(replicas)?.replicaId;
  const responsiveIds = new Set(replicas.filter(isResponsive).map(({ replicaId }) => replicaId));
  const otherAnswers = comparison.answers.filter(
    ({ alive, replicaId }) => alive && responsiveIds.has(replicaId) && replicaId !== shownId,
  );
  return otherAnswers
    .toSorted((a, b) => Number(b.replicaId === leader) - Number(a.replicaId === leader))
    .find((answer) => !markResults(comparison, answer).isWrong)?.replicaId;
}

/** The replica that serves a client, its results and lag, and a replica that would do better. */
export function derivePreview(
  { clientId = toClientId(1), replicaId: chosenId }: Pick<SearchPanelState, "clientId" | "replicaId">,
  comparison: SearchComparison,
  facts: ClusterContext,
): PreviewContext {
  const { prediction } = facts;
  const replicaId = chosenId ?? prediction?.replicaId;
  const isReplicaChosen = chosenId !== undefined;
  const local = comparison.answers.find((candidate) => candidate.replicaId === replicaId);
  // A chosen replica answers from its own data, whatever the read policy or the read quorum would add.
  const shownAnswer =
    replicaId === undefined || isReplicaChosen ? local : getAnswerViaReplica(comparison, facts, replicaId);
  const mustWait = !isReplicaChosen && shownAnswer?.alive === true && prediction?.waits === "yes";
  const answer = shownAnswer?.alive === true && !mustWait ? markResults(comparison, shownAnswer) : undefined;
  const { cluster } = facts.config;
  return {
    mergedCount: isReplicaChosen || hasLeader(cluster) || cluster.readQuorum === 1 ? undefined : cluster.readQuorum,
    clientId,
    replicaId,
    isReplicaChosen,
    mustWait,
    answer,
    lag: local?.lag,
    correctReplicaId: answer?.isWrong === false ? undefined : findCorrectReplica(comparison, replicaId, facts.replicas),
  };
}

/** False without clients, and inside a shard, whose results are only a part of what a client gets. */
export function canPreviewClient({ clients, sharded }: ViewState): boolean {
  return clients.length > 0 && sharded === undefined;
}

/** Returns undefined unless the search panel shows a preview and has its results. */
export function useSearchPreview(isShown: (state: ViewState) => boolean = isPreviewShown): PreviewContext | undefined {
  const comparison = useViewState((state) => (isShown(state) ? state.comparison : undefined));
  const clientId = useViewState(selectSearchingClient);
  const chosenId = useViewState(({ search }) => search.replicaId);
  const hasClient = useViewState(canPreviewClient);
  const config = useViewState((state) => state.config);
  const replicas = useViewState((state) => state.replicas);
  const disconnectedLinks = useViewState((state) => state.disconnectedLinks);
  const prediction = useAnsweringReplica(comparison && hasClient ? clientId : undefined);
  return useMemo(() => {
    if (comparison === undefined || config === undefined) return undefined;
    const members = comparison.answers.map(({ replicaId }) => replicaId);
    const first = comparison.answers.find(({ alive }) => alive)?.replicaId ?? members[0];
    // The chosen replica may have left the cluster.
    const replicaId = members.find((id) => id === chosenId) ?? (hasClient ? undefined : first);
    return derivePreview({ clientId, replicaId }, comparison, { config, replicas, disconnectedLinks, prediction });
  }, [clientId, chosenId, hasClient, comparison, config, replicas, disconnectedLinks, prediction]);
}
