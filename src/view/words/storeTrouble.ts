/** Short words for each shard and each copy that cannot do its work now. */
import { slotOf } from "../../base/ids.ts";
import type { ClusterConfig } from "../../model/protocol/config.ts";
import type { StoreFrame } from "../../model/protocol/frame.ts";
import type { ReplicaSummary } from "../store/runFacts.ts";
import { canSave, copiesOf, isAwake, reachOf, type Situation } from "./situation.ts";
import {
  asNextLeader,
  couldElect,
  isBeyondShops,
  isSaving,
  type Shops,
  servesShops,
  situationIn,
} from "./storeScene.ts";

export interface ShardTrouble {
  /** The reason why no shop can save to the shard, such as "no leader", "no shop" or "1 of 3"; undefined if shops can. */
  readonly why: string | undefined;
  /** True when some copy of the shard can save, whether a shop reaches it or not. */
  readonly works: boolean;
  /** A word for each running copy that cannot do its work, in the order of the copies; undefined for the others. */
  readonly copies: readonly (string | undefined)[];
}

function whyNoSaves(situation: Situation): string | undefined {
  if (servesShops(situation, "now")) return undefined;
  if (isSaving(situation) || isBeyondShops(situation)) return "no shop";
  const { alive, total } = situation;
  const most = Math.max(0, ...alive.map((copy) => copiesOf(situation, asNextLeader(situation, copy))));
  return couldElect(situation) || most === total ? "no leader" : `${most} of ${total}`;
}

function copyTrouble(situation: Situation, copy: ReplicaSummary): string | undefined {
  if (!copy.alive) return undefined;
  if (copy.conditions.paused) return "paused";
  if (copy.conditions.refusesWrites && copy.role !== "leader") return "refuses";
  if (copy.quarantined) return "no vote";
  if (copy.role === "leader" && canSave(situation, copy)) return undefined;
  const awake = situation.alive.filter(isAwake);
  const group = reachOf(situation, copy).filter(isAwake).length;
  if (group < awake.length && group < situation.majority) return "cut off";
  if (isSaving(situation) || couldElect(situation)) return undefined;
  return group === 1 ? "alone" : "too few";
}

/** The trouble of each shard of a store, by the number of the shard. */
export function troublesOf(store: StoreFrame, cluster: ClusterConfig, shops: Shops): readonly ShardTrouble[] {
  return store.shards.map(({ copies }, shard) => {
    const situation = situationIn(store, shard, cluster, shops);
    const voters = copies.map((_, slot) =>
      situation.facts.replicas.find(({ replicaId }) => slotOf(replicaId) === slot),
    );
    return {
      why: whyNoSaves(situation),
      works: isSaving(situation),
      copies: voters.map((copy) => copy && copyTrouble(situation, copy)),
    };
  });
}
