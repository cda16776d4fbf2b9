/** Buttons that several stories of a store offer, among them the one that repairs the most. */

import { isClient } from "../../base/ids.ts";
import type { StoreFrame } from "../../model/protocol/frame.ts";
import { machineName, shardName } from "../../model/protocol/shards.ts";
import { cutsInShard } from "../store/wholeStore.ts";
import type { Step } from "./shape.ts";
import { isAwake, reachOf, type Situation } from "./situation.ts";
import { giving, healing } from "./steps.ts";
import { isBeyondShops, type StoreScene, situationIn, withCopiesOn } from "./storeScene.ts";

/** A button that may repair something, with the store as it would be afterwards. */
interface Remedy {
  readonly step: Step;
  readonly after: StoreFrame;
}

const HEALING: Step = { ...healing(), key: "h" };

function remediesFor({ store, dead, paused }: StoreScene): readonly Remedy[] {
  const healed = store.cuts.length === 0 ? [] : [{ step: HEALING, after: { ...store, cuts: [] } }];
  const started = dead.map(({ id }) => ({
    step: giving(`Start ${machineName(id)} again`, { kind: "restart", replicaId: id }),
    after: withCopiesOn(store, [id], (copy) => ({ ...copy, alive: true })),
  }));
  const resumed = paused.map(({ id }) => ({
    step: giving(`Let ${machineName(id)} go on`, { kind: "resume", replicaId: id }),
    after: withCopiesOn(store, [id], ({ status, ...copy }) => ({
      ...copy,
      status: { ...status, conditions: { ...status.conditions, paused: false } },
    })),
  }));
  return [...healed, ...started, ...resumed];
}

/** The largest number of running copies that one of them reaches, itself included. */
function largestGroup(situation: Situation): number {
  return Math.max(0, ...situation.alive.filter(isAwake).map((one) => reachOf(situation, one).filter(isAwake).length));
}

/**
 * The button that connects the most copies with each other, in the shards to which no shop can save or else in all
 * shards. A shard that no shop reaches makes it the button that heals.
 */
export function mending(scene: StoreScene): Step | undefined {
  const { stuck, store, cluster, facts } = scene;
  if (stuck.some(({ situation }) => isBeyondShops(situation))) return HEALING;
  const shards = stuck.length > 0 ? stuck.map(({ shard }) => shard) : store.shards.map((_, shard) => shard);
  const gain = ({ after }: Remedy) =>
    shards.reduce((sum, shard) => sum + largestGroup(situationIn(after, shard, cluster, facts.clients)), 0);
  // A cut that parts no copies of the stopped shards is not what stops them.
  const partsCopies = (shard: number) => cutsInShard(store, shard).some(({ from, to }) => ![from, to].some(isClient));
  const canHelp = ({ step }: Remedy) => step !== HEALING || stuck.length === 0 || shards.some(partsCopies);
  return remediesFor(scene)
    .filter(canHelp)
    .toSorted((a, b) => gain(b) - gain(a))[0]?.step;
}

export function looking(shard: number): Step {
  return { label: `Look into shard ${shardName(shard)}`, action: { kind: "showShard", shard } };
}

export const AT_REAL_SPEED: Step = { label: "Watch it at real speed", action: { kind: "play", rate: 1 } };
