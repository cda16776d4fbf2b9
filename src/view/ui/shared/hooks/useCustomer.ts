/** Works out the search panel's preview. The panel, the stage and the narration use this hook, so that they agree. */

import { useMemo } from "react";
import { clientId, type ReplicaId } from "../../../../base/ids.ts";
import { hasLeader } from "../../../../model/protocol/config/clusterTraits.ts";
import type { RunConfig } from "../../../../model/protocol/config/config.ts";
import type { SearchComparison } from "../../../../model/protocol/search/searchComparison.ts";
import { isResponsive } from "../../../narration/clusterHealth.ts";
import type { StorefrontContext } from "../../../narration/search/storefrontStories.ts";
import { currentLeader } from "../../../store/clusterSelectors.ts";
import { getAnswerViaReplica } from "../../../store/search/clientResults.ts";
import type { ReadPrediction } from "../../../store/search/readPrediction.ts";
import { isPreviewShown, selectSearchingClient } from "../../../store/search/searchPanel.ts";
import { buildStorefrontResults } from "../../../store/search/storefrontResults.ts";
import type { StorefrontState } from "../../../store/uiState.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { useView } from "./appContext.ts";
import { useAnsweringReplica } from "./useAnsweringReplica.ts";

interface ClusterContext extends Pick<ViewState, "replicas" | "cuts"> {
  readonly config: RunConfig;
  readonly policy: ReadPrediction | undefined;
}

/** Another replica whose results are correct, preferably the leader, or undefined if there is none. */
function findCorrectReplica(
  comparison: SearchComparison,
  server: ReplicaId | undefined,
  replicas: ClusterContext["replicas"],
): ReplicaId | undefined {
  const leader = currentLeader(replicas)?.replicaId;
  const awake = new Set(replicas.filter(isResponsive).map(({ replicaId }) => replicaId));
  const others = comparison.answers.filter(
    ({ alive, replicaId }) => alive && awake.has(replicaId) && replicaId !== server,
  );
  return others
    .toSorted((one, other) => Number(other.replicaId === leader) - Number(one.replicaId === leader))
    .find((answer) => !buildStorefrontResults(comparison, answer).isWrong)?.replicaId;
}

/** The replica that serves a client, its results and lag, and a replica that would do better. */
export function deriveCustomerState(
  { shop = clientId(1), server: instead }: StorefrontState,
  comparison: SearchComparison,
  facts: ClusterContext,
): StorefrontContext {
  const { policy } = facts;
  const server = instead ?? policy?.replicaId;
  const isInstead = instead !== undefined;
  const local = comparison.answers.find(({ replicaId }) => replicaId === server);
  // A chosen replica answers from its own data, whatever the read policy or the read quorum would add.
  const own = server === undefined || isInstead ? local : getAnswerViaReplica(comparison, facts, server);
  const waits = !isInstead && own?.alive === true && policy?.waits === "yes";
  const answer = own?.alive === true && !waits ? buildStorefrontResults(comparison, own) : undefined;
  const { cluster } = facts.config;
  return {
    merged: isInstead || hasLeader(cluster) || cluster.readQuorum === 1 ? undefined : cluster.readQuorum,
    shop,
    server,
    isInstead,
    waits,
    answer,
    behind: local?.behind,
    better: answer?.isWrong === false ? undefined : findCorrectReplica(comparison, server, facts.replicas),
  };
}

/** False without clients, and inside a shard, whose results are only a part of what a client gets. */
export function canPreviewClient({ clients, sharded }: ViewState): boolean {
  return clients.length > 0 && sharded === undefined;
}

/** Returns undefined unless the search panel shows a preview and has its results. */
export function useCustomer(): StorefrontContext | undefined {
  const comparison = useView((state) => (isPreviewShown(state) ? state.comparison : undefined));
  const shop = useView(selectSearchingClient);
  const chosen = useView(({ watched }) => watched?.server);
  const hasClient = useView(canPreviewClient);
  const config = useView((state) => state.config);
  const replicas = useView((state) => state.replicas);
  const cuts = useView((state) => state.cuts);
  const policy = useAnsweringReplica(comparison && hasClient ? shop : undefined);
  return useMemo(() => {
    if (comparison === undefined || config === undefined) return undefined;
    const members = comparison.answers.map(({ replicaId }) => replicaId);
    // The chosen replica may have left the cluster.
    const server = members.find((id) => id === chosen) ?? (hasClient ? undefined : members[0]);
    return deriveCustomerState({ shop, server }, comparison, { config, replicas, cuts, policy });
  }, [shop, chosen, hasClient, comparison, config, replicas, cuts, policy]);
}
