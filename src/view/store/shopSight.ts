/** The answer that the customer of a shop gets. The page and the phones of a class judge it with the same functions. */
import type { ClientId, ReplicaId } from "../../base/ids.ts";
import { kindOfCluster, type RunConfig } from "../../model/protocol/config.ts";
import type { Frame } from "../../model/protocol/frame.ts";
import { leaderlessOf } from "../../model/protocol/inForce.ts";
import { nearestCopies } from "../../model/protocol/roundTrips.ts";
import type { ReplicaAnswer, SearchComparison } from "../../model/protocol/searchComparison.ts";
import { type Reach, reachableFrom } from "./clusterShape.ts";
import { answersTogether, type CustomerAnswer, customerAnswer, type SeenProduct } from "./customerAnswer.ts";
import { policyAnswer } from "./policyAnswer.ts";

export interface ShopSight {
  /** The replica that the shop asks; undefined if it reaches none that would answer. */
  readonly server: ReplicaId | undefined;
  /** Undefined if no replica answers, or if the shop has to wait for newer data. */
  readonly answer: CustomerAnswer | undefined;
}

/** The answer of the replica `server` to a customer. Without a leader, it also asks the replicas nearest to it. */
export function answerOfServer(
  comparison: SearchComparison,
  facts: Reach & { readonly config: RunConfig },
  server: ReplicaId,
): ReplicaAnswer | undefined {
  const { config } = facts;
  const own = comparison.answers.find(({ replicaId }) => replicaId === server);
  if (own?.alive !== true || kindOfCluster(config.cluster) === "led") return own;
  const reached = reachableFrom(facts, server);
  const asked = nearestCopies(config, server).filter((id) => id === server || reached.includes(id));
  const { confirmNeighbours } = leaderlessOf(config.cluster);
  return answersTogether(comparison, asked.slice(0, config.cluster.readQuorum), confirmNeighbours);
}

export function sightOfShop(frame: Frame, comparison: SearchComparison, shop: ClientId): ShopSight {
  const { replicaId: server, waits } = policyAnswer(frame, shop);
  const own = server === undefined || waits === "yes" ? undefined : answerOfServer(comparison, frame, server);
  return { server, answer: own?.alive === true ? customerAnswer(comparison, own) : undefined };
}

/** True for a product that is shown with another price than its newest saved one. */
export function hasOldPrice({ item: { payload }, isShown, now }: SeenProduct): boolean {
  return isShown && payload.kind === "product" && now?.kind === "product" && now.priceCents !== payload.priceCents;
}
