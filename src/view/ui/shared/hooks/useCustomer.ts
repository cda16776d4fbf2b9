/**
 * Works out which replica serves the customer window and what it returns. The window, arrow, narration and counters all
 * use this hook, so that they agree.
 */
import { useMemo } from "react";
import type { ReplicaId } from "../../../../base/ids.ts";
import type { RunConfig } from "../../../../model/protocol/config.ts";
import type { SearchComparison } from "../../../../model/protocol/searchComparison.ts";
import { isResponsive } from "../../../narration/clusterHealth.ts";
import type { StorefrontContext } from "../../../narration/storefrontStories.ts";
import { getAnswerViaReplica } from "../../../store/clientResults.ts";
import { currentLeader } from "../../../store/clusterSelectors.ts";
import type { ReadPrediction } from "../../../store/readPrediction.ts";
import { buildStorefrontResults } from "../../../store/storefrontResults.ts";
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
  { shop, server: instead }: StorefrontState,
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
  return {
    shop,
    server,
    isInstead,
    waits,
    answer,
    behind: local?.behind,
    better: answer?.isWrong === false ? undefined : findCorrectReplica(comparison, server, facts.replicas),
  };
}

/** Returns undefined while the customer window is closed or has no results yet. */
export function useCustomer(): StorefrontContext | undefined {
  const watched = useView((state) => state.watched);
  const comparison = useView((state) => state.comparison);
  const config = useView((state) => state.config);
  const replicas = useView((state) => state.replicas);
  const cuts = useView((state) => state.cuts);
  const policy = useAnsweringReplica(watched?.shop);
  return useMemo(
    () =>
      watched === undefined || comparison === undefined || config === undefined
        ? undefined
        : deriveCustomerState(watched, comparison, { config, replicas, cuts, policy }),
    [watched, comparison, config, replicas, cuts, policy],
  );
}
