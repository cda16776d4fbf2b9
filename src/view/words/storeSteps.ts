/** Buttons that several stories of a store offer, among them the one that repairs the most. */
import type { StoreFrame } from "../../model/protocol/frame.ts";
import { type MachineId, machineName, shardName } from "../../model/protocol/shards.ts";
import type { ReplicaSummary } from "../store/runFacts.ts";
import type { Step, StoryAction } from "./shape.ts";
import { isAwake, reachOf, type Situation } from "./situation.ts";
import { type StoreScene, situationIn } from "./storeScene.ts";

export type ShardCopy = StoreFrame["shards"][number]["copies"][number];

type Order = Extract<StoryAction, { readonly kind: "give" }>["commands"][0];

/** Buttons that may repair something, each with the store as it would be afterwards. */
function remediesFor({ store, dead, paused, cutOff }: StoreScene): readonly (Step & { readonly after: StoreFrame })[] {
  const remedy = (label: string, command: Order, after: Partial<StoreFrame>, key?: string) => ({
    label,
    action: { kind: "give" as const, commands: [command] as const },
    after: { ...store, ...after },
    ...(key === undefined ? {} : { key }),
  });
  const withCopies = (id: MachineId, change: (copy: ShardCopy) => ShardCopy) =>
    store.shards.map((shard) => ({
      ...shard,
      copies: shard.copies.map((copy) => (copy.machine === id ? change(copy) : copy)),
    }));
  return [
    ...(cutOff.length === 0 ? [] : [remedy("Heal the network", { kind: "heal" }, { cuts: [] }, "h")]),
    ...dead.map(({ id }) => {
      const shards = withCopies(id, (copy) => ({ ...copy, alive: true }));
      return remedy(`Start ${machineName(id)} again`, { kind: "restart", replicaId: id }, { shards });
    }),
    ...paused.map(({ id }) => {
      const shards = withCopies(id, ({ status, ...copy }) => ({
        ...copy,
        status: { ...status, conditions: { ...status.conditions, paused: false } },
      }));
      return remedy(`Let ${machineName(id)} go on`, { kind: "resume", replicaId: id }, { shards });
    }),
  ];
}

/** For each running copy, the group of running copies that it reaches. */
function groupsIn(situation: Situation): readonly (readonly ReplicaSummary[])[] {
  return situation.alive.filter(isAwake).map((one) => {
    const reached = reachOf(situation, one);
    return situation.alive.filter((other) => reached.includes(other.replicaId) && isAwake(other));
  });
}

/** The button that connects the most copies with each other, in the shards that cannot save or else in all shards. */
export function mending(scene: StoreScene): Step | undefined {
  const { stuck, store, cluster } = scene;
  const shards = stuck.length > 0 ? stuck.map(({ shard }) => shard) : store.shards.map((_, shard) => shard);
  const gain = ({ after }: { readonly after: StoreFrame }) =>
    shards.reduce((sum, shard) => {
      const sizes = groupsIn(situationIn(after, shard, cluster)).map(({ length }) => length);
      return sum + Math.max(0, ...sizes);
    }, 0);
  const [best] = remediesFor(scene).toSorted((a, b) => gain(b) - gain(a));
  if (best === undefined) return undefined;
  const { after: _, ...step } = best;
  return step;
}

export function looking(shard: number): Step {
  return { label: `Look into shard ${shardName(shard)}`, action: { kind: "showShard", shard } };
}

export const AT_REAL_SPEED: Step = { label: "Watch it at real speed", action: { kind: "play", rate: 1 } };
