/** The newest answer that the customer in the open window of a shop gets. */
import { useMemo } from "react";
import type { ReplicaId } from "../../../base/ids.ts";
import type { RunConfig } from "../../../model/protocol/config.ts";
import type { SearchComparison } from "../../../model/protocol/searchComparison.ts";
import { currentLeader } from "../../store/clusterShape.ts";
import { customerAnswer } from "../../store/customerAnswer.ts";
import type { WatchedShop } from "../../store/interfaceState.ts";
import type { PolicyAnswer } from "../../store/policyAnswer.ts";
import { answerOfServer } from "../../store/shopSight.ts";
import type { ViewState } from "../../store/viewStore.ts";
import type { Watching } from "../../words/customer.ts";
import { isAwake } from "../../words/situation.ts";
import { useView } from "../appContext.ts";
import { usePolicyAnswer } from "../usePolicyAnswer.ts";

interface Facts extends Pick<ViewState, "replicas" | "cuts"> {
  readonly config: RunConfig;
  readonly policy: PolicyAnswer | undefined;
}

/** Another replica that would answer right, preferably the leader; undefined if every other answer is wrong too. */
function betterThan(
  comparison: SearchComparison,
  server: ReplicaId | undefined,
  replicas: Facts["replicas"],
): ReplicaId | undefined {
  const leader = currentLeader(replicas)?.replicaId;
  const awake = new Set(replicas.filter(isAwake).map(({ replicaId }) => replicaId));
  const others = comparison.answers.filter(
    ({ alive, replicaId }) => alive && awake.has(replicaId) && replicaId !== server,
  );
  return others
    .toSorted((one, other) => Number(other.replicaId === leader) - Number(one.replicaId === leader))
    .find((answer) => !customerAnswer(comparison, answer).isWrong)?.replicaId;
}

/** The facts about the window `watched` of a shop from which its story is told. */
export function customerFacts(
  { shop, server: instead }: WatchedShop,
  comparison: SearchComparison,
  facts: Facts,
): Watching {
  const { policy } = facts;
  const server = instead ?? policy?.replicaId;
  const own = server === undefined ? undefined : answerOfServer(comparison, facts, server);
  const isInstead = instead !== undefined;
  const waits = !isInstead && own?.alive === true && policy?.waits === "yes";
  const answer = own?.alive === true && !waits ? customerAnswer(comparison, own) : undefined;
  return {
    shop,
    server,
    isInstead,
    waits,
    answer,
    behind: comparison.answers.find(({ replicaId }) => replicaId === server)?.behind,
    better: answer?.isWrong === false ? undefined : betterThan(comparison, server, facts.replicas),
  };
}

/** The facts about the open window of a shop. Undefined while no window is open, or before the first answer. */
export function useCustomer(): Watching | undefined {
  const watched = useView((state) => state.watched);
  const comparison = useView((state) => state.comparison);
  const config = useView((state) => state.config);
  const replicas = useView((state) => state.replicas);
  const cuts = useView((state) => state.cuts);
  const policy = usePolicyAnswer(watched?.shop);
  return useMemo(
    () =>
      watched === undefined || comparison === undefined || config === undefined
        ? undefined
        : customerFacts(watched, comparison, { config, replicas, cuts, policy }),
    [watched, comparison, config, replicas, cuts, policy],
  );
}
